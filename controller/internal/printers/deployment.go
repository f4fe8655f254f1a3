package printers

import (
	"fmt"
	"strconv"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
)

func init() {
	register(deploymentCells, 3, "NAME", "READY", "UP-TO-DATE", "AVAILABLE", "AGE", "CONTAINERS", "IMAGES", "SELECTOR")
	register(replicaSetCells, 3, "NAME", "DESIRED", "CURRENT", "READY", "AGE", "CONTAINERS", "IMAGES", "SELECTOR")
	register(daemonSetCells, 3, "NAME", "DESIRED", "CURRENT", "READY", "UP-TO-DATE", "AVAILABLE", "NODE SELECTOR", "AGE", "CONTAINERS", "IMAGES", "SELECTOR")
}

// Source: pkg/printers/internalversion/printers.go:printDeployment.
func deploymentCells(d *appsv1.Deployment, now time.Time) []string {
	names, images := namesAndImages(d.Spec.Template.Spec.Containers)
	selector := "<invalid>"
	if parsed, err := metav1.LabelSelectorAsSelector(d.Spec.Selector); err == nil {
		selector = parsed.String()
	}
	return []string{d.Name, fmt.Sprintf("%d/%d", d.Status.ReadyReplicas, *d.Spec.Replicas), count(d.Status.UpdatedReplicas), count(d.Status.AvailableReplicas),
		age(d.CreationTimestamp, now), names, images, selector}
}

// Source: pkg/printers/internalversion/printers.go:printReplicaSet.
func replicaSetCells(set *appsv1.ReplicaSet, now time.Time) []string {
	names, images := namesAndImages(set.Spec.Template.Spec.Containers)
	return []string{set.Name, count(*set.Spec.Replicas), count(set.Status.Replicas), count(set.Status.ReadyReplicas), age(set.CreationTimestamp, now),
		names, images, metav1.FormatLabelSelector(set.Spec.Selector)}
}

// Source: pkg/printers/internalversion/printers.go:printDaemonSet.
func daemonSetCells(set *appsv1.DaemonSet, now time.Time) []string {
	names, images := namesAndImages(set.Spec.Template.Spec.Containers)
	s := &set.Status
	return []string{set.Name, count(s.DesiredNumberScheduled), count(s.CurrentNumberScheduled), count(s.NumberReady), count(s.UpdatedNumberScheduled),
		count(s.NumberAvailable), labels.FormatLabels(set.Spec.Template.Spec.NodeSelector), age(set.CreationTimestamp, now),
		names, images, metav1.FormatLabelSelector(set.Spec.Selector)}
}

func count(n int32) string { return strconv.Itoa(int(n)) }
