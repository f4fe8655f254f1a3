package api_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
)

func TestNodePorts(t *testing.T) {
	const services, service = inCore + "services", "{metadata: {name: %s}, spec: {type: NodePort, ports: [%s]}}"
	port := func(w *writable, method, path, format, body string) int32 {
		return w.must(method, path, format, body).(*corev1.Service).Spec.Ports[0].NodePort
	}
	w, a := newWritable(t), fmt.Sprintf(service, "a", "{port: 1}")
	tried := port(w, "POST", services+"?dryRun=All", "", a)
	require.GreaterOrEqual(t, tried, int32(30086))
	require.Equal(t, tried, port(w, "POST", services, "", a), "a dry run takes no port")
	require.Equal(t, tried, port(w, "PUT", services+"/a", "", a), "an update keeps it")

	before := w.must("PATCH", services+"/a", asMerge, "{}").(*corev1.Service)
	require.Zero(t, port(w, "PATCH", services+"/a", asMerge, "spec: {type: ClusterIP}"))
	require.Equal(t, tried, before.Spec.Ports[0].NodePort, "the earlier object has not changed")

	var all []string
	for i := range 2768 {
		all = append(all, fmt.Sprintf(`{name: p%d, port: %d}`, i, i+1))
	}
	w.must("POST", services, "", fmt.Sprintf(service, "all", strings.Join(all, ",")))
	require.ErrorContains(t, w.send("PUT", services+"/a", "", a).Err(), "range is full")
	w.must("DELETE", services+"/all", "", "")
	require.Equal(t, tried, port(w, "PUT", services+"/a", "", a))
}

func TestFinalizeAlsoWritesMetadata(t *testing.T) {
	const at = "/api/v1/namespaces/stuck"
	w := newWritable(t)
	w.must("POST", "/api/v1/namespaces", "", "metadata: {name: stuck, finalizers: [example.com/keep]}")
	w.must("DELETE", at, "", "")
	w.must("PUT", at+"/finalize", "", "metadata: {name: stuck}")
	require.Equal(t, 404, w.send("DELETE", at, "", "").Code)
}
