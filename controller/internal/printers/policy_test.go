package printers

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	autoscalingv2 "k8s.io/api/autoscaling/v2"
	corev1 "k8s.io/api/core/v1"
	schedulingv1 "k8s.io/api/scheduling/v1"
	storagev1 "k8s.io/api/storage/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"statefulsim/controller/store"
)

// unrecorded are the kinds that are missing from the recording of the server's printers. Their cells are derived from the
// source.
var unrecorded = map[string][]string{
	"PriorityClass": {"x", "1000", "false", "5m", "Never"},
	"ResourceQuota": {"x", "pods: 2/3, requests.cpu: 1500m/2", "limits.cpu: 0/4", "5m"},
	"LimitRange":    {"x", "2000-01-01T00:00:00Z"},
	"CSINode":       {"x", "1", "5m"},
	"CSIDriver":     {"x", "false", "false", "false", "<unset>", "false", "Persistent", "5m"},

	"HorizontalPodAutoscaler": {"x", "StatefulSet/db", "memory: 73%/80%, memory: 70Mi/100Mi + 1 more...", "<unset>", "5", "2", "5m"},
}

func TestUnrecordedRows(t *testing.T) {
	made := time.Date(2000, 1, 1, 0, 0, 0, 0, time.UTC)
	meta := metav1.ObjectMeta{Name: "x", CreationTimestamp: metav1.NewTime(made)}
	amount := resource.MustParse
	for _, obj := range []store.Object{
		&schedulingv1.PriorityClass{ObjectMeta: meta, Value: 1000, PreemptionPolicy: new(corev1.PreemptNever)},
		&corev1.ResourceQuota{ObjectMeta: meta, Status: corev1.ResourceQuotaStatus{
			Hard: corev1.ResourceList{"requests.cpu": amount("2"), "pods": amount("3"), "limits.cpu": amount("4")},
			Used: corev1.ResourceList{"requests.cpu": amount("1500m"), "pods": amount("2")}}},
		&corev1.LimitRange{ObjectMeta: meta},
		&storagev1.CSIDriver{ObjectMeta: meta, Spec: storagev1.CSIDriverSpec{AttachRequired: new(bool), VolumeLifecycleModes: []storagev1.VolumeLifecycleMode{"Persistent"}}},
		&storagev1.CSINode{ObjectMeta: meta, Spec: storagev1.CSINodeSpec{Drivers: []storagev1.CSINodeDriver{{Name: "d", NodeID: "x"}}}},
		&autoscalingv2.HorizontalPodAutoscaler{ObjectMeta: meta, Spec: autoscalingv2.HorizontalPodAutoscalerSpec{MaxReplicas: 5,
			ScaleTargetRef: autoscalingv2.CrossVersionObjectReference{Kind: "StatefulSet", Name: "db"},
			Metrics: []autoscalingv2.MetricSpec{
				{Type: "Resource", Resource: &autoscalingv2.ResourceMetricSource{Name: "memory", Target: autoscalingv2.MetricTarget{AverageUtilization: new(int32(80))}}},
				{Type: "Resource", Resource: &autoscalingv2.ResourceMetricSource{Name: "memory", Target: autoscalingv2.MetricTarget{AverageValue: new(amount("100Mi"))}}},
				{Type: "Pods", Pods: &autoscalingv2.PodsMetricSource{Target: autoscalingv2.MetricTarget{AverageValue: new(amount("1"))}}}}},
			Status: autoscalingv2.HorizontalPodAutoscalerStatus{CurrentReplicas: 2, CurrentMetrics: []autoscalingv2.MetricStatus{
				{Type: "Resource", Resource: &autoscalingv2.ResourceMetricStatus{Current: autoscalingv2.MetricValueStatus{AverageUtilization: new(int32(73))}}},
				{Type: "Resource", Resource: &autoscalingv2.ResourceMetricStatus{Current: autoscalingv2.MetricValueStatus{AverageValue: new(amount("70Mi"))}}}}}},
	} {
		rows := Rows([]store.Object{obj}, true, made.Add(5*time.Minute))
		require.Equal(t, unrecorded[store.KindOf(obj).String()], rows[0])
	}
}
