// Package zab is ZooKeeper. Its servers elect the one with the latest transaction (election.go). That one agrees on a new epoch with a quorum,
// brings the quorum to its own history, and only then broadcasts writes (leader.go, follower.go). The names of messages and the rules are
// those of apache/zookeeper, package org.apache.zookeeper.server.quorum.
package zab

import (
	"cmp"
	"errors"
	"slices"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/sim/internal/database/member"
	"statefulsim/sim/internal/workload"
	"statefulsim/sim/trace"
)

// The deliberate bugs.
const (
	bugAckEarly  = "zab-acks-before-sync"
	bugNoTrunc   = "zab-never-truncates"
	bugHighestID = "zab-elects-by-id"
)

// Kind is ZooKeeper.
var Kind = workload.Kind{Name: "zab", New: New, Bugs: []workload.Bug{
	{Name: bugAckEarly, Doc: "A ZooKeeper server acknowledges a proposal without syncing its log.", CaughtBy: "no-acknowledged-write-lost"},
	{Name: bugNoTrunc, Doc: "A ZooKeeper follower keeps the transactions that its new leader has never seen.", CaughtBy: "state-machines-agree"},
	{Name: bugHighestID, Doc: "ZooKeeper servers elect the highest id, whatever transactions that server has.", CaughtBy: "commit-never-falls"},
}}

// Server is a ZooKeeper server. At most one of election, leader and follower is set.
type Server struct {
	*member.Node
	settings
	database

	round uint64 // of the latest election
	vote  vote   // what it proposes, or what the last election decided

	election *election
	leader   *leader
	follower *follower

	pending []workload.Reply // the writes of its own clients, in the order in which they will be committed
	stuck   *trace.Trouble   // why its last attempt to follow failed, if the next will fail too
}

// New returns a server that has not booted.
func New(host workload.Host) workload.Program {
	s := &Server{}
	s.Node = member.New(host, s)
	return s
}

//lint:ignore ST1005 ZooKeeper writes it so
var errNotServing = errors.New("This ZooKeeper instance is not currently serving requests")

const errConnectionLoss = workload.Doubt("KeeperErrorCode = ConnectionLoss")

// Open reads the configuration and the database.
func (s *Server) Open() {
	s.configure()
	s.load()
}

// Start begins the first election.
func (s *Server) Start() {
	if why := s.invalid(); why != nil {
		s.Quit(why)
		return
	}
	s.validate()
	s.Ticks(s.beat, s.beat*beats(max(s.initLimit, s.syncLimit)), s.tick)
	s.look("")
}

func (s *Server) tick() {
	s.writeBack()
	switch {
	case s.leader != nil:
		s.leader.tick()
	case s.follower != nil:
		s.follower.tick()
	}
}

// Receive passes a message to the present role.
func (s *Server) Receive(from string, message any) {
	switch m := message.(type) {
	case notification:
		s.notified(from, m)
	case packet:
		taken := s.leader != nil && s.leader.take(from, m) || s.follower != nil && s.follower.take(from, m)
		if _, last := m.(*hangUp); !taken && !last {
			s.Send(from, &hangUp{header{id: m.head().id}})
		}
	}
}

// Closed drops the connection to a server whose process has ended.
func (s *Server) Closed(peer string) {
	switch {
	case s.leader != nil:
		s.leader.forget(peer)
	case s.follower != nil && s.follower.peer == peer:
		s.follower.closed()
	}
}

// serves reports whether it is part of a quorum that has a leader.
func (s *Server) serves() bool {
	return s.leader != nil && s.leader.phase == broadcast || s.follower != nil && s.follower.phase == broadcast
}

// Handle answers a read from its own state, and passes a write to the leader.
func (s *Server) Handle(r any, answer workload.Reply) {
	if !s.serves() {
		answer(nil, errNotServing)
		return
	}
	switch r := r.(type) {
	case workload.Read:
		value, found := s.tree[r.Key]
		answer(workload.Value{Value: value, Found: found}, nil)
	case workload.Write:
		creates := r.Level == "create" // its answer is the value that counts
		if s.pending = append(s.pending, answer); s.leader != nil {
			s.leader.propose(txn{Key: r.Key, Value: r.Value, Creates: creates, via: s.leader.id})
		} else {
			s.follower.send(&request{key: r.Key, value: r.Value, creates: creates})
		}
	}
}

// commit applies the log up to a transaction, and answers the writes that came through a connection of its own.
func (s *Server) commit(upTo zxid, own connectionID) {
	for s.applied < s.log.Len() && s.log.Entries[s.applied].Zxid <= upTo {
		if t := s.apply(); t.via == own {
			var answer workload.Value
			if t.Creates {
				answer = workload.Value{Value: s.tree[t.Key], Found: true}
			}
			s.pending[0](answer, nil)
			s.pending = s.pending[1:]
		}
	}
}

// resign ends its present role, and closes the connections of its clients (Leader.shutdown, Learner.shutdown).
func (s *Server) resign() {
	switch {
	case s.leader != nil:
		for _, l := range s.leader.learners {
			l.close()
		}
	case s.follower != nil:
		s.follower.close()
	}
	for _, answer := range s.pending {
		answer(nil, errConnectionLoss)
	}
	s.election, s.leader, s.follower, s.pending = nil, nil, nil, nil
}

// Busy reports whether the kernel has yet to write its log.
func (s *Server) Busy() bool { return s.unsynced && s.log.Durable() < s.log.Len() }

// Asks reports whether a probe needs a server that serves. ruok is answered by any process. Outside a quorum srvr, stat and mntr answer too,
// but without a mode, which is what zkServer.sh status looks for.
func (s *Server) Asks(probe *corev1.Probe) bool {
	if probe.Exec == nil {
		return false
	}
	asked := s.Host.Settings().Probe(probe)
	return asked.Runs("zkServer.sh status", "zkCli.sh", "zookeeper-shell*") ||
		asked.Sends("srvr", "stat", "stats", "mntr") && asked.LooksFor("Mode", "zk_server_state", "leader", "follower")
}

// Status returns its state.
func (s *Server) Status() workload.MemberState {
	state := workload.MemberState{Role: "Follower", Leader: s.vote.leader, Relays: true, Seeks: s.election != nil, Term: s.epochs.Current, Voters: s.voters, Needs: s.needs,
		LastIndex: uint64(s.log.Len()), Commit: uint64(s.applied), Applied: uint64(s.applied), Digest: s.digest}
	switch {
	case s.leader == nil && s.follower == nil:
		state.Role, state.Leader, state.Trouble = "Looking", "", cmp.Or(s.stuck, noQuorum)
	case !s.serves():
		state.Role, state.Leader, state.Trouble = "Synchronising", "", cmp.Or(s.stuck, notSynced)
	case s.leader != nil:
		state.Role, state.Leads, state.Missing = "Leader", true, s.leader.missing
	case !s.isVoter(s.ID):
		state.Role = "Observer"
	}
	return state
}

// History returns what it has applied or, while it does not serve, its whole log: it would commit all of that as a leader.
func (s *Server) History() map[string][]string {
	entries, history := s.log.Entries, map[string][]string{}
	if s.Running() && s.serves() {
		entries = entries[:s.applied]
	}
	for _, t := range entries {
		history[t.Key] = append(history[t.Key], t.Value)
	}
	return history
}

// ListLogs implements workload.Lister.
func (s *Server) ListLogs(inv *workload.Inventory) { workload.List(inv, s.log.Entries, (*txn).effect) }

func (t *txn) effect() workload.Entry { return workload.Entry{Key: t.Key, Value: t.Value} }

// Survivors returns what the leader has or, without one, the server that would win an election.
func (s *Server) Survivors(members []workload.Member, primary workload.Member) map[string][]string {
	servers := slices.DeleteFunc(workload.Latest(members), func(m workload.Member) bool { _, is := m.(*Server); return !is })
	return workload.Furthest(servers, primary, func(a, b workload.Member) bool {
		x, y := a.(*Server), b.(*Server)
		return cmp.Or(cmp.Compare(x.epochs.Current, y.epochs.Current), cmp.Compare(x.last(), y.last())) > 0
	})
}
