package printers

import (
	"fmt"
	"strings"
	"time"

	autoscalingv2 "k8s.io/api/autoscaling/v2"
	"k8s.io/apimachinery/pkg/api/resource"
)

func init() {
	register(autoscalerCells, 0, "NAME", "REFERENCE", "TARGETS", "MINPODS", "MAXPODS", "REPLICAS", "AGE")
}

// Source: pkg/printers/internalversion/printers.go:printHorizontalPodAutoscaler.
func autoscalerCells(hpa *autoscalingv2.HorizontalPodAutoscaler, now time.Time) []string {
	least := "<unset>"
	if hpa.Spec.MinReplicas != nil {
		least = count(*hpa.Spec.MinReplicas)
	}
	of := &hpa.Spec.ScaleTargetRef
	return []string{hpa.Name, of.Kind + "/" + of.Name, metrics(hpa.Spec.Metrics, hpa.Status.CurrentMetrics), least, count(hpa.Spec.MaxReplicas),
		count(hpa.Status.CurrentReplicas), age(hpa.CreationTimestamp, now)}
}

// metrics returns the first two metrics, each with its value and its target.
// Source: pkg/printers/internalversion/printers.go:formatHPAMetrics.
func metrics(specs []autoscalingv2.MetricSpec, statuses []autoscalingv2.MetricStatus) string {
	if len(specs) == 0 {
		return "<none>"
	}
	const most = 2
	var list []string
	for i := range specs[:min(len(specs), most)] {
		var status autoscalingv2.MetricStatus
		if len(statuses) > i {
			status = statuses[i]
		}
		list = append(list, metric(&specs[i], &status))
	}
	text := strings.Join(list, ", ")
	if more := len(specs) - most; more > 0 {
		text += fmt.Sprintf(" + %d more...", more)
	}
	return text
}

// metric returns one of them. Only the pods' use of a resource is ever measured.
func metric(spec *autoscalingv2.MetricSpec, status *autoscalingv2.MetricStatus) string {
	switch spec.Type {
	case autoscalingv2.ResourceMetricSourceType:
		var is autoscalingv2.MetricValueStatus
		if status.Resource != nil {
			is = status.Resource.Current
		}
		return string(spec.Resource.Name) + ": " + compared(&is, &spec.Resource.Target)
	case autoscalingv2.ContainerResourceMetricSourceType:
		var is autoscalingv2.MetricValueStatus
		if status.ContainerResource != nil {
			is = status.ContainerResource.Current
		}
		return string(spec.ContainerResource.Name) + ": " + compared(&is, &spec.ContainerResource.Target)
	case autoscalingv2.PodsMetricSourceType:
		return "<unknown>/" + shown(spec.Pods.Target.AverageValue)
	case autoscalingv2.ObjectMetricSourceType:
		return unmeasured(&spec.Object.Target)
	case autoscalingv2.ExternalMetricSourceType:
		return unmeasured(&spec.External.Target)
	}
	return "<unknown type>"
}

// compared returns the pods' use of a resource and its target.
func compared(is *autoscalingv2.MetricValueStatus, target *autoscalingv2.MetricTarget) string {
	if target.AverageValue != nil {
		return shown(is.AverageValue) + "/" + shown(target.AverageValue)
	}
	current, wanted := "<unknown>", "<auto>"
	if is.AverageUtilization != nil {
		current = count(*is.AverageUtilization) + "%"
	}
	if target.AverageUtilization != nil {
		wanted = count(*target.AverageUtilization) + "%"
	}
	return current + "/" + wanted
}

func unmeasured(target *autoscalingv2.MetricTarget) string {
	if target.AverageValue != nil {
		return "<unknown>/" + shown(target.AverageValue) + " (avg)"
	}
	return "<unknown>/" + shown(target.Value)
}

func shown(q *resource.Quantity) string {
	if q == nil {
		return "<unknown>"
	}
	return q.String()
}
