package backups

import (
	"fmt"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/store"
	"statefulsim/sim/internal/kubecmd"
	"statefulsim/sim/internal/snapshot"
	"statefulsim/sim/record"
	"statefulsim/sim/trace"
	"statefulsim/sim/why/internal/storage"
	"statefulsim/sim/why/internal/stuck"
)

// ScaledToZero explains a Service whose set somebody has scaled to 0, with what has become of the claims that its template names.
func ScaledToZero(s *Snapshot, set *appsv1.StatefulSet, f *Finding) {
	f.Rule = "No pod is serving: StatefulSet " + set.Name + " is scaled to 0."
	f.Source = "kubernetes.io/docs/tasks/run-application/scale-stateful-set"
	replicas := 1
	scaled := s.Last(store.StatefulSet.String(), snapshot.NameOf(set), func(e *record.Event) bool {
		change, _ := e.Data.(trace.SetChange)
		return change.Scaled() && change.To == 0
	})
	if scaled != nil {
		f.From, f.Accused = append(f.From, scaled.Seq), scaled.Seq
		replicas = scaled.Data.(trace.SetChange).From
		f.Rule = fmt.Sprintf("No pod is serving: StatefulSet %s was scaled to 0%s.", set.Name, s.When(" at ", scaled.At))
	}
	up := stuck.Typed(kubecmd.On(set).Scale(replicas))
	for _, v := range set.Spec.Template.Spec.Volumes {
		if v.PersistentVolumeClaim == nil {
			continue
		}
		name := v.PersistentVolumeClaim.ClaimName
		deleted := s.Predecessor(set.Namespace, name)
		if _, there := store.Get[*corev1.PersistentVolumeClaim](s.View, set.Namespace, name); there || deleted == nil {
			continue
		}
		f.From = append(f.From, deleted.Seq)
		f.Rule += fmt.Sprintf(" Its claim %s was deleted%s and has not been replaced.", name, s.When(" at ", deleted.At))
		for i := range s.Events {
			if e := &s.Events[i]; e.Seq > deleted.Seq && e.Kind == trace.KindStep && stuck.Invalid(e.Err(), store.PersistentVolumeClaim) != nil {
				f.From = append(f.From, e.Seq)
				f.Details = append(f.Details, fmt.Sprintf("%s failed at %s: %s", snapshot.TheStep(e.Name), s.Instant(e.At), e.Detail))
			}
		}
		if again := storage.FromSnapshot(s, set.Namespace, name, f); again != nil {
			up = up.After(*again)
		}
	}
	f.Cure = []Cure{up}
}
