package snapshot

import (
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/condition"
	"statefulsim/controller/kubelet"
	"statefulsim/controller/store"
	"statefulsim/sim/record"
	"statefulsim/sim/trace"
)

// slack is by how much a run may be longer than expected before the loop counts as over.
const slack = 30 * time.Second

// Loop is a container that ends again and again.
type Loop struct {
	Container *corev1.ContainerStatus
	Since     time.Duration // its first end; in a dump, the start of the last run that ended
}

// run is one process of a container.
type run struct {
	start, end *record.Event
	forced     bool // a passing step, the loss of its machine or a new image ended it
}

// RestartLoop returns the loop of one of a pod's containers, or nil. A container that has ended twice in a row is in a loop, whatever ended
// it and even while it runs and is Ready, until something shows that the loop is over.
func (s *Snapshot) RestartLoop(pod *corev1.Pod) *Loop {
	if pod.DeletionTimestamp != nil || condition.PodTerminal(pod) {
		return nil
	}
	for _, list := range [][]corev1.ContainerStatus{pod.Status.ContainerStatuses, pod.Status.InitContainerStatuses} {
		for i := range list {
			if c := &list[i]; c.LastTerminationState.Terminated != nil {
				if l := s.loopOf(pod, c); l != nil {
					return l
				}
			}
		}
	}
	return nil
}

func (s *Snapshot) loopOf(pod *corev1.Pod, c *corev1.ContainerStatus) *Loop {
	at := slices.IndexFunc(pod.Spec.Containers, func(spec corev1.Container) bool { return spec.Name == c.Name })
	sidecar := func(spec corev1.Container) bool { return spec.Name == c.Name && spec.RestartPolicy != nil }
	if at < 0 && !slices.ContainsFunc(pod.Spec.InitContainers, sidecar) {
		return nil // it is meant to end
	}
	runs, l := s.endedRuns(pod, c.Name), &Loop{Container: c}
	n := len(runs)
	for n > 0 && !runs[n-1].forced {
		n--
	}
	switch dumped := s.dumpedLoop(pod, c.Name); {
	case dumped != nil && n == 0:
		l.Since = s.Since(dumped.StartedAt.Time)
	case len(runs)-n >= 2:
		l.Since = runs[n].end.At
	default:
		return nil
	}
	last := c.LastTerminationState.Terminated
	ran := last.FinishedAt.Sub(last.StartedAt.Time)
	if c.State.Running != nil && s.At-s.Since(c.State.Running.StartedAt.Time) > 2*ran+slack {
		return nil
	}
	over := ran > record.LongestSpell
	if len(runs) > 0 {
		probed := at >= 0 && (pod.Spec.Containers[at].ReadinessProbe != nil || pod.Spec.Containers[at].StartupProbe != nil)
		before := runs[len(runs)-1]
		over = over || s.healedSince(before.start, l.Since) || s.servesAtLast(pod, before) || probed && s.readyAtLast(pod, before)
	}
	if set := s.SetOf(pod); set != nil && at >= 0 && last.Reason == trace.ReasonOOMKilled {
		most, ends := s.Rec.Scenario.Runs.Of(set).Memory.Peak()
		if limit := pod.Spec.Containers[at].Resources.Limits.Memory(); !limit.IsZero() && (most > 0 || !ends) {
			over = ends && most <= limit.Value() // the scenario says how much it uses
		}
	}
	if over {
		return nil
	}
	return l
}

// endedRuns returns the runs of a container that have ended, oldest first.
func (s *Snapshot) endedRuns(pod *corev1.Pod, name string) (all []run) {
	life := s.Life(pod)
	var r run
	for _, e := range s.history(trace.KindContainer, NameOf(pod)+"/"+name) {
		switch {
		case len(life) > 0 && e.Seq < life[0].Seq:
		case e.Verb == trace.VerbStart:
			r = run{start: e}
		case e.Verb == trace.VerbHang:
			r.forced = true
		case r.start != nil && (e.Verb == trace.VerbExit || e.Verb == trace.VerbKill):
			r.end = e
			r.forced = r.forced || s.endedFromOutside(r) || slices.ContainsFunc(life, func(told *record.Event) bool {
				outdated, is := told.Data.(kubelet.Outdated)
				return is && outdated.Container == name && r.covers(told)
			})
			all, r = append(all, r), run{}
		}
	}
	return all
}

func (r run) covers(e *record.Event) bool { return r.start.Seq < e.Seq && e.Seq < r.end.Seq }

// endedFromOutside reports whether the end of a run goes back to its machine, or to a step during the run whose effect does not last.
func (s *Snapshot) endedFromOutside(r run) bool {
	for e := r.end; e != nil && e.Seq > max(r.start.Seq, 0); e = s.Event(e.Cause) {
		if e.Kind == trace.KindMachine || e.Kind == trace.KindStep && !s.StillLasts(e.Name) {
			return true
		}
	}
	return false
}

// dumpedLoop returns the last end of a container that is in a loop in the dump from which the run begins, or nil.
func (s *Snapshot) dumpedLoop(pod *corev1.Pod, name string) *corev1.ContainerStateTerminated {
	was, there := store.Get[*corev1.Pod](s.Rec.Frames[0].Store, pod.Namespace, pod.Name)
	if s.Rec.Scenario.From == nil || !there || was.UID != pod.UID {
		return nil
	}
	for _, c := range slices.Concat(was.Status.InitContainerStatuses, was.Status.ContainerStatuses) {
		if last := c.LastTerminationState.Terminated; c.Name == name && last != nil && s.loops(&c, last) {
			return last
		}
	}
	return nil
}

// healedSince reports whether the last of the faults that were in force when a loop began was healed after an event.
func (s *Snapshot) healedSince(e *record.Event, began time.Duration) bool {
	if slices.ContainsFunc(s.faults, func(f Fault) bool { return f.Begun.At <= began }) {
		return false
	}
	then := At(s.Rec, began)
	return then != nil && slices.ContainsFunc(then.faults, func(f Fault) bool {
		healed := s.LastAbout(trace.KindStep, f.name, trace.VerbHeal, "")
		return healed != nil && healed.Seq > e.Seq
	})
}

// servesAtLast reports whether the member of a database in a pod serves, which it never did in the run before.
func (s *Snapshot) servesAtLast(pod *corev1.Pod, before run) bool {
	name := NameOf(pod)
	serves := func(f *record.Frame) bool {
		return slices.ContainsFunc(f.Members, func(m record.MemberState) bool { return m.Pod == name && m.Trouble == nil })
	}
	if !serves(s.Frame) {
		return false
	}
	for i := range s.Rec.Frames {
		if f := &s.Rec.Frames[i]; before.start.At < f.At && f.At < before.end.At && serves(f) {
			return false
		}
	}
	return true
}

// readyAtLast reports whether a pod is Ready, which it never was in the run before.
func (s *Snapshot) readyAtLast(pod *corev1.Pod, before run) bool {
	ready := s.LastAbout(store.Pod.String(), NameOf(pod), trace.VerbUpdate, trace.ReasonReady)
	return condition.PodReady(pod) && ready != nil && ready.Seq > before.end.Seq && !slices.ContainsFunc(s.Life(pod), func(e *record.Event) bool {
		return e.Verb == trace.VerbUpdate && e.Reason == trace.ReasonReady && before.covers(e)
	})
}
