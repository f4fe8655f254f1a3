package api_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"statefulsim/controller/api"
)

func TestAutoscalerInBothVersions(t *testing.T) {
	const v1, v2 = "/apis/autoscaling/v1/namespaces/a/horizontalpodautoscalers", "/apis/autoscaling/v2/namespaces/a/horizontalpodautoscalers"
	r := newReadable(t)
	r.add(`{apiVersion: v1, kind: Namespace, metadata: {name: a}}`)
	write := func(method, path, of, body string) {
		require.NoError(t, api.Do(r.Client, api.Request{Method: method, Path: path, Type: of, Body: []byte(body)}).Err())
	}
	write("POST", v1, "application/yaml", `{apiVersion: autoscaling/v1, kind: HorizontalPodAutoscaler, metadata: {name: web},
		spec: {scaleTargetRef: {apiVersion: apps/v1, kind: StatefulSet, name: web}, maxReplicas: 5, targetCPUUtilizationPercentage: 60}}`)
	write("PATCH", v2+"/web", "application/json-patch+json", `[{"op":"add","path":"/spec/metrics/-",
		"value":{"type":"Resource","resource":{"name":"memory","target":{"type":"Utilization","averageUtilization":90}}}}]`)
	write("PATCH", v1+"/web", "application/strategic-merge-patch+json", `{"spec":{"targetCPUUtilizationPercentage":70}}`)
	write("PATCH", v1+"/web?fieldManager=m&force=true", "application/apply-patch+yaml", `{apiVersion: autoscaling/v1, kind: HorizontalPodAutoscaler,
		metadata: {name: web}, spec: {maxReplicas: 7}}`)
	require.Equal(t, "200 70 90 7", r.get(v2+"/web", "", ".spec.metrics[*].resource.target.averageUtilization .spec.maxReplicas"))
	require.Equal(t, "200 autoscaling/v1 70 1", r.get(v1+"/web", "", ".apiVersion .spec.targetCPUUtilizationPercentage .spec.minReplicas .spec.metrics"))
	require.Equal(t, "200 7", r.get(v1, acceptTable, ".rows[0].cells[4]"))

	r.add(`{apiVersion: autoscaling/v2, kind: HorizontalPodAutoscaler, metadata: {name: unmanaged, namespace: a},
		spec: {scaleTargetRef: {apiVersion: apps/v1, kind: StatefulSet, name: web}, maxReplicas: 5}}`)
	write("PATCH", v1+"/unmanaged", "application/merge-patch+json", `{"spec":{"maxReplicas":6}}`)
	require.Equal(t, "200 6", r.get(v2+"/unmanaged", "", ".spec.maxReplicas"))
}
