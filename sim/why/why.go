// Package why answers "why is it stuck?": it looks at one instant of a recorded run and finds what waits for something that
// will not come by itself, or only after long, which rule of Kubernetes or of its database holds it back, what led to that, and which
// command cures it. In a world that is healthy, or on its way, it finds nothing.
//
// This package has the order of the rules (rules.go), what can be asked about, and the text. The rules are in internal,
// one package for each subject: nodes, storage, backups, pods, databases, network. Each may import those before it.
// Packages stuck and membership have what they share. Package cure tries the fixes.
//
// # Adding a rule
//
// A rule is a function from a snapshot to findings. Write it in the package of its subject:
//
//	// PausedDeployments reports the Deployments whose rollout is paused.
//	func PausedDeployments(s *Snapshot) (found []Finding) {
//		for d := range store.All[*appsv1.Deployment](s.View) {
//			if d.Spec.Paused {
//				f := Finding{State: "paused", Forever: true, Rule: "A paused Deployment replaces no pods."}
//				f.Cure = []Cure{stuck.Manual("resume the rollout")}
//				found = append(found, stuck.Complete(s, stuck.ObjectOf(d), f))
//			}
//		}
//		return found
//	}
//
// Then add the line alone(pods.PausedDeployments) to the table in rules.go, below the rules that find its causes. The
// line says what the rule depends on:
//
//   - alone: only the snapshot.
//   - after: also the earlier findings, which it reads to stay silent or to borrow a fix.
//   - pass: it changes earlier findings, so it takes the whole list and returns the next one.
//
// A rule about one pod goes into the table podRules instead. It takes the pod and returns a draft or nil, and does not
// call Complete.
//
// Set Since and From to the event that began the wait, and ask Snapshot.Impatient before reporting what may be on its
// way. Set Goal if a fix has to achieve something else than is usual for the object's kind. A new type of goal goes
// into internal/stuck/goal.go, and its check into cure/goal_of.go.
package why

import (
	"cmp"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/words"
	"statefulsim/sim/record"
	"statefulsim/sim/why/internal/nodes"
	"statefulsim/sim/why/internal/stuck"
)

// ResizeEnds reports whether a pod has the resources that its spec requests.
func ResizeEnds(pod *corev1.Pod) bool { return nodes.PendingResize(pod) == nil }

// At finds what was stuck at an instant of a run; one beyond its end means its end. What does more harm the longer it lasts comes first. The others come in
// an order in which the root of a trouble stands before what waits for it: pods, claims, StatefulSets, evictions, nodes, commands. Namespaces and names
// order those of one kind. Of many pods that are stuck in the same way one is explained, and the others are named; each of those that are asked about,
// like "Pod web-7", is explained for itself. It looks at all clusters of the recording.
func At(rec *record.Recording, at time.Duration, asked ...string) []Finding {
	return Finder{}.At(rec, at, asked...)
}

// At is the function At with the finder's option.
func (d Finder) At(rec *record.Recording, at time.Duration, asked ...string) []Finding {
	return d.findAll(rec, at, stuck.UsualPatience, asked)
}

// Of finds what is stuck of the things that somebody asks about. If none of them is, or only something around a pod that is not Ready, it explains what they are
// waiting for, even if they began a moment ago: the user asked about them.
func Of(rec *record.Recording, at time.Duration, a *About) []Finding { return Finder{}.Of(rec, at, a) }

// Of is the function Of with the finder's option.
func (d Finder) Of(rec *record.Recording, at time.Duration, a *About) (found []Finding) {
	for _, patience := range []time.Duration{stuck.UsualPatience, 0} {
		all := d.findAll(rec.Of(a.cluster), at, patience, a.asked())
		about := slices.DeleteFunc(slices.Clone(all), func(f Finding) bool { return !a.Has(&f) })
		if len(found) == 0 || a.explained(about) {
			found = withRoots(about, all)
		}
		if len(found) > 0 && a.explained(found) {
			break
		}
	}
	found = Together(found, a.asked()...)
	sought := func(f *Finding) int { // of a Service that was asked about: that is the question, whatever else is wrong with its pods
		if len(f.Clients()) > 0 && !f.AboutMembers() && slices.Contains(a.asked(), f.Object) {
			return 1
		}
		return 0
	}
	slices.SortStableFunc(found, func(a, b Finding) int {
		return cmp.Or(cmp.Compare(b.Urgency(), a.Urgency()), cmp.Compare(sought(&b), sought(&a)))
	})
	a.early(found)
	if a.unready != "" && len(found) > 0 && found[0].Object != a.unready {
		found[0].Details = append([]string{a.unready + " has no Ready endpoint, so its clients reach no pod"}, found[0].Details...)
	}
	return justBegun(found, at)
}

// Begun finds what is on its way at an instant, however briefly. It answers a question about an instant at which nothing has been stuck for long.
func (d Finder) Begun(rec *record.Recording, at time.Duration) []Finding {
	return justBegun(Together(d.findAll(rec, at, 0, nil)), at)
}

// justBegun takes back that findings last forever if they are too young to tell.
func justBegun(found []Finding, at time.Duration) []Finding {
	for i := range found {
		_, dated := found[i].Clock.Date(0) // a dump is often taken as soon as it happens, and the trial without a fix tells
		if f := &found[i]; !dated && f.Forever && at-f.Since < stuck.UsualPatience {
			f.Forever, f.Hoped, f.Until = false, true, "the work in progress finishes: it started only "+words.Length(at-f.Since)+" ago"
		}
	}
	return found
}

// withRoots adds to findings those that have to be cured first, if these are about other things.
func withRoots(found, all []Finding) []Finding {
	for i := 0; i < len(found); i++ {
		for j := range all {
			first := func(c Cure) bool { return c.Root && c.Awaits(&all[j]) }
			known := func(f Finding) bool { return f.Object == all[j].Object }
			if slices.ContainsFunc(found[i].Cure, first) && !slices.ContainsFunc(found, known) {
				found = append(found, all[j])
			}
		}
	}
	return found
}

// Untimed is At, with Rule and Until worded without the instants of the run.
func Untimed(rec *record.Recording, at time.Duration) []Finding {
	without := *rec
	without.Clock = stuck.Untimed
	return At(&without, at)
}
