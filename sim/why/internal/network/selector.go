package network

import (
	"fmt"
	"sort"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/labels"

	"statefulsim/controller/identity"
	"statefulsim/controller/store"
	"statefulsim/scenarios/lang"
	"statefulsim/sim/internal/snapshot"
	"statefulsim/sim/record"
	"statefulsim/sim/trace"
	"statefulsim/sim/why/internal/backups"
	"statefulsim/sim/why/internal/databases"
	"statefulsim/sim/why/internal/stuck"
)

// leadsNowhere explains a Service whose selector matches no pod; false if it matches one.
func leadsNowhere(s *Snapshot, service *corev1.Service, f *Finding) bool {
	if selected(s.View, service) != nil {
		return false
	}
	if stuck.WithoutSelector(service, f) {
		if changed := s.LastChange(service); changed != nil {
			f.From = []int{changed.Seq}
		}
		return true
	}
	f.Rule = fmt.Sprintf("A Service routes to the pods that match its selector, here %s. No pod has these labels.", labels.Set(service.Spec.Selector))
	f.Source = "pkg/controller/endpointslice; kubernetes.io/docs/concepts/services-networking/service"
	changed := s.LastChange(service)
	if changed != nil {
		if f.From = []int{changed.Seq}; changed.Verb == trace.VerbUpdate {
			f.Accused = changed.Seq // and not a step that its own step only follows
		}
	}
	switch set := s.SetBehind(service); {
	case set == nil:
		for set := range store.In[*appsv1.StatefulSet](s.View, service.Namespace) {
			databases.OtherLabels(s, service, set, f)
		}
	case identity.Replicas(set) == 0:
		backups.ScaledToZero(s, set, f)
		return true
	case lang.LeadsTo(service, set.Spec.Template.Labels):
		f.Cure = []Cure{stuck.Manual("find out why no pod of " + set.Name + " has these labels: the database or its operator sets them")}
	default:
		databases.OtherLabels(s, service, set, f)
	}
	if changed != nil {
		lastSelected(s, service, changed, f)
	}
	if f.Cure == nil {
		f.Cure = []Cure{stuck.Manual("correct the selector or the pods' labels")}
	}
	return true
}

// selected returns one of the pods that a Service selects, or nil.
func selected(view *store.View, service *corev1.Service) *corev1.Pod {
	for pod := range store.In[*corev1.Pod](view, service.Namespace) {
		if stuck.LeadsTo(service, pod) {
			return pod
		}
	}
	return nil
}

// lastSelected adds what became of the last pod that a Service selected, if it had one shortly before its clients failed and has not changed since.
func lastSelected(s *Snapshot, service *corev1.Service, changed *record.Event, f *Finding) {
	frames := s.Rec.Frames
	frames = frames[:sort.Search(len(frames), func(i int) bool { return frames[i].At > s.At })]
	frames = frames[sort.Search(len(frames), func(i int) bool { return frames[i].Seq >= changed.Seq && frames[i].At >= f.Since-stuck.UsualPatience }):]
	if len(frames) == 0 || selected(frames[0].Store, service) == nil {
		return
	}
	last := &frames[sort.Search(len(frames), func(i int) bool { return selected(frames[i].Store, service) == nil })-1]
	pod := selected(last.Store, service)
	for _, e := range s.Events[min(s.Rec.Place(last.Seq+1), len(s.Events)):] {
		if e.Kind == store.Pod.String() && e.Name == snapshot.NameOf(pod) && (e.Verb == trace.VerbRemove || e.Verb == trace.VerbUpdate) {
			f.Details = append(f.Details, pod.Name+" had these labels until "+s.Instant(e.At))
			f.From, f.Accused = []int{e.Seq}, e.Seq
			return
		}
	}
}
