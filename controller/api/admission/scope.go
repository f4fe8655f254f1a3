package admission

import (
	"slices"

	corev1 "k8s.io/api/core/v1"
)

// scopesOf returns the scopes of a quota from either field.
// Source: k8s.io/apiserver pkg/quota/v1/generic/evaluator.go:getScopeSelectorsFromQuota.
func scopesOf(quota *corev1.ResourceQuota) []corev1.ScopedResourceSelectorRequirement {
	var all []corev1.ScopedResourceSelectorRequirement
	for _, scope := range quota.Spec.Scopes {
		all = append(all, corev1.ScopedResourceSelectorRequirement{ScopeName: scope, Operator: corev1.ScopeSelectorOpExists})
	}
	if quota.Spec.ScopeSelector != nil {
		all = append(all, quota.Spec.ScopeSelector.MatchExpressions...)
	}
	return all
}

// inScope reports whether a quota applies to an object. Only pods and claims have scopes; a quota with scopes counts nothing else.
func inScope(quota *corev1.ResourceQuota, obj any) bool {
	for _, scope := range scopesOf(quota) {
		matches := false
		switch o := obj.(type) {
		case *corev1.Pod:
			matches = podInScope(o, &scope)
		case *corev1.PersistentVolumeClaim:
			matches = claimInScope(o, &scope)
		}
		if !matches {
			return false
		}
	}
	return true
}

// claimInScope reports whether one of a claim's VolumeAttributesClasses matches: the wanted one, the present one, or one that the volume is
// changing to.
// Source: pkg/quota/v1/evaluator/core/persistent_volume_claims.go:pvcMatchesScopeFunc.
func claimInScope(claim *corev1.PersistentVolumeClaim, scope *corev1.ScopedResourceSelectorRequirement) bool {
	if scope.ScopeName != corev1.ResourceQuotaScopeVolumeAttributesClass {
		return false
	}
	var classes []string
	for _, class := range []*string{claim.Spec.VolumeAttributesClassName, claim.Status.CurrentVolumeAttributesClassName} {
		if class != nil && *class != "" {
			classes = append(classes, *class)
		}
	}
	if changes := claim.Status.ModifyVolumeStatus; changes != nil && changes.TargetVolumeAttributesClassName != "" {
		classes = append(classes, changes.TargetVolumeAttributesClassName)
	}
	if len(classes) == 0 {
		return selects(scope, "")
	}
	return slices.ContainsFunc(classes, func(class string) bool { return selects(scope, class) })
}

// Source: pkg/quota/v1/evaluator/core/pods.go:podMatchesScopeFunc.
func podInScope(pod *corev1.Pod, scope *corev1.ScopedResourceSelectorRequirement) bool {
	switch scope.ScopeName {
	case corev1.ResourceQuotaScopeTerminating:
		return hasDeadline(pod)
	case corev1.ResourceQuotaScopeNotTerminating:
		return !hasDeadline(pod)
	case corev1.ResourceQuotaScopeBestEffort:
		return bestEffort(pod)
	case corev1.ResourceQuotaScopeNotBestEffort:
		return !bestEffort(pod)
	case corev1.ResourceQuotaScopePriorityClass:
		return selects(scope, pod.Spec.PriorityClassName)
	case corev1.ResourceQuotaScopeCrossNamespacePodAffinity:
		return looksElsewhere(pod.Spec.Affinity)
	}
	return false
}

func hasDeadline(pod *corev1.Pod) bool {
	return pod.Spec.ActiveDeadlineSeconds != nil && *pod.Spec.ActiveDeadlineSeconds >= 0
}

// bestEffort reports whether no container has requests or limits for CPU or memory.
// Source: pkg/apis/core/v1/helper/qos/qos.go:ComputePodQOS.
func bestEffort(pod *corev1.Pod) bool {
	return !slices.ContainsFunc(slices.Concat(pod.Spec.Containers, pod.Spec.InitContainers), func(c corev1.Container) bool {
		for _, list := range []corev1.ResourceList{c.Resources.Requests, c.Resources.Limits} {
			if !list.Cpu().IsZero() || !list.Memory().IsZero() {
				return true
			}
		}
		return false
	})
}

func selects(scope *corev1.ScopedResourceSelectorRequirement, class string) bool {
	switch scope.Operator {
	case corev1.ScopeSelectorOpExists:
		return class != ""
	case corev1.ScopeSelectorOpDoesNotExist:
		return class == ""
	case corev1.ScopeSelectorOpIn:
		return class != "" && slices.Contains(scope.Values, class)
	}
	return !slices.Contains(scope.Values, class) // NotIn, which includes pods without a class
}

// looksElsewhere reports whether an affinity refers to pods in other namespaces.
// Source: pkg/quota/v1/evaluator/core/pods.go:usesCrossNamespacePodAffinity.
func looksElsewhere(affinity *corev1.Affinity) bool {
	if affinity == nil {
		return false
	}
	var terms []corev1.PodAffinityTerm
	weighted := func(preferred []corev1.WeightedPodAffinityTerm) {
		for _, t := range preferred {
			terms = append(terms, t.PodAffinityTerm)
		}
	}
	if a := affinity.PodAffinity; a != nil {
		terms = append(terms, a.RequiredDuringSchedulingIgnoredDuringExecution...)
		weighted(a.PreferredDuringSchedulingIgnoredDuringExecution)
	}
	if a := affinity.PodAntiAffinity; a != nil {
		terms = append(terms, a.RequiredDuringSchedulingIgnoredDuringExecution...)
		weighted(a.PreferredDuringSchedulingIgnoredDuringExecution)
	}
	return slices.ContainsFunc(terms, func(t corev1.PodAffinityTerm) bool { return len(t.Namespaces) > 0 || t.NamespaceSelector != nil })
}
