package pv

import (
	"cmp"
	"path"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	storagev1 "k8s.io/api/storage/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"statefulsim/controller/imageref"
	"statefulsim/controller/store"
)

// NodePlugin is the part of a CSI driver that runs on each node. The kubelet calls it to mount and unmount volumes.
type NodePlugin struct {
	DaemonSet store.Key
	Driver    string // "" if the manifest does not show it
	Container string // the one that runs the driver
	Registrar string // the container that registers the driver with the kubelet; "" if there is none
	dir       string // the directory of its socket on the node; "" if the manifest does not show it
}

// pluginImages are the drivers in well-known images, for manifests that do not name theirs.
var pluginImages = map[string]string{
	"aws-ebs-csi-driver": "ebs.csi.aws.com", "aws-efs-csi-driver": "efs.csi.aws.com", "azuredisk-csi": "disk.csi.azure.com",
	"gcp-compute-persistent-disk-csi-driver": "pd.csi.storage.gke.io", "hcloud-csi-driver": "csi.hetzner.cloud",
	"nfsplugin": "nfs.csi.k8s.io", "hostpathplugin": "hostpath.csi.k8s.io",
}

// PluginIn returns the node plugin that a DaemonSet's pod runs, or nil.
func PluginIn(pod *corev1.Pod) *NodePlugin {
	owner := metav1.GetControllerOfNoCopy(pod)
	if owner == nil || owner.Kind != store.DaemonSet.String() {
		return nil
	}
	return pluginOf(store.Key{Kind: store.DaemonSet, Namespace: pod.Namespace, Name: owner.Name}, &pod.Spec)
}

// pluginOf recognises a node plugin by what the kubelet requires of it: a container that mounts the directory plugins_registry, and a
// socket below plugins, by convention in a directory with the driver's name (kubernetes-csi/node-driver-registrar README.md). A snapshot
// keeps these paths, but no arguments. A sketch is recognised by its image or its name.
func pluginOf(set store.Key, spec *corev1.PodSpec) *NodePlugin {
	p := &NodePlugin{DaemonSet: set}
	var byFlag, byImage, propagates, first string
	likely := mentionsCSI(set.Name)
	for i := range spec.Containers {
		c := &spec.Containers[i]
		image := imageref.Parse(c.Image).Name
		registers := strings.HasSuffix(image, "driver-registrar")
		for _, m := range c.VolumeMounts {
			dir := hostPath(spec, m.Name)
			registers = registers || path.Base(dir) == "plugins_registry"
			if path.Base(path.Dir(dir)) == "plugins" && path.Base(dir) != "kubernetes.io" { // that one is the kubelet's own
				p.dir = cmp.Or(p.dir, dir)
			}
			if m.MountPropagation != nil && *m.MountPropagation == corev1.MountPropagationBidirectional { // or no pod would see its mounts
				propagates = cmp.Or(propagates, c.Name)
			}
		}
		byFlag, likely = cmp.Or(byFlag, driverFlag(c)), likely || mentionsCSI(image)
		switch {
		case pluginImages[image] != "":
			byImage, p.Container = pluginImages[image], c.Name
		case registers:
			p.Registrar = c.Name
		case !strings.Contains(image, "livenessprobe"):
			first = cmp.Or(first, c.Name)
		}
	}
	if !likely && byImage == "" && p.Registrar == "" {
		return nil
	}
	p.Container, p.Driver = cmp.Or(p.Container, propagates, first, spec.Containers[0].Name), cmp.Or(byFlag, byImage)
	if name := path.Base(p.dir); p.dir != "" && byFlag == "" && strings.Contains(name, ".") { // drivers are named like domains
		p.Driver = name
	}
	return p
}

func mentionsCSI(name string) bool { return slices.Contains(strings.Split(name, "-"), "csi") }

// hostPath returns the directory of the node behind a pod's volume, or "".
func hostPath(spec *corev1.PodSpec, volume string) string {
	for i := range spec.Volumes {
		if v := &spec.Volumes[i]; v.Name == volume && v.HostPath != nil {
			return path.Clean(v.HostPath.Path)
		}
	}
	return ""
}

// driverFlag returns the name that a container's arguments give its driver, or "".
func driverFlag(c *corev1.Container) string {
	for _, argument := range c.Args {
		flag, name, _ := strings.Cut(strings.TrimLeft(argument, "-"), "=")
		if (flag == "drivername" || flag == "driver-name") && !strings.Contains(name, "$") {
			return name
		}
	}
	return ""
}

// Serves reports whether the plugin, which may be nil, is that of a driver.
func (p *NodePlugin) Serves(driver string) bool {
	return p != nil && driver != "" && (p.Driver == driver || path.Base(p.dir) == driver)
}

// Socket returns where the kubelet calls the plugin of a driver.
func (p *NodePlugin) Socket(driver string) string {
	return path.Join(cmp.Or(p.dir, "/var/lib/kubelet/plugins/"+driver), "csi.sock")
}

// PluginFor returns the node plugin of a driver, or nil if no DaemonSet that is meant for some node runs it.
func PluginFor(view *store.View, driver string) *NodePlugin {
	for set := range store.All[*appsv1.DaemonSet](view) {
		if p := pluginOf(store.KeyOf(set), &set.Spec.Template.Spec); p.Serves(driver) && set.Status.DesiredNumberScheduled > 0 {
			return p
		}
	}
	return nil
}

// MissingPlugin returns the plugin that a node without a pod of it lacks, or nil. A node whose CSINode lists the driver runs it in some
// other way. So does one without a CSINode in a partial view, such as a dump.
func MissingPlugin(view *store.View, node, driver string, partial bool) *NodePlugin {
	csi, known := store.Get[*storagev1.CSINode](view, "", node)
	if known && slices.ContainsFunc(csi.Spec.Drivers, func(d storagev1.CSINodeDriver) bool { return d.Name == driver }) || !known && partial {
		return nil
	}
	return PluginFor(view, driver)
}
