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

// BlockedByPolicy reports the NetworkPolicies that drop connections. It comes last, and puts each finding before those that follow from it.
func (s *Scan) BlockedByPolicy() {
	if s.View.Len(store.NetworkPolicy) == 0 {
		return
	}
	rules := policy.In(s.View.Objects, s.Rec.Scenario.Partial)
	for drops := s.drops(rules); len(drops) > 0; {
		object := drops[0].object()
		var own []drop
		drops = slices.DeleteFunc(drops, func(d drop) bool {
			if d.object() == object {
				own = append(own, d)
			}
			return d.object() == object
		})
		if s.Impatient(own[0].event.At) || slices.ContainsFunc(s.Findings, func(f Finding) bool { return s.followsFrom(&f, own) }) {
			s.addBlocking(object, rules, own)
		}
	}
}

// object names the first of the policies that decide.
func (d *drop) object() string {
	return store.NetworkPolicy.String() + " " + trace.Name(d.Isolated().Namespace, d.By[0])
}

// drops returns the connections that are barred now and that somebody has tried, oldest first.
func (s *Scan) drops(rules *policy.Rules) (all []drop) {
	known := map[string]bool{}
	for i := 0; i < len(s.Rec.Events) && s.Rec.Events[i].At <= s.At; i++ {
		e := &s.Rec.Events[i]
		was, is := e.Data.(policy.Verdict)
		if !is || !s.refresh(&was.From) || !s.refresh(&was.To) {
			continue
		}
		if v := rules.Judge(was.Connection); v.Passage == policy.Barred && !known[v.Why()] {
			known[v.Why()], all = true, append(all, drop{v, e})
		}
	}
	return all
}

// refresh gives an end the labels that its pod has now, and reports whether it is still there.
func (s *Scan) refresh(e *policy.End) bool {
	if e.Pod == "" {
		return !slices.ContainsFunc(s.Rec.Scenario.Clients, func(c lang.Client) bool { return e.Name == "client "+c.Name && c.Until > 0 && c.Until <= s.At })
	}
	pod, there := store.Get[*corev1.Pod](s.View, e.Namespace, e.Pod)
	if there {
		e.Labels = pod.Labels
	}
	return there
}

// addBlocking adds the finding about a policy.
func (s *Scan) addBlocking(object string, rules *policy.Rules, drops []drop) {
	first := &drops[0]
	f := Finding{State: "blocking connections", Since: first.event.At, Forever: true, Source: policySource, From: []int{first.event.Seq},
		Rule: "A pod that a policy selects gets only the connections that some rule allows: " + first.Why() + "."}
	if len(first.By) > 1 {
		f.Details = append(f.Details, first.Policy()+" select "+first.Isolated().Name)
	}
	for i, d := range drops {
		if f.Barred = append(f.Barred, d.Connection); i > 0 && i <= stuck.Few {
			f.Details = append(f.Details, d.Why())
		}
	}
	if more := len(drops) - 1 - stuck.Few; more > 0 {
		f.Details = append(f.Details, "and "+words.Count(more, "other connection"))
	}
	if step := s.BegunBy(first.event.Seq); step != nil && first.To.Is != policy.DNS && first.event.At-step.At > stuck.UsualPatience {
		f.Details = append(f.Details, "a policy does not close connections that are open, so nothing failed until "+s.Instant(first.event.At))
	}
	at := s.subordinate(&f, object, drops)
	s.allow(&f, rules)
	s.Add(object, f)
	s.Findings = slices.Insert(s.Findings[:len(s.Findings)-1], at, s.Findings[len(s.Findings)-1])
}

// subordinate lets the findings that follow from dropped connections point to the policy. It returns the index of the first one, or else their number.
func (s *Scan) subordinate(f *Finding, object string, drops []drop) (first int) {
	first = len(s.Findings)
	for i := range s.Findings {
		other := &s.Findings[i]
		if !s.followsFrom(other, drops) {
			continue
		}
		own := max(0, slices.IndexFunc(drops, func(d drop) bool { return other.Object == "Pod "+d.From.Name }))
		other.Details = append(other.Details, drops[own].String())
		other.Cure = slices.Insert(slices.DeleteFunc(other.Cure, func(c Cure) bool {
			return !c.Typed() && !c.Heals && !strings.HasPrefix(c.Prerequisite, "NetworkPolicy ")
		}), 0, stuck.FixFirst(object, ""))
		if first, f.Related = min(first, i), append(f.Related, other.Object); f.Behind == nil || other.Group {
			f.Behind, f.Clients = new(*other), other.Clients
		}
	}
	return first
}

// followsFrom reports whether a finding is about somebody whom policies keep from something, or about the database that is at an end.
func (s *Scan) followsFrom(f *Finding, drops []drop) bool {
	return f.Barred == nil && slices.ContainsFunc(drops, func(d drop) bool {
		if d.From.Pod == "" && d.From.Is != policy.Operator {
			return slices.ContainsFunc(f.Clients, func(i int) bool { return s.Rec.Scenario.Clients[i].Name == d.From.Group })
		}
		for _, e := range []policy.End{d.From, d.To} {
			pod, there := store.Get[*corev1.Pod](s.View, e.Namespace, e.Pod)
			if !there || d.Client && e.Name == d.To.Name {
				continue
			}
			runs := pod.Spec.NodeName != "" && pod.DeletionTimestamp == nil && pod.Status.PodIP != ""
			if set := s.SetOf(pod); runs && f.About(stuck.ObjectOf(pod)) || set != nil && s.aboutDatabase(f, snapshot.NameOf(set), stuck.ObjectOf(set)) {
				return true
			}
		}
		return false
	})
}

// aboutDatabase reports whether a finding says that the database of a set does not serve.
func (s *Scan) aboutDatabase(f *Finding, name, object string) bool {
	if f.Object == object {
		return f.Group || f.Unled != nil || f.Parts != nil
	}
	return slices.ContainsFunc(f.Clients, func(i int) bool {
		c := &s.Rec.Scenario.Clients[i]
		service, there := store.Get[*corev1.Service](s.View, c.Namespace, c.Service)
		return there && s.SetBehind(service) != nil && snapshot.NameOf(s.SetBehind(service)) == name
	})
}

// allow proposes policies for the dropped connections, and for those that the same pods would try next.
func (s *Scan) allow(f *Finding, rules *policy.Rules) {
	needed := slices.Clone(f.Barred)
	for _, c := range f.Barred {
		needed = append(needed, s.needsOf(rules, c.From)...)
		if !c.Client {
			needed = append(needed, s.needsOf(rules, c.To)...)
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
func (s *Scan) needsOf(rules *policy.Rules, e policy.End) []policy.Connection {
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
