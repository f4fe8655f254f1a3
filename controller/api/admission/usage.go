package admission

import (
	"cmp"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	"k8s.io/apimachinery/pkg/runtime/schema"
	helper "k8s.io/component-helpers/resource"
)

// aliases are the old names for the number of objects of a kind.
// Source: pkg/quota/v1/evaluator/core/registry.go:legacyObjectCountAliases.
var aliases = map[string]corev1.ResourceName{
	"configmaps": corev1.ResourceConfigMaps, "resourcequotas": corev1.ResourceQuotas,
	"replicationcontrollers": corev1.ResourceReplicationControllers, "secrets": corev1.ResourceSecrets,
}

// Usage returns what an object of a resource counts for in quotas. A pod that has ended, or should have by now, counts only as
// an object.
// Source: the Usage of each evaluator in pkg/quota/v1/evaluator/core.
func Usage(obj any, of schema.GroupResource, now time.Time) corev1.ResourceList {
	usage := corev1.ResourceList{corev1.ResourceName("count/" + of.String()): one()}
	switch o := obj.(type) {
	case *corev1.Pod:
		if !ended(o, now) {
			resized := helper.PodResourcesOptions{UseStatusResources: true} // until the kubelet has made a pod smaller, its former size counts
			addCompute(usage, helper.PodRequests(o, resized), helper.PodLimits(o, resized))
		}
	case *corev1.PersistentVolumeClaim:
		addStorage(usage, o)
	case *corev1.Service:
		addService(usage, &o.Spec)
	default:
		if alias := aliases[of.Resource]; alias != "" && of.Group == "" {
			usage[alias] = one()
		}
	}
	return usage
}

func one() resource.Quantity { return count(1) }

func count(n int) resource.Quantity { return *resource.NewQuantity(int64(n), resource.DecimalSI) }

// ended reports whether a pod's resources are free again.
// Source: pkg/quota/v1/evaluator/core/pods.go:QuotaV1Pod.
func ended(pod *corev1.Pod, now time.Time) bool {
	if pod.Status.Phase == corev1.PodFailed || pod.Status.Phase == corev1.PodSucceeded {
		return true
	}
	return pod.DeletionTimestamp != nil && pod.DeletionGracePeriodSeconds != nil &&
		now.After(pod.DeletionTimestamp.Add(time.Duration(*pod.DeletionGracePeriodSeconds)*time.Second))
}

// addCompute counts requests under both of their names, and limits.
// Source: pkg/quota/v1/evaluator/core/pods.go:podComputeUsageHelper.
func addCompute(usage, requests, limits corev1.ResourceList) {
	usage[corev1.ResourcePods] = one()
	for name, amount := range requests {
		switch name {
		case corev1.ResourceCPU, corev1.ResourceMemory, corev1.ResourceEphemeralStorage:
			usage[name] = amount
		}
		usage[corev1.DefaultResourceRequestsPrefix+name] = amount
	}
	for _, name := range []corev1.ResourceName{corev1.ResourceCPU, corev1.ResourceMemory, corev1.ResourceEphemeralStorage} {
		if amount, limited := limits[name]; limited {
			usage["limits."+name] = amount
		}
	}
}

// addStorage counts a claim in total, and again for its class.
// Source: pkg/quota/v1/evaluator/core/persistent_volume_claims.go:Usage.
func addStorage(usage corev1.ResourceList, claim *corev1.PersistentVolumeClaim) {
	class := claim.Annotations[corev1.BetaStorageClassAnnotation]
	if claim.Spec.StorageClassName != nil {
		class = cmp.Or(class, *claim.Spec.StorageClassName)
	}
	add := func(name corev1.ResourceName, amount resource.Quantity) {
		usage[name] = amount
		if class != "" {
			usage[corev1.ResourceName(class)+".storageclass.storage.k8s.io/"+name] = amount
		}
	}
	add(corev1.ResourcePersistentVolumeClaims, one())
	if asked, is := claim.Spec.Resources.Requests[corev1.ResourceStorage]; is {
		if allocated := claim.Status.AllocatedResources[corev1.ResourceStorage]; allocated.Cmp(asked) > 0 {
			asked = allocated
		}
		add(corev1.ResourceRequestsStorage, asked)
	}
}

// addService counts a Service and the ports that it opens on nodes.
// Source: pkg/quota/v1/evaluator/core/services.go:Usage.
func addService(usage corev1.ResourceList, spec *corev1.ServiceSpec) {
	balancers, ports := 0, 0
	switch {
	case spec.Type == corev1.ServiceTypeNodePort:
		ports = len(spec.Ports)
	case spec.Type == corev1.ServiceTypeLoadBalancer:
		balancers, ports = 1, len(spec.Ports)
		if spec.AllocateLoadBalancerNodePorts != nil && !*spec.AllocateLoadBalancerNodePorts {
			ports = len(slices.DeleteFunc(slices.Clone(spec.Ports), func(p corev1.ServicePort) bool { return p.NodePort == 0 }))
		}
	}
	usage[corev1.ResourceServices] = one()
	usage[corev1.ResourceServicesLoadBalancers], usage[corev1.ResourceServicesNodePorts] = count(balancers), count(ports)
}

// counts reports whether objects of a kind can use a quota's resource.
// Source: the MatchingResources of each evaluator in pkg/quota/v1/evaluator/core.
func counts(name corev1.ResourceName, obj any, of schema.GroupResource) bool {
	if name == corev1.ResourceName("count/"+of.String()) {
		return true
	}
	switch obj.(type) {
	case *corev1.Pod:
		switch name {
		case corev1.ResourcePods, corev1.ResourceCPU, corev1.ResourceMemory, corev1.ResourceEphemeralStorage,
			corev1.ResourceLimitsCPU, corev1.ResourceLimitsMemory, corev1.ResourceLimitsEphemeralStorage:
			return true
		}
		return strings.HasPrefix(string(name), corev1.DefaultResourceRequestsPrefix) && name != corev1.ResourceRequestsStorage
	case *corev1.PersistentVolumeClaim:
		own := string(name[strings.LastIndexByte(string(name), '/')+1:])
		return own == string(corev1.ResourcePersistentVolumeClaims) || own == string(corev1.ResourceRequestsStorage)
	case *corev1.Service:
		return name == corev1.ResourceServices || name == corev1.ResourceServicesLoadBalancers || name == corev1.ResourceServicesNodePorts
	}
	return of.Group == "" && name == aliases[of.Resource] && name != ""
}
