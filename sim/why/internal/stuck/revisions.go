package stuck

import (
	"cmp"
	"encoding/json"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/identity"
	"statefulsim/controller/store"
	"statefulsim/sim/internal/kubecmd"
	"statefulsim/sim/internal/snapshot"
	"statefulsim/sim/record"
	"statefulsim/sim/trace"
)

// Introduced returns the event with which a set's template got what troubles a pod, 0 if it had that from its beginning. The test reports the pod as
// an older template would have made it whether it would have the same trouble.
func (s *Snapshot) Introduced(pod *corev1.Pod, troubled func(older *corev1.Pod) bool) int {
	set := s.SetOf(pod)
	if set == nil {
		return 0
	}
	revisions := slices.SortedFunc(store.ControlledBy[*appsv1.ControllerRevision](s.View, set.UID), func(a, b *appsv1.ControllerRevision) int {
		return int(b.Revision - a.Revision)
	})
	own := slices.IndexFunc(revisions, func(r *appsv1.ControllerRevision) bool { return r.Name == snapshot.Revision(pod) })
	if own < 0 {
		return 0
	}
	for i := own + 1; i < len(revisions); i++ {
		if older := madeFrom(revisions[i], pod); older != nil && !troubled(older) {
			return s.madeRevision(revisions[i-1])
		}
	}
	return 0
}

// madeFrom is a pod as an older template of its set would have made it; nil if that cannot be read. The volumes of its claims stay.
func madeFrom(r *appsv1.ControllerRevision, pod *corev1.Pod) *corev1.Pod {
	var stored appsv1.StatefulSet
	if err := json.Unmarshal(r.Data.Raw, &stored); err != nil {
		return nil
	}
	older := pod.DeepCopy()
	template := &stored.Spec.Template
	older.Labels = template.Labels
	volumes, tolerations := older.Spec.Volumes, older.Spec.Tolerations
	older.Spec = template.Spec
	older.Spec.Volumes, older.Spec.Tolerations = volumes, append(slices.Clone(template.Spec.Tolerations), defaulted(tolerations)...)
	return older
}

// defaulted are the tolerations that every pod gets (plugin/pkg/admission/defaulttolerationseconds/admission.go:Admit).
func defaulted(all []corev1.Toleration) []corev1.Toleration {
	return slices.DeleteFunc(slices.Clone(all), func(t corev1.Toleration) bool {
		return t.Key != corev1.TaintNodeNotReady && t.Key != corev1.TaintNodeUnreachable
	})
}

// madeRevision is the event with which a template became a set's newest, at first or again.
func (s *Snapshot) madeRevision(r *appsv1.ControllerRevision) int {
	if e := s.Last("ControllerRevision", snapshot.NameOf(r), func(e *record.Event) bool { return e.Verb == trace.VerbCreate || e.Verb == trace.VerbUpdate }); e != nil {
		return e.Seq
	}
	return 0
}

// TemplateChange is the last event that gave a set another template.
func (s *Snapshot) TemplateChange(set *appsv1.StatefulSet) int {
	latest := 0
	for revision := range store.ControlledBy[*appsv1.ControllerRevision](s.View, set.UID) {
		for _, verb := range []string{trace.VerbCreate, trace.VerbUpdate} {
			if e := s.LastAbout(store.ControllerRevision.String(), trace.Name(revision.Namespace, revision.Name), verb, ""); e != nil {
				latest = max(cmp.Or(latest, e.Seq), e.Seq) // those before a dump are negative
			}
		}
	}
	return latest
}

// Renewal is the cure for a pod whose set has got another template since; nothing for any other.
func Renewal(s *Snapshot, pod *corev1.Pod) []Cure {
	set := s.SetOf(pod)
	if set == nil || set.Status.UpdateRevision == "" || snapshot.Revision(pod) == set.Status.UpdateRevision {
		return nil
	}
	again := RecreateCure(pod, "the set's template has changed since: the new pod uses the current one")
	if _, old := s.TemplateFor(set, identity.Ordinal(pod)); old != "" {
		return []Cure{again, Typed(FromNewest(set).Then(again.Shell()), "without the first command the new pod may be created from the old template again")}
	}
	return []Cure{again}
}

// TemplateFor is the template from which a set creates a missing pod, and the name of its revision if that is not the newest one: during a rollout the first
// ordinals keep the old one (pkg/controller/statefulset/stateful_set_utils.go:newVersionedStatefulSetPod, isCurrentRevisionNeeded).
func (s *Snapshot) TemplateFor(set *appsv1.StatefulSet, ordinal int) (template *corev1.PodTemplateSpec, old string) {
	strategy, keep := set.Spec.UpdateStrategy, 0
	switch {
	case strategy.RollingUpdate != nil:
		keep = identity.Partition(set)
	case strategy.Type == appsv1.RollingUpdateStatefulSetStrategyType:
		keep = int(set.Status.CurrentReplicas)
	}
	name := set.Status.CurrentRevision
	if ordinal-identity.Start(set) >= keep || name == set.Status.UpdateRevision {
		return &set.Spec.Template, ""
	}
	revision, there := store.Get[*appsv1.ControllerRevision](s.View, set.Namespace, name)
	var stored appsv1.StatefulSet
	if !there || json.Unmarshal(revision.Data.Raw, &stored) != nil {
		return &set.Spec.Template, ""
	}
	return &stored.Spec.Template, name
}

// FromNewest is the command after which a set creates all missing pods from its newest template.
func FromNewest(set *appsv1.StatefulSet) kubecmd.Line {
	return kubecmd.On(set).Patch(`{"spec":{"updateStrategy":{"type":"RollingUpdate","rollingUpdate":{"partition":0}}}}`)
}
