package check

import (
	"bytes"
	"slices"

	"statefulsim/scenarios"
	"statefulsim/sim/check/internal/coverage"
	"statefulsim/sim/check/rules"
	"statefulsim/sim/view/inventory"
)

// refusalsForCard returns the refusals. Those that cannot affect the checked workloads do not fail their card.
func (b *baseScenario) refusalsForCard() []Advice {
	all := b.refusals()
	for i := range all {
		if all[i].Severity == rules.Must && b.isNeighbour(&b.refused[i]) {
			all[i].Severity = rules.Should
			all[i].Why = "It is in another namespace, and does not affect the checked workloads. " + all[i].Why
		}
	}
	return all
}

// confinedKinds have an effect only in their own namespace, or on those who call a Service there.
var confinedKinds = []string{
	"NetworkPolicy", "ResourceQuota", "LimitRange", "PodDisruptionBudget", "HorizontalPodAutoscaler",
	"ConfigMap", "Secret", "ServiceAccount", "Service", "Deployment", "ReplicaSet", "DaemonSet", "Pod",
}

// isNeighbour reports whether a refused object is confined to a namespace that no checked workload runs in or calls.
func (b *baseScenario) isNeighbour(r *scenarios.Refusal) bool {
	mayGoAnywhere := r.Namespace == "" || r.Namespace == "default" // with kubectl apply -n
	if mayGoAnywhere || !slices.Contains(confinedKinds, r.Kind) || b.refusedHoldsData(r) {
		return false
	}
	runsThere := func(s rules.Set) bool { return s.Namespace == r.Namespace }
	callsThere := func(m scenarios.Manifest) bool {
		return m.Object.GetNamespace() != r.Namespace && bytes.Contains(m.JSON(), []byte("."+r.Namespace))
	}
	return !slices.ContainsFunc(b.Sets, runsThere) && !slices.ContainsFunc(slices.Concat(b.Objects, b.Others), callsThere)
}

func (b *baseScenario) refusedHoldsData(r *scenarios.Refusal) bool {
	given, is := b.fsys.(*scenarios.Given)
	if !is {
		return true
	}
	written := (&scenarios.Given{Files: given.Files}).Objects() // given has only those that were admitted
	refused := inventory.Object{Kind: r.Kind, Namespace: r.Namespace, Name: r.Name}
	return coverage.OfObjects(written...).With(inventory.DataOutsideSet).Has(refused)
}
