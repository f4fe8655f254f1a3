package standby

import (
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/store"
	"statefulsim/sim/internal/cluster"
	"statefulsim/sim/internal/database/replicated"
	"statefulsim/sim/internal/world/client"
	"statefulsim/sim/internal/world/members"
	"statefulsim/sim/internal/world/variable"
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

// ledger keeps track of the acknowledged writes that a set lacks. Expressions ask after each write, so it reads only
// what is new.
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
	s.missing = slices.DeleteFunc(append(s.missing, s.db.acks[s.checked:]...), func(a *ack) bool {
		return s.has[a.value]
	})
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
	conn        client.Connection
	to          *side
	from, until time.Duration // of its first and its last request
	writes      int           // that were acknowledged
}

// Answered notes the end of a request over a connection.
func (d *Databases) Answered(c *client.Client, conn client.Connection, op invariants.Operation, err error) {
	if len(d.databases) == 0 {
		return
	}
	pod := c.Cluster().SandboxAt(conn.IP)
	if pod == nil {
		return
	}
	s := d.in(pod.Place.Cluster).sideOf(pod.Set)
	if s == nil {
		return
	}
	written := op.Write && err == nil
	if written {
		s.acknowledged(&ack{value: op.Value, at: op.Return, by: s, client: c.Number})
	}
	service, there := store.Get[*corev1.Service](c.Cluster().Store.View(), c.Spec.Namespace, c.Spec.Service)
	staysConnected := !c.Spec.Reconnects && s.in.cluster == c.Cluster()
	if there && staysConnected && len(service.Spec.Selector) > 0 {
		if p := pod.Processes[pod.Main]; p != nil && !members.Selects(service, p) {
			s.strayed(c, conn, written)
		}
	}
}

func (s *side) acknowledged(a *ack) {
	db := s.db
	db.acks, db.byValue[a.value] = append(db.acks, a), a
	db.all.dirty.Add(variable.Sets)
	if s == db.inCharge {
		return
	}
	a.left = db.lastFrom(s)
	if db.split >= 0 {
		db.all.rec.SplitBrains[db.split].Writes++
	}
}

func (s *side) strayed(c *client.Client, conn client.Connection, written bool) {
	db := s.db
	at := slices.IndexFunc(db.strays, func(known *stray) bool { return known.client == c.Number && known.conn == conn })
	if at < 0 {
		at = len(db.strays)
		db.strays = append(db.strays, &stray{
			client: c.Number, conn: conn, to: s, from: s.in.cluster.Now(),
		})
	}
	if db.strays[at].until = s.in.cluster.Now(); written {
		db.strays[at].writes++
	}
}

// LeftBehind reports whether the set in charge lacked a write after a cut-over. Such a loss breaks no promise of either
// set.
func (d *Databases) LeftBehind(value string) bool {
	for _, db := range d.databases {
		if a := db.byValue[value]; a != nil {
			return a.left != nil
		}
	}
	return false
}
