package store

import (
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/validation/field"

	"statefulsim/controller/api/admission"
	"statefulsim/controller/store/validate"
)

// Resize changes the resources of a pod's containers by a patch, like the pod's subresource resize. It ignores other changes in
// the patch.
// Source: pkg/registry/core/pod/strategy.go:podResizeStrategy.
func (c *Client) Resize(key Key, kind types.PatchType, patch []byte) (Object, error) {
	if c.Down != nil {
		return nil, c.Down
	}
	live, ok := Get[*corev1.Pod](c.View(), key.Namespace, key.Name)
	if key.Kind != Pod || !ok {
		return nil, apierrors.NewNotFound(key.Kind.GroupResource(), key.Name)
	}
	patched, err := Patched(live, kind, patch)
	if err != nil {
		return nil, err
	}
	return c.store.resize(c.Now, live, patched.(*corev1.Pod), false)
}

// UpdateResources is Resize with a whole pod. Its UID and resource version are preconditions, as in Update.
func (c *Client) UpdateResources(pod *corev1.Pod) (Object, error) {
	old, err := c.replaced(pod)
	if err != nil {
		return nil, err
	}
	return c.store.resize(c.Now, old.(*corev1.Pod), pod, c.outside)
}

func (s *Store) resize(now time.Time, old, asked *corev1.Pod, outside bool) (Object, error) {
	resized := shallow(old).(*corev1.Pod)
	resized.Spec.Containers = defaultRequests(withResourcesOf(old.Spec.Containers, asked.Spec.Containers))
	resized.Spec.InitContainers = defaultRequests(withResourcesOf(old.Spec.InitContainers, asked.Spec.InitContainers))
	if sameSpec(resized, old) {
		return old, nil
	}
	resized.Generation++
	if errs := validateResize(resized, old); len(errs) > 0 {
		return nil, invalid(old, errs)
	}
	if err := admission.WithinLimits(resized, In[*corev1.LimitRange](s.view, old.Namespace)); err != nil {
		return nil, forbidden(old, err)
	}
	if err := s.charge(now, resized, old); err != nil {
		return nil, err
	}
	if resized.ManagedFields = asked.ManagedFields; !outside {
		resized.ManagedFields = s.managers(old.ManagedFields, old, resized, "resize")
	}
	s.commit(Pod, old, resized)
	return resized, nil
}

// withResourcesOf returns the containers with the resources of those with the same names.
func withResourcesOf(containers, asked []corev1.Container) []corev1.Container {
	result := slices.Clone(containers)
	for i := range result {
		if at := slices.IndexFunc(asked, func(c corev1.Container) bool { return c.Name == result[i].Name }); at >= 0 {
			result[i].Resources = asked[at].Resources
		}
	}
	return result
}

// validateResize checks a pod's new resources.
// Source: pkg/apis/core/validation/validation.go:ValidatePodResize.
func validateResize(pod, old *corev1.Pod) (errs field.ErrorList) {
	path := field.NewPath("spec")
	if was := QOSClass(&old.Spec); was != QOSClass(&pod.Spec) {
		errs = append(errs, field.Invalid(path, was, "Pod QOS Class may not change as a result of resizing"))
	}
	for i := range pod.Spec.Containers {
		errs = append(errs, validateContainerResize(&pod.Spec.Containers[i], &old.Spec.Containers[i], path.Child("containers").Index(i), "only cpu and memory resources are mutable")...)
	}
	for i := range pod.Spec.InitContainers {
		c, was := &pod.Spec.InitContainers[i], &old.Spec.InitContainers[i]
		if c.RestartPolicy != nil && *c.RestartPolicy == corev1.ContainerRestartPolicyAlways {
			errs = append(errs, validateContainerResize(c, was, path.Child("initContainers").Index(i), "only cpu and memory resources for sidecar containers are mutable")...)
		} else if !equality.Semantic.DeepEqual(c.Resources, was.Resources) {
			errs = append(errs, field.Forbidden(path, "resources for non-sidecar init containers are immutable"))
		}
	}
	return errs
}

func validateContainerResize(c, was *corev1.Container, path *field.Path, otherwise string) field.ErrorList {
	errs := validate.Resources(&c.Resources, path.Child("resources"))
	for _, part := range []struct {
		name     string
		now, was corev1.ResourceList
	}{{"requests", c.Resources.Requests, was.Resources.Requests}, {"limits", c.Resources.Limits, was.Resources.Limits}} {
		rest, before := part.now.DeepCopy(), part.was.DeepCopy()
		for _, name := range []corev1.ResourceName{corev1.ResourceCPU, corev1.ResourceMemory} {
			_, has := rest[name]
			if _, had := before[name]; had && !has {
				errs = append(errs, field.Forbidden(path.Child("resources", part.name), "resource "+part.name+" cannot be removed"))
			}
			delete(rest, name)
			delete(before, name)
		}
		if len(rest)+len(before) > 0 && !equality.Semantic.DeepEqual(rest, before) {
			errs = append(errs, field.Forbidden(field.NewPath("spec"), otherwise))
		}
	}
	return errs
}

// QOSClass returns a pod's quality-of-service class: Guaranteed if each container has limits for both resources that equal its
// requests, BestEffort if none has any.
// Source: pkg/apis/core/v1/helper/qos/qos.go:ComputePodQOS.
func QOSClass(spec *corev1.PodSpec) corev1.PodQOSClass {
	guaranteed, said := true, false
	for _, c := range slices.Concat(spec.InitContainers, spec.Containers) {
		for _, name := range []corev1.ResourceName{corev1.ResourceCPU, corev1.ResourceMemory} {
			request, limit := c.Resources.Requests[name], c.Resources.Limits[name]
			said = said || !request.IsZero() || !limit.IsZero()
			guaranteed = guaranteed && !limit.IsZero() && request.Cmp(limit) == 0
		}
	}
	switch {
	case !said:
		return corev1.PodQOSBestEffort
	case guaranteed:
		return corev1.PodQOSGuaranteed
	}
	return corev1.PodQOSBurstable
}
