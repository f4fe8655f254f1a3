package printers

import (
	"time"

	networkingv1 "k8s.io/api/networking/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

func init() { register(networkPolicyCells, 0, "NAME", "POD-SELECTOR", "AGE") }

// Source: pkg/printers/internalversion/printers.go:printNetworkPolicy.
func networkPolicyCells(policy *networkingv1.NetworkPolicy, now time.Time) []string {
	return []string{policy.Name, metav1.FormatLabelSelector(&policy.Spec.PodSelector), age(policy.CreationTimestamp, now)}
}
