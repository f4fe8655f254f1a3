package nodes

import (
	"cmp"
	"fmt"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/kubectl/cmdline"
	"statefulsim/controller/store"
	"statefulsim/controller/words"
	"statefulsim/scenarios/lang"
	"statefulsim/sim/internal/kubecmd"
	"statefulsim/sim/internal/snapshot"
	"statefulsim/sim/record"
	"statefulsim/sim/trace"
	"statefulsim/sim/why/internal/stuck"
)

// Drain is a drain that asks for the eviction of a pod and is refused.
type Drain struct {
	Step  string       // of the scenario
	Line  kubecmd.Line // the command; nil if nobody typed one
	Node  string       // from which the pod is to go
	Pod   *corev1.Pod
	first *record.Event // the first of the refusals
}

// drainOf finds the drain behind a refusal. The node that it empties is the one that the pod of that name had at first.
func drainOf(s *Snapshot, pod *corev1.Pod, refusal *record.Event) *Drain {
	d := &Drain{Step: refusal.Name, Pod: pod, first: firstRefusal(s, refusal), Node: pod.Spec.NodeName}
	if then := snapshot.At(s.Rec, d.first.At); then != nil {
		if was, there := store.Get[*corev1.Pod](then.View, pod.Namespace, pod.Name); there {
			d.Node = cmp.Or(was.Spec.NodeName, d.Node)
		}
	}
	if step := s.Step(refusal.Name); step != nil {
		if c, is := step.Do.(lang.Kubectl); is {
			d.Line = kubecmd.Written(c)
		}
	}
	return d
}

// DrainFrom is a drain that asks for the eviction of a pod of a set, and is refused; nil if there is none.
func DrainFrom(s *Snapshot, set *appsv1.StatefulSet) *Drain {
	for i := len(s.Events) - 1; set != nil && i >= 0 && s.At-s.Events[i].At <= EvictionRetry; i-- {
		refusals, _ := s.Events[i].Data.(store.Refusals)
		for _, r := range refusals {
			if pod, there := store.Get[*corev1.Pod](s.View, r.Pod.Namespace, r.Pod.Name); there && !r.Final && s.SetOf(pod) == set {
				if d := drainOf(s, pod, &s.Events[i]); !d.moved() {
					return d
				}
			}
		}
	}
	return nil
}

// moved reports whether the pod runs on another node by now, so that the drain has nothing left to do for it.
func (d *Drain) moved() bool { return d.Pod.Spec.NodeName != d.Node }

// again is a command that takes a pod off its node, after which the drain has to be begun again: the one that waits would go on asking for whichever pod has
// the name. The command may be nil.
func (d *Drain) again(command kubecmd.Line, notes ...string) Cure {
	if d.Line == nil {
		return stuck.Typed(command, notes...)
	}
	c := stuck.Typed(command.Then(d.Line), append([]string{"first stop the waiting drain with Ctrl-C"}, notes...)...)
	c.Interrupt(d.Step)
	return c
}

// vainDrain reports a drain that asks for the eviction of a pod which has left the node.
func vainDrain(s *Snapshot, d *Drain) []Finding {
	born := s.LastAbout(store.Pod.String(), snapshot.NameOf(d.Pod), trace.VerbCreate, "")
	if born == nil || !s.Impatient(born.At) || d.Line == nil {
		return nil
	}
	f := Finding{
		State: "waiting", Since: d.first.At, Forever: true, From: []int{d.first.Seq, born.Seq}, Accused: born.Seq,
		Goal: stuck.DrainedGoal{Pod: d.Pod},
		Rule: fmt.Sprintf("%s left %s%s and runs on %s, so the drain no longer needs to evict it. But after a refused eviction, a drain retries whichever pod has "+
			"that name without checking its node.", snapshot.NameOf(d.Pod), d.Node, s.When(" at ", born.At), d.Pod.Spec.NodeName),
		Source:  "k8s.io/kubectl pkg/drain/drain.go:evictPods",
		Details: []string{"the drain tries to evict " + snapshot.NameOf(d.Pod) + " every 5 s but the budget refuses"},
		Links:   []string{"https://github.com/kubernetes/kubernetes/issues/138229"},
		Cure:    []Cure{d.again(nil, snapshot.NameOf(d.Pod)+" stays where it is")},
		Related: []string{store.Node.String() + " " + d.Node},
	}
	for _, pdb := range BudgetsOf(s, d.Pod) {
		f.Related = append(f.Related, stuck.ObjectOf(pdb))
	}
	if end := timesOut(s, d, "its timeout"); end != "" {
		f.Forever, f.Until = false, end
	}
	return []Finding{stuck.Complete(s, d.Line.For(s.Rec.Scenario.CommandContext()).String(), f)}
}

// timesOut says when a drain ends without success; "" if it has no timeout.
func timesOut(s *Snapshot, d *Drain, what string) string {
	if typed := s.LastAbout(trace.KindTerminal, d.Step, trace.VerbType, ""); typed != nil && s.TimeoutOf(typed) > 0 {
		return what + s.When(" at ", s.TimeoutOf(typed))
	}
	return ""
}

// LeftCordoned adds to a finding about a pod without a node that the drain of a node which it could use has given up. Nothing uncordons that node.
func LeftCordoned(s *Snapshot, pod *corev1.Pod, f *Finding) {
	if message, _ := Unscheduled(s, pod); message == "" {
		return
	}
	for _, node := range Reachable(s, pod) {
		if !node.Spec.Unschedulable || !wants(pod, node) {
			continue
		}
		failed, line := failedDrain(s, node)
		if failed == nil {
			continue
		}
		uncordon, on := kubecmd.On(node).Uncordon(), failed.Detail
		cures := []Cure{stuck.Typed(uncordon, "abandons the drain")}
		if refused := refusedUntil(s, failed); len(refused) > 0 {
			on = words.Plural(len(refused), "a budget", "budgets") + " refused the eviction of " + words.And(refused)
			cures = append(cures, stuck.Typed(line.Unbudgeted().Then(uncordon), "finishes the drain, but bypasses the budgets; do the maintenance between the two commands"))
		}
		f.Details = append(f.Details, fmt.Sprintf("the drain of %s gave up at %s and left the node cordoned: %s", node.Name, s.Instant(failed.At), on))
		if s.View.Len(store.Node) == 1 { // no evicted pod can run elsewhere, so that the drain would fail again
			f.Cure = append(cures, f.Cure...)
		}
	}
}

// failedDrain is the failure of the last drain of a node, with its command; nil if there was no drain, or if it has not failed.
func failedDrain(s *Snapshot, node *corev1.Node) (failed *record.Event, line kubecmd.Line) {
	for i := range slices.Backward(s.Events) {
		e := &s.Events[i]
		if e.Kind != trace.KindTerminal || e.Verb != trace.VerbType {
			continue
		}
		if drain, is := s.CommandOf(e).(cmdline.Drain); is && slices.ContainsFunc(drain.Names, func(n cmdline.Name) bool { return n.Name == node.Name }) {
			if failed = s.LastAbout(trace.KindStep, e.Name, trace.VerbFail, ""); failed == nil || failed.Seq < e.Seq {
				return nil, nil
			}
			return failed, stuck.TypedLine(e)
		}
	}
	return nil, nil
}

// refusedUntil names the pods whose evictions were refused until a drain gave up.
func refusedUntil(s *Snapshot, failed *record.Event) (refused []string) {
	for i := s.Rec.Place(failed.Seq); i >= 0 && failed.At-s.Events[i].At <= EvictionRetry; i-- {
		refusals, _ := s.Events[i].Data.(store.Refusals)
		for _, r := range refusals {
			if s.Events[i].Name == failed.Name {
				refused = append(refused, trace.Name(r.Pod.Namespace, r.Pod.Name))
			}
		}
	}
	slices.Sort(refused)
	return slices.Compact(refused)
}

// beingDrained reports whether the last drain of a node has not taken all of its pods away: it still goes on, or has given up.
func beingDrained(s *Snapshot, node *corev1.Node) bool {
	for i := range slices.Backward(s.Events) {
		e := &s.Events[i]
		if e.Kind != trace.KindTerminal {
			continue
		}
		if e.Verb == trace.VerbPrint && e.Detail == "node/"+node.Name+" drained" {
			return false
		}
		drain, is := s.CommandOf(e).(cmdline.Drain)
		if is && e.Verb == trace.VerbType && slices.ContainsFunc(drain.Names, func(n cmdline.Name) bool { return n.Name == node.Name }) {
			return true
		}
	}
	return false
}
