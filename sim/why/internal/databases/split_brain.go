package databases

import (
	"fmt"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/store"
	"statefulsim/controller/words"
	"statefulsim/scenarios/lang"
	"statefulsim/sim/internal/kubecmd"
	"statefulsim/sim/record"
	"statefulsim/sim/trace"
	"statefulsim/sim/view/story"
	"statefulsim/sim/why/internal/stuck"
)

// Broken reports whether something is so at an instant that does more harm the longer it lasts: two primaries of a set, two processes of one pod, or
// data that is lost already. Waiting is then bad advice.
func Broken(rec *record.Recording, at time.Duration) bool {
	lost := func(v record.Violation) bool {
		return v.At <= at && (slices.Contains([]string{"no-acknowledged-write-lost", "linearizable"}, v.Invariant) || LogsDiffer(v.Invariant))
	}
	return slices.ContainsFunc(rec.SplitBrains, func(b record.SplitBrain) bool { return split(&b, at) }) ||
		slices.ContainsFunc(rec.Doubles, func(d record.Double) bool { return doubled(&d, at) }) ||
		slices.ContainsFunc(rec.Violations, lost) || slices.ContainsFunc(rec.Broken, lost)
}

// LogsDiffer reports whether an invariant is about what the simulated members of a database have in their logs. If it does not hold, the database has lost writes.
func LogsDiffer(invariant string) bool {
	return slices.Contains([]string{"log-matching", "leader-completeness", "state-machines-agree"}, invariant)
}

func split(b *record.SplitBrain, at time.Duration) bool {
	return b.From <= at && (b.Until == 0 || at < b.Until)
}

func doubled(d *record.Double, at time.Duration) bool {
	return d.From <= at && (d.Ended == 0 || at < d.Until)
}

// TwoPrimaries reports sets of which several members accept writes.
func TwoPrimaries(s *Snapshot) (found []Finding) {
	for i := range s.Rec.SplitBrains {
		b := &s.Rec.SplitBrains[i]
		if !split(b, s.At) || b.Sides != nil {
			continue
		}
		f := Finding{
			State: "several primaries", Symptom: stuck.SeveralPrimaries, Since: b.From, Forever: true,
			From: []int{b.Because},
			Goal: stuck.OnePrimaryGoal{},
			Rule: fmt.Sprintf("%s accept writes at the same time and do not replicate to each other. Only one side's writes will be kept. The other side keeps acknowledging writes that will be lost.",
				words.And(b.Pods)),
			Source: "postgresql.org/docs/current/warm-standby-failover.html",
		}
		if b.Part != "" {
			f.Details = []string{"this affects writes to " + b.Part}
		}
		reports := story.Reports(s.Rec.Scenario.Runs.Named(b.Set))
		if reports {
			f.Source = "en.wikipedia.org/wiki/Split-brain_(computing)"
		}
		for _, name := range b.Names {
			f.Related = append(f.Related, store.Pod.String()+" "+name)
		}
		switch founded := secondFounding(s, b); {
		case founded != nil:
			twoDatabases(s, b, founded, &f)
		case reports && !replaced(s, b):
			usurped(s, b, &f)
		default:
			fence(s, &f, b.Names[0])
		}
		found = append(found, stuck.Complete(s, store.StatefulSet.String()+" "+b.Set, f))
	}
	return found
}

// TwoProcesses reports pods of which two processes run.
func TwoProcesses(s *Snapshot) (found []Finding) {
	for i := range s.Rec.Doubles {
		d := &s.Rec.Doubles[i]
		object := store.Pod.String() + " " + d.Pod
		if !doubled(d, s.At) || stuck.Explains(found, object) {
			continue
		}
		f := Finding{
			State: "runs twice", Since: d.From, Forever: true, From: []int{d.Apart, d.Began},
			Goal: stuck.OneProcessGoal{},
			Rule: fmt.Sprintf("Two processes named %s are running, %s. Both act as the same member and may write to the same data. The pod was force-deleted while its process was still running, so Kubernetes no longer tracks that process.",
				d.Pod, d.Where()),
			Source: "kubernetes.io/docs/tasks/run-application/force-delete-stateful-set-pod",
		}
		if s.SilenceOf(d.Nodes[0]) != nil || s.FaultEvents("partition") != nil {
			fenceNode(s, &f, d.Nodes[0], "the old process of "+d.Pod)
		} else { // its kubelet knows that the pod was deleted
			f.Forever, f.Until, f.Cure = false, "the kubelet of "+d.Nodes[0]+" has stopped the old process", []Cure{endForgotten(d)}
			if due := graceOfOld(s, d); due > s.At {
				f.Due, f.Until = due, "the old process's grace period expires"+s.When(" at ", due)
			}
		}
		found = append(found, stuck.Complete(s, object, f))
	}
	return found
}

// graceOfOld is when a process at the latest ends whose pod was deleted by force, if its kubelet had begun to end it before; 0 if it had not. The kubelet keeps to
// the grace period that it began with (pkg/kubelet/kubelet.go:SyncTerminatingPod).
func graceOfOld(s *Snapshot, d *record.Double) time.Duration {
	gone := s.Last(store.Pod.String(), d.Pod, func(e *record.Event) bool { return e.Verb == trace.VerbRemove && e.Seq < d.Began })
	if gone == nil {
		return 0
	}
	before := stuck.At(s.Rec, gone.At-time.Nanosecond)
	if before == nil {
		return 0
	}
	namespace, name := trace.SplitName(d.Pod)
	pod, there := store.Get[*corev1.Pod](before.View, namespace, name)
	if !there {
		return 0
	}
	if begun, grace := before.Stopping(pod); begun != nil {
		return begun.At + grace
	}
	return 0
}

// endForgotten ends the old one of two processes on its node: the API server has no pod for it any more.
func endForgotten(d *record.Double) Cure {
	namespace, name := trace.SplitName(d.Pod)
	end := stuck.Manual(fmt.Sprintf("on node %s: crictl stop --timeout=0 with the ID of the older container %s of %s", d.Nodes[0], d.Container, d.Pod), "crictl ps shows both, with their ages")
	end.Simulate(lang.Kill{Target: lang.Target{Kind: lang.TargetForgotten, Name: namespace + "/" + name, Text: name}, Container: d.Container})
	return end
}

// fence adds how to stop a primary that has been replaced.
func fence(s *Snapshot, f *Finding, primary string) {
	namespace, name := trace.SplitName(primary)
	pod, there := store.Get[*corev1.Pod](s.View, namespace, name)
	switch {
	case !there:
		return
	case s.NodeReports(pod):
		f.Cure = append(f.Cure, stuck.Typed(kubecmd.On(pod).Delete(), "stops the older primary; it comes back as a replica"))
	default:
		fenceNode(s, f, pod.Spec.NodeName, primary)
	}
}

// fenceNode adds how to stop what runs on a node that does not answer: by its power, or by the network.
func fenceNode(s *Snapshot, f *Finding, node, what string) {
	off := stuck.Manual("shut down the machine of "+node+", which stops "+what+" at once", "the API server cannot stop the process because it cannot reach that kubelet")
	off.Simulate(lang.Crash{Target: lang.Target{Kind: lang.TargetNode, Name: node, Text: "node " + node}})
	f.From = append(f.From, s.FaultEvents("partition")...)
	f.Cure = append(f.Cure, off, stuck.Repair("repair the network of "+node+": the old primary then learns that it was replaced"))
}
