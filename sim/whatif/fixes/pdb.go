package fixes

import (
	"cmp"
	"slices"

	policyv1 "k8s.io/api/policy/v1"

	"statefulsim/sim/internal/fix"
)

// AllowsNothing reports whether a PDB refuses every eviction even if all its pods are healthy.
func AllowsNothing(pdb *policyv1.PodDisruptionBudget) bool {
	return pdb.Status.ExpectedPods > 0 && pdb.Status.DesiredHealthy >= pdb.Status.ExpectedPods
}

// Loosened is a fix that sets a field of a PDB.
type Loosened struct {
	fix.Fix
	Field  string
	Value  int32
	UsedUp bool // the PDB lacks healthy pods, so the fix also releases the unhealthy ones
}

const evictionPolicy = "unhealthyPodEvictionPolicy"

// Loosen lets a PDB release one of so many healthy pods. If it can, it changes the field that the PDB has.
func Loosen(pdb *policyv1.PodDisruptionBudget, healthy int32) Loosened {
	l := Loosened{Field: "minAvailable", Value: max(healthy-1, 0)}
	l.UsedUp = !AllowsNothing(pdb) || healthy < pdb.Status.ExpectedPods
	is, was := fields{}, fields{}
	if pdb.Spec.MaxUnavailable != nil { // a PDB may not have both fields
		is["maxUnavailable"], was["maxUnavailable"] = nil, pdb.Spec.MaxUnavailable
	}
	if l.UsedUp {
		is[evictionPolicy], was[evictionPolicy] = policyv1.AlwaysAllow, pdb.Spec.UnhealthyPodEvictionPolicy
	}
	if l.UsedUp || pdb.Spec.MaxUnavailable == nil {
		was[l.Field] = pdb.Spec.MinAvailable
	} else {
		l.Field, l.Value = "maxUnavailable", 1
	}
	is[l.Field] = l.Value
	l.Fix = patchSpec(pdb, is, was)
	return l
}

// EvictUnready lets a PDB release the pods that are not Ready.
func EvictUnready(pdb *policyv1.PodDisruptionBudget) fix.Fix {
	was := pdb.Spec.UnhealthyPodEvictionPolicy
	return patchSpec(pdb, fields{evictionPolicy: policyv1.AlwaysAllow}, fields{evictionPolicy: was})
}

// Pause makes a PDB select no pod, which is easier to undo than deleting it. The reason becomes a label's value.
func Pause(pdb *policyv1.PodDisruptionBudget, reason string) fix.Fix {
	with := func(value any) fields { return fields{"selector": fields{"matchLabels": fields{"paused-for": value}}} }
	return patchSpec(pdb, with(reason), with(nil))
}

// Widest returns which of some overlapping PDBs to keep: the first of those that protect the most pods.
func Widest(all []*policyv1.PodDisruptionBudget) *policyv1.PodDisruptionBudget {
	return slices.MaxFunc(all, func(a, b *policyv1.PodDisruptionBudget) int {
		return cmp.Compare(a.Status.ExpectedPods, b.Status.ExpectedPods)
	})
}
