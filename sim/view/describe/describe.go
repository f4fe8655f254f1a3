// Package describe answers questions about an object at an instant of a recorded run, in the form of the usual cluster tools: the output of read-only
// kubectl commands, the object's Kubernetes Events, and what the run recorded about its containers.
package describe

import (
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/kubectl"
	"statefulsim/controller/kubectl/cmdline"
	"statefulsim/controller/store"
	"statefulsim/scenarios/lang"
	"statefulsim/sim/internal/kubeevents"
	"statefulsim/sim/internal/snapshot"
	"statefulsim/sim/record"
	"statefulsim/sim/trace"
	"statefulsim/sim/view/inspect"
	"statefulsim/sim/view/story"
)

// kindsOf maps the kinds of things that can be described to API kinds.
var kindsOf = map[string]store.Kind{
	"pod": store.Pod, "node": store.Node, "statefulset": store.StatefulSet, "volume": store.PersistentVolumeClaim, "service": store.Service,
}

// Known reports whether things of a kind can be described.
func Known(kind string) bool { _, known := kindsOf[kind]; return known }

// Object returns what kubectl describe would print for a thing at an instant, followed by what only the simulator
// knows. It returns nil if the thing does not exist then. It also answers while the API server is down.
func Object(rec *record.Recording, at time.Duration, t inspect.Thing) []string {
	now := snapshot.At(rec, at)
	if now == nil {
		return nil
	}
	obj, there := now.View.Object(store.Key(RefOf(t)))
	if !there {
		return nil
	}
	return slices.Concat(printed(now, Describing(t)).Text(), speedOf(now, obj), membersOf(now, t))
}

// Describing returns the kubectl command that describes a thing.
func Describing(t inspect.Thing) lang.Kubectl {
	ref := RefOf(t)
	named := cmdline.Objects{Namespace: ref.Namespace, Names: []cmdline.Name{{Kind: ref.Kind.String(), Name: ref.Name}}}
	return lang.Kubectl{Line: "describe " + ref.String(), Do: cmdline.Get{Objects: named, Describe: true}}
}

// membersOf returns a line for each member of a database in a pod or a set. kubectl does not know that either: only the tools of the database show it.
func membersOf(now *snapshot.Snapshot, t inspect.Thing) (lines []string) {
	for i := range now.Frame.Members {
		m := &now.Frame.Members[i]
		if runs := now.Rec.Scenario.Runs.Named(m.Set); story.Reports(runs) && (t.Kind == "pod" && t.Name == m.Pod || t.Kind == "statefulset" && t.Name == m.Set) {
			lines = append(lines, "Member "+m.Pod+" of "+runs.Software()+":  "+story.Standing(m, runs.Is().Turn))
		}
	}
	return lines
}

// speedOf returns a line about a claim whose disk has slowed down. kubectl does not know that: clouds only show it among a disk's metrics.
func speedOf(now *snapshot.Snapshot, obj store.Object) []string {
	claim, is := obj.(*corev1.PersistentVolumeClaim)
	if !is {
		return nil
	}
	for _, verb := range []string{trace.VerbThrottle, trace.VerbFetch} {
		e := now.LastAbout(trace.KindDisk, claim.Spec.VolumeName, verb, "")
		if e != nil && e.Reason != trace.ReasonRecovered {
			return []string{"Disk:  slow since " + trace.Seconds(e.At) + ", as " + e.Detail}
		}
	}
	return nil
}

// epochOf returns the time on the cluster's clocks at which the run starts.
func epochOf(now *snapshot.Snapshot) time.Time {
	some := time.Unix(0, 0).UTC()
	return some.Add(-now.Since(some))
}

// Events returns the Kubernetes Events about a thing up to an instant, as kubectl lists them. They include those of earlier objects with the same
// name.
func Events(rec *record.Recording, at time.Duration, t inspect.Thing) []string {
	now := snapshot.At(rec, at)
	if now == nil {
		return nil
	}
	events := kubeevents.About(now.Events, kindsOf[t.Kind].String(), t.Name, epochOf(now), 0, now.At)
	return kubectl.EventLines(events, epochOf(now).Add(now.At))
}
