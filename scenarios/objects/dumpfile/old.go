package dumpfile

import (
	"encoding/json"
	"strings"

	autoscalingv2 "k8s.io/api/autoscaling/v2"
	corev1 "k8s.io/api/core/v1"
	discoveryv1 "k8s.io/api/discovery/v1"
	policyv1 "k8s.io/api/policy/v1"

	"statefulsim/controller/kinds"
)

// upgrade completes an object of an older version of the API, which was decoded as one of the present version. Most have the same fields.
// Source: kubernetes.io/docs/reference/using-api/deprecation-guide.
func upgrade(obj kinds.Object, apiVersion, object string) {
	switch o := obj.(type) {
	case *policyv1.PodDisruptionBudget:
		if s := o.Spec.Selector; s != nil && len(s.MatchLabels)+len(s.MatchExpressions) == 0 { // it selected no pods, and now selects all
			o.Spec.Selector = nil
		}
	case *discoveryv1.EndpointSlice:
		var old struct {
			Endpoints []struct{ Topology map[string]string }
		}
		_ = json.Unmarshal([]byte(object), &old) // then it has no topology
		for i, e := range old.Endpoints {
			if node, has := e.Topology[corev1.LabelHostname]; has && i < len(o.Endpoints) {
				o.Endpoints[i].NodeName = &node
			}
			if zone, has := e.Topology[corev1.LabelTopologyZone]; has && i < len(o.Endpoints) {
				o.Endpoints[i].Zone = &zone
			}
		}
	case *autoscalingv2.HorizontalPodAutoscaler:
		var percent int32
		if apiVersion == "autoscaling/v1" && json.Unmarshal([]byte(field(object, "spec", "targetCPUUtilizationPercentage")), &percent) == nil {
			target := autoscalingv2.MetricTarget{Type: autoscalingv2.UtilizationMetricType, AverageUtilization: &percent}
			o.Spec.Metrics = []autoscalingv2.MetricSpec{{Type: autoscalingv2.ResourceMetricSourceType,
				Resource: &autoscalingv2.ResourceMetricSource{Name: corev1.ResourceCPU, Target: target}}}
		}
	}
}

// coreFields has the names in v1 of the fields of an Event in events.k8s.io (pkg/apis/events/v1/conversion.go).
var coreFields = map[string]string{"regarding": "involvedObject", "note": "message", "reportingController": "reportingComponent",
	"deprecatedSource": "source", "deprecatedFirstTimestamp": "firstTimestamp", "deprecatedLastTimestamp": "lastTimestamp", "deprecatedCount": "count"}

func asCoreEvent(object string) string {
	var all []string
	for key, value := range members(object) {
		if core := coreFields[key]; core != "" {
			key = core
		}
		all = append(all, `"`+key+`":`+value.in(object))
	}
	return "{" + strings.Join(all, ",") + "}"
}
