package databases

import (
	"cmp"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/store"
	"statefulsim/controller/words"
	"statefulsim/scenarios/lang"
	"statefulsim/sim/internal/kubecmd"
	"statefulsim/sim/internal/snapshot"
	"statefulsim/sim/record"
	"statefulsim/sim/trace"
	"statefulsim/sim/why/internal/stuck"
)

// remedy returns what a member recommends as a cure. It is a line for a shell if each of its commands is one.
func (s *Scan) remedy(r trace.Remedy) Cure {
	warning := ""
	if r.Loses {
		warning = stuck.Danger + "this can lose acknowledged writes"
	}
	if r.Action.Runbook != "" {
		return s.byRunbook(r, warning)
	}
	if len(r.Steps) == 0 || r.Action.Roles != nil { // a model that stands for no product has no runbooks, so its note says what to do
		return Cure{Manual: r.Note, Note: warning, Loses: r.Loses, Danger: r.Loses, Do: simulated(r.Steps)}
	}
	var stopped []string
	c, shell, doable := Cure{Loses: r.Loses, Danger: r.Loses, Fallback: r.Fallback}, true, true
	for _, order := range r.Steps {
		one := ordered(order)
		c.Uses, c.Do = c.Uses.Then(one.Shell), append(c.Do, one.Do...)
		shell, doable = shell && one.Typed(), doable && one.Do != nil
		if order.Pod != "" && !s.takesCommands(order.Pod) && !slices.Contains(stopped, order.Pod) {
			stopped = append(stopped, order.Pod)
		}
	}
	if shell {
		c.Shell = inOneLine(r.Steps, c.Uses)
	} else {
		c.Manual = told(r.Steps)
	}
	if !doable {
		c.Do = nil
	}
	notes := []string{warning, r.AtStart}
	if stopped != nil && r.AtStart == "" {
		notes = append(notes, "while the container of "+words.And(stopped)+" is not running, the command has to be part of its next startup")
	}
	c.Note = stuck.Clauses(append(notes, r.Note)...)
	return c
}

// byRunbook returns the cure of a remedy that a profile has the steps of.
func (s *Scan) byRunbook(r trace.Remedy, warning string) Cure {
	book := s.runbook(r.Action)
	if book == nil {
		return stuck.Manual("create the StatefulSet of " + r.Action.Roles[trace.Subject][0] + " again")
	}
	return Cure{Manual: book.Does, Runbook: book, Note: stuck.Clauses(warning, r.Note), Loses: r.Loses, Danger: r.Loses, Fallback: r.Fallback,
		Do: simulated(r.Steps)}
}

// simulated returns what stands for the steps of a remedy in a run.
func simulated(steps []trace.Order) (all []lang.Action) {
	for _, order := range steps {
		all = append(all, ordered(order).Do...)
	}
	return all
}

// told describes the commands of a remedy that is no line for a shell. It names a command once for all pods that get it in a row.
func told(orders []trace.Order) string {
	var steps, pods []string
	for i, order := range orders {
		one := ordered(order)
		if one.Typed() {
			steps = append(steps, one.What())
			continue
		}
		if pods = append(pods, order.Pod); i+1 == len(orders) || orders[i+1].Command != order.Command {
			steps, pods = append(steps, "on "+words.And(pods)+": "+cmp.Or(order.Typed, order.Command)), nil
		}
	}
	return strings.Join(steps, "; then ")
}

// ordered returns one command of a remedy as a cure.
func ordered(order trace.Order) Cure {
	if order.Pod == "" {
		return stuck.Typed(kubecmd.Of(order.Kubectl))
	}
	c := Cure{Do: []lang.Action{lang.Admin{Target: stuck.PodTarget(trace.SplitName(order.Pod)), Command: order.Command}}}
	if !order.Statement {
		c.Shell = kubecmd.Exec(order.Pod, cmp.Or(order.Typed, order.Command), order.Addresses...)
	}
	return c
}

// inOneLine returns one command for orders that differ only in an address, and else their line as it is.
func inOneLine(orders []trace.Order, line kubecmd.Line) kubecmd.Line {
	var pods []string
	for _, order := range orders {
		if len(orders) == 1 || len(order.Addresses) != 1 || order.Pod != orders[0].Pod || order.Typed != orders[0].Typed {
			return line
		}
		pods = append(pods, order.Addresses[0])
	}
	return kubecmd.ExecEach(orders[0].Pod, orders[0].Typed, pods...)
}

// takesCommands reports whether a member runs in a pod. One that is sealed takes no part, but its container runs.
func (s *Scan) takesCommands(name string) bool {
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
