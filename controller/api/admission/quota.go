package admission

import (
	"errors"
	"fmt"
	"iter"
	"maps"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/apimachinery/pkg/runtime/schema"
	helper "k8s.io/component-helpers/resource"
)

// Request is a write that quotas may reject: it creates an object, or replaces Old.
type Request struct {
	Object, Old any // Old is nil for a new object
	Resource    schema.GroupResource
	Now         time.Time
}

// Charge counts an object in the quotas of its namespace, all of which must have room for it. It returns copies of the quotas
// whose use changes, with their new status.
// Source: k8s.io/apiserver pkg/admission/plugin/resourcequota/controller.go:CheckRequest.
func Charge(quotas iter.Seq[*corev1.ResourceQuota], r Request) (charged []*corev1.ResourceQuota, err error) {
	for quota := range quotas {
		var own []corev1.ResourceName
		for _, name := range slices.Sorted(maps.Keys(quota.Status.Hard)) {
			if counts(name, r.Object, r.Resource) {
				own = append(own, name)
			}
		}
		if len(own) == 0 || !inScope(quota, r.Object) {
			continue
		}
		if pod, is := r.Object.(*corev1.Pod); is {
			if err := saysAll(pod, own); err != nil {
				return nil, fmt.Errorf("failed quota: %s: %w", quota.Name, err) // upstream's message, which sim why reads
			}
		}
		next, err := r.charge(quota, own)
		if err != nil {
			return nil, err
		}
		if next != nil {
			charged = append(charged, next)
		}
	}
	return charged, nil
}

// charge adds what the object newly uses to one quota. It returns nil if that is nothing.
func (r *Request) charge(quota *corev1.ResourceQuota, own []corev1.ResourceName) (*corev1.ResourceQuota, error) {
	usage, before := Usage(r.Object, r.Resource, r.Now), corev1.ResourceList{}
	if r.Old != nil && inScope(quota, r.Old) {
		before = Usage(r.Old, r.Resource, r.Now)
	}
	asked, used, limited := map[corev1.ResourceName]string{}, map[corev1.ResourceName]string{}, map[corev1.ResourceName]string{}
	next := *quota
	next.Status.Used = maps.Clone(quota.Status.Used)
	changed := false
	for _, name := range own {
		more := usage[name].DeepCopy()
		if more.Sub(before[name]); more.Sign() <= 0 {
			continue
		}
		has, most := quota.Status.Used[name], quota.Status.Hard[name]
		sum := has.DeepCopy()
		if sum.Add(more); sum.Cmp(most) > 0 {
			asked[name], used[name], limited[name] = more.String(), has.String(), most.String()
		}
		next.Status.Used[name], changed = sum, true
	}
	if len(asked) > 0 {
		// Upstream's message, which sim why reads.
		return nil, fmt.Errorf("exceeded quota: %s, requested: %s, used: %s, limited: %s", quota.Name, listed(asked), listed(used), listed(limited))
	}
	if !changed {
		return nil, nil
	}
	return &next, nil
}

// listed formats amounts as "cpu=1,memory=2Gi".
func listed(amounts map[corev1.ResourceName]string) string {
	var parts []string
	for _, name := range slices.Sorted(maps.Keys(amounts)) {
		parts = append(parts, string(name)+"="+amounts[name])
	}
	return strings.Join(parts, ",")
}

// toSay are the resources that each container must specify where a quota counts them.
// Source: pkg/quota/v1/evaluator/core/pods.go:validationSet.
var toSay = []corev1.ResourceName{corev1.ResourceCPU, corev1.ResourceLimitsCPU, corev1.ResourceLimitsMemory, corev1.ResourceMemory,
	corev1.ResourceRequestsCPU, corev1.ResourceRequestsMemory}

// saysAll returns an error if containers do not specify what a quota counts.
// Source: pkg/quota/v1/evaluator/core/pods.go:Constraints.
func saysAll(pod *corev1.Pod, counted []corev1.ResourceName) error {
	if helper.IsPodLevelResourcesSet(pod) {
		return nil
	}
	var missing []string
	for _, name := range toSay {
		if !slices.Contains(counted, name) {
			continue
		}
		var silent []string
		for _, c := range slices.Concat(pod.Spec.Containers, pod.Spec.InitContainers) {
			own := corev1.ResourceList{}
			addCompute(own, c.Resources.Requests, c.Resources.Limits)
			if _, says := own[name]; !says {
				silent = append(silent, c.Name)
			}
		}
		if slices.Sort(silent); len(silent) > 0 {
			missing = append(missing, string(name)+" for: "+strings.Join(silent, ","))
		}
	}
	if missing == nil {
		return nil
	}
	return errors.New("must specify " + strings.Join(missing, "; ")) // upstream's message, which sim why reads
}

// Counted returns a quota's status, given all objects of its namespace and the resource of each.
// Source: pkg/controller/resourcequota/resource_quota_controller.go:syncResourceQuota.
func Counted(quota *corev1.ResourceQuota, objects iter.Seq2[schema.GroupResource, any], now time.Time) corev1.ResourceQuotaStatus {
	status := corev1.ResourceQuotaStatus{Hard: quota.Spec.Hard, Used: corev1.ResourceList{}}
	for name := range quota.Spec.Hard {
		status.Used[name] = count(0)
	}
	for of, obj := range objects {
		if !inScope(quota, obj) {
			continue
		}
		for name, amount := range Usage(obj, of, now) {
			if sum, is := status.Used[name]; is {
				sum.Add(amount)
				status.Used[name] = sum
			}
		}
	}
	return status
}

// Frees reports whether a change of an object can have freed room in quotas; now is nil if the object was deleted.
// Source: pkg/controller/resourcequota/resource_quota_monitor.go:processResourceChanges, pkg/quota/v1/install/update_filter.go.
func Frees(old, now any) bool {
	switch o := now.(type) {
	case nil:
		return true
	case *corev1.Pod:
		before, was := old.(*corev1.Pod)
		return was && (!ended(before, time.Time{}) && ended(o, time.Time{}) || hasDeadline(before) != hasDeadline(o) || resized(before, o))
	case *corev1.Service:
		before, was := old.(*corev1.Service)
		return was && before.Spec.Type != o.Spec.Type
	case *corev1.PersistentVolumeClaim:
		before, was := old.(*corev1.PersistentVolumeClaim)
		return was && !equality.Semantic.DeepEqual(before.Status.AllocatedResources, o.Status.AllocatedResources)
	}
	return false
}

// resized reports whether the kubelet has changed the resources of a container.
func resized(old, now *corev1.Pod) bool {
	return resourcesDiffer(old.Status.ContainerStatuses, now.Status.ContainerStatuses) ||
		resourcesDiffer(old.Status.InitContainerStatuses, now.Status.InitContainerStatuses)
}

func resourcesDiffer(old, now []corev1.ContainerStatus) bool {
	for i := range old {
		at := slices.IndexFunc(now, func(c corev1.ContainerStatus) bool { return c.Name == old[i].Name })
		if at >= 0 && !equality.Semantic.DeepEqual(now[at].Resources, old[i].Resources) {
			return true
		}
	}
	return false
}
