//go:build !slim

package alerts

import (
	"cmp"
	"maps"
	"slices"
	"strconv"

	"github.com/prometheus/prometheus/model/labels"
	appsv1 "k8s.io/api/apps/v1"

	"statefulsim/controller/store"
	"statefulsim/sim/alerts/rules"
	"statefulsim/sim/alerts/verdict"
)

// mostValues is how many series of a selector a reason has.
const mostValues = 3

// reasonFor returns why a false alarm fired.
func (o *Observation) reasonFor(a *alert) *verdict.Reason {
	reason, all := &verdict.Reason{Readings: []verdict.Reading{}}, a.readings()
	view, best := viewAt(o.of(a.Cluster), a.firing.from), len(metricRules)
	for _, r := range all {
		reading := verdict.Reading{Selector: r.Selector, Span: verdict.Time(r.Span), Values: valuesOf(r.Series), More: max(len(r.Series)-mostValues, 0)}
		reason.Readings = append(reason.Readings, reading)
		for _, seen := range r.Series {
			if at := slices.IndexFunc(metricRules[:best], func(m metricRule) bool { return m.explains(r.Metric, seen, view) }); at >= 0 {
				best, reason.Rule, reason.Source = at, metricRules[at].says, metricRules[at].source
			}
		}
	}
	return reason
}

// valuesOf returns the values of a few series: first those that have changed, then those that are not 0.
func valuesOf(all []rules.Seen) []verdict.Value {
	rank := func(s rules.Seen) int { return slices.Index([]bool{s.First != s.Last, s.Last != 0, true}, true) }
	all = slices.SortedStableFunc(slices.Values(all), func(a, b rules.Seen) int { return cmp.Compare(rank(a), rank(b)) })
	number := func(v float64) string { return strconv.FormatFloat(v, 'f', -1, 64) }
	values := []verdict.Value{}
	for _, s := range all[:min(len(all), mostValues)] {
		own := maps.Clone(s.Labels)
		maps.DeleteFunc(own, func(name, is string) bool {
			return name == "uid" || !slices.ContainsFunc(all, func(other rules.Seen) bool { return other.Labels[name] != is })
		})
		v := verdict.Value{Last: number(s.Last)}
		if len(own) > 0 {
			v.Of = labels.FromMap(own).String()
		}
		if s.First != s.Last {
			v.First = number(s.First)
		}
		values = append(values, v)
	}
	return values
}

// metricRule is a rule of Kubernetes because of which metrics have values that look like a failure.
type metricRule struct {
	metrics      []string
	applies      func(rules.Seen, *store.View) bool
	says, source string
}

func (m metricRule) explains(metric string, seen rules.Seen, view *store.View) bool {
	return slices.Contains(m.metrics, metric) && m.applies(seen, view)
}

// ofSet is a condition on the StatefulSet that a series is about.
func ofSet(holds func(*appsv1.StatefulSet) bool) func(rules.Seen, *store.View) bool {
	return func(seen rules.Seen, view *store.View) bool {
		of := unexported(seen.Labels)
		set, there := store.Get[*appsv1.StatefulSet](view, of["namespace"], of["statefulset"])
		return there && holds(set)
	}
}

func updating(set *appsv1.StatefulSet) bool {
	return set.Status.CurrentRevision != set.Status.UpdateRevision
}

func isZero(seen rules.Seen, _ *store.View) bool { return seen.Last == 0 }

func notZero(seen rules.Seen, _ *store.View) bool { return seen.Last != 0 }

const (
	setStatus      = "kube_statefulset_status_"
	completeUpdate = "pkg/controller/statefulset/stateful_set_utils.go:completeUpdate"
)

var ofCurrentRevision = []string{setStatus + "replicas_current", setStatus + "current_revision"}

// metricRules has the most telling ones first.
var metricRules = []metricRule{
	{ofCurrentRevision, ofSet(func(set *appsv1.StatefulSet) bool {
		replaced := set.Status.UpdatedReplicas == set.Status.Replicas && set.Status.ReadyReplicas == set.Status.Replicas
		return set.Spec.UpdateStrategy.Type == appsv1.OnDeleteStatefulSetStrategyType && updating(set) && replaced
	}), "With OnDelete, currentRevision never moves before Kubernetes 1.37, so currentReplicas stays 0 once all pods are updated.", completeUpdate},
	{ofCurrentRevision, ofSet(updating),
		"currentRevision is the old revision until all pods are updated and Ready, and currentReplicas counts only its pods.", completeUpdate},
	{[]string{setStatus + "replicas_available"}, ofSet(func(set *appsv1.StatefulSet) bool { return set.Status.AvailableReplicas < set.Status.ReadyReplicas }),
		"A pod counts as available only after it has been Ready for minReadySeconds.", "pkg/controller/statefulset/stateful_set_control.go:computeReplicaStatus"},
	{[]string{setStatus + "replicas_ready", setStatus + "replicas_available", setStatus + "replicas_updated", setStatus + "replicas"}, ofSet(updating),
		"An update deletes each pod before it creates its successor, so a pod is missing or not Ready for most of that time.",
		"pkg/controller/statefulset/stateful_set_control.go:updateStatefulSet"},
	{[]string{"kube_poddisruptionbudget_status_pod_disruptions_allowed"}, isZero,
		"A budget allows as many disruptions as it has healthy pods beyond those that it requires, so it allows none while it is used up.",
		"pkg/controller/disruption/disruption.go:updatePdbStatus"},
	{[]string{"kube_job_status_failed"}, notZero,
		"A Job counts each pod that has failed, even if a later one succeeds, for as long as the Job exists.",
		"pkg/controller/job/job_controller.go:trackJobStatusAndRemoveFinalizers"},
	{[]string{"kube_pod_container_status_restarts_total", "kube_pod_container_status_last_terminated_reason"}, notZero,
		"A container's status keeps the number of its restarts and its last exit until the pod is replaced.",
		"pkg/kubelet/kubelet_pods.go:convertToAPIContainerStatuses"},
	{[]string{"kube_node_spec_unschedulable"}, notZero,
		"A drain cordons its node, which stays unschedulable until somebody uncordons it.", "k8s.io/kubectl pkg/cmd/drain/drain.go:RunCordonOrUncordon"},
}
