package databases

import (
	"slices"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/identity"
	"statefulsim/controller/store"
	"statefulsim/scenarios/lang"
	"statefulsim/sim/internal/snapshot"
	"statefulsim/sim/why/internal/stuck"
)

// AddUnselected adds to a finding about a member in trouble that the Service which is to give the members their names does not select them.
func AddUnselected(s *Snapshot, pod *corev1.Pod, f *Finding) {
	set, m := s.SetOf(pod), stuck.MemberIn(s.Frame, snapshot.NameOf(pod))
	if troubled := aboutMember(f) || m != nil && m.Trouble != nil; !troubled || set == nil || identity.Replicas(set) < 2 || pod.DeletionTimestamp != nil {
		return
	}
	names, named := store.Get[*corev1.Service](s.View, set.Namespace, set.Spec.ServiceName)
	if !named || len(names.Spec.Selector) == 0 || lang.LeadsTo(names, set.Spec.Template.Labels) || f.About(stuck.ObjectOf(names)) {
		return
	}
	source, others := f.Source, f.Cure
	f.Rule, f.Cure = f.Rule+" The members of "+set.Name+" have no DNS names.", nil
	unselected(s, names, set, f)
	f.Source, f.Cure = source+"; "+f.Source, slices.Concat(f.Cure, others)
}
