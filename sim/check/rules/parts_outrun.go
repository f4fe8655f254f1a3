package rules

import (
	"fmt"
	"slices"

	appsv1 "k8s.io/api/apps/v1"

	"statefulsim/controller/words"
	"statefulsim/scenarios/software/profile/fact"
	"statefulsim/sim/check/software"
)

// budgetLosesCopies finds budgets that let more pods go at once than a part can spare. Each budget counts only the pods that it selects
// (pkg/controller/disruption/disruption.go:getPodsForPdb), so those of several sets add up.
func budgetLosesCopies(s *subject) []Spot {
	if !s.speaks() || s.Copies(s.Set).N < 2 || budgetLosesQuorum(s) != nil {
		return nil
	}
	holders, _ := s.holders(s.Set)
	var budgets []covering
	var names []string
	may := 0
	for _, set := range holders {
		sub := &subject{set, s.Manifests}
		for _, c := range sub.covering() {
			if n := allowed(c.PodDisruptionBudget, sub.pods(c)); n > 0 && c.role == "" && !slices.Contains(names, c.Name) {
				budgets, names, may = append(budgets, c), append(names, c.Name), may+min(n, sub.pods(c))
			}
		}
	}
	if may <= max(s.spare(), 1) || len(budgets) > 1 && len(holders) == 1 { // budget-blocks tells of two budgets for the same pods
		return nil
	}
	spares := fmt.Sprintf("the %s have %s and can spare %d", software.PartsOf(s.preset(s.Set)), inCopies(s.Copies(s.Set).N), max(s.spare(), 0))
	if len(budgets) == 1 {
		return s.oneAtATime(budgets[0], fmt.Sprintf("it lets %d pods be evicted at once, but %s", may, spares))
	}
	return s.oneForAll(budgets[0], holders, fmt.Sprintf("the budgets %s together let %d pods be evicted at once, but %s", words.And(names), may, spares))
}

// oneForAll widens a budget to the pods of several sets. The other budgets have to go then, as budget-blocks adds.
func (s *subject) oneForAll(c covering, sets []*Set, what string) []Spot {
	found := s.oneAtATime(c, what)
	objects := make([]*appsv1.StatefulSet, len(sets))
	for i, set := range sets {
		objects[i] = set.StatefulSet
	}
	common := s.common(objects)
	if common == nil {
		common = s.gathered()
	}
	if common == nil {
		found[0].What, found[0].YAML = what+" (fix: a label that all these pods share, and one budget that selects it)", ""
		return found
	}
	found[0].YAML, found[0].whole = found[0].YAML+"\nselector: {matchLabels: "+labelsOf(common)+"}", []string{"selector"}
	return found
}

// catchUp is the minReadySeconds that is advised. How long a member needs depends on the load, which the manifests do not show.
const catchUp = 60

// updateOutruns finds sets whose rollout waits for nothing but the readinessProbe, although a member is Ready before its copies are in sync.
func updateOutruns(s *subject) []Spot {
	if !s.Divides() || s.preset(s.Set) == "" || s.Replicas < 2 || !s.Duty(s.Set).Holds || s.Copies(s.Set).N < 2 ||
		s.Spec.UpdateStrategy.Type == appsv1.OnDeleteStatefulSetStrategyType || s.Spec.MinReadySeconds > 0 || !settingOf(s.Manifests, s.Set, fact.ReadyTooEarly) {
		return nil
	}
	found := within("spec", "a pod is Ready before its copies are in sync, and nothing makes a rollout wait for them",
		fmt.Sprintf("minReadySeconds: %d    # longer than a restarted member needs to catch up", catchUp))
	found[0].heed = drainsIgnore + s.startsLater()
	return found
}

const drainsIgnore = "Drains ignore minReadySeconds: only a preStop hook or an operator that waits for the copies covers them too."

// startsLater is a further sentence about what the advised minReadySeconds costs; "" if the pods start in parallel. With OrderedReady the controller creates a pod
// only when those before it are available (pkg/controller/statefulset/stateful_set_control.go:processReplica).
func (s *subject) startsLater() string {
	if s.Spec.PodManagementPolicy == appsv1.ParallelPodManagement {
		return ""
	}
	return fmt.Sprintf(" With OrderedReady, minReadySeconds also delays each next pod when all must be recreated, as in all-deleted and shutdown: the last one starts %d s later, "+
		"and such an outage can last that much longer. podManagementPolicy: Parallel avoids this.", (s.Replicas-1)*catchUp)
}

// copiesShareZone finds databases that have several members in one of three zones, and do not know which.
func copiesShareZone(s *subject) []Spot {
	const zones = 3
	setting := settingOf(s.Manifests, s.Set, fact.ZoneSetting)
	if setting == "" || s.OneZone || !s.speaks() || s.toldElsewhere() || s.KnowsZones(s.Set) {
		return nil
	}
	if _, pods := s.holders(s.Set); pods > zones && s.Copies(s.Set).N > 1 {
		return one(s.container(), fmt.Sprintf("the %d members that hold data do not know their zones (fix: %s)", pods, setting), "")
	}
	return nil
}

// unkept finds databases without a volume for their data.
func unkept(s *subject) []Spot {
	spots := noDataVolume(s)
	if why := settingOf(s.Manifests, s.Set, fact.WithoutVolume); why != "" && len(spots) > 0 {
		spots[0].Why = why
	}
	return spots
}
