package ksm

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	discoveryv1 "k8s.io/api/discovery/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"statefulsim/controller/store"
)

// The module conformance compares every series with kube-state-metrics' own. These tests keep the cases that decide whether an alert
// fires, and what that comparison cannot see.

func viewOf(objects ...store.Object) *store.View {
	view := &store.View{}
	for _, obj := range objects {
		view = view.With(obj)
	}
	return view
}

func scrape(e *Exporter, view *store.View) (lines []string) {
	e.Project(view, func(name string, value float64, labels ...string) {
		lines = append(lines, fmt.Sprintf("%s %.12g", strings.Join(labels, " "), value))
	})
	return lines
}

func only(name string) *Exporter { return New(func(n string) bool { return n == name }) }

func TestSeries(t *testing.T) {
	meta := metav1.ObjectMeta{Name: "a", CreationTimestamp: metav1.NewTime(time.Unix(86400, 0))}
	failed := func(reason string) job {
		return &batchv1.Job{ObjectMeta: meta, Status: batchv1.JobStatus{Failed: 7, Conditions: []batchv1.JobCondition{{Type: batchv1.JobFailed, Status: "True", Reason: reason}}}}
	}
	endpoint := func(ip string, ready, terminating bool) discoveryv1.Endpoint {
		return discoveryv1.Endpoint{Addresses: []string{ip}, Conditions: discoveryv1.EndpointConditions{Ready: &ready, Terminating: &terminating}}
	}
	for _, c := range []struct {
		about, metric string
		obj           store.Object
		want          []string
	}{
		{"a pod that was never scheduled", "kube_pod_status_ready", &corev1.Pod{ObjectMeta: meta}, nil},
		{"a pod without an owner", "kube_pod_owner", &corev1.Pod{ObjectMeta: meta}, []string{"pod a 1"}},
		{"a silent node", "kube_node_status_condition",
			&corev1.Node{ObjectMeta: meta, Status: corev1.NodeStatus{Conditions: []corev1.NodeCondition{{Type: "Ready", Status: "Unknown"}}}},
			[]string{"node a status true condition Ready 0", "node a status false condition Ready 0", "node a status unknown condition Ready 1"}},
		{"units", "kube_node_status_capacity",
			&corev1.Node{ObjectMeta: meta, Status: corev1.NodeStatus{Capacity: corev1.ResourceList{"cpu": resource.MustParse("1500m"), "ephemeral-storage": resource.MustParse("1Ki")}}},
			[]string{"node a resource cpu unit core 1.5", "node a resource ephemeral_storage unit byte 1024"}},
		{"a Job that still tries", "kube_job_status_failed", &batchv1.Job{ObjectMeta: meta, Status: batchv1.JobStatus{Failed: 2}}, []string{"job_name a 2"}},
		{"a Job that gave up", "kube_job_status_failed", failed("BackoffLimitExceeded"),
			[]string{"job_name a reason BackoffLimitExceeded 1", "job_name a reason DeadlineExceeded 0", "job_name a reason Evicted 0"}},
		{"a Job that failed otherwise", "kube_job_status_failed", failed("PodFailurePolicy"),
			[]string{"job_name a reason BackoffLimitExceeded 0", "job_name a reason DeadlineExceeded 0", "job_name a reason Evicted 0", "job_name a 7"}},
		{"a backup that never succeeded", "kube_cronjob_status_last_successful_time", &batchv1.CronJob{ObjectMeta: meta}, nil},
		{"a first start", "kube_cronjob_next_schedule_time", &batchv1.CronJob{ObjectMeta: meta, Spec: batchv1.CronJobSpec{Schedule: "0 1 * * *"}}, []string{"cronjob a 90000"}},
		{"a suspended CronJob", "kube_cronjob_next_schedule_time", &batchv1.CronJob{ObjectMeta: meta, Spec: batchv1.CronJobSpec{Schedule: "0 1 * * *", Suspend: new(true)}}, nil},
		{"a terminating endpoint", "kube_endpoint_address", &discoveryv1.EndpointSlice{
			ObjectMeta: metav1.ObjectMeta{Name: "db-x", Labels: map[string]string{discoveryv1.LabelServiceName: "db", discoveryv1.LabelManagedBy: "endpointslice-controller.k8s.io"}},
			Ports:      []discoveryv1.EndpointPort{{Port: new(int32(1))}},
			Endpoints:  []discoveryv1.Endpoint{endpoint("up", true, false), endpoint("starting", false, false), endpoint("going", false, true), endpoint("published", true, true)}},
			[]string{"endpoint db port_number 1 ip up ready true 1", "endpoint db port_number 1 ip starting ready false 1", "endpoint db port_number 1 ip published ready true 1"}},
	} {
		if got := scrape(only(c.metric), viewOf(c.obj)); !slices.Equal(got, c.want) {
			t.Errorf("%s of %s:\n got %q\nwant %q", c.metric, c.about, got, c.want)
		}
	}
}

func TestOnlyChangesAreComputed(t *testing.T) {
	set := func(name string, replicas int32) store.Object {
		return &appsv1.StatefulSet{ObjectMeta: metav1.ObjectMeta{Name: name}, Spec: appsv1.StatefulSetSpec{Replicas: &replicas}}
	}
	e, computed := only("kube_statefulset_replicas"), 0
	identity := e.watches[0].identity
	e.watches[0].identity = func(obj store.Object) []string { computed++; return identity(obj) }

	first := viewOf(set("a", 3), set("b", 5))
	for i, step := range []struct {
		view     *store.View
		same     bool
		computed int
		want     string
	}{
		{first, false, 2, "statefulset a 3, statefulset b 5"},
		{first, true, 0, "statefulset a 3, statefulset b 5"},
		{first.With(&corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: "n"}}), true, 0, "statefulset a 3, statefulset b 5"},
		{first.With(set("a", 0)), false, 1, "statefulset a 0, statefulset b 5"},
		{viewOf(), false, 0, ""},
		{first, false, 2, "statefulset a 3, statefulset b 5"},
	} {
		computed = 0
		same, got := e.Same(step.view), strings.Join(scrape(e, step.view), ", ")
		if same != step.same || computed != step.computed || got != step.want {
			t.Errorf("scrape %d: same %v, %d computed, %q; want %v, %d, %q", i, same, computed, got, step.same, step.computed, step.want)
		}
	}
}

func TestAbsent(t *testing.T) {
	for _, c := range []struct {
		name string
		want Absence
		says string
	}{
		{"kube_pod_info", 0, ""},
		{"mysql_up", 0, ""},
		{"kube_", 0, ""},
		{"kube_router_service_total_connections", 0, ""},
		{"kube_apiserver_clusterip_allocator_available_ips", 0, ""},
		{"kube_pod_info:count", 0, ""},
		{"kube_lease_renew_time", Withheld, "not simulated"},
		{"kube_ingress_labels", Withheld, "not simulated"},
		{"kube_state_metrics_list_total", Withheld, "not simulated"},
		{"kube_pod_resource_request", Withheld, "kube-scheduler"},
		{"kube_pod_labels", Off, "--metric-labels-allowlist"},
		{"kube_node_annotations", Off, "--metric-annotations-allowlist"},
		{"kube_pod_nodeselectors", Off, "--metric-opt-in-list"},
		{"kube_hpa_spec_max_replicas", Removed, "2.0; use kube_horizontalpodautoscaler_spec_max_replicas"},
		{"kube_endpoint_address_available", Removed, "2.14"},
		{"kube_statefulset_status_replica_ready", Unknown, "the nearest is kube_statefulset_status_replicas_ready"},
		{"kube_stateful_sets_replicas", Unknown, "the nearest is kube_statefulset_replicas"},
		{"kube_pod_happiness", Unknown, "not a metric of kube-state-metrics"},
	} {
		if got, says := Absent(c.name); got != c.want || !strings.Contains(says, c.says) || (got == 0) != (says == "") {
			t.Errorf("Absent(%s) = %d, %q; want %d, %q", c.name, got, says, c.want, c.says)
		}
	}
	for name, r := range removed {
		if use, _, _ := strings.Cut(r.use, "{"); !slices.Contains(Names(), use) {
			t.Errorf("%s is replaced by %s, which is not fed", name, use)
		}
	}
	if Assumes("kube_endpoint_address") == "" || Assumes("kube_endpointslice_endpoints") != "" {
		t.Error("only the metrics of Endpoints need a flag")
	}
}
