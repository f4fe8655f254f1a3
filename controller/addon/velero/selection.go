package velero

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	velerov1 "statefulsim/controller/addon/velero/v1"
	"statefulsim/controller/kinds"
	"statefulsim/controller/store"
)

// selection is what the spec of a backup selects.
type selection struct {
	namespaces names
	spec       *velerov1.BackupSpec
	labels     labelled
	view       *store.View // for the definitions of custom kinds
}

func selectionOf(spec *velerov1.BackupSpec) (*selection, error) {
	selectors, err := labelledBy(spec.LabelSelector, spec.OrLabelSelectors)
	return &selection{names{spec.IncludedNamespaces, spec.ExcludedNamespaces}, spec, selectors, &store.View{}}, err
}

// byScope reports whether the spec has the newer filters, which are separate for objects with and without a namespace
// (includes_excludes.go:UseOldResourceFilters).
func byScope(spec *velerov1.BackupSpec) bool {
	return len(spec.IncludedClusterScopedResources)+len(spec.ExcludedClusterScopedResources)+
		len(spec.IncludedNamespaceScopedResources)+len(spec.ExcludedNamespaceScopedResources) > 0
}

// kind reports whether all objects of a kind are listed. Objects without a namespace are only listed if all namespaces are, or if the spec
// asks for them (includes_excludes.go:GlobalIncludesExcludes.ShouldInclude, ScopeIncludesExcludes.ShouldInclude).
func (s *selection) kind(kind store.Kind) bool {
	is, spec := s.called(kind), s.spec
	switch {
	case kind == kinds.VolumeSnapshot || kind == kinds.VolumeSnapshotContent:
		return false // it adds its own (backup_controller.go:autoExcludeNamespaceScopedResources)
	case !byScope(spec):
		if !s.view.Namespaced(kind) && kind != store.Namespace {
			if wanted := spec.IncludeClusterResources; wanted != nil && !*wanted || wanted == nil && !s.namespaces.all() {
				return false
			}
		}
		return names{spec.IncludedResources, spec.ExcludedResources}.include(is)
	case s.view.Namespaced(kind):
		return names{spec.IncludedNamespaceScopedResources, spec.ExcludedNamespaceScopedResources}.include(is)
	case slices.ContainsFunc(spec.ExcludedClusterScopedResources, is):
		return false
	}
	whole := len(spec.IncludedClusterScopedResources)+len(spec.ExcludedClusterScopedResources) == 0 && s.namespaces.all() &&
		names{spec.IncludedNamespaceScopedResources, spec.ExcludedNamespaceScopedResources}.all()
	return whole || kind == store.Namespace || slices.ContainsFunc(spec.IncludedClusterScopedResources, is)
}

// excludes reports whether objects of a kind are excluded even if a selected object needs them (ShouldExclude).
func (s *selection) excludes(kind store.Kind) bool {
	is, spec := s.called(kind), s.spec
	switch {
	case s.view.Namespaced(kind):
		return !s.kind(kind)
	case byScope(spec):
		return slices.ContainsFunc(spec.ExcludedClusterScopedResources, is)
	case spec.IncludeClusterResources == nil:
		return !names{spec.IncludedResources, spec.ExcludedResources}.include(is)
	}
	return !*spec.IncludeClusterResources || slices.ContainsFunc(spec.ExcludedResources, is)
}

// takes reports whether an object is backed up: one that is listed, or one that a listed object needs
// (pkg/backup/item_backupper.go:itemInclusionChecks).
func (s *selection) takes(obj store.Object) bool {
	kind, namespace := store.KindOf(obj), obj.GetNamespace()
	return obj.GetLabels()[velerov1.ExcludeFromBackupLabel] != "true" && obj.GetDeletionTimestamp() == nil &&
		(namespace == "" || s.namespaces.include(named(namespace))) && (kind == store.Namespace || !s.excludes(kind))
}

// list returns the selected objects in the order in which they are backed up: pods, claims, volumes, the rest of the core group, and the
// other groups. So the volumes of a pod are copied between its hooks (pkg/backup/item_collector.go:sortCoreGroup).
func (s *selection) list(view *store.View) (keys []store.Key) {
	inside := map[string]bool{} // namespaces with selected objects
	for _, kind := range backupOrder() {
		if kind == store.Namespace || !s.kind(kind) {
			continue
		}
		var some []store.Key
		for obj := range view.Objects(kind) {
			if namespace := obj.GetNamespace(); s.labels.matches(obj) && (namespace == "" || s.namespaces.include(named(namespace))) {
				some = append(some, store.KeyOf(obj))
				inside[namespace] = true
			}
		}
		keys = append(keys, s.ordered(kind, some)...)
	}
	if s.kind(store.Namespace) {
		for obj := range view.Objects(store.Namespace) {
			if s.namespaces.include(named(obj.GetName())) && (inside[obj.GetName()] || s.labels.matches(obj)) {
				keys = append(keys, store.KeyOf(obj))
			}
		}
	}
	return keys
}

// backupOrder returns all kinds in that order.
func backupOrder() []store.Kind {
	all := append(store.Kinds(), kinds.Others()...)
	rank := func(kind store.Kind) int {
		if first := slices.Index([]store.Kind{store.Pod, store.PersistentVolumeClaim, store.PersistentVolume}, kind); first >= 0 {
			return first
		}
		return 3
	}
	slices.SortStableFunc(all, func(a, b store.Kind) int {
		return cmp.Or(rank(a)-rank(b), strings.Compare(a.GroupResource().Group, b.GroupResource().Group), strings.Compare(a.GroupResource().Resource, b.GroupResource().Resource))
	})
	return all
}

// ordered moves the objects that spec.orderedResources names to the front (item_collector.go:sortResourcesByOrder).
func (s *selection) ordered(kind store.Kind, keys []store.Key) []store.Key {
	var first []store.Key
	for _, of := range slices.Sorted(maps.Keys(s.spec.OrderedResources)) {
		if !s.called(kind)(of) {
			continue
		}
		for name := range strings.SplitSeq(s.spec.OrderedResources[of], ",") {
			namespace, name, found := strings.Cut(strings.TrimSpace(name), "/")
			if !found {
				namespace, name = "", namespace
			}
			if key := (store.Key{Kind: kind, Namespace: namespace, Name: name}); slices.Contains(keys, key) {
				first = append(first, key)
			}
		}
	}
	return append(first, slices.DeleteFunc(keys, func(key store.Key) bool { return slices.Contains(first, key) })...)
}

// related returns what has to be backed up together with an object, between the same hooks: the claims of a pod, the volume of a claim, the
// pods that mount it, and the other claims of its group (pkg/itemblock/actions).
func related(view *store.View, obj store.Object, group string) (keys []store.Key) {
	switch obj := obj.(type) {
	case *corev1.Pod:
		if class := obj.Spec.PriorityClassName; class != "" {
			keys = append(keys, store.Key{Kind: store.PriorityClass, Name: class})
		}
		for i := range obj.Spec.Volumes {
			if claim := obj.Spec.Volumes[i].PersistentVolumeClaim; claim != nil {
				keys = append(keys, store.Key{Kind: store.PersistentVolumeClaim, Namespace: obj.Namespace, Name: claim.ClaimName})
			}
		}
	case *corev1.PersistentVolumeClaim:
		if obj.Status.Phase != corev1.ClaimBound || obj.Spec.VolumeName == "" {
			return nil
		}
		keys = append(keys, store.Key{Kind: store.PersistentVolume, Name: obj.Spec.VolumeName})
		for pod := range podsWith(view, obj) {
			if pod.Status.Phase == corev1.PodRunning {
				keys = append(keys, store.KeyOf(pod))
			}
		}
		for other := range grouped(view, obj, group) {
			keys = append(keys, store.KeyOf(other))
		}
	}
	return keys
}
