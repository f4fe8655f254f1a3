package databases

import (
	"cmp"
	"errors"
	"fmt"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/store"
	"statefulsim/controller/words"
	"statefulsim/scenarios/lang"
	"statefulsim/sim/internal/snapshot"
	"statefulsim/sim/record"
	"statefulsim/sim/trace"
	"statefulsim/sim/view/requests"
	"statefulsim/sim/why/internal/stuck"
)

// The rules in this file are about sets that follow each other.

const replicaClusters = "cloudnative-pg/cloudnative-pg docs/src/replica_cluster.md"

// side returns a set of the cluster as one of those that hold its database.
func (s *Scan) side(set *appsv1.StatefulSet) lang.Side {
	return lang.Side{Cluster: s.Rec.Scenario.Here, Set: s.Rec.Scenario.Runs.Key(set.Namespace, set.Name)}
}

// sidesOf returns all sets of a set's database, or nil if it has no others.
func (s *Scan) sidesOf(side lang.Side) []lang.Side {
	for _, sides := range s.Rec.Scenario.Followed() {
		if slices.Contains(sides, side) {
			return sides
		}
	}
	return nil
}

// inCharge returns the set whose data counts, and the last cut-over that has begun, or nil.
func (s *Scan) inCharge(sides []lang.Side) (lead lang.Side, last *record.Cutover) {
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
func (s *Scan) onSide(side lang.Side, what, note, key string, fields map[string]string) Cure {
	c := stuck.Manual(what, note)
	c.In = side.Cluster
	fields["set"] = side.Set
	if do, err := lang.ActionKindOfKey(key).Make(fields); err == nil {
		step := do.String()
		if side.Cluster != "" {
			step = "in: " + side.Cluster + ", " + step
		}
		c.Do, c.Note = []lang.Action{do}, stuck.Clauses(note, "as a step: {"+step+"}")
	}
	return c
}

func (s *Scan) cloneAnew(side, source lang.Side) Cure {
	c := s.onSide(side, "clone "+side.String()+" anew from "+source.String(), "first save its volume: nothing else has the writes that it discards",
		"follow", map[string]string{"source": source.String(), "clone": "true"})
	c.Loses, c.Stays = true, true
	return c
}

// TwoWriters reports databases of which several sets accept writes, in the cluster of the set that has to stop.
func (s *Scan) TwoWriters() {
	for i := range s.Rec.SplitBrains {
		b := &s.Rec.SplitBrains[i]
		if !split(b, s.At) || b.Sides == nil || b.Sides[0].Cluster != s.Rec.Scenario.Here {
			continue
		}
		old, lead := b.Sides[0], b.Sides[len(b.Sides)-1]
		f := Finding{State: "two primaries", Since: b.From, Forever: true, Breaks: true, Source: replicaClusters,
			Rule:    fmt.Sprintf("%s was promoted, but nothing told %s to stop. Both accept writes, and neither gets those of the other. Only one side's writes can be kept.", lead, old),
			Details: []string{words.And(b.Pods) + " accept writes"}, Cure: []Cure{s.cloneAnew(old, lead)}}
		if first := s.leave(old, lead); first.Do != nil {
			f.Cure[0].Manual, f.Cure[0].Do = first.Manual+", then "+f.Cure[0].Manual, append(first.Do, f.Cure[0].Do...)
		}
		if s.Event(b.Because) != nil {
			f.From = []int{b.Because}
		}
		s.Add(store.StatefulSet.String()+" "+b.Set, f)
	}
}

// leave is how the clients of a set in this cluster get to another one. It does nothing if there are none.
func (s *Scan) leave(old, lead lang.Side) Cure {
	for set := range store.All[*appsv1.StatefulSet](s.View) {
		switch {
		case s.side(set).Set != old.Set:
		case old.Cluster == lead.Cluster:
			return endConnections(old.Set)
		case len(s.ClientsOf(set)) > 0:
			return s.Network.PointTo(lead.Cluster, s.ClientsOf(set))
		}
	}
	return Cure{}
}

// NotFollowing reports sets that do not get the writes of their source.
func (s *Scan) NotFollowing() {
	if len(s.Rec.Scenario.Followed()) == 0 {
		return
	}
	for set := range store.All[*appsv1.StatefulSet](s.View) {
		e := s.Last(trace.KindSide, snapshot.NameOf(set), func(e *record.Event) bool {
			_, own := e.Data.(trace.Source)
			return own || e.Reason == trace.ReasonInCharge
		})
		if e == nil || stuck.WantedBy(set) == 0 {
			continue
		}
		lead, _ := s.inCharge(s.sidesOf(s.side(set)))
		f := Finding{Since: e.At, Forever: true, Follows: true, Source: replicaClusters, From: []int{e.Seq}}
		link, _ := e.Data.(trace.Source)
		switch source := (lang.Side{Set: link.Set, Cluster: link.Cluster}).String(); {
		case lead == s.side(set):
			continue
		case e.Reason == trace.ReasonDiverged:
			f.State, f.Cure = "cannot follow "+source, []Cure{s.cloneAnew(s.side(set), lead)}
			f.Rule = fmt.Sprintf("%s has writes that %s never got, so their logs have parted. It gets no new writes, and there is no way back to it without losing them.", set.Name, source)
			f.Details = []string{set.Name + " " + e.Detail}
		case e.Reason == trace.ReasonCutOff && s.Impatient(e.At):
			f.State = "gets no writes from " + source
			f.Rule = fmt.Sprintf("%s falls further behind %s. If it is promoted now, every write that it has missed is lost.", set.Name, source)
			f.Details, f.From = []string{set.Name + " " + e.Detail}, s.FaultEvents("partition")
			if !s.BlameOtherCluster(lead.Cluster, &f) {
				f.Cure = []Cure{stuck.Repair("repair the way to " + source)}
			}
		default:
			continue
		}
		s.Add(stuck.ObjectOf(set), f)
	}
}

// ReadOnly reports Services whose clients write to a set that follows another.
func (s *Scan) ReadOnly() {
	if len(s.Rec.Scenario.Followed()) == 0 {
		return
	}
	for service := range store.All[*corev1.Service](s.View) {
		f, set := s.refusedAsReadOnly(service), s.SetBehind(service)
		if set == nil || s.sidesOf(s.side(set)) == nil {
			continue
		}
		if f.Clients == nil {
			s.switchedToCopy(service, set)
			continue
		}
		switch lead, last := s.inCharge(s.sidesOf(s.side(set))); {
		case last != nil && (last.Ended == 0 || s.At < last.Ended):
			s.betweenSides(last, &f)
		case lead != s.side(set):
			s.leadsToCopy(service, set, lead, &f)
		case last != nil && last.From.Cluster == lead.Cluster:
			stayedWith(last, service, &f)
		default:
			continue
		}
		s.Add(stuck.ObjectOf(service), f)
	}
}

// refusedAsReadOnly returns a finding about the clients of a Service whose last writes got that answer. It has no clients if there are none.
func (s *Scan) refusedAsReadOnly(service *corev1.Service) Finding {
	f := Finding{State: "takes no writes", Forever: true, Source: replicaClusters, Sides: true}
	for _, i := range s.writersTo(service) {
		if since, fails := requests.Unserved(s.Rec, i, s.At); fails && s.Impatient(since) && errors.Is(s.LastError(i), record.ErrReadOnly) {
			f.Clients, f.Since = append(f.Clients, i), max(f.Since, since)
		}
	}
	return f
}

// betweenSides explains a database of which one set is demoted, and no other is promoted yet.
func (s *Scan) betweenSides(c *record.Cutover, f *Finding) {
	f.Rule = fmt.Sprintf("%s was demoted at %s, and %s has not been promoted. No set takes writes.", c.From, s.Instant(c.Began), c.To)
	if s.Event(c.Because) != nil {
		f.From = []int{c.Because}
	}
	f.Cure = []Cure{s.onSide(c.To, "promote "+c.To.String(), "with the token it waits until it has every write", "promote", map[string]string{}),
		s.onSide(c.From, "undo the demotion: promote "+c.From.String(), "", "promote", map[string]string{})}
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
	c.Do = []lang.Action{lang.EndConnections{Target: lang.Target{Kind: lang.TargetPodsOf, Set: set, Text: "the pods of " + set}}}
	return c
}

// TakeOver returns the cure that moves clients of this cluster, which is lost, to another one. It first promotes the copies of their databases there.
func (s *Scan) TakeOver(other string, f *Finding) Cure {
	move := s.Network.PointTo(other, f.Clients)
	for set := range store.All[*appsv1.StatefulSet](s.View) {
		sides := s.sidesOf(s.side(set))
		at := slices.IndexFunc(sides, func(side lang.Side) bool { return side.Cluster == other })
		if at < 0 || !slices.ContainsFunc(s.ClientsOf(set), func(client int) bool { return slices.Contains(f.Clients, client) }) {
			continue
		}
		if lead, _ := s.inCharge(sides); lead.Cluster != s.Here() {
			f.Details = append(f.Details, lead.String()+" takes the writes now")
			continue
		}
		f.Details = append(f.Details, sides[at].String()+" is a read-only copy, and nothing promotes it: from there, a lost cluster looks like a cut link")
		promote := s.onSide(sides[at], "promote "+sides[at].String()+" by force, then "+move.Manual,
			"keep clients away from "+s.Here()+" when it returns", "promote", map[string]string{"force": "true"})
		promote.Do, promote.Loses, promote.Stays = append(promote.Do, move.Do...), true, true
		move = promote
	}
	return move
}

// ReturnsAsPrimary warns if a set of this cluster, which is lost, does not know that another one was promoted in its place.
func (s *Scan) ReturnsAsPrimary() string {
	for i := range s.Rec.Cutovers {
		if c := &s.Rec.Cutovers[i]; c.How == record.ByForce && c.From.Cluster == s.Here() {
			if lead, _ := s.inCharge(s.sidesOf(c.From)); lead == c.To {
				return c.From.Set + " comes back as a second primary: keep clients away until it follows " + lead.String()
			}
		}
	}
	return ""
}

// LostInCutover describes the writes that cut-overs have lost in this cluster, and reports whether all missing writes of the run were lost by cut-overs.
func (s *Scan) LostInCutover() (lines []string, all bool) {
	rec, lost := s.Rec, 0
	for i := range rec.Cutovers {
		c := &rec.Cutovers[i]
		if lost += c.Lost; c.Lost == 0 || c.From.Cluster != s.Here() {
			continue
		}
		how := map[string]string{record.WithoutToken: "was promoted without the token", record.ByForce: "was promoted by force"}[c.How]
		lines = append(lines, fmt.Sprintf("%s that %s acknowledged from %s to %s %s missing at the end: %s %s at %s, and never got them", words.Count(c.Lost, "write"), c.From,
			s.Instant(c.LostFrom), s.Instant(c.LostFrom+c.LostSpan), words.Plural(c.Lost, "is", "are"), c.To, cmp.Or(how, "was put in charge"), s.Instant(c.Ended)))
	}
	return lines, lost > 0 && lost == len(rec.Lost)
}
