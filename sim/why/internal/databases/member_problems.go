package databases

import (
	"cmp"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/condition"
	"statefulsim/sim/internal/kubecmd"
	"statefulsim/sim/internal/snapshot"
	"statefulsim/sim/record"
	"statefulsim/sim/trace"
	"statefulsim/sim/view/inspect"
	"statefulsim/sim/view/story"
	"statefulsim/sim/why/internal/pods"
	"statefulsim/sim/why/internal/stuck"
)

// writesAlone is the state of a member in trouble that does serve clients.
const writesAlone = "takes writes outside the group"

// troubling reports whether an event reports a member's problem.
func troubling(e *record.Event) bool {
	trouble, _ := e.Data.(*trace.Trouble)
	return trouble != nil
}

// MemberProblem explains a pod whose member runs and serves no clients, whether the pod is Ready or not.
func (s *Scan) MemberProblem(pod *corev1.Pod) *Finding {
	set, name := s.SetOf(pod), snapshot.NameOf(pod)
	m, g := stuck.MemberIn(s.Frame, name), s.Group(set)
	if !s.ReportsState(set) || g == nil || m == nil || m.Trouble == nil || pod.DeletionTimestamp != nil || !s.NodeReports(pod) {
		return nil
	}
	f, _ := s.NotReady(pod)
	says := "The member in " + pod.Name + " " + story.Unserving(m.Trouble, "serves no clients") + ": " + m.Trouble.Says + "."
	switch {
	case f != nil:
		f.Rule = says + " Its readiness probe reports that."
	case !condition.PodReady(pod), !g.Serves && len(g.voters) > 1: // the finding about its set speaks for all members
		return nil
	default:
		f = &Finding{State: "serves nobody", Symptom: stuck.ServesNobody, Forever: true, Source: "pkg/kubelet/prober/prober_manager.go:UpdatePodStatus",
			Rule: says + " No readiness probe reports that, so the pod counts as Ready and receives client traffic."}
		if m.Trouble.Alone {
			f.State, f.Symptom = writesAlone, stuck.OtherSymptom
		}
		f.Since = s.unmetSince(m.Set, func(then *record.Frame) bool {
			was := stuck.MemberIn(then, name)
			return was == nil || was.Trouble == nil
		})
		if !s.Impatient(f.Since) || s.At < f.Since+stuck.ReportsWithin(pod) {
			return nil
		}
	}
	untroubled := *m // the rule has the trouble
	untroubled.Trouble = nil
	f.Details = append(f.Details, "its state: "+story.Standing(&untroubled, g.runs.Is().Turn))
	s.keptApart(g, m, f)
	s.AddProblem(m.Trouble, f)
	if f.Member = true; len(f.Cure) == 0 {
		f.Forever, f.Hoped, f.Until = false, true, "the member in "+pod.Name+" serves"
		f.Cure = []Cure{stuck.Manual("check the log of " + pod.Name + " to see what it is waiting for")}
	}
	return f
}

// keptApart adds what keeps a member from the others, and how they meet again.
func (s *Scan) keptApart(g *Group, m *record.MemberState, f *Finding) {
	if e := s.Last(trace.KindMember, m.Pod, troubling); e != nil {
		f.From = append(f.From, e.Seq)
	}
	if !g.Serves {
		if m.Trouble.Rule == "" {
			f.Rule += " " + s.lack(g)
		}
		s.bringTogether(g, f)
		return
	}
	if len(m.Trouble.Remedies) == 0 { // it may wait for one that is away
		f.Cure = s.returnCure(g.missing())
	}
	if faults := s.NetworkFaults(); len(faults) > 0 {
		f.Details, f.From = append(f.Details, stuck.StillLast(faults)), append(f.From, stuck.FaultStarts(faults)...)
		f.Cure = append(f.Cure, stuck.Repair("repair the network or DNS between "+m.Pod+" and the other members"))
	}
}

// AddProblem adds the rule and the remedies of a trouble to a finding, unless it has them. The trouble may be nil.
func (s *Scan) AddProblem(trouble *trace.Trouble, f *Finding) {
	if trouble == nil {
		return
	}
	if trouble.Rule != "" && !slices.Contains(f.ProblemRules, trouble.Rule) {
		f.ProblemRules = append(f.ProblemRules, trouble.Rule)
		f.Rule, f.Source = f.Rule+" "+trouble.Rule, cmp.Or(trouble.Source, f.Source)
	}
	for _, remedy := range trouble.Remedies {
		f.Cure = append(f.Cure, s.remedy(remedy))
	}
}

// quit returns the event with which the last process of a pod's member gave up; nil if it ended otherwise.
func (s *Scan) quit(pod *corev1.Pod) *record.Event {
	name, ended := snapshot.NameOf(pod), 0 // the processes that have opened their files and ended since
	if stuck.MemberIn(s.Frame, name) != nil {
		ended = -1
	}
	halt := s.Last(trace.KindMember, name, func(e *record.Event) bool {
		if e.Verb == trace.VerbOpen {
			ended++
		}
		return e.Verb == trace.VerbHalt && troubling(e)
	})
	if life := s.Life(pod); halt == nil || ended > 0 || len(life) > 0 && halt.Seq < life[0].Seq {
		return nil
	}
	return halt
}

// Outlives reports whether the member of a pod has been running for much longer than before its last end, so that the crash loop is over.
func (s *Scan) Outlives(pod *corev1.Pod, c *corev1.ContainerStatus) bool {
	return s.ReportsState(s.SetOf(pod)) && stuck.MemberIn(s.Frame, snapshot.NameOf(pod)) != nil && c.State.Running != nil && c.LastTerminationState.Terminated != nil &&
		s.At-s.Since(c.State.Running.StartedAt.Time) > 2*pods.LastRun(c)+stuck.UsualPatience
}

// Quits completes the finding about a crash loop if the member itself gives up each time, and reports whether it does.
func (s *Scan) Quits(pod *corev1.Pod, f *Finding) bool {
	halt, g := s.quit(pod), s.Group(s.SetOf(pod))
	if halt == nil || g == nil {
		return false
	}
	trouble := halt.Data.(*trace.Trouble)
	f.Overrule("The member in " + pod.Name + " exits each time it starts: " + trouble.Says + ".")
	f.From, f.Member = append(f.From, halt.Seq), true
	f.Details, f.Cure = append(f.Details, inspect.BackOff.Text), append(s.Storage.LargerClaims(pod), s.Renewal(pod)...)
	s.emptiedWith(pod, f)
	s.AddProblem(trouble, f)
	if len(trouble.Remedies) == 0 { // it needs the others
		others := slices.DeleteFunc(g.missing(), func(name string) bool { return name == halt.Name })
		cures, files := s.votersCure(g)
		f.Cure = slices.Concat(f.Cure, cures, s.returnCure(others))
		f.Needs(files)
		if faults := s.NetworkFaults(); len(faults) > 0 {
			f.From, f.Cure = append(f.From, stuck.FaultStarts(faults)...), append(f.Cure, stuck.Repair("repair the network or DNS between the members"))
		}
		f.Cure = append(f.Cure, stuck.Typed(kubecmd.On(pod).Delete(), "resets the back-off"))
	}
	return true
}

// AddMemberProblem adds what the member of a pod says to a finding from a rule of Kubernetes.
func (s *Scan) AddMemberProblem(pod *corev1.Pod, f *Finding) {
	m := stuck.MemberIn(s.Frame, snapshot.NameOf(pod))
	if f.Member || !s.ReportsState(s.SetOf(pod)) || m == nil || m.Trouble == nil || pod.DeletionTimestamp != nil || !s.NodeReports(pod) {
		return
	}
	f.Details = append(f.Details, strings.TrimSuffix("its member "+story.Unserving(m.Trouble, "serves no clients")+": "+m.Trouble.Says+". "+m.Trouble.Rule, ". "))
	for _, remedy := range m.Trouble.Remedies {
		f.Cure = append(f.Cure, s.remedy(remedy))
	}
}

// probedTrouble reports whether the last probe of a pod failed while its member had a trouble, and not because it came late.
func (s *Scan) probedTrouble(pod *corev1.Pod) bool {
	m := stuck.MemberIn(s.Frame, snapshot.NameOf(pod))
	_, says := s.NotReady(pod)
	return m != nil && m.Trouble != nil && !says.Late()
}
