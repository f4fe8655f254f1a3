package admission

import (
	"fmt"
	"iter"
	"maps"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	utilerrors "k8s.io/apimachinery/pkg/util/errors"
	helper "k8s.io/component-helpers/resource"
)

// limitRangerAnnotation lists what was filled in for a pod.
const limitRangerAnnotation = "kubernetes.io/limit-ranger"

// DefaultRequests gives the containers of a new pod the default requests and limits of the namespace's LimitRanges where they
// have none.
// Source: plugin/pkg/admission/limitranger/admission.go:PodMutateLimitFunc, mergePodResourceRequirements.
func DefaultRequests(pod *corev1.Pod, ranges iter.Seq[*corev1.LimitRange]) {
	for limits := range ranges {
		requests, most := corev1.ResourceList{}, corev1.ResourceList{}
		for _, item := range limits.Spec.Limits {
			if item.Type == corev1.LimitTypeContainer {
				maps.Copy(requests, item.DefaultRequest)
				maps.Copy(most, item.Default)
			}
		}
		var told []string
		fill := func(containers []corev1.Container, what string) []corev1.Container {
			containers = slices.Clone(containers)
			for i := range containers {
				c := &containers[i]
				told = append(told, fillIn(&c.Resources.Requests, requests, " request for "+what+" "+c.Name)...)
				told = append(told, fillIn(&c.Resources.Limits, most, " limit for "+what+" "+c.Name)...)
			}
			return containers
		}
		pod.Spec.Containers = fill(pod.Spec.Containers, "container")
		pod.Spec.InitContainers = fill(pod.Spec.InitContainers, "init container")
		if len(told) > 0 {
			annotations := maps.Clone(pod.Annotations)
			if annotations == nil {
				annotations = map[string]string{}
			}
			annotations[limitRangerAnnotation] = "LimitRanger plugin set: " + strings.Join(told, "; ")
			pod.Annotations = annotations
		}
	}
}

// fillIn adds the missing defaults to a list, and returns what it added.
func fillIn(list *corev1.ResourceList, defaults corev1.ResourceList, of string) []string {
	var added []string
	filled := maps.Clone(*list)
	for _, name := range slices.Sorted(maps.Keys(defaults)) {
		if _, has := filled[name]; has {
			continue
		}
		if filled == nil {
			filled = corev1.ResourceList{}
		}
		filled[name] = defaults[name]
		added = append(added, string(name))
	}
	if added == nil {
		return nil
	}
	*list = filled
	return []string{strings.Join(added, ", ") + of}
}

// WithinLimits checks a pod or a claim against the LimitRanges of its namespace. It reports the resources in sorted order,
// where Kubernetes has no fixed one.
// Source: plugin/pkg/admission/limitranger/admission.go:PodValidateLimitFunc, PersistentVolumeClaimValidateLimitFunc.
func WithinLimits(obj any, ranges iter.Seq[*corev1.LimitRange]) error {
	for limits := range ranges {
		var errs []error
		for i := range limits.Spec.Limits {
			item := &limits.Spec.Limits[i]
			switch o := obj.(type) {
			case *corev1.Pod:
				errs = append(errs, podWithin(o, item)...)
			case *corev1.PersistentVolumeClaim:
				if item.Type == corev1.LimitTypePersistentVolumeClaim {
					errs = append(errs, claimWithin(o.Spec.Resources.Requests, item)...)
				}
			}
		}
		if err := utilerrors.NewAggregate(errs); err != nil {
			return err
		}
	}
	return nil
}

func podWithin(pod *corev1.Pod, item *corev1.LimitRangeItem) (errs []error) {
	switch item.Type {
	case corev1.LimitTypeContainer:
		for _, c := range slices.Concat(pod.Spec.Containers, pod.Spec.InitContainers) {
			errs = append(errs, within(item, c.Resources.Requests, c.Resources.Limits)...)
		}
	case corev1.LimitTypePod:
		own := helper.PodResourcesOptions{ExcludeOverhead: true}
		errs = within(item, helper.PodRequests(pod, own), helper.PodLimits(pod, own))
	}
	return errs
}

// within checks requests and limits against one item of a LimitRange.
func within(item *corev1.LimitRangeItem, requests, limits corev1.ResourceList) (errs []error) {
	for _, name := range slices.Sorted(maps.Keys(item.Min)) {
		errs = append(errs, bound{"minimum", item.Type, name, item.Min[name]}.check(requests, limits))
	}
	for _, name := range slices.Sorted(maps.Keys(item.Max)) {
		errs = append(errs, bound{"maximum", item.Type, name, item.Max[name]}.check(requests, limits))
	}
	for _, name := range slices.Sorted(maps.Keys(item.MaxLimitRequestRatio)) {
		errs = append(errs, ratio(item.Type, name, item.MaxLimitRequestRatio[name], requests[name], limits[name]))
	}
	return errs
}

func claimWithin(requests corev1.ResourceList, item *corev1.LimitRangeItem) (errs []error) {
	for _, name := range slices.Sorted(maps.Keys(item.Min)) {
		errs = append(errs, bound{"minimum", item.Type, name, item.Min[name]}.check(requests, nil))
	}
	for _, name := range slices.Sorted(maps.Keys(item.Max)) {
		errs = append(errs, bound{"maximum", item.Type, name, item.Max[name]}.checkRequest(requests))
	}
	return errs
}

// bound is the minimum or maximum of a resource.
type bound struct {
	word     string // "minimum" or "maximum"
	of       corev1.LimitType
	resource corev1.ResourceName
	enforced resource.Quantity
}

// check requires the value that the bound applies to, and checks it: the request for a minimum, the limit for a maximum.
// Source: plugin/pkg/admission/limitranger/admission.go:minConstraint, maxConstraint.
func (b bound) check(requests, limits corev1.ResourceList) error {
	request, requested := requests[b.resource]
	limit, limited := limits[b.resource]
	said := b.String()
	breaks := func(q resource.Quantity) bool {
		if b.word == "minimum" {
			return q.Cmp(b.enforced) < 0
		}
		return q.Cmp(b.enforced) > 0
	}
	tooMuch := func(what string, q resource.Quantity) error {
		return fmt.Errorf("%s, but %s is %s", said, what, q.String()) // upstream's message, which sim why reads
	}
	switch {
	case b.word == "minimum" && !requested:
		return fmt.Errorf("%s.  No request is specified", said) // upstream's message, which sim why reads
	case b.word == "maximum" && !limited:
		return fmt.Errorf("%s.  No limit is specified", said) // upstream's message, which sim why reads
	case b.word == "minimum" && breaks(request):
		return tooMuch("request", request)
	case limited && breaks(limit):
		return tooMuch("limit", limit)
	case requested && breaks(request):
		return tooMuch("request", request)
	}
	return nil
}

func (b bound) String() string {
	// Upstream's message, which sim why reads.
	return fmt.Sprintf("%s %s usage per %s is %s", b.word, b.resource, b.of, b.enforced.String())
}

// checkRequest checks a maximum for claims, which have no limits.
// Source: plugin/pkg/admission/limitranger/admission.go:maxRequestConstraint.
func (b bound) checkRequest(requests corev1.ResourceList) error {
	request, requested := requests[b.resource]
	switch {
	case !requested:
		return fmt.Errorf("%s.  No request is specified", b) // upstream's message, which sim why reads
	case request.Cmp(b.enforced) > 0:
		return fmt.Errorf("%s, but request is %s", b, request.String())
	}
	return nil
}

// ratio rejects a limit that is too many times the request.
// Source: plugin/pkg/admission/limitranger/admission.go:limitRequestRatioConstraint.
func ratio(of corev1.LimitType, name corev1.ResourceName, most, request, limit resource.Quantity) error {
	said := fmt.Sprintf("%s max limit to request ratio per %s is %s", name, of, most.String())
	switch {
	case request.IsZero():
		return fmt.Errorf("%s, but no request is specified or request is 0", said)
	case limit.IsZero():
		return fmt.Errorf("%s, but no limit is specified or limit is 0", said)
	}
	if has := limit.AsApproximateFloat64() / request.AsApproximateFloat64(); has > most.AsApproximateFloat64() {
		return fmt.Errorf("%s, but provided ratio is %f", said, has)
	}
	return nil
}
