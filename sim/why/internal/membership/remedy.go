package membership

import (
	"cmp"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/store"
	"statefulsim/scenarios/lang"
	"statefulsim/sim/internal/fix"
	"statefulsim/sim/internal/kubecmd"
	"statefulsim/sim/internal/snapshot"
	"statefulsim/sim/record"
	"statefulsim/sim/trace"
	"statefulsim/sim/why/internal/stuck"
)

// RemedyCure returns what a member recommends as a cure. Only a runbook has commands of a database to print.
func RemedyCure(s *Snapshot, r trace.Remedy) Cure {
	c, onlyKubectl := Cure{Loses: r.Loses, Danger: r.Loses, Fallback: r.Fallback}, len(r.Steps) > 0
	var line kubecmd.Line
	for _, order := range r.Steps {
		if order.Pod == "" {
			line = line.Then(kubecmd.Of(order.Kubectl))
			c.Simulate(kubecmd.Of(order.Kubectl).Actions()...)
			continue
		}
		c.Simulate(lang.Admin{Target: stuck.PodTarget(trace.SplitName(order.Pod)), Command: order.Command})
		onlyKubectl = false
	}
	if r.Loses {
		c.Note = stuck.Danger + "this can lose acknowledged writes"
	}
	switch {
	case r.Action.Runbook != "":
		if c.Runbook = runbook(s, r.Action); c.Runbook == nil {
			return stuck.Manual("create the StatefulSet of " + r.Action.Roles[trace.Subject][0] + " again")
		}
		c.Manual, c.Note = c.Runbook.Does, stuck.Clauses(c.Note, r.Note)
	case onlyKubectl:
		c.Fix, c.Note = fix.Typed(line), stuck.Clauses(c.Note, r.Note)
	default: // a model that stands for no product has no runbooks, so its note says what to do
		c.Manual = r.Note
	}
	return c
}

// takesCommands reports whether a member runs in a pod. One that is sealed takes no part, but its container runs.
func takesCommands(s *Snapshot, name string) bool {
	for pod := range store.All[*corev1.Pod](s.View) {
		if snapshot.NameOf(pod) == name && len(s.StillRunning(pod)) == len(pod.Spec.Containers) {
			halted := s.Last(trace.KindPeer, name, func(*record.Event) bool { return true })
			if halted != nil && halted.Verb == trace.VerbRefuse {
				return true
			}
		}
	}
	return stuck.MemberIn(s.Frame, name) != nil
}

// AddProblem adds the rule and the remedies of a trouble to a finding. The trouble may be nil.
func AddProblem(s *Snapshot, trouble *trace.Trouble, f *Finding) {
	if trouble == nil {
		return
	}
	if trouble.Rule != "" {
		f.Rule, f.Source = f.Rule+" "+trouble.Rule, cmp.Or(trouble.Source, f.Source)
	}
	for _, remedy := range trouble.Remedies {
		f.Cure = append(f.Cure, RemedyCure(s, remedy))
	}
}
