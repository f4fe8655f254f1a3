package databases

import (
	"cmp"
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/store"
	"statefulsim/controller/words"
	"statefulsim/sim/internal/kubecmd"
	"statefulsim/sim/internal/snapshot"
	"statefulsim/sim/record"
	"statefulsim/sim/trace"
	"statefulsim/sim/why/internal/membership"
	"statefulsim/sim/why/internal/stuck"
)

// wholes has what a kind calls its members together, unless that is "cluster".
var wholes = map[string]string{"mongo": "replica set", "group-replication": "group"}

// lastOfMember returns the last event of a verb about the database in a pod, of whatever kind, that passes a test; nil if there is none.
func lastOfMember(s *Snapshot, pod, verb string, test func(*record.Event) bool) *record.Event {
	is := func(e *record.Event) bool { return e.Verb == verb && test(e) }
	return cmp.Or(s.Last(trace.KindMember, pod, is), s.Last(trace.KindInstance, pod, is))
}

// followed returns the pod that a member follows from an event on.
func followed(e *record.Event) string {
	if leader, is := e.Data.(trace.Leader); is {
		return leader.Pod
	}
	primary, _ := e.Data.(trace.Primary)
	return primary.Pod
}

// secondFounding returns the last event with which one of several primaries founded a database beside the one that its set had; nil if none did.
func secondFounding(s *Snapshot, b *record.SplitBrain) (last *record.Event) {
	for _, name := range b.Names {
		founded := lastOfMember(s, name, trace.VerbBootstrap, func(e *record.Event) bool {
			return slices.ContainsFunc(s.Rec.Primaries, func(p record.Primary) bool { return p.Set == b.Set && p.From < e.At })
		})
		if founded == nil || last != nil && last.Seq > founded.Seq {
			continue
		}
		joined := func(pod string) bool { // the founder has followed anybody since, or another primary has followed the founder
			return lastOfMember(s, pod, trace.VerbFollow, func(e *record.Event) bool {
				return e.Seq > founded.Seq && (pod == name || followed(e) == name)
			}) != nil
		}
		if !slices.ContainsFunc(b.Names, joined) && slices.ContainsFunc(b.Names, func(pod string) bool { return pod != name }) {
			last = founded
		}
	}
	return last
}

// twoDatabases explains primaries of which one has founded a database of its own. Nobody has replaced the other one, and so that must stay.
func twoDatabases(s *Snapshot, b *record.SplitBrain, founded *record.Event, f *Finding) {
	whole := cmp.Or(wholes[s.Rec.Scenario.Runs.Named(b.Set).Kind], "cluster")
	others := words.And(slices.DeleteFunc(slices.Clone(b.Names), func(pod string) bool { return pod == founded.Name }))
	f.Rule = fmt.Sprintf("%s accept writes at the same time because %s bootstrapped a second %s%s. The original %s continues with %s. The two will not merge, even after a restart. Only one side's writes can be kept.",
		words.And(b.Pods), founded.Name, whole, s.When(" at ", founded.At), whole, others)
	f.From, f.Accused = append(f.From, founded.Seq), founded.Seq
	namespace, name := trace.SplitName(founded.Name)
	pod, there := store.Get[*corev1.Pod](s.View, namespace, name)
	if !there {
		return
	}
	line := kubecmd.On(pod).Delete()
	for _, claim := range snapshot.ClaimsOf(pod) {
		line = kubecmd.Named(store.PersistentVolumeClaim, namespace, claim).Delete(kubecmd.NoWait).Then(line)
		if deleted := s.Predecessor(namespace, claim); deleted != nil && deleted.Seq < founded.Seq {
			f.From, f.Accused = append(f.From, deleted.Seq), deleted.Seq
			f.Details = append(f.Details, pod.Name+" lost its data when its claim "+claim+" was deleted at "+s.Instant(deleted.At))
		}
	}
	if again := lastOfMember(s, founded.Name, trace.VerbLog, stuck.Troubling); again != nil && again.Seq > founded.Seq { // it would bootstrap a third
		membership.AddProblem(s, again.Data.(*trace.Trouble), f)
		return
	}
	notes := []string{"removes the second " + whole + " so that " + pod.Name + " can copy from the original", "first export what clients have written to " + pod.Name}
	if faults := s.NetworkFaults(); len(faults) > 0 {
		notes = append(notes, "wait until "+pod.Name+" reaches the others, or it may bootstrap another one: "+stuck.StillLast(faults))
	}
	f.Cure = []Cure{stuck.Typed(line, notes...)}
}

// replaced reports whether a primary has been replaced by a later one, judging by their states. A member can also start as a primary that nobody chose.
func replaced(s *Snapshot, b *record.SplitBrain) bool {
	older, newer := stuck.MemberIn(s.Frame, b.Names[0]), stuck.MemberIn(s.Frame, b.Names[len(b.Names)-1])
	switch {
	case older == nil || newer == nil || older == newer:
		return true
	case older.Unchosen != newer.Unchosen:
		return older.Unchosen
	}
	return older.Term < newer.Term
}

// usurped adds the cures for a primary that began beside the rightful one.
func usurped(s *Snapshot, b *record.SplitBrain, f *Finding) {
	older, newer := b.Names[0], b.Names[len(b.Names)-1]
	f.Details = append(f.Details, "no failover replaced "+older+": "+newer+" became a second primary")
	membership.AddProblem(s, stuck.MemberIn(s.Frame, newer).Trouble, f)
	f.Cure = append(f.Cure, stuck.Manual("keep clients away from "+newer+" and make it a replica of "+older, "first export what clients have written to "+newer))
}
