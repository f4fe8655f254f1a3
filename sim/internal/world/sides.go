package world

import (
	"cmp"
	"slices"
	"strings"

	"statefulsim/controller/store"
	"statefulsim/scenarios"
	"statefulsim/scenarios/lang"
	"statefulsim/sim/internal/cluster"
	"statefulsim/sim/internal/database/replicated"
	"statefulsim/sim/internal/workload"
	"statefulsim/sim/record"
	"statefulsim/sim/trace"
)

// database is a replicated database whose sets follow each other, in one cluster or in several. The judges see it as one.
type database struct {
	world    *world
	sides    []*side
	inCharge *side     // the one whose data counts: the last to be promoted, unless that has been made to follow another that takes writes
	key      store.Key // names its registers
	acks     []*ack    // its acknowledged writes, oldest first
	byValue  map[string]*ack
	cutovers []*cutover
	strays   []*stray
	split    int // the index in the recording of the present split brain between its sets, or -1
}

// side is one set of such a database.
type side struct {
	lang.Side
	db    *database
	in    *watched
	token *replicated.Position // where its log ended when it was demoted; nil unless it is
	ledger
}

// addDatabases finds the sets that follow each other.
func (w *world) addDatabases() {
	for _, all := range w.Scenario.Followed() {
		db := &database{world: w, byValue: map[string]*ack{}, split: -1}
		for _, named := range all {
			s := &side{Side: named, db: db, in: w.in(named.Cluster)}
			if s.in.followed == nil {
				s.in.followed = map[string]*side{}
			}
			s.in.followed[s.Set], db.sides = s, append(db.sides, s)
		}
		db.inCharge = db.sides[0]
		w.databases = append(w.databases, db)
	}
}

// named returns the set after which its registers are named: the first, in the namespace of the set that is used first.
func (db *database) named(namespace string) store.Key {
	if db.key.Name == "" {
		db.key = store.Key{Kind: store.StatefulSet, Namespace: namespace, Name: db.sides[0].key().Name}
	}
	return db.key
}

// sideOf returns a set as one of several of its database, or nil.
func (c *watched) sideOf(set store.Key) *side {
	if c.followed == nil {
		return nil
	}
	return c.followed[c.Scenario.Runs.Key(set.Namespace, set.Name)]
}

func (s *side) key() store.Key {
	key, _ := s.in.SetOfMembers(s.Set)
	return key
}

func (s *side) name() string { return DisplayName(s.key().Namespace, s.key().Name) }

func (s *side) stance() replicated.Stance {
	return s.in.Replicated().Stance(s.in.Store.View(), s.key())
}

func (s *side) writers() []*cluster.Process { return s.in.writers[workload.Part{Set: s.key()}] }

// replaced reports whether the set is one of several, and not the one in charge.
func (s *side) replaced() bool { return s != nil && s.db.inCharge != s }

// head returns the running instance that holds the set's Lease and knows of its stance, or nil.
func (s *side) head() *replicated.Instance {
	set, stance := s.key(), s.stance()
	holder := replicated.Holder(s.in.Store.View(), set)
	for _, p := range s.in.members.live {
		if i, is := p.Program.(*replicated.Instance); is && p.Sandbox.Set == set && p.Sandbox.Pod.Name == holder {
			if standing := i.Standing(); standing.Heads && standing.Stance == stance {
				return i
			}
		}
	}
	return nil
}

// best returns the instance whose log is the set's: the primary or the head, or else the most advanced one of those that count. It may be nil.
func (s *side) best(counts func(*cluster.Process) bool) (best *replicated.Instance) {
	head := s.head()
	for _, p := range s.in.Members {
		i, is := p.Program.(*replicated.Instance)
		if !is || s.in.sideOf(p.Sandbox.Set) != s || !counts(p) {
			continue
		}
		switch a := i.Standing(); {
		case !a.HasData:
		case i == head:
			return i
		case best == nil || cmp.Or(cmp.Compare(a.Timeline, best.Standing().Timeline), cmp.Compare(a.Entries, best.Standing().Entries)) > 0:
			best = i
		}
	}
	return best
}

// survivors adds the values of the database's registers: those of the set in charge. If nothing is left of that, another set can still be promoted.
func (db *database) survivors(counts func(*cluster.Process) bool, applied map[string][]string) {
	for _, s := range slices.Concat([]*side{db.inCharge}, db.sides) {
		if i := s.best(counts); i != nil {
			for key, values := range i.History() {
				applied[registerOf(db.key, key)] = values
			}
			return
		}
	}
}

// demoted reports whether a primary stops taking writes because its set follows another now. That is no failover.
func (c *watched) demoted(p *cluster.Process) bool {
	i, is := p.Program.(*replicated.Instance)
	if !is || c.followed == nil || !i.Standing().Follows() {
		return false
	}
	if part := p.Part(workload.Whole); c.failovers.primaries[part] == p {
		delete(c.failovers.primaries, part)
	}
	return true
}

// lacks returns the problem of a set that follows another, or "".
func (s *side) lacks() string {
	switch head := s.head(); {
	case s.db.inCharge == s:
		return "is demoted, and no other set was promoted"
	case head == nil || head.Standing().Link != trace.ReasonFollowing:
		return "does not get the writes of " + s.stance().Source.String()
	}
	return ""
}

// describe adds to the fact of a set what its database knows of it. s may be nil.
func (s *side) describe(fact *scenarios.SetFact) {
	if s == nil {
		return
	}
	if stance := s.stance(); stance.Follows() {
		fact.Follows = stance.Source.String()
	}
	if head := s.head(); head != nil {
		fact.Diverged = head.Standing().Link == trace.ReasonDiverged
	}
	if lag := s.lag(); len(lag) > 0 {
		fact.Lag, fact.LagSeconds = int64(len(lag)), (s.in.Now() - lag[0].at).Seconds()
	}
	fact.LostWrites, fact.WritableSides = int64(len(s.db.inCharge.lacking())), int64(len(s.db.writable()))
}

// writable returns the sets that take writes, with the one in charge last.
func (db *database) writable() []*side {
	all := record.Only(db.sides, func(s *side) bool { return s != db.inCharge && len(s.writers()) > 0 })
	if len(db.inCharge.writers()) > 0 {
		all = append(all, db.inCharge)
	}
	return all
}

// noteWriters records when two sets take writes at once, and when that ends. s may be nil.
func (s *side) noteWriters(seq int) {
	if s == nil {
		return
	}
	db, rec := s.db, s.db.world.rec
	switch all := db.writable(); {
	case len(all) > 1 && db.split < 0:
		db.split = len(rec.SplitBrains)
		rec.SplitBrains = append(rec.SplitBrains, splitOfSides(all, seq))
		b := &rec.SplitBrains[db.split]
		db.inCharge.tellPrimaries(seq, Event{Verb: trace.VerbSplit, Reason: trace.ReasonTwoPrimaries, Detail: strings.Join(b.Pods, " and ") + " accept writes"})
	case len(all) <= 1 && db.split >= 0:
		b := &rec.SplitBrains[db.split]
		db.split, b.Until = -1, s.in.Now()
		db.inCharge.tellPrimaries(seq, Event{Verb: trace.VerbUnite, Reason: trace.ReasonOnePrimary,
			Detail: s.String() + " no longer accepts writes, after " + trace.Seconds(b.Until-b.From) + " with two primaries"})
	}
}

func splitOfSides(all []*side, seq int) SplitBrain {
	newest := all[len(all)-1]
	b := SplitBrain{Cluster: newest.Cluster, Set: newest.name(), From: newest.in.Now(), Because: seq}
	for _, s := range all {
		p := s.writers()[0]
		b.Sides, b.Names, b.Pods = append(b.Sides, s.Side), append(b.Names, p.Sandbox.Name()), append(b.Pods, InCluster(p.Whereabouts(), s.Cluster))
	}
	return b
}

func (s *side) tellPrimaries(cause int, e Event) {
	e.Kind, e.Name, e.Level = trace.KindPrimary, s.name(), Headline
	s.in.Because(cause, s.in.Actor, func() { s.in.Tell(e) })
}

// tell records what happens to the set. what is a whole clause.
func (s *side) tell(reason, what string) (seq int) {
	return s.in.Tell(Event{Verb: trace.VerbBecome, Kind: trace.KindSide, Name: s.name(), Reason: reason, Detail: what, Level: Headline})
}
