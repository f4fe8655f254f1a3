package dumpfile

import (
	"fmt"
	"slices"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	coordinationv1 "k8s.io/api/coordination/v1"
	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"statefulsim/controller/kinds"
	"statefulsim/scenarios/lang"
)

// latest returns the latest time at which something in a dump has happened.
func latest(d *lang.Dump) time.Time {
	var created time.Time
	var renewed []time.Time
	for _, obj := range d.Objects {
		created = later(created, obj.GetCreationTimestamp().Time)
		if lease, is := obj.(*coordinationv1.Lease); is && lease.Namespace == corev1.NamespaceNodeLease && lease.Spec.RenewTime != nil {
			renewed = append(renewed, lease.Spec.RenewTime.Time)
		}
	}
	// A node whose clock is far ahead would make all others look silent. The API server's clock and those of most nodes say what is plausible.
	limit := time.Date(2200, 1, 1, 0, 0, 0, 0, time.UTC)
	if slices.SortFunc(renewed, time.Time.Compare); len(renewed) > 0 {
		limit = later(created, renewed[len(renewed)/2]).Add(time.Hour)
	}
	taken := created
	for _, obj := range d.Objects {
		for _, t := range timesOf(obj) {
			if t.Before(limit) {
				taken = later(taken, t)
			}
		}
	}
	return taken.UTC().Truncate(time.Second)
}

func later(a, b time.Time) time.Time {
	if b.After(a) {
		return b
	}
	return a
}

func timesOf(obj kinds.Object) (all []time.Time) {
	add := func(times ...*metav1.Time) {
		for _, t := range times {
			if t != nil {
				all = append(all, t.Time)
			}
		}
	}
	if due, grace := obj.GetDeletionTimestamp(), obj.GetDeletionGracePeriodSeconds(); due != nil && grace != nil {
		all = append(all, due.Add(-time.Duration(*grace)*time.Second))
	}
	switch o := obj.(type) {
	case *corev1.Node:
		for _, c := range o.Status.Conditions {
			add(&c.LastHeartbeatTime, &c.LastTransitionTime)
		}
		for _, taint := range o.Spec.Taints {
			add(taint.TimeAdded)
		}
	case *corev1.Pod:
		for _, c := range o.Status.Conditions {
			add(&c.LastTransitionTime)
		}
		for _, c := range slices.Concat(o.Status.InitContainerStatuses, o.Status.ContainerStatuses) {
			if c.State.Running != nil {
				add(&c.State.Running.StartedAt)
			}
			for _, ended := range []*corev1.ContainerStateTerminated{c.State.Terminated, c.LastTerminationState.Terminated} {
				if ended != nil {
					add(&ended.FinishedAt)
				}
			}
		}
	case *appsv1.Deployment:
		for _, c := range o.Status.Conditions {
			add(&c.LastUpdateTime)
		}
	case *policyv1.PodDisruptionBudget:
		for _, c := range o.Status.Conditions {
			add(&c.LastTransitionTime)
		}
	case *coordinationv1.Lease:
		add((*metav1.Time)(o.Spec.RenewTime))
	case *kinds.Other:
		for _, path := range [][]string{{"lastTimestamp"}, {"eventTime"}, {"series", "lastObservedTime"}} {
			text, _, _ := unstructured.NestedString(o.Body, path...)
			if t, err := time.Parse(time.RFC3339, text); err == nil && o.Kind == "Event" {
				all = append(all, t)
			}
		}
	}
	return all
}

// versionOf returns the version of the API server, or else that of the newest kubelet, which is never newer
// (kubernetes.io/releases/version-skew-policy).
func versionOf(d *lang.Dump, ofServer string) string {
	minorOf := func(version string) (minor int) {
		_, _ = fmt.Sscanf(version, "v1.%d", &minor) // then it stays 0
		return minor
	}
	minor := minorOf(ofServer)
	for node := range lang.Dumped[*corev1.Node](d) {
		minor = max(minor, minorOf(node.Status.NodeInfo.KubeletVersion))
	}
	if minor == 0 {
		return ""
	}
	return fmt.Sprint("1.", minor)
}
