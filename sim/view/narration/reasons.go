package narration

import (
	"errors"
	"slices"
	"strings"

	policyv1 "k8s.io/api/policy/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"

	"statefulsim/controller/kubelet"
	"statefulsim/controller/lazy"
	"statefulsim/controller/store"
	"statefulsim/sim/trace"
)

// probeSays words the failure of a readiness probe.
func probeSays(failed kubelet.ProbeFailed) string {
	switch reason := innermost(failed.Err); {
	case failed.Late():
		return "the readiness probe times out"
	case errors.Is(failed.Err, trace.ErrStarting):
		return "the readiness probe fails (still starting)"
	case failed.Closed():
		return "the readiness probe fails (connection refused)"
	case reason == "":
		return "the readiness probe fails"
	default:
		return "the readiness probe fails (" + reason + ")"
	}
}

// innermost returns the reason at the bottom of an error.
func innermost(err error) string {
	for errors.Unwrap(err) != nil {
		err = errors.Unwrap(err)
	}
	return clipped(err.Error())
}

// partsOf returns the errors of a command, without what kubectl puts before each.
func partsOf(err error) []error {
	var printed interface{ Parts() []error }
	if errors.As(err, &printed) {
		return printed.Parts()
	}
	return []error{err}
}

// overBudget reports whether a PodDisruptionBudget has refused an eviction.
func overBudget(err error) bool {
	return slices.ContainsFunc(partsOf(err), func(part error) bool { return apierrors.HasStatusCause(part, policyv1.DisruptionBudgetCause) })
}

// dumped matches a whole object that the API server repeats in an error.
var dumped = lazy.Regexp(`Invalid value: \{.*\}: `)

// refusal words why a command has failed. Of an invalid object it gives only the causes.
func refusal(err error) string {
	var all []string
	for _, part := range partsOf(err) {
		status, is := part.(apierrors.APIStatus)
		if !is || status.Status().Details == nil {
			all = append(all, part.Error())
			continue
		}
		switch details := status.Status().Details; {
		case apierrors.IsInvalid(part) && len(details.Causes) > 0:
			for _, cause := range details.Causes {
				all = append(all, cause.Field+": "+dumped.ReplaceAllString(cause.Message, ""))
			}
		case details.Kind == "persistentvolumeclaims":
			all = append(all, strings.Replace(part.Error(), details.Kind, "the claim", 1))
		default:
			all = append(all, part.Error())
		}
	}
	return clipped(strings.Join(slices.Compact(all), "; "))
}

// unschedulable words the obstacle that a person has to remove. Cordons and taints come last: they usually hit only the node that the pod has left.
func unschedulable(obstacles store.Obstacle) string {
	for _, o := range []struct {
		store.Obstacle
		says string
	}{
		{store.ClaimUnbound, "the claim has no volume"},
		{store.ClaimDeleted, "the claim is being deleted"},
		{store.ClaimMissing, "the claim does not exist"},
		{store.NoRoom, "no suitable node has enough free CPU or memory"},
		{store.Spread, "no usable node satisfies the spread constraint"},
		{store.AntiAffinity, "pod anti-affinity rules out every usable node"},
		{store.VolumeOutOfReach, "no usable node can reach the volume"},
		{store.Tainted | store.Cordoned, "no node is usable"},
	} {
		if obstacles&o.Obstacle != 0 {
			return o.says
		}
	}
	return "no node fits"
}
