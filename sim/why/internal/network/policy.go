package network

import (
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/identity"
	"statefulsim/controller/store"
	"statefulsim/controller/words"
	"statefulsim/scenarios/lang"
	"statefulsim/scenarios/objects/policy"
	"statefulsim/sim/internal/kubecmd"
	"statefulsim/sim/internal/snapshot"
	"statefulsim/sim/record"
	"statefulsim/sim/trace"
	"statefulsim/sim/why/internal/stuck"
)

const policySource = "kubernetes.io/docs/concepts/services-networking/network-policies"

// drop is a connection that policies have dropped, and still would.
type drop struct {
	policy.Verdict
	event *record.Event
}

// BlockedByPolicy reports the NetworkPolicies that drop connections. It is a pass: it returns all findings, with each
// policy before those that follow from it.
func BlockedByPolicy(s *Snapshot, found []Finding) []Finding {
	if s.View.Len(store.NetworkPolicy) == 0 {
		return found
	}
	rules := policy.In(s.View.Objects, s.Rec.Scenario.Partial)
	for drops := drops(s, rules); len(drops) > 0; {
		object := drops[0].object()
		var own []drop
		drops = slices.DeleteFunc(drops, func(d drop) bool {
			if d.object() == object {
				own = append(own, d)
			}
			return d.object() == object
		})
		if s.Impatient(own[0].event.At) || slices.ContainsFunc(found, func(f Finding) bool { return followsFrom(s, &f, own) }) {
			found = withPolicy(s, found, object, rules, own)
		}
	}
	return found
}

// object names the first of the policies that decide.
func (d *drop) object() string {
	return store.NetworkPolicy.String() + " " + trace.Name(d.Isolated().Namespace, d.By[0])
}

// drops returns the connections that are barred now and that somebody has tried, oldest first.
func drops(s *Snapshot, rules *policy.Rules) (all []drop) {
	known := map[string]bool{}
	for i := 0; i < len(s.Rec.Events) && s.Rec.Events[i].At <= s.At; i++ {
		e := &s.Rec.Events[i]
		was, is := e.Data.(policy.Verdict)
		if !is || !refresh(s, &was.From) || !refresh(s, &was.To) {
			continue
		}
		if v := rules.Judge(was.Connection); v.Passage == policy.Barred && !known[v.Why()] {
			known[v.Why()], all = true, append(all, drop{v, e})
		}
	}
	return all
}

// refresh gives an end the labels that its pod has now, and reports whether it is still there.
func refresh(s *Snapshot, e *policy.End) bool {
	if e.Pod == "" {
		return !slices.ContainsFunc(s.Rec.Scenario.Clients, func(c lang.Client) bool { return e.Name == "client "+c.Name && c.Until > 0 && c.Until <= s.At })
	}
	pod, there := store.Get[*corev1.Pod](s.View, e.Namespace, e.Pod)
	if there {
		e.Labels = pod.Labels
	}
	return there
}

// withPolicy returns the findings and one more about a policy.
func withPolicy(s *Snapshot, found []Finding, object string, rules *policy.Rules, drops []drop) []Finding {
	first := &drops[0]
	f := Finding{State: "blocking connections", Since: first.event.At, Forever: true, Source: policySource, From: []int{first.event.Seq},
		Rule: "A pod that a policy selects gets only the connections that some rule allows: " + first.Why() + "."}
	if len(first.By) > 1 {
		f.Details = append(f.Details, first.Policy()+" select "+first.Isolated().Name)
	}
	var goal stuck.AllowedGoal
	for i, d := range drops {
		goal.Connections = append(goal.Connections, d.Connection)
		if i > 0 && i <= stuck.Few {
			f.Details = append(f.Details, d.Why())
		}
	}
	if more := len(drops) - 1 - stuck.Few; more > 0 {
		f.Details = append(f.Details, "and "+words.Count(more, "other connection"))
	}
	if step := s.BegunBy(first.event.Seq); step != nil && first.To.Is != policy.DNS && first.event.At-step.At > stuck.UsualPatience {
		f.Details = append(f.Details, "a policy does not close connections that are open, so nothing failed until "+s.Instant(first.event.At))
	}
	at := len(found)
	for i := range found {
		if !followsFrom(s, &found[i], drops) {
			continue
		}
		found[i] = pointingTo(object, drops, found[i])
		at, f.Related = min(at, i), append(f.Related, found[i].Object)
		if goal.Behind == nil || found[i].AboutMembers() {
			goal.Behind = new(found[i])
		}
	}
	f.Goal = goal
	allow(s, &f, rules, goal.Connections)
	return slices.Insert(found, at, stuck.Complete(s, object, f))
}

// pointingTo returns a finding that follows from dropped connections, with the policy as the first thing to fix.
func pointingTo(object string, drops []drop, f Finding) Finding {
	own := max(0, slices.IndexFunc(drops, func(d drop) bool { return f.Object == "Pod "+d.From.Name }))
	f.Details = append(slices.Clip(f.Details), drops[own].String())
	kept := slices.DeleteFunc(slices.Clone(f.Cure), func(c Cure) bool {
		return !c.Typed() && !c.Heals && !strings.HasPrefix(c.Prerequisite, "NetworkPolicy ")
	})
	f.Cure = slices.Insert(kept, 0, stuck.FixFirst(object, ""))
	return f
}

// followsFrom reports whether a finding is about somebody whom policies keep from something, or about the database that is at an end.
func followsFrom(s *Snapshot, f *Finding, drops []drop) bool {
	return !stuck.Is[stuck.AllowedGoal](f.Goal) && slices.ContainsFunc(drops, func(d drop) bool {
		if d.From.Pod == "" && d.From.Is != policy.Operator {
			return slices.ContainsFunc(f.Clients(), func(i int) bool { return s.Rec.Scenario.Clients[i].Name == d.From.Group })
		}
		for _, e := range []policy.End{d.From, d.To} {
			pod, there := store.Get[*corev1.Pod](s.View, e.Namespace, e.Pod)
			if !there || d.Client && e.Name == d.To.Name {
				continue
			}
			runs := pod.Spec.NodeName != "" && pod.DeletionTimestamp == nil && pod.Status.PodIP != ""
			if set := s.SetOf(pod); runs && f.About(stuck.ObjectOf(pod)) || set != nil && aboutDatabase(s, f, snapshot.NameOf(set), stuck.ObjectOf(set)) {
				return true
			}
		}
		return false
	})
}

// aboutDatabase reports whether a finding says that the database of a set does not serve.
func aboutDatabase(s *Snapshot, f *Finding, name, object string) bool {
	if f.Object == object {
		return f.AboutMembers() || stuck.Is[stuck.PrimaryGoal](f.Goal)
	}
	return slices.ContainsFunc(f.Clients(), func(i int) bool {
		c := &s.Rec.Scenario.Clients[i]
		service, there := store.Get[*corev1.Service](s.View, c.Namespace, c.Service)
		return there && s.SetBehind(service) != nil && snapshot.NameOf(s.SetBehind(service)) == name
	})
}

// allow proposes policies for the dropped connections, and for those that the same pods would try next.
func allow(s *Snapshot, f *Finding, rules *policy.Rules, barred []policy.Connection) {
	needed := slices.Clone(barred)
	for _, c := range barred {
		needed = append(needed, needsOf(s, rules, c.From)...)
		if !c.Client {
			needed = append(needed, needsOf(s, rules, c.To)...)
		}
	}
	const file = "allow.yaml"
	var objects []lang.Manifest
	for _, p := range rules.Allowing(needed) {
		objects = append(objects, lang.Manifest{Object: p})
	}
	f.Files = map[string][]lang.Manifest{file: objects}
	f.Cure = []Cure{stuck.Applying(kubecmd.Apply(file), file, "a NetworkPolicy that allows "+rules.Lacking(needed))}
}

// needsOf returns the connections that the database in a pod needs.
func needsOf(s *Snapshot, rules *policy.Rules, e policy.End) []policy.Connection {
	pod, there := store.Get[*corev1.Pod](s.View, e.Namespace, e.Pod)
	if !there || s.SetOf(pod) == nil {
		return nil
	}
	runs := s.Rec.Scenario.Runs.In(e.Namespace, e.Group)
	var others []policy.End
	if identity.Replicas(s.SetOf(pod)) > 1 { // its next pod may not exist yet
		next := e
		next.Name = "another member"
		others = append(others, next)
	}
	for other := range store.In[*corev1.Pod](s.View, e.Namespace) {
		set := s.SetOf(other)
		if set == nil || set.Name == e.Group || slices.ContainsFunc(others, func(has policy.End) bool { return has.Group == set.Name }) {
			continue
		}
		if joins := s.Rec.Scenario.Runs.Of(set).Joins; set.Name == runs.Joins || joins == e.Group || joins != "" && joins == runs.Joins {
			others = append(others, policy.PodEnd(other, set))
		}
	}
	return rules.Needs(&runs, e, others...)
}
