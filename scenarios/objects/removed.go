package objects

import (
	"fmt"
	"slices"
	"strings"

	"statefulsim/scenarios/source"
)

// removal is an apiVersion that Kubernetes no longer serves for some kinds.
type removal struct {
	version string
	kinds   string
	since   string // the first release without it
	now     string // the apiVersion that followed; "" is none
	differs string // where the fields of that one are others, as a clause; "" if they are the same
}

// Source: https://kubernetes.io/docs/reference/using-api/deprecation-guide/
var removals = []removal{
	{"admissionregistration.k8s.io/v1beta1", "MutatingWebhookConfiguration ValidatingWebhookConfiguration", "1.22", "admissionregistration.k8s.io/v1", "where each webhook needs sideEffects and admissionReviewVersions"},
	{"apiextensions.k8s.io/v1beta1", "CustomResourceDefinition", "1.22", "apiextensions.k8s.io/v1", "where each of its versions needs a schema"},
	{"apiregistration.k8s.io/v1beta1", "APIService", "1.22", "apiregistration.k8s.io/v1", ""},
	{"apps/v1beta1", "Deployment StatefulSet", "1.16", "apps/v1", ""},
	{"apps/v1beta2", "DaemonSet Deployment ReplicaSet StatefulSet", "1.16", "apps/v1", ""},
	{"autoscaling/v2beta1", "HorizontalPodAutoscaler", "1.25", "autoscaling/v2", "where a metric has a target: {type: Utilization, averageUtilization: …}"},
	{"autoscaling/v2beta2", "HorizontalPodAutoscaler", "1.26", "autoscaling/v2", ""},
	{"batch/v1beta1", "CronJob", "1.25", "batch/v1", ""},
	{"batch/v2alpha1", "CronJob", "1.21", "batch/v1", ""},
	{"extensions/v1beta1", "DaemonSet Deployment ReplicaSet", "1.16", "apps/v1", ""},
	{"extensions/v1beta1", "Ingress", "1.22", "networking.k8s.io/v1", "where a backend is service: {name: …, port: {number: …}}, and each path has a pathType"},
	{"extensions/v1beta1", "NetworkPolicy", "1.16", "networking.k8s.io/v1", ""},
	{"extensions/v1beta1", "PodSecurityPolicy", "1.16", "", ""},
	{"networking.k8s.io/v1beta1", "Ingress", "1.22", "networking.k8s.io/v1", "where a backend is service: {name: …, port: {number: …}}, and each path has a pathType"},
	{"networking.k8s.io/v1beta1", "IngressClass", "1.22", "networking.k8s.io/v1", ""},
	{"node.k8s.io/v1beta1", "RuntimeClass", "1.25", "node.k8s.io/v1", ""},
	{"policy/v1beta1", "PodDisruptionBudget", "1.25", "policy/v1", ""},
	{"policy/v1beta1", "PodSecurityPolicy", "1.25", "", ""},
	{"rbac.authorization.k8s.io/v1beta1", "ClusterRole ClusterRoleBinding Role RoleBinding", "1.22", "rbac.authorization.k8s.io/v1", ""},
	{"scheduling.k8s.io/v1beta1", "PriorityClass", "1.22", "scheduling.k8s.io/v1", ""},
	{"storage.k8s.io/v1beta1", "CSIDriver CSINode StorageClass", "1.22", "storage.k8s.io/v1", ""},
	{"storage.k8s.io/v1beta1", "CSIStorageCapacity", "1.27", "storage.k8s.io/v1", ""},
}

// removalOf returns what became of the apiVersion of a kind, or nil if Kubernetes serves it.
func removalOf(version, kind string) *removal {
	for i := range removals {
		if old := &removals[i]; old.version == version && slices.Contains(strings.Fields(old.kinds), kind) {
			return old
		}
	}
	return nil
}

// RemovedIn returns the first release of Kubernetes that no longer serves an apiVersion of a kind, or "" if it is served.
func RemovedIn(version, kind string) string {
	if old := removalOf(version, kind); old != nil {
		return old.since
	}
	return ""
}

// successor returns an object whose apiVersion was removed as one of the apiVersion that followed, if that has the same fields. What the old
// one had by default is added to its spec.
func successor(n *source.Node) *source.Node {
	version, kind := n.TextAt("apiVersion"), n.TextAt("kind")
	old := removalOf(version, kind)
	if old == nil || old.now == "" || old.differs != "" {
		return n
	}
	n = n.Replace("apiVersion", &source.Node{Place: n.Get("apiVersion").Place, Kind: source.String, Text: old.now, Raw: version, Size: 1})
	spec := n.Get("spec")
	if old.now != "apps/v1" || version == "apps/v1beta2" || spec == nil || spec.Kind != source.Mapping {
		return n
	}
	// pkg/apis/apps/v1beta1/defaults.go, pkg/apis/extensions/v1beta1/defaults.go
	at := n.Find("spec")
	add := func(name, inner string, value *source.Node) {
		if spec.Get(name) == nil {
			field := &source.Node{Place: at, Kind: source.Mapping, Size: 1}
			field.Add(source.Key{Name: inner, Place: at}, value)
			spec = spec.With(source.Key{Name: name, Place: at}, field)
		}
	}
	if labels := spec.Get("template").Get("metadata").Get("labels"); labels != nil && labels.Kind == source.Mapping {
		add("selector", "matchLabels", labels)
	}
	if kind != "Deployment" && kind != "ReplicaSet" {
		add("updateStrategy", "type", &source.Node{Place: at, Kind: source.String, Text: "OnDelete", Size: 1})
	}
	return n.Replace("spec", spec)
}

// warnOfRemoved warns of an object that kubectl apply refuses because of its apiVersion. It returns whether the object has to be left out.
func (r *Reader) warnOfRemoved(n *source.Node) (leftOut bool) {
	version, kind := n.TextAt("apiVersion"), n.TextAt("kind")
	old := removalOf(version, kind)
	if old == nil {
		return false
	}
	what, cure := fmt.Sprintf("%s for a %s was removed in Kubernetes %s: kubectl apply refuses it", version, kind, old.since), "apiVersion: "+old.now
	is := simulated(old.now, kind) != nil
	switch {
	case old.now == "":
		cure = "remove the object"
	case old.differs != "":
		cure += ", " + old.differs
		if is {
			what += ", and it is left out here"
		}
	case is:
		what += "; here it is taken for " + old.now
		var added []string
		if spec := successor(n).Get("spec"); spec != nil {
			for i, k := range spec.Keys {
				if n.Get("spec").Get(k.Name) == nil {
					added = append(added, k.Name+": "+flow(spec.Values[i]))
				}
			}
		}
		if added != nil {
			cure += ", and add to spec what the old version had by default: " + strings.Join(added, ", ")
		}
	}
	r.warnOnce(n.Get("apiVersion").Problem(what, cure).Refusal())
	return is && old.differs != ""
}

// flow writes mappings of texts in one line.
func flow(n *source.Node) string {
	if n.Kind != source.Mapping {
		return source.Scalar(n.Text)
	}
	pairs := make([]string, len(n.Keys))
	for i, k := range n.Keys {
		pairs[i] = k.Name + ": " + flow(n.Values[i])
	}
	return "{" + strings.Join(pairs, ", ") + "}"
}
