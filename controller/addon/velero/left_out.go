package velero

import (
	"strings"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	velerov1 "statefulsim/controller/addon/velero/v1"
	"statefulsim/controller/store"
)

// Filter is what keeps an object out of a backup.
type Filter int

// The filters.
const (
	ByNamespace Filter = iota + 1
	ByExcludeLabel
	ByResource
	BySelector
)

// LeftOut returns why a backup of the objects in a view does not have a claim, in words that speak of the backup as "its"; "" if it has.
func LeftOut(spec *velerov1.BackupSpec, view *store.View, claim *corev1.PersistentVolumeClaim) (why string, by Filter) {
	s, err := selectionOf(spec)
	switch {
	case err != nil:
		return "", 0
	case !s.namespaces.include(named(claim.Namespace)):
		return "its namespaces do not include " + claim.Namespace, ByNamespace
	case claim.Labels[velerov1.ExcludeFromBackupLabel] == "true":
		return "the claim has the label " + velerov1.ExcludeFromBackupLabel + "=true", ByExcludeLabel
	case s.excludes(store.PersistentVolumeClaim):
		return "its resources do not include persistentvolumeclaims" + listed("includedResources", spec.IncludedResources) + listed("excludedResources", spec.ExcludedResources) +
			listed("includedNamespaceScopedResources", spec.IncludedNamespaceScopedResources) + listed("excludedNamespaceScopedResources", spec.ExcludedNamespaceScopedResources), ByResource
	case s.labels.matches(claim):
		return "", 0
	}
	for pod := range podsWith(view, claim) { // a pod takes its claims along
		if s.kind(store.Pod) && s.labels.matches(pod) && s.takes(pod) {
			return "", 0
		}
	}
	return "its label selector " + selectors(spec.LabelSelector, spec.OrLabelSelectors) + " matches neither the claim nor its pod", BySelector
}

// NoFiles returns why a backup that has a claim has no copy of its files, likewise; "" if it may have one. Velero copies files only while it backs up a pod that
// has mounted them (pkg/backup/item_backupper.go:backupItemInternal).
func NoFiles(spec *velerov1.BackupSpec, view *store.View, claim *corev1.PersistentVolumeClaim) string {
	s, err := selectionOf(spec)
	if err != nil {
		return ""
	}
	why := "no pod used the claim then"
	for pod := range podsWith(view, claim) {
		switch {
		case s.excludes(store.Pod):
			return "its resources do not include pods" + listed("includedResources", spec.IncludedResources) + listed("excludedResources", spec.ExcludedResources) +
				listed("includedNamespaceScopedResources", spec.IncludedNamespaceScopedResources) + listed("excludedNamespaceScopedResources", spec.ExcludedNamespaceScopedResources)
		case pod.Labels[velerov1.ExcludeFromBackupLabel] == "true":
			why = "the pod " + pod.Name + " has the label " + velerov1.ExcludeFromBackupLabel + "=true"
		default:
			return ""
		}
	}
	return why
}

// NotRestored returns why a restore leaves out a claim that its backup has, likewise.
func NotRestored(spec *velerov1.RestoreSpec, claim *corev1.PersistentVolumeClaim) string {
	selected, err := labelledBy(spec.LabelSelector, spec.OrLabelSelectors)
	switch {
	case err != nil:
		return ""
	case !names{spec.IncludedNamespaces, spec.ExcludedNamespaces}.include(named(claim.Namespace)):
		return "its namespaces do not include " + claim.Namespace
	case !names{spec.IncludedResources, spec.ExcludedResources}.include(called(store.PersistentVolumeClaim)):
		return "its resources do not include persistentvolumeclaims" + listed("includedResources", spec.IncludedResources) + listed("excludedResources", spec.ExcludedResources)
	case !selected.matches(claim):
		return "its label selector " + selectors(spec.LabelSelector, spec.OrLabelSelectors) + " matches neither the claim nor its pod"
	}
	return ""
}

// listed words a list of a spec, if it has entries.
func listed(field string, entries []string) string {
	if len(entries) == 0 {
		return ""
	}
	return " (" + field + ": " + strings.Join(entries, ", ") + ")"
}

func selectors(one *metav1.LabelSelector, several []*metav1.LabelSelector) string {
	if one != nil {
		return metav1.FormatLabelSelector(one)
	}
	words := make([]string, len(several))
	for i, selector := range several {
		words[i] = metav1.FormatLabelSelector(selector)
	}
	return strings.Join(words, " or ")
}
