package api

import (
	"slices"

	autoscalingv1 "k8s.io/api/autoscaling/v1"
	autoscalingv2 "k8s.io/api/autoscaling/v2"
	corev1 "k8s.io/api/core/v1"
)

// Autoscalers are stored as autoscaling/v2 and also served as v1, which knows only the utilization of the CPU. A real server carries the other
// metrics, the behavior and the conditions in annotations. Here v1 does not show them, and a write in v1 keeps them.
// Source: pkg/apis/autoscaling/v1/conversion.go.

func isCPUTarget(m autoscalingv2.MetricSpec) bool {
	return m.Resource != nil && m.Resource.Name == corev1.ResourceCPU && m.Resource.Target.AverageUtilization != nil
}

func autoscalerAsV1(hpa *autoscalingv2.HorizontalPodAutoscaler) *autoscalingv1.HorizontalPodAutoscaler {
	spec, status := &hpa.Spec, &hpa.Status
	v1 := &autoscalingv1.HorizontalPodAutoscaler{ObjectMeta: hpa.ObjectMeta,
		Spec: autoscalingv1.HorizontalPodAutoscalerSpec{ScaleTargetRef: autoscalingv1.CrossVersionObjectReference(spec.ScaleTargetRef),
			MinReplicas: spec.MinReplicas, MaxReplicas: spec.MaxReplicas},
		Status: autoscalingv1.HorizontalPodAutoscalerStatus{ObservedGeneration: status.ObservedGeneration, LastScaleTime: status.LastScaleTime,
			CurrentReplicas: status.CurrentReplicas, DesiredReplicas: status.DesiredReplicas}}
	if at := slices.IndexFunc(spec.Metrics, isCPUTarget); at >= 0 {
		v1.Spec.TargetCPUUtilizationPercentage = spec.Metrics[at].Resource.Target.AverageUtilization
	}
	for _, m := range status.CurrentMetrics {
		if m.Resource != nil && m.Resource.Name == corev1.ResourceCPU {
			v1.Status.CurrentCPUUtilizationPercentage = m.Resource.Current.AverageUtilization
		}
	}
	return v1
}

// autoscalerAsV2 returns the result of a write in v1. stored is nil for a new autoscaler.
func autoscalerAsV2(v1 *autoscalingv1.HorizontalPodAutoscaler, stored *autoscalingv2.HorizontalPodAutoscaler) *autoscalingv2.HorizontalPodAutoscaler {
	hpa := &autoscalingv2.HorizontalPodAutoscaler{}
	if stored != nil {
		hpa = stored.DeepCopy()
	}
	spec, status := &hpa.Spec, &hpa.Status
	hpa.ObjectMeta, spec.ScaleTargetRef = v1.ObjectMeta, autoscalingv2.CrossVersionObjectReference(v1.Spec.ScaleTargetRef)
	spec.MinReplicas, spec.MaxReplicas = v1.Spec.MinReplicas, v1.Spec.MaxReplicas
	status.ObservedGeneration, status.LastScaleTime = v1.Status.ObservedGeneration, v1.Status.LastScaleTime
	status.CurrentReplicas, status.DesiredReplicas = v1.Status.CurrentReplicas, v1.Status.DesiredReplicas
	switch at, share := slices.IndexFunc(spec.Metrics, isCPUTarget), v1.Spec.TargetCPUUtilizationPercentage; {
	case share == nil:
		spec.Metrics = slices.DeleteFunc(spec.Metrics, isCPUTarget)
	case at >= 0:
		spec.Metrics[at].Resource.Target.AverageUtilization = share
	default:
		spec.Metrics = append(spec.Metrics, autoscalingv2.MetricSpec{Type: autoscalingv2.ResourceMetricSourceType, Resource: &autoscalingv2.ResourceMetricSource{
			Name: corev1.ResourceCPU, Target: autoscalingv2.MetricTarget{Type: autoscalingv2.UtilizationMetricType, AverageUtilization: share}}})
	}
	return hpa
}
