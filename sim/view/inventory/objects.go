package inventory

import (
	"cmp"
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
	switch runsPods := controllers.has(kind.Group, kind.Kind); {
	case isTest || !isNamed:
		return Supporting
	case runsPods && slices.ContainsFunc(Volumes(n), func(v Volume) bool { return v.Lasts }):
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

// Volume is one that a pod can write to.
type Volume struct {
	Name  string
	Paths []string // where containers mount it for writing
	Lasts bool     // its data outlives the pod
}

// The sources of volumes that end with their pod. Any other source counts as persistent storage.
// See https://kubernetes.io/docs/concepts/storage/ephemeral-volumes/.
var (
	injected = []string{"configMap", "secret", "downwardAPI", "projected", "image"}
	scratch  = []string{"emptyDir", "ephemeral"}
)

// credentialDrivers are the CSI drivers whose inline volumes only bring secrets or certificates.
var credentialDrivers = []string{"secrets-store.csi.k8s.io", "csi.cert-manager.io", "csi.spiffe.io"}

// Volumes returns the writable volumes of a Pod or a workload.
func Volumes(n *source.Node) (all []Volume) {
	pod := PodSpec(n)
	for _, volume := range pod.Get("volumes").Items() {
		v, readOnly := Volume{Name: volume.TextAt("name")}, false
		for _, container := range pod.Get("containers").Items() {
			for _, mount := range container.Get("volumeMounts").Items() {
				switch {
				case mount.TextAt("name") != v.Name:
				case mount.TextAt("readOnly") == "true":
					readOnly = true
				default:
					v.Paths = append(v.Paths, mount.TextAt("mountPath"))
				}
			}
		}
		from := "emptyDir" // the default
		if keys := volume.Without("name").Keys; len(keys) > 0 {
			from = keys[0].Name
		}
		isInjected := slices.Contains(injected, from) ||
			slices.Contains(credentialDrivers, volume.TextAt("csi", "driver"))
		if isInjected || volume.TextAt(from, "readOnly") == "true" {
			continue
		}
		v.Lasts = !slices.Contains(scratch, from)
		if (v.Paths != nil || !readOnly) && !belongsToNode(n, volume.Get("hostPath")) {
			all = append(all, v)
		}
	}
	return all
}

// belongsToNode reports whether a hostPath has the node's own files, which agents use, rather than a workload's data.
func belongsToNode(workload, hostPath *source.Node) bool {
	system := []string{"/dev/", "/etc/", "/proc/", "/run/", "/sys/", "/usr/share/", "/var/log/", "/var/run/"}
	contains := func(dir string) bool { return strings.HasPrefix(hostPath.TextAt("path")+"/", dir) }
	return hostPath != nil && (workload.TextAt("kind") == "DaemonSet" || slices.ContainsFunc(system, contains))
}
