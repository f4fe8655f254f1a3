package databases

import (
	"errors"
	"fmt"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/store"
	"statefulsim/controller/words"
	"statefulsim/scenarios/lang"
	"statefulsim/sim/internal/measure"
	"statefulsim/sim/internal/snapshot"
	"statefulsim/sim/record"
	"statefulsim/sim/trace"
	"statefulsim/sim/why/internal/stuck"
)

// The rules in this file are about sets that follow each other.

const replicaClusters = "cloudnative-pg/cloudnative-pg docs/src/replica_cluster.md"

// sideOf returns a set of the cluster as one of those that hold its database.
func sideOf(s *Snapshot, set *appsv1.StatefulSet) lang.Side {
	return lang.Side{Cluster: s.Rec.Scenario.Here, Set: s.Rec.Scenario.Runs.Key(set.Namespace, set.Name)}
}

// sidesOf returns all sets of a set's database, or nil if it has no others.
func sidesOf(s *Snapshot, side lang.Side) []lang.Side {
	for _, sides := range s.Rec.Scenario.Followed() {
		if slices.Contains(sides, side) {
			return sides
		}
	}
	return nil
}

// inCharge returns the set whose data counts, and the last cut-over that has begun, or nil.
func inCharge(s *Snapshot, sides []lang.Side) (lead lang.Side, last *record.Cutover) {
	lead = sides[0]
	for i := range s.Rec.Cutovers {
		if c := &s.Rec.Cutovers[i]; c.Began <= s.At && slices.Contains(sides, c.From) {
			if last = c; c.Ended > 0 && c.Ended <= s.At && c.How != record.Undone {
				lead = c.To
			}
		}
	}
	return lead, last
}

// onSide is a cure that a step does to a set.
func onSide(side lang.Side, what, note, key string, fields map[string]string) Cure {
	c := stuck.Manual(what, note)
	c.In = side.Cluster
	fields["set"] = side.Set
	if do, err := lang.ActionKindOfKey(key).Make(fields); err == nil {
		step := do.String()
		if side.Cluster != "" {
			step = "in: " + side.Cluster + ", " + step
		}
		c.Simulate(do)
		c.Note = stuck.Clauses(note, "as a step: {"+step+"}")
	}
	return c
}

func cloneAnew(s *Snapshot, side, source lang.Side) Cure {
	c := onSide(side, "clone "+side.String()+" anew from "+source.String(), "first save its volume: nothing else has the writes that it discards",
		"follow", map[string]string{"source": source.String(), "clone": "true"})
	c.Loses, c.Stays = true, true
	return c
}

// TwoWriters reports databases of which several sets accept writes, in the cluster of the set that has to stop.
func TwoWriters(s *Snapshot) (found []Finding) {
	for i := range s.Rec.SplitBrains {
		b := &s.Rec.SplitBrains[i]
		if !split(b, s.At) || b.Sides == nil || b.Sides[0].Cluster != s.Rec.Scenario.Here {
			continue
		}
		old, lead := b.Sides[0], b.Sides[len(b.Sides)-1]
		f := Finding{State: "two primaries", Since: b.From, Forever: true, Goal: stuck.OnePrimaryGoal{},
			Source:  replicaClusters,
			Rule:    fmt.Sprintf("%s was promoted, but nothing told %s to stop. Both accept writes, and neither gets those of the other. Only one side's writes can be kept.", lead, old),
			Details: []string{words.And(b.Pods) + " accept writes"}, Cure: []Cure{cloneAnew(s, old, lead)}}
		if first := leave(s, old, lead); first.Triable() {
			f.Cure[0].Manual, f.Cure[0].Fix = first.Manual+", then "+f.Cure[0].Manual, first.Then(f.Cure[0].Fix)
		}
		if s.Event(b.Because) != nil {
			f.From = []int{b.Because}
		}
		found = append(found, stuck.Complete(s, store.StatefulSet.String()+" "+b.Set, f))
	}
	return found
}

// leave is how the clients of a set in this cluster get to another one. It does nothing if there are none.
func leave(s *Snapshot, old, lead lang.Side) Cure {
	for set := range store.All[*appsv1.StatefulSet](s.View) {
		switch {
		case sideOf(s, set).Set != old.Set:
		case old.Cluster == lead.Cluster:
			return endConnections(old.Set)
		case len(s.ClientsOf(set)) > 0:
			return stuck.PointTo(s, lead.Cluster, s.ClientsOf(set))
		}
	}
	return Cure{}
}

// NotFollowing reports sets that do not get the writes of their source.
func NotFollowing(s *Snapshot) (found []Finding) {
	if len(s.Rec.Scenario.Followed()) == 0 {
		return nil
	}
	for set := range store.All[*appsv1.StatefulSet](s.View) {
		e := s.Last(trace.KindSide, snapshot.NameOf(set), func(e *record.Event) bool {
			_, own := e.Data.(trace.Source)
			return own || e.Reason == trace.ReasonInCharge
		})
		if e == nil || stuck.WantedBy(set) == 0 {
			continue
		}
		lead, _ := inCharge(s, sidesOf(s, sideOf(s, set)))
		f := Finding{Since: e.At, Forever: true, Goal: stuck.FollowsGoal{}, Source: replicaClusters, From: []int{e.Seq}}
		link, _ := e.Data.(trace.Source)
		switch source := (lang.Side{Set: link.Set, Cluster: link.Cluster}).String(); {
		case lead == sideOf(s, set):
			continue
		case e.Reason == trace.ReasonDiverged:
			f.State, f.Cure = "cannot follow "+source, []Cure{cloneAnew(s, sideOf(s, set), lead)}
			f.Rule = fmt.Sprintf("%s has writes that %s never got, so their logs have parted. It gets no new writes, and there is no way back to it without losing them.", set.Name, source)
			f.Details = []string{set.Name + " " + e.Detail}
		case e.Reason == trace.ReasonCutOff && s.Impatient(e.At):
			f.State = "gets no writes from " + source
			f.Rule = fmt.Sprintf("%s falls further behind %s. If it is promoted now, every write that it has missed is lost.", set.Name, source)
			f.Details, f.From = []string{set.Name + " " + e.Detail}, s.FaultEvents("partition")
			if !stuck.BlameOtherCluster(s, lead.Cluster, &f) {
				f.Cure = []Cure{stuck.Repair("repair the way to " + source)}
			}
		default:
			continue
		}
		found = append(found, stuck.Complete(s, stuck.ObjectOf(set), f))
	}
	return found
}

// ReadOnly reports Services whose clients write to a set that follows another.
func ReadOnly(s *Snapshot) (found []Finding) {
	if len(s.Rec.Scenario.Followed()) == 0 {
		return nil
	}
	for service := range store.All[*corev1.Service](s.View) {
		f, set := refusedAsReadOnly(s, service), s.SetBehind(service)
		if set == nil || sidesOf(s, sideOf(s, set)) == nil {
			continue
		}
		if f.Clients() == nil {
			found = append(found, switchedToCopy(s, service, set)...)
			continue
		}
		switch lead, last := inCharge(s, sidesOf(s, sideOf(s, set))); {
		case last != nil && (last.Ended == 0 || s.At < last.Ended):
			betweenSides(s, last, &f)
		case lead != sideOf(s, set):
			leadsToCopy(s, service, set, lead, &f)
		case last != nil && last.From.Cluster == lead.Cluster:
			stayedWith(last, service, &f)
		default:
			continue
		}
		found = append(found, stuck.Complete(s, stuck.ObjectOf(service), f))
	}
	return found
}

// refusedAsReadOnly returns a finding about the clients of a Service whose last writes got that answer. It has no clients if there are none.
func refusedAsReadOnly(s *Snapshot, service *corev1.Service) Finding {
	f := Finding{State: "takes no writes", Forever: true, Source: replicaClusters}
	goal := stuck.ServedGoal{ReadOnly: true}
	for _, i := range writersTo(s, service) {
		if since, fails := measure.Unserved(s.Rec, i, s.At); fails && s.Impatient(since) && errors.Is(s.LastError(i), record.ErrReadOnly) {
			goal.Clients, f.Since = append(goal.Clients, i), max(f.Since, since)
		}
	}
	f.Goal = goal
	return f
}

// betweenSides explains a database of which one set is demoted, and no other is promoted yet.
func betweenSides(s *Snapshot, c *record.Cutover, f *Finding) {
	f.Rule = fmt.Sprintf("%s was demoted at %s, and %s has not been promoted. No set takes writes.", c.From, s.Instant(c.Began), c.To)
	if s.Event(c.Because) != nil {
		f.From = []int{c.Because}
	}
	f.Cure = []Cure{onSide(c.To, "promote "+c.To.String(), "with the token it waits until it has every write",
		"promote", map[string]string{}),
		onSide(c.From, "undo the demotion: promote "+c.From.String(), "", "promote", map[string]string{})}
	if c.Ended > 0 {
		f.Forever, f.Due = false, c.Ended
		f.Until = c.To.String() + " is promoted at " + s.Instant(c.Ended)
		if c.How == record.Undone {
			f.Until = "the move is undone at " + s.Instant(c.Ended)
		}
	}
}

// stayedWith explains clients that have kept their connections to the old set.
func stayedWith(c *record.Cutover, service *corev1.Service, f *Finding) {
	f.State, f.Source, f.From = "has clients that stay with "+c.From.Set, "github.com/kubernetes/kubernetes/issues/100698", []int{c.Because}
	f.Rule = fmt.Sprintf("%s leads to %s now, but a selector decides only where new connections go. Open ones stay with %s, which is read-only.", service.Name, c.To.Set, c.From.Set)
	f.Cure = []Cure{endConnections(c.From.Set)}
}

func endConnections(set string) Cure {
	c := stuck.Manual("end the connections to "+set, "KILL in MySQL, pg_terminate_backend in PostgreSQL")
	c.Simulate(lang.EndConnections{Target: lang.Target{Kind: lang.TargetPodsOf, Set: set, Text: "the pods of " + set}})
	return c
}

// TakeOver returns the cure that moves clients of this cluster, which is lost, to another one. It first promotes the copies of their databases there.
func TakeOver(s *Snapshot, other string, f *Finding) Cure {
	move := stuck.PointTo(s, other, f.Clients())
	for set := range store.All[*appsv1.StatefulSet](s.View) {
		sides := sidesOf(s, sideOf(s, set))
		at := slices.IndexFunc(sides, func(side lang.Side) bool { return side.Cluster == other })
		if at < 0 || !slices.ContainsFunc(s.ClientsOf(set), func(client int) bool { return slices.Contains(f.Clients(), client) }) {
			continue
		}
		if lead, _ := inCharge(s, sides); lead.Cluster != s.Here() {
			f.Details = append(f.Details, lead.String()+" takes the writes now")
			continue
		}
		f.Details = append(f.Details, sides[at].String()+" is a read-only copy, and nothing promotes it: from there, a lost cluster looks like a cut link")
		promote := onSide(sides[at], "promote "+sides[at].String()+" by force, then "+move.Manual,
			"keep clients away from "+s.Here()+" when it returns", "promote", map[string]string{"force": "true"})
		promote.Fix, promote.Loses, promote.Stays = promote.Then(move.Fix), true, true
		move = promote
	}
	return move
}

// ReturnsAsPrimary warns if a set of this cluster, which is lost, does not know that another one was promoted in its place.
func ReturnsAsPrimary(s *Snapshot) string {
	for i := range s.Rec.Cutovers {
		if c := &s.Rec.Cutovers[i]; c.How == record.ByForce && c.From.Cluster == s.Here() {
			if lead, _ := inCharge(s, sidesOf(s, c.From)); lead == c.To {
				return c.From.Set + " comes back as a second primary: keep clients away until it follows " + lead.String()
			}
		}
	}
	return ""
}
