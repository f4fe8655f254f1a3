package world

import (
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/store"
	"statefulsim/sim/internal/cluster"
	"statefulsim/sim/internal/database/replicated"
	"statefulsim/sim/invariants"
	"statefulsim/sim/record"
)

// ack is an acknowledged write to a database with several sets.
type ack struct {
	value  string
	at     time.Duration
	by     *side
	client int
	left   *cutover // the one that left it behind; nil if none did
}

// ledger keeps track of the acknowledged writes that a set lacks. Expressions ask after each write, so it reads only what is new.
type ledger struct {
	read    replicated.Position
	has     map[string]bool
	checked int    // how many of the database's writes
	missing []*ack // oldest first
}

// lacking returns the acknowledged writes that are not in the set's log, oldest first.
func (s *side) lacking() []*ack {
	i := s.best((*cluster.Process).Kept)
	if i == nil {
		return s.db.acks
	}
	if s.has == nil || !i.Has(s.read) {
		s.ledger = ledger{has: map[string]bool{}}
	}
	i.Written(s.read.Entries, func(value string) { s.has[value] = true })
	s.missing = slices.DeleteFunc(append(s.missing, s.db.acks[s.checked:]...), func(a *ack) bool { return s.has[a.value] })
	s.read, s.checked = i.Standing().Position, len(s.db.acks)
	return s.missing
}

// lag returns those of them that the set in charge has.
func (s *side) lag() []*ack {
	lead := s.db.inCharge
	if s == lead {
		return nil
	}
	lead.lacking()
	return record.Only(s.lacking(), func(a *ack) bool { return lead.has[a.value] })
}

// stray is a connection to a set to which the client's Service no longer leads.
type stray struct {
	client      int
	conn        connection
	to          *side
	from, until time.Duration // of its first and its last request
	writes      int           // that were acknowledged
}

// used notes the end of a request over a connection.
func (c *client) used(conn connection, op invariants.Operation, err error) {
	pod := c.in.SandboxAt(conn.ip)
	if pod == nil {
		return
	}
	s := c.in.world.in(pod.Place.Cluster).sideOf(pod.Set)
	if s == nil {
		return
	}
	written := op.Write && err == nil
	if written {
		s.acknowledged(&ack{value: op.Value, at: op.Return, by: s, client: c.number})
	}
	if service, there := store.Get[*corev1.Service](c.in.Store.View(), c.spec.Namespace, c.spec.Service); there && !c.spec.Reconnects && s.in == c.in && len(service.Spec.Selector) > 0 {
		if p := pod.Processes[pod.Main]; p != nil && !isFor(service, p) {
			s.strayed(c, conn, written)
		}
	}
}

func (s *side) acknowledged(a *ack) {
	db := s.db
	db.acks, db.byValue[a.value] = append(db.acks, a), a
	s.in.touch(sets)
	if s == db.inCharge {
		return
	}
	a.left = db.lastFrom(s)
	if db.split >= 0 {
		db.world.rec.SplitBrains[db.split].Writes++
	}
}

func (s *side) strayed(c *client, conn connection, written bool) {
	db := s.db
	at := slices.IndexFunc(db.strays, func(known *stray) bool { return known.client == c.number && known.conn == conn })
	if at < 0 {
		at, db.strays = len(db.strays), append(db.strays, &stray{client: c.number, conn: conn, to: s, from: s.in.Now()})
	}
	if db.strays[at].until = s.in.Now(); written {
		db.strays[at].writes++
	}
}

// leftBehind returns the cut-over after which the set in charge lacked a write, or nil. Such a loss breaks no promise of either set.
func (w *world) leftBehind(value string) *cutover {
	for _, db := range w.databases {
		if a := db.byValue[value]; a != nil {
			return a.left
		}
	}
	return nil
}
