package nodes

import (
	"fmt"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	"k8s.io/apimachinery/pkg/api/meta"

	"statefulsim/controller/words"
	"statefulsim/scenarios/lang"
	"statefulsim/sim/internal/kubecmd"
	"statefulsim/sim/why/internal/stuck"
)

// uncounted explains a budget whose controller cannot count its pods. The numbers in its status are then old ones.
func uncounted(s *Snapshot, d *Drain, pdb *policyv1.PodDisruptionBudget, f *Finding) bool {
	c := meta.FindStatusCondition(pdb.Status.Conditions, policyv1.DisruptionAllowedCondition)
	if c == nil || c.Reason != policyv1.SyncFailedReason {
		return false
	}
	f.Rule += " Its controller cannot work out the expected number of pods, so it allows no disruption: " + strings.TrimSuffix(c.Message, ".") + "."
	f.Source, f.Details = "pkg/controller/disruption/disruption.go:getExpectedScale, failSafe", f.Details[1:]
	if others := foreign(s, pdb, d.Pod); len(others) > 0 {
		f.Rule += " Its selector also matches " + words.And(stuck.NamesOf(others)) + "."
	}
	f.Cure = []Cure{stuck.Manual("make the budget's selector match only pods whose owners have replicas, or set minAvailable to a number")}
	if narrower := onlyFor(s, pdb, d.Pod); narrower != nil {
		f.Cure = []Cure{stuck.Typed(narrower, "the budget then counts only the pods of "+s.SetOf(d.Pod).Name)}
	}
	return true
}

// foreign are the pods of a budget that have another owner than this one.
func foreign(s *Snapshot, pdb *policyv1.PodDisruptionBudget, pod *corev1.Pod) (others []*corev1.Pod) {
	for _, other := range selected(s, pdb) {
		if s.OwnerOf(other) != s.OwnerOf(pod) {
			others = append(others, other)
		}
	}
	return others
}

// onlyFor is the command with which a budget selects only the pods of this one's set; nil if it does already, or if no label tells them from the others.
func onlyFor(s *Snapshot, pdb *policyv1.PodDisruptionBudget, pod *corev1.Pod) kubecmd.Line {
	var others []map[string]string
	for _, other := range foreign(s, pdb, pod) {
		others = append(others, other.Labels)
	}
	set := s.SetOf(pod)
	if set == nil || others == nil {
		return nil
	}
	selector := fmt.Sprintf(`"matchExpressions":[{"key":%q,"operator":"Exists"}]`, appsv1.StatefulSetPodNameLabel)
	if key, value := lang.Apart([]map[string]string{set.Spec.Template.Labels}, others); key != "" {
		selector = fmt.Sprintf(`"matchLabels":{%q:%q}`, key, value)
	} else if len(pdb.Spec.Selector.MatchExpressions) > 0 || slices.ContainsFunc(others, func(l map[string]string) bool { return l[appsv1.StatefulSetPodNameLabel] != "" }) {
		return nil
	}
	return kubecmd.On(pdb).Merge(`{"spec":{"selector":{` + selector + "}}}")
}
