package databases

import (
	"strings"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/condition"
	"statefulsim/sim/internal/snapshot"
	"statefulsim/sim/record"
	"statefulsim/sim/trace"
	"statefulsim/sim/view/story"
	"statefulsim/sim/why/internal/membership"
	"statefulsim/sim/why/internal/stuck"
)

// writesAlone is the state of a member in trouble that does serve clients.
const writesAlone = "takes writes outside the group"

// MemberProblem explains a pod whose member runs and serves no clients, whether the pod is Ready or not.
func MemberProblem(s *Snapshot, earlier Earlier, pod *corev1.Pod) *Finding {
	set, name := s.SetOf(pod), snapshot.NameOf(pod)
	m, g := stuck.MemberIn(s.Frame, name), membership.GroupOf(s, set)
	if !s.ReportsState(set) || g == nil || m == nil || m.Trouble == nil || pod.DeletionTimestamp != nil || !s.NodeReports(pod) {
		return nil
	}
	f, _ := stuck.NotReadyDraft(s, pod)
	says := "The member in " + pod.Name + " " + story.Unserving(m.Trouble, "serves no clients") + ": " + m.Trouble.Says + "."
	switch {
	case f != nil:
		f.Rule = says + " Its readiness probe reports that."
	case !condition.PodReady(pod), !g.Serves && len(g.Voters) > 1: // the finding about its set speaks for all members
		return nil
	default:
		f = &Finding{State: "serves nobody", Symptom: stuck.ServesNobody, Forever: true, Source: "pkg/kubelet/prober/prober_manager.go:UpdatePodStatus",
			Rule: says + " No readiness probe reports that, so the pod counts as Ready and receives client traffic."}
		if m.Trouble.Alone {
			f.State, f.Symptom = writesAlone, stuck.OtherSymptom
		}
		f.Since = unmetSince(s, m.Set, func(then *record.Frame) bool {
			was := stuck.MemberIn(then, name)
			return was == nil || was.Trouble == nil
		})
		if !s.Impatient(f.Since) || s.At < f.Since+stuck.ReportsWithin(pod) {
			return nil
		}
	}
	untroubled := *m // the rule has the trouble
	untroubled.Trouble = nil
	f.Details = append(f.Details, "its state: "+story.Standing(&untroubled, g.Runs.Is().Turn))
	keptApart(s, earlier, g, m, f)
	membership.AddProblem(s, m.Trouble, f)
	f.Goal = stuck.PodGoal{Needs: stuck.MemberServes}
	if len(f.Cure) == 0 {
		f.Forever, f.Hoped, f.Until = false, true, "the member in "+pod.Name+" serves"
		f.Cure = []Cure{stuck.Manual("check the log of " + pod.Name + " to see what it is waiting for")}
	}
	return f
}

// keptApart adds what keeps a member from the others, and how they meet again.
func keptApart(s *Snapshot, earlier Earlier, g *membership.Group, m *record.MemberState, f *Finding) {
	if e := s.Last(trace.KindMember, m.Pod, stuck.Troubling); e != nil {
		f.From = append(f.From, e.Seq)
	}
	if !g.Serves {
		if m.Trouble.Rule == "" {
			f.Rule += " " + lack(s, g)
		}
		bringTogether(s, earlier, g, f)
		return
	}
	if len(m.Trouble.Remedies) == 0 { // it may wait for one that is away
		f.Cure = membership.ReturnCure(s, g.Missing())
	}
	if faults := s.NetworkFaults(); len(faults) > 0 {
		f.Details, f.From = append(f.Details, stuck.StillLast(faults)), append(f.From, stuck.FaultStarts(faults)...)
		f.Cure = append(f.Cure, stuck.Repair("repair the network or DNS between "+m.Pod+" and the other members"))
	}
}

// aboutMember reports whether the finding about a pod explains the problem of its member.
func aboutMember(f *Finding) bool {
	goal, _ := f.Goal.(stuck.PodGoal)
	return goal.Needs == stuck.MemberServes
}

// AddMemberProblem adds what the member of a pod says to a finding from a rule of Kubernetes.
func AddMemberProblem(s *Snapshot, pod *corev1.Pod, f *Finding) {
	m := stuck.MemberIn(s.Frame, snapshot.NameOf(pod))
	if aboutMember(f) || !s.ReportsState(s.SetOf(pod)) || m == nil || m.Trouble == nil ||
		pod.DeletionTimestamp != nil || !s.NodeReports(pod) {
		return
	}
	f.Details = append(f.Details, strings.TrimSuffix("its member "+story.Unserving(m.Trouble, "serves no clients")+": "+m.Trouble.Says+". "+m.Trouble.Rule, ". "))
	for _, remedy := range m.Trouble.Remedies {
		f.Cure = append(f.Cure, membership.RemedyCure(s, remedy))
	}
}

// probedTrouble reports whether the last probe of a pod failed while its member had a trouble, and not because it came late.
func probedTrouble(s *Snapshot, pod *corev1.Pod) bool {
	m := stuck.MemberIn(s.Frame, snapshot.NameOf(pod))
	_, says := stuck.NotReadyDraft(s, pod)
	return m != nil && m.Trouble != nil && !says.Late()
}
