package nodes

import (
	"fmt"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	schedulingv1 "k8s.io/api/scheduling/v1"

	"statefulsim/controller/identity"
	"statefulsim/controller/store"
	"statefulsim/sim/internal/kubecmd"
	"statefulsim/sim/internal/snapshot"
	"statefulsim/sim/trace"
	"statefulsim/sim/why/internal/stuck"
)

// preempted completes a finding about a pod whose predecessor the scheduler has evicted: for which pod, why that had the higher priority, and which pod came last.
func preempted(s *Snapshot, pod *corev1.Pod, f *Finding) {
	gone := s.LastAbout(store.Pod.String(), snapshot.NameOf(pod), trace.VerbDelete, "")
	if gone == nil || gone.Actor != corev1.DefaultSchedulerName {
		return
	}
	then := snapshot.At(s.Rec, gone.At-time.Nanosecond)
	victim, there := store.Get[*corev1.Pod](then.View, pod.Namespace, pod.Name)
	if !there {
		return
	}
	var newcomer *appsv1.StatefulSet // whose pod was the first in a row of which each pushed the next one out
	told := false
	for e := s.Event(gone.Cause); e != nil; e = s.Event(e.Cause) {
		if e.Kind != store.Pod.String() || e.Verb != trace.VerbCreate {
			continue
		}
		namespace, name := trace.SplitName(e.Name)
		winner, there := store.Get[*corev1.Pod](s.View, namespace, name)
		if !there {
			continue
		}
		if !told {
			told = true
			f.Rule += fmt.Sprintf(" At %s the scheduler evicted %s, which had priority %d, to make room for %s, which has %d.",
				s.Instant(gone.At), pod.Name, priorityOf(victim), e.Name, priorityOf(winner))
		}
		if set := s.SetOf(winner); set != nil && set != s.SetOf(pod) {
			newcomer = set
		}
	}
	if priorityOf(victim) != priorityOf(pod) {
		ofAnotherClass(s, pod, f)
	}
	if own := s.SetOf(pod); newcomer != nil && own != nil {
		if fewer := identity.Replicas(newcomer) - (identity.Replicas(own) - placed(s, own)); fewer >= 0 {
			f.Cure = append(f.Cure, stuck.Typed(kubecmd.On(newcomer).Scale(fewer), newcomer.Name+" came last and took the room"))
		}
	}
}

// ofAnotherClass says why pods of one set have different priorities: each keeps the one that it was created with.
func ofAnotherClass(s *Snapshot, pod *corev1.Pod, f *Finding) {
	class, there := store.Get[*schedulingv1.PriorityClass](s.View, "", pod.Spec.PriorityClassName)
	if !there {
		return
	}
	f.Rule += fmt.Sprintf(" A pod keeps the priority that it was created with: new pods of this set have %d, from PriorityClass %s", priorityOf(pod), class.Name)
	if made := s.LastAbout("PriorityClass", class.Name, trace.VerbCreate, ""); class.GlobalDefault && made != nil {
		f.Rule += ", which became the default" + s.When(" at ", made.At)
		f.From = append(f.From, made.Seq)
	}
	f.Rule += "."
}
