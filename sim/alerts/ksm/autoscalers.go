package ksm

import (
	"cmp"

	autoscalingv2 "k8s.io/api/autoscaling/v2"
)

type autoscaler = *autoscalingv2.HorizontalPodAutoscaler

func autoscalers() source {
	type behavior = *autoscalingv2.HorizontalPodAutoscalerBehavior
	return sourceOf("kube_horizontalpodautoscaler", named("horizontalpodautoscaler"), metrics[autoscaler]{
		"_created":                            created[autoscaler],
		"_deletion_timestamp":                 deleted[autoscaler],
		"_metadata_generation":                generation[autoscaler],
		"_spec_behavior_scale_down_tolerance": tolerance(func(b behavior) *autoscalingv2.HPAScalingRules { return b.ScaleDown }),
		"_spec_behavior_scale_up_tolerance":   tolerance(func(b behavior) *autoscalingv2.HPAScalingRules { return b.ScaleUp }),
		"_spec_max_replicas":                  func(a autoscaler, o *out) { o.count(a.Spec.MaxReplicas) },
		"_spec_min_replicas":                  func(a autoscaler, o *out) { optional(o, cmp.Or(a.Spec.MinReplicas, new(int32(1)))) },
		"_spec_target_metric":                 targets,
		"_status_current_replicas":            func(a autoscaler, o *out) { o.count(a.Status.CurrentReplicas) },
		"_status_desired_replicas":            func(a autoscaler, o *out) { o.count(a.Status.DesiredReplicas) },
		"_status_target_metric":               readings,
		"_info": func(a autoscaler, o *out) {
			ref := a.Spec.ScaleTargetRef
			o.info("scaletargetref_api_version", ref.APIVersion, "scaletargetref_kind", ref.Kind, "scaletargetref_name", ref.Name)
		},
		"_status_condition": func(a autoscaler, o *out) {
			for _, c := range a.Status.Conditions {
				o.status("status", c.Status, "condition", string(c.Type))
			}
		},
	})
}

func tolerance(direction func(*autoscalingv2.HorizontalPodAutoscalerBehavior) *autoscalingv2.HPAScalingRules) func(autoscaler, *out) {
	return func(a autoscaler, o *out) {
		if a.Spec.Behavior == nil {
			return
		}
		if rules := direction(a.Spec.Behavior); rules != nil && rules.Tolerance != nil {
			o.value(rules.Tolerance.AsApproximateFloat64())
		}
	}
}

func targets(a autoscaler, o *out) {
	add := func(name, container string, t autoscalingv2.MetricTarget) {
		reading(o, name, container, autoscalingv2.MetricValueStatus{Value: t.Value, AverageValue: t.AverageValue, AverageUtilization: t.AverageUtilization})
	}
	for _, m := range a.Spec.Metrics {
		switch {
		case m.Resource != nil:
			add(string(m.Resource.Name), "", m.Resource.Target)
		case m.ContainerResource != nil:
			add(string(m.ContainerResource.Name), m.ContainerResource.Container, m.ContainerResource.Target)
		case m.Pods != nil:
			add(m.Pods.Metric.Name, "", m.Pods.Target)
		case m.Object != nil:
			add(m.Object.Metric.Name, "", m.Object.Target)
		case m.External != nil:
			add(m.External.Metric.Name, "", m.External.Target)
		}
	}
}

func readings(a autoscaler, o *out) {
	for _, m := range a.Status.CurrentMetrics {
		switch {
		case m.Resource != nil:
			reading(o, string(m.Resource.Name), "", m.Resource.Current)
		case m.ContainerResource != nil:
			reading(o, string(m.ContainerResource.Name), m.ContainerResource.Container, m.ContainerResource.Current)
		case m.Pods != nil:
			reading(o, m.Pods.Metric.Name, "", m.Pods.Current)
		case m.Object != nil:
			reading(o, m.Object.Metric.Name, "", m.Object.Current)
		case m.External != nil:
			reading(o, m.External.Metric.Name, "", m.External.Current)
		}
	}
}

// reading adds a sample for each form in which a metric's value is given.
func reading(o *out, name, container string, v autoscalingv2.MetricValueStatus) {
	add := func(form string, value float64) {
		o.value(value, "metric_name", name, "metric_target_type", form, "container", container)
	}
	if v.Value != nil {
		add("value", amount(*v.Value))
	}
	if v.AverageValue != nil {
		add("average", amount(*v.AverageValue))
	}
	if v.AverageUtilization != nil {
		add("utilization", float64(*v.AverageUtilization))
	}
}
