// Package standby handles databases that consist of several StatefulSets, of which one takes the writes and the others
// follow it. It carries out the actions demote, promote, follow and cutOver, and measures what each cut-over costs.
package standby

import (
	"slices"

	"statefulsim/controller/store"
	"statefulsim/scenarios"
	"statefulsim/sim/internal/cluster"
	"statefulsim/sim/internal/core"
	"statefulsim/sim/internal/world/client"
	"statefulsim/sim/internal/world/failover"
	"statefulsim/sim/internal/world/members"
	"statefulsim/sim/internal/world/steps"
	"statefulsim/sim/internal/world/variable"
	"statefulsim/sim/record"
)

// Databases has all databases of a run whose sets follow each other.
type Databases struct {
	run      *core.Run
	rec      *record.Recording
	dirty    *variable.Set
	clients  *client.Pool
	schedule *steps.Schedule

	clusters  []*Sets
	databases []*database
}

// New returns an empty list of databases. Call AddCluster for each cluster, and then Find.
func New(
	run *core.Run, rec *record.Recording, dirty *variable.Set, clients *client.Pool, schedule *steps.Schedule,
) *Databases {
	return &Databases{run: run, rec: rec, dirty: dirty, clients: clients, schedule: schedule}
}

// AddCluster adds a cluster, and returns its share of the databases.
func (d *Databases) AddCluster(c *cluster.Cluster, m *members.Tracker, w *members.Writers, f *failover.Tracker) *Sets {
	sets := &Sets{all: d, cluster: c, members: m, writers: w, failovers: f}
	d.clusters = append(d.clusters, sets)
	return sets
}

// in returns the sets of the named cluster, or of the first one.
func (d *Databases) in(name string) *Sets {
	return d.clusters[max(0, slices.IndexFunc(d.clusters, func(c *Sets) bool { return c.cluster.ClusterName == name }))]
}

// Find finds the sets that follow each other.
func (d *Databases) Find(scenario *scenarios.Scenario) {
	for _, all := range scenario.Followed() {
		db := &database{all: d, byValue: map[string]*ack{}, split: -1}
		for _, named := range all {
			s := &side{Side: named, db: db, in: d.in(named.Cluster)}
			if s.in.followed == nil {
				s.in.followed = map[string]*side{}
			}
			s.in.followed[s.Set], db.sides = s, append(db.sides, s)
		}
		db.inCharge = db.sides[0]
		d.databases = append(d.databases, db)
	}
}

// database is a replicated database whose sets follow each other, in one cluster or in several. The judges see it as
// one.
type database struct {
	all   *Databases
	sides []*side
	// The one whose data counts: the last to be promoted, unless that has been made to follow another that takes
	// writes.
	inCharge *side
	key      store.Key // names its registers
	acks     []*ack    // its acknowledged writes, oldest first
	byValue  map[string]*ack
	cutovers []*cutover
	strays   []*stray
	split    int // the index in the recording of the present split brain between its sets, or -1
}

// named returns the set after which its registers are named: the first, in the namespace of the set that is used first.
func (db *database) named(namespace string) store.Key {
	if db.key.Name == "" {
		db.key = store.Key{Kind: store.StatefulSet, Namespace: namespace, Name: db.sides[0].key().Name}
	}
	return db.key
}

// survivors adds the values of the database's registers: those of the set in charge. If nothing is left of that,
// another set can still be promoted.
func (db *database) survivors(counts func(*cluster.Process) bool, applied map[string][]string) {
	for _, s := range slices.Concat([]*side{db.inCharge}, db.sides) {
		if i := s.best(counts); i != nil {
			for key, values := range i.History() {
				applied[client.RegisterName(db.key, key)] = values
			}
			return
		}
	}
}

// writable returns the sets that take writes, with the one in charge last.
func (db *database) writable() []*side {
	all := record.Only(db.sides, func(s *side) bool { return s != db.inCharge && len(s.writers()) > 0 })
	if len(db.inCharge.writers()) > 0 {
		all = append(all, db.inCharge)
	}
	return all
}
