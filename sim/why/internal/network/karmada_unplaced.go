package network

import (
	"slices"

	appsv1 "k8s.io/api/apps/v1"

	"statefulsim/controller/store"
	"statefulsim/sim/internal/snapshot"
	"statefulsim/sim/trace"
	"statefulsim/sim/why/internal/stuck"
)

// Unplaced reports sets at Karmada's hub that no cluster has.
func Unplaced(s *Snapshot) (found []Finding) {
	scenario := s.Rec.Scenario
	for set := range store.All[*appsv1.StatefulSet](s.View) {
		created := s.LastAbout(store.StatefulSet.String(), snapshot.NameOf(set), trace.VerbCreate, "")
		has := func(cluster string) bool {
			_, there := store.Get[*appsv1.StatefulSet](viewOf(s, cluster), set.Namespace, set.Name)
			return there && cluster != scenario.Here
		}
		if created == nil || !s.Impatient(created.At) || stuck.WantedBy(set) == 0 || slices.ContainsFunc(scenario.ClusterNames(), has) {
			continue
		}
		found = append(found, stuck.Complete(s, stuck.ObjectOf(set), Finding{State: "in no cluster", Since: created.At, Forever: true, From: []int{created.Seq}, Source: "karmada-io/karmada: pkg/detector/policy.go",
			Rule: "Karmada's hub runs no pods, and no other cluster has " + set.Name + ". A cluster gets it only if a PropagationPolicy selects it and places it there, and the hub reaches that cluster.",
			Cure: []Cure{stuck.Manual("check that the resourceSelectors of a PropagationPolicy name the StatefulSet " + set.Name + ", and then its placement")}}))
	}
	return found
}
