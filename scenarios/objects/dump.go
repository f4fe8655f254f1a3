package objects

import (
	"slices"
	"strings"

	"statefulsim/controller/words"
	"statefulsim/scenarios/source"
)

// Fields that the API server and controllers set. They appear in "kubectl get -o yaml", but do not belong in a new object.
var (
	ofServer = []string{"creationTimestamp", "deletionGracePeriodSeconds", "deletionTimestamp", "generation", "managedFields", "resourceVersion",
		"selfLink", "uid"} // staging/src/k8s.io/apimachinery/pkg/apis/meta/v1/types.go:ObjectMeta, "Read-only" and "Populated by the system"
	ofControllers = []string{"finalizers", "ownerReferences"} // in an object from a dump
	ofBinding     = []string{"pv.kubernetes.io/bind-completed", "pv.kubernetes.io/bound-by-controller", "volume.kubernetes.io/selected-node",
		"volume.beta.kubernetes.io/storage-provisioner", "volume.kubernetes.io/storage-provisioner"}
)

// isDumped reports whether an object has fields that only a cluster sets.
func isDumped(n *source.Node) bool {
	meta := n.Get("metadata")
	return meta.Get("uid") != nil || meta.Get("resourceVersion") != nil || meta.Get("annotations").Get(ofBinding[0]) != nil
}

// withoutServerFields returns an object from a cluster without the fields that the cluster set. volumes are the PersistentVolumes in the same
// dump.
func withoutServerFields(n *source.Node, volumes []string) *source.Node {
	meta := n.Get("metadata")
	if meta == nil || meta.Kind != source.Mapping {
		return n.Without("status")
	}
	dumped := isDumped(n)
	meta = without(meta, ofServer...)
	if dumped {
		meta = without(meta, ofControllers...)
	}
	if a := meta.Get("annotations"); a != nil && a.Kind == source.Mapping {
		meta = meta.Replace("annotations", without(a, ofBinding...))
	}
	n = without(n, "status").Replace("metadata", meta)
	spec := n.Get("spec")
	switch kind := n.TextAt("kind"); {
	case spec == nil || spec.Kind != source.Mapping:
	case kind == "PersistentVolume" && spec.Get("claimRef") != nil:
		spec = spec.Replace("claimRef", spec.Get("claimRef").Without("uid", "resourceVersion"))
		n = n.Replace("spec", spec)
	case kind == "PersistentVolumeClaim" && dumped && !slices.Contains(volumes, spec.TextAt("volumeName")):
		n = n.Replace("spec", spec.Without("volumeName"))
	}
	return n
}

// without is Node.Without, but makes no copy if there is nothing to remove: both versions would stay in memory.
func without(n *source.Node, keys ...string) *source.Node {
	if !slices.ContainsFunc(keys, func(key string) bool { return n.Get(key) != nil }) {
		return n
	}
	return n.Without(keys...)
}

// isControlled reports whether a controller created an object and will create it again: a dump contains pods along with their StatefulSet,
// and volumes along with their claims.
func isControlled(n *source.Node) bool {
	meta := n.Get("metadata")
	if n.TextAt("kind") == "PersistentVolume" {
		return meta.Get("annotations").Get("pv.kubernetes.io/provisioned-by") != nil
	}
	owners := meta.Get("ownerReferences")
	return owners != nil && slices.ContainsFunc(owners.Values, func(o *source.Node) bool {
		of := group(o.TextAt("apiVersion"))
		return o.TextAt("controller") == "true" && (of == "apps" || of == "batch")
	})
}

// isPastEvent reports whether an object is an Event that a cluster has recorded.
func isPastEvent(n *source.Node) bool {
	version := n.TextAt("apiVersion")
	return n.TextAt("kind") == "Event" && (version == "v1" || version == "events.k8s.io/v1") && n.Get("metadata").Get("resourceVersion") != nil
}

// isOnlyCounted reports whether no more is read of an object than what a warning needs. Most of a dump is of this sort.
func isOnlyCounted(n *source.Node) bool {
	return isPastEvent(n) || slices.Contains([]string{"Pod", "ReplicaSet", "Job", "ControllerRevision"}, n.TextAt("kind")) && isControlled(n)
}

// thinned returns an object without the bulk that nothing reads.
func thinned(n *source.Node) *source.Node {
	meta := n.Get("metadata")
	switch {
	case isOnlyCounted(n):
		return n.Only("apiVersion", "kind", "metadata").Replace("metadata", meta.Only("resourceVersion", "ownerReferences"))
	case meta.Get("managedFields") != nil:
		return n.Replace("metadata", meta.Without("managedFields"))
	}
	return n
}

// owned warns of StatefulSets that an operator writes.
func owned(objects []*source.Node) (all []source.Problem) {
	for _, n := range objects {
		owners := n.Get("metadata").Get("ownerReferences")
		if n.TextAt("kind") != "StatefulSet" || owners == nil {
			continue
		}
		for _, o := range owners.Values {
			if o.TextAt("controller") != "true" {
				continue
			}
			owner := words.Printable(o.TextAt("kind") + " " + o.TextAt("name"))
			p := n.Get("kind").Problem("StatefulSet "+words.Printable(n.TextAt("metadata", "name"))+" belongs to "+owner+": its operator may undo what is changed in the set", "change "+owner+" instead")
			p.Excerpt = ""
			all = append(all, p)
		}
	}
	return all
}

// listed returns the items of a list from "kubectl get" or the API server; is reports whether n is one. The items of a typed list may omit
// their kind (apimachinery pkg/apis/meta/v1/unstructured/helpers.go:decodeToList).
func listed(n *source.Node) (items []*source.Node, is bool) {
	of, isList := strings.CutSuffix(n.TextAt("kind"), "List")
	values := n.Get("items")
	if !isList || values == nil || values.Kind != source.Sequence && values.Kind != source.Null {
		return nil, false
	}
	for _, item := range values.Values {
		if of != "" && item.Kind == source.Mapping && item.Get("kind") == nil && item.Get("apiVersion") == nil {
			item = item.With(source.Key{Name: "apiVersion", Place: item.Place}, n.Get("apiVersion"))
			item = item.With(source.Key{Name: "kind", Place: item.Place}, &source.Node{Place: item.Place, Kind: source.String, Text: of, Size: 1})
		}
		items = append(items, item)
	}
	return items, true
}
