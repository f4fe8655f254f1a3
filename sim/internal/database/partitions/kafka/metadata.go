package kafka

import (
	"cmp"
	"maps"
	"slices"
	"time"

	"statefulsim/sim/internal/database/partitions/layout"
)

// metadata is the map of the cluster. It never changes, so members share it.
type metadata struct {
	Born       time.Duration // when its first record was written
	Version    int
	Eligible   bool // it keeps eligible leader replicas
	MinInSync  int
	Brokers    map[string]broker
	Partitions []partition
}

// broker is a registration.
type broker struct {
	brokerRegistration
	Epoch   int
	Fenced  bool
	Leaving int // the version with which its controlled shutdown began; 0: it has not
}

func (m *metadata) active(name string) bool {
	b, registered := m.Brokers[name]
	return registered && !b.Fenced && b.Leaving == 0
}

func (m *metadata) underReplicated() bool {
	return slices.ContainsFunc(m.Partitions, func(p partition) bool { return p.Leader == "" || len(p.ISR) < len(p.Replicas) })
}

// record is an entry of the metadata log.
type record struct {
	Does    string
	At      time.Duration // when it took place: a broker is fenced some time after it fell silent
	Unclean bool          `json:",omitempty"` // elections may be unclean
	Blind   bool          `json:",omitempty"` // a deliberate bug

	Broker       string              `json:",omitempty"`
	Epoch        int                 `json:",omitempty"`
	Registration *brokerRegistration `json:",omitempty"`
	Eligible     bool                `json:",omitempty"`
	Changes      []isrChange         `json:",omitempty"`
	Brokers      []string            `json:",omitempty"`
	Replicas     int                 `json:",omitempty"`
}

// What a record does.
const (
	doRegister = "register"
	doUnfence  = "unfence"
	doLeave    = "leave"
	doFence    = "fence"
	doCreate   = "create"
	doAlter    = "alter"
	doPrefer   = "prefer"
	doElect    = "elect"
	doReassign = "reassign"
)

// after returns the map after a record. Records can be late or doubled, so it checks them (ReplicationControlManager.java).
func (m *metadata) after(r record) *metadata {
	next := *m
	next.Version++
	next.Brokers, next.Partitions = map[string]broker{}, slices.Clone(m.Partitions)
	maps.Copy(next.Brokers, m.Brokers)
	if m.Version == 0 {
		next.Born, next.Eligible = r.At, r.Eligible
	}
	switch r.Does {
	case doRegister:
		next.register(r)
	case doUnfence, doLeave, doFence:
		next.changeBroker(r)
	case doCreate:
		next.create(r)
	case doAlter:
		next.alter(r)
	case doReassign:
		next.reassign(r)
	}
	for i := range next.Partitions {
		p := &next.Partitions[i]
		next.finishReassignment(p)
		next.elect(p, r)
		if i < len(m.Partitions) {
			p.stamp(&m.Partitions[i], r.At)
		}
	}
	return &next
}

// register adds a broker, fenced. After an unclean shutdown it may have lost records, so it is no longer eligible (handleBrokerUncleanShutdown).
func (m *metadata) register(r record) {
	old, known := m.Brokers[r.Broker]
	if known && (!old.Fenced || old.Process >= r.Registration.Process) {
		return
	}
	m.Brokers[r.Broker] = broker{brokerRegistration: *r.Registration, Epoch: m.Version, Fenced: true}
	m.MinInSync = r.Registration.Topic.MinInSync
	if r.Registration.Clean != old.Epoch {
		for i := range m.Partitions {
			m.Partitions[i].ELR = without(m.Partitions[i].ELR, r.Broker)
		}
	}
}

// changeBroker takes a broker that goes out of all in-sync lists (handleBrokerFenced, handleBrokerInControlledShutdown).
func (m *metadata) changeBroker(r record) {
	b := m.Brokers[r.Broker]
	if b.Epoch != r.Epoch {
		return
	}
	switch r.Does {
	case doLeave:
		b.Leaving = cmp.Or(b.Leaving, m.Version)
	case doFence:
		b.Fenced = true
	default:
		b.Fenced = b.Fenced && b.Leaving > 0
	}
	m.Brokers[r.Broker] = b
	for i := range m.Partitions {
		if p := &m.Partitions[i]; !m.active(r.Broker) {
			m.setISR(p, without(p.ISR, r.Broker))
		}
	}
}

func (m *metadata) create(r record) {
	if len(m.Partitions) > 0 {
		return
	}
	t := m.Brokers[r.Brokers[0]].Topic
	for _, replicas := range m.place(r.Brokers, t.Partitions, t.Replicas) {
		m.Partitions = append(m.Partitions, partition{Replicas: replicas, ISR: replicas, Leader: replicas[0], Epoch: 1, Version: 1})
	}
}

// alter changes in-sync lists. A request that it refuses also gets a new version, from which the leader learns that it is over.
func (m *metadata) alter(r record) {
	for _, c := range r.Changes {
		if c.Partition >= len(m.Partitions) {
			continue
		}
		p := &m.Partitions[c.Partition]
		if p.Leader != r.Broker || p.Version != c.Version {
			continue
		}
		if p.Version++; c.Joins == "" || m.active(c.Joins) && m.Brokers[c.Joins].Epoch == c.JoinsEpoch {
			m.setISR(p, c.ISR)
		}
	}
}

// reassign adds the new replicas. The old ones stay until those are in sync (PartitionReassignmentReplicas.java).
func (m *metadata) reassign(r record) {
	for i, target := range m.place(r.Brokers, len(m.Partitions), r.Replicas) {
		p := &m.Partitions[i]
		p.Target, p.Replicas = target, union(p.Replicas, target...)
	}
}

func without(list []string, names ...string) []string {
	return slices.DeleteFunc(slices.Clone(list), func(name string) bool { return slices.Contains(names, name) })
}

func union(list []string, names ...string) []string {
	return slices.Concat(list, without(names, list...))
}

// place gives each broker the same number of leaders, and spreads their followers over the other racks and brokers. That is the plan of
// kafka-reassign-partitions and of a topic with ZooKeeper (AdminUtils.java); StripedReplicaPlacer.java of KRaft has the same goals. Both begin at a
// random broker.
func (m *metadata) place(brokers []string, partitions, replicas int) [][]string {
	rackOf := func(name string) string { return m.Brokers[name].Rack }
	brokers = layout.Alternating(brokers, rackOf)
	all, n := make([][]string, partitions), len(brokers)
	for p := range all {
		candidates := []string{brokers[p%n]}
		for follower := range n - 1 {
			candidates = append(candidates, brokers[(p+1+(p/n+follower)%(n-1))%n])
		}
		all[p] = layout.Across(candidates, replicas, rackOf)
	}
	return all
}
