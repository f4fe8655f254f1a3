package inventory

import (
	"cmp"
	"path"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/runtime/schema"

	"statefulsim/scenarios/source"
)

// OfObjects classifies manifests by their own text. They need not be valid.
func OfObjects(manifests ...*source.Node) (l List) {
	for _, n := range manifests {
		l = append(l, Entry{Reason: reasonOf(n), Object: ObjectOf(n), Node: n})
	}
	return l
}

// ObjectOf identifies the object of a manifest.
func ObjectOf(n *source.Node) Object {
	return Object{n.TextAt("kind"), cmp.Or(n.TextAt("metadata", "namespace"), "default"), n.TextAt("metadata", "name")}
}

func reasonOf(n *source.Node) Reason {
	kind := schema.FromAPIVersionAndKind(n.TextAt("apiVersion"), n.TextAt("kind"))
	isTest := strings.HasPrefix(n.TextAt("metadata", "annotations", "helm.sh/hook"), "test")
	isNamed := n.TextAt("metadata", "name") != "" // kubectl applies nothing else
	// What the agents of a DaemonSet keep on their nodes belongs to those.
	holdsData := func(v Volume) bool { return v.Stores() && !v.System && !(v.OnNode && kind.Kind == "DaemonSet") }
	switch runsPods := controllers.has(kind.Group, kind.Kind); {
	case isTest || !isNamed:
		return Supporting
	case runsPods && slices.ContainsFunc(Volumes(n), holdsData):
		return DataOutsideSet
	case runsPods:
		return Stateless
	case autoscalers.has(kind.Group, kind.Kind) && sparesSets(n.Get("spec")):
		return Supporting
	}
	return OfKind(n.TextAt("apiVersion"), kind.Kind)
}

// sparesSets reports whether an autoscaler only recommends, or acts on something else than a database's pods.
func sparesSets(spec *source.Node) bool {
	target := cmp.Or(spec.TextAt("targetRef", "kind"), spec.TextAt("scaleTargetRef", "kind"), "Deployment")
	return controllers.has("apps", target) || spec.TextAt("updatePolicy", "updateMode") == "Off"
}

// PodSpec returns the spec of a Pod, or of a workload's pod template. It is nil for other objects.
func PodSpec(n *source.Node) *source.Node {
	if n.TextAt("kind") == "Pod" {
		return n.Get("spec")
	}
	return n.Get("spec").Get("template").Get("spec")
}

// Volume is one that can have a workload's data.
type Volume struct {
	Paths    []string // where containers mount it, apart from init containers
	Lasts    bool     // its data outlives the pod
	OnNode   bool     // it is a hostPath
	System   bool     // that path has the node's devices or settings
	ReadOnly bool     // for all containers
}

// Stores reports whether the pod can write data to the volume that outlives the pod.
func (v Volume) Stores() bool { return v.Lasts && !v.ReadOnly }

// The sources of volumes that end with their pod. Any other source counts as persistent storage.
// See https://kubernetes.io/docs/concepts/storage/ephemeral-volumes/.
var (
	injected = []string{"configMap", "secret", "downwardAPI", "projected", "image"}
	scratch  = []string{"emptyDir", "ephemeral"}
)

// credentialDrivers are the CSI drivers whose inline volumes only bring secrets or certificates.
var credentialDrivers = []string{"secrets-store.csi.k8s.io", "csi.cert-manager.io", "csi.spiffe.io"}

// Volumes returns those of a Pod, a workload or a CronJob.
func Volumes(n *source.Node) (all []Volume) {
	pod := PodSpec(cmp.Or(n.Get("spec").Get("jobTemplate"), n))
	for _, volume := range pod.Get("volumes").Items() {
		from := "emptyDir" // the default
		if keys := volume.Without("name").Keys; len(keys) > 0 {
			from = keys[0].Name
		}
		isInjected := slices.Contains(injected, from) ||
			slices.Contains(credentialDrivers, volume.TextAt("csi", "driver"))
		contains := func(dir string) bool { return strings.HasPrefix(volume.TextAt("hostPath", "path")+"/", dir) }
		if isInjected || slices.ContainsFunc(logsAndSockets, contains) {
			continue
		}
		v := Volume{Lasts: !slices.Contains(scratch, from), OnNode: from == "hostPath"}
		v.System = slices.ContainsFunc(system, contains)
		mounts := mountsOf(volume, pod.Get("containers"))
		for _, mount := range mounts {
			v.Paths = append(v.Paths, path.Clean(mount.TextAt("mountPath")))
		}
		mounts = append(mounts, mountsOf(volume, pod.Get("initContainers"))...)
		writes := func(n *source.Node) bool { return n.TextAt("readOnly") != "true" }
		v.ReadOnly = !writes(volume.Get(from)) || len(mounts) > 0 && !slices.ContainsFunc(mounts, writes)
		all = append(all, v)
	}
	return all
}

func mountsOf(volume, containers *source.Node) (all []*source.Node) {
	for _, container := range containers.Items() {
		for _, mount := range container.Get("volumeMounts").Items() {
			if mount.TextAt("name") == volume.TextAt("name") {
				all = append(all, mount)
			}
		}
	}
	return all
}

// These directories have the node's own files, which agents use, rather than a workload's data.
var (
	logsAndSockets = []string{"/run/", "/var/log/", "/var/run/"}
	system         = []string{"/dev/", "/etc/", "/proc/", "/sys/", "/usr/share/"}
)
