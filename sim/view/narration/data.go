package narration

import (
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/identity"
	"statefulsim/controller/store"
	"statefulsim/controller/words"
	"statefulsim/sim/trace"
)

// claimsOf returns the claims of the pods that a StatefulSet wants.
func claimsOf(object *appsv1.StatefulSet) (all []string) {
	for i := range identity.Replicas(object) {
		for j := range object.Spec.VolumeClaimTemplates {
			all = append(all, trace.Name(object.Namespace, object.Spec.VolumeClaimTemplates[j].Name+"-"+identity.PodName(object, identity.Start(object)+i)))
		}
	}
	return all
}

// wiped reports whether every volume that a set began with has lost its data.
func (t *teller) wiped(s *set) bool {
	return s.served > 0 && len(s.claims) > 0 && !slices.ContainsFunc(s.claims, func(claim string) bool { return !t.erased[claim] })
}

// erasure words that a set has lost all its volumes. If clients write, the count of their writes says more.
func (t *teller) erasure() fact {
	for _, s := range t.mattering() {
		if s.wanted() && t.wiped(s) && !t.countsWrites() {
			return fact{tone: Bad, text: words.Plural(len(s.claims), "The only volume of ", "All volumes of ") + s.name + words.Plural(len(s.claims), " was", " were") + " erased", harm: "data erased"}
		}
	}
	return fact{}
}

// shutDown words what is left of a set that has no pods at the end, and wants none.
func (t *teller) shutDown(s *set) fact {
	text := s.name + " was deleted"
	if s.object != nil {
		text = s.name + " was scaled to 0"
	}
	kept := 0
	for _, claim := range s.claims {
		namespace, name := trace.SplitName(claim)
		if _, there := store.Get[*corev1.PersistentVolumeClaim](t.Rec.Frames[len(t.Rec.Frames)-1].Store, namespace, name); there {
			kept++
		}
	}
	switch {
	case t.wiped(s):
		return fact{tone: Warn, text: text + ", and all its data with it"}
	case kept > 0:
		return fact{tone: Plain, text: text + ", and " + words.Count(kept, "claim") + words.Plural(kept, " keeps", " keep") + " its data"}
	}
	return fact{tone: Warn, text: text}
}
