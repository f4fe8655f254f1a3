package stuck

import (
	"slices"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"statefulsim/scenarios/lang"
	"statefulsim/sim/internal/snapshot"
	"statefulsim/sim/record"
	"statefulsim/sim/trace"
	"statefulsim/sim/view/story"
)

// HasOperator reports whether the scenario gives a set an operator for more than failover.
func (s *Snapshot) HasOperator(set *appsv1.StatefulSet) bool {
	return s.Rec.Scenario.Runs.Of(set).Operator.Exists()
}

// RunsRaft reports whether a set runs hashicorp/raft, whose peers report no troubles: rules of its own explain it.
func (s *Snapshot) RunsRaft(set *appsv1.StatefulSet) bool {
	return s.Rec.Scenario.Runs.Of(set).Kind == lang.Raft
}

// ReportsState reports whether the members of a set report what they need and what troubles them, so that the rules here need not know their kind.
func (s *Snapshot) ReportsState(set *appsv1.StatefulSet) bool {
	return set != nil && story.Reports(s.Rec.Scenario.Runs.Of(set))
}

// NeedsQuorum reports whether the members of a set need a quorum of themselves.
func (s *Snapshot) NeedsQuorum(set *appsv1.StatefulSet) bool {
	return s.Rec.Scenario.Runs.Of(set).Is().Family == lang.Quorum
}

// HasFailover reports whether an operator finds another primary for a set if it loses its own. One member alone has none.
func (s *Snapshot) HasFailover(set *appsv1.StatefulSet) bool {
	return WantedBy(set) > 1 && s.Rec.Scenario.Runs.Of(set).Replication.Failover != lang.FailoverNever
}

// MemberIn returns the member that runs in a pod, or nil. Of two it returns the newer.
func MemberIn(now *record.Frame, pod string) *record.MemberState {
	for i := range slices.Backward(now.Members) {
		if now.Members[i].Pod == pod {
			return &now.Members[i]
		}
	}
	return nil
}

// LastOfDatabase returns the last event that the database in a pod caused, or nil if there has been none since the pod was created.
func LastOfDatabase(events []record.Event, pod string) *record.Event {
	for i := range slices.Backward(events) {
		switch e := &events[i]; {
		case e.Name != pod:
		case e.Kind == trace.KindInstance:
			return e
		case e.Kind == "Pod" && e.Verb == trace.VerbCreate:
			return nil
		}
	}
	return nil
}

// ReportsWithin is how long the readiness probes of a pod may take to report that it does not work.
func ReportsWithin(pod *corev1.Pod) (longest time.Duration) {
	for i := range pod.Spec.Containers {
		if probe := pod.Spec.Containers[i].ReadinessProbe; probe != nil {
			longest = max(longest, time.Duration((probe.PeriodSeconds+probe.TimeoutSeconds)*probe.FailureThreshold)*time.Second)
		}
	}
	return longest
}

// Quit returns the event with which the last process of a pod's member gave up; nil if it ended otherwise.
func Quit(s *Snapshot, pod *corev1.Pod) *record.Event {
	name, ended := snapshot.NameOf(pod), 0 // the processes that have opened their files and ended since
	if MemberIn(s.Frame, name) != nil {
		ended = -1
	}
	halt := s.Last(trace.KindMember, name, func(e *record.Event) bool {
		if e.Verb == trace.VerbOpen {
			ended++
		}
		return e.Verb == trace.VerbHalt && Troubling(e)
	})
	if life := s.Life(pod); halt == nil || ended > 0 || len(life) > 0 && halt.Seq < life[0].Seq {
		return nil
	}
	return halt
}

// Troubling reports whether an event reports a member's problem.
func Troubling(e *record.Event) bool {
	trouble, _ := e.Data.(*trace.Trouble)
	return trouble != nil
}
