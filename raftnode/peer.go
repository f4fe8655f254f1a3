// Package raftnode runs one real hashicorp/raft peer, with its log in bolt, inside a bubble of virtual time. The peer has only
// two connections to the world: a wire, which turns every call into a Message and receives messages, and a disk, each use of
// which takes a drawn time.
//
// A peer runs on its own goroutines. Its methods return at once and never wait for virtual time. They must be called from one
// goroutine, one at an instant, after everything in the bubble has settled. Then a peer does the same things at the same
// instants whenever it gets the same messages, draws and seed of math/rand's global source. Wherever raft would leave a choice
// to Go's scheduler, the wire, the gate before raft's main goroutine and the logger remove it.
package raftnode

import (
	"cmp"
	"fmt"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/hashicorp/go-hclog"
	"github.com/hashicorp/raft"
)

// logCacheSize is how many entries raft keeps in memory, as many as in Consul.
const logCacheSize = 512

// Peer is a raft peer: a process that is starting, is running or has ended.
type Peer struct {
	config  Config
	conf    *raft.Config
	timeout time.Duration

	dead chan struct{} // closed by Kill
	kill sync.Once
	gone atomic.Bool

	gate      *gate
	wire      *wire
	disk      *disk
	log       *mainLog
	chain     *Chain
	registers *registers
	reads     reads

	raft         atomic.Pointer[raft.Raft] // nil while the peer starts
	serving      atomic.Uint64             // the term in which this peer, as leader, has applied a barrier
	changing     atomic.Bool               // a change of the configuration is under way
	transferring atomic.Bool               // it is handing its leadership over

	members atomic.Pointer[members] // as last seen by Status; nil before its first call

	retimed bool // its timeouts differ from the configured ones; only SetTimeouts and Deliver use it

	// Used only by Deliver and Status.
	learned struct{ term, commit uint64 } // what the leader of that term had committed when the peer first heard from it
	voters  []string
}

// Start starts a peer. It returns an error only for a configuration that raft does not accept. Later errors, and those of the
// directory, end the peer and are passed to Exited.
func Start(config Config) (*Peer, error) {
	conf := config.raftConfig()
	if err := raft.ValidateConfig(conf); err != nil {
		return nil, fmt.Errorf("peer %s: %w", config.ID, err)
	}
	dead := make(chan struct{})
	p := &Peer{
		config: config, conf: conf, dead: dead,
		timeout:   cmp.Or(config.Timing.CallTimeout, DefaultTimeout),
		gate:      &gate{dead: dead},
		registers: newRegisters(), chain: new(Chain),
	}
	conf.Logger = settlingLogger{hclog.NewNullLogger(), p.gate, dead}
	p.disk = &disk{dir: config.Dir, latency: config.DiskLatency, fault: config.DiskError, refused: config.Refused, dead: dead, gate: p.gate, end: p.Kill,
		reconfigured: p.reconfigured}
	p.wire = &wire{
		address: raft.ServerAddress(config.Address), timeout: p.timeout, send: config.Send, standing: p.standing,
		dead: dead, consumer: make(chan raft.RPC), beaten: make(chan raft.RPCResponse, 1), sent: map[route]*line{}, matched: map[string]match{}, removed: map[raft.ServerID]int{},
	}
	p.gate.close()
	go p.run()
	return p, nil
}

// run runs the peer until it ends. In the nanosecond before raft is shut down, everything settles that the loss of the wire and
// the disk has triggered, and raft has accepted whatever was sent to it. So raft answers all of it, and no goroutine is left
// waiting for an answer.
func (p *Peer) run() {
	err := p.disk.blame(p.start())
	if err == nil {
		p.gate.open()
		<-p.dead
		time.Sleep(time.Nanosecond)
		err = p.raft.Load().Shutdown().Error()
		time.Sleep(time.Nanosecond)
	}
	if p.log != nil {
		err = cmp.Or(err, p.log.Close())
	}
	if closed(p.dead) {
		err = nil
	}
	if fatal := p.disk.fatal.Load(); fatal != nil {
		err = *fatal
	}
	p.Kill()
	p.gone.Store(true)
	p.config.Exited(err)
}

// start opens the directory and starts raft on its content.
func (p *Peer) start() error {
	if err := p.disk.makeDir(); err != nil {
		return err
	}
	var err error
	if p.log, err = openLog(p.disk, p.chain); err != nil {
		return err
	}
	stores, err := p.stores()
	if err != nil {
		return err
	}
	if p.config.Bootstrap {
		if err := p.bootstrap(stores); err != nil {
			return err
		}
	}
	if err := p.recover(stores); err != nil {
		return err
	}
	first := *p.conf
	first.HeartbeatTimeout *= time.Duration(max(p.config.Hesitant, 1))
	first.ElectionTimeout *= time.Duration(max(p.config.Hesitant, 1))
	r, err := raft.NewRaft(&first, p.registers, stores.Log, stores.Stable, stores.Snapshots, p.wire)
	if err != nil {
		return fmt.Errorf("start raft: %w", err)
	}
	p.raft.Store(r)
	p.log.running.Store(true)
	go p.lead(r)
	return nil
}

// stores returns the stores in which raft keeps its state: the log and the snapshots in the directory.
func (p *Peer) stores() (s Stores, err error) {
	snapshots, err := openSnapshots(p.disk)
	if err != nil {
		return s, err
	}
	s = Stores{Log: p.log, Stable: p.log, Snapshots: snapshots}
	if p.config.Stores != nil {
		s = p.config.Stores(s)
	}
	s.Log, err = raft.NewLogCache(logCacheSize, s.Log)
	return s, err
}

// bootstrap makes a cluster of this peer alone if the directory is empty.
func (p *Peer) bootstrap(s Stores) error {
	if exists, err := raft.HasExistingState(s.Log, s.Stable, s.Snapshots); err != nil || exists {
		return err
	}
	alone := raft.Configuration{Servers: []raft.Server{{ID: p.conf.LocalID, Address: p.wire.address}}}
	if err := raft.BootstrapCluster(p.conf, s.Log, s.Stable, s.Snapshots, p.wire, alone); err != nil {
		return fmt.Errorf("bootstrap: %w", err)
	}
	return nil
}

// recover makes a cluster of the peers that the configuration names, as Consul and Vault do with a peers.json file. It takes
// every entry of the log as committed.
func (p *Peer) recover(stores Stores) error {
	if len(p.config.Recover) == 0 {
		return nil
	}
	if exists, err := raft.HasExistingState(stores.Log, stores.Stable, stores.Snapshots); err != nil || !exists {
		return err
	}
	var peers raft.Configuration
	for _, s := range p.config.Recover {
		peers.Servers = append(peers.Servers, raft.Server{ID: raft.ServerID(s.ID), Address: raft.ServerAddress(s.Address)})
	}
	if err := raft.RecoverCluster(p.conf, newRegisters(), stores.Log, stores.Stable, stores.Snapshots, p.wire, peers); err != nil {
		return fmt.Errorf("recover the cluster: %w", err)
	}
	return nil
}

// lead makes sure, each time the peer becomes leader, that it has applied everything committed before.
func (p *Peer) lead(r *raft.Raft) {
	for {
		select {
		case leads := <-r.LeaderCh():
			if leads {
				term := r.CurrentTerm()
				p.gate.enterNext(func() { go p.barrier(r, term) })
			}
		case <-p.dead:
			return
		}
	}
}

// barrierRetry is how long a new leader waits before it tries again. Raft refuses a barrier while it still believes that a
// transfer of leadership is under way, which outlives the term in which it was requested.
const barrierRetry = 100*time.Millisecond + 7

// barrier makes sure that the leader of a term has applied everything committed before that term. It retries until it succeeds
// or the peer no longer leads.
func (p *Peer) barrier(r *raft.Raft, term uint64) {
	if r.Barrier(0).Error() == nil {
		p.serving.Store(term)
		return
	}
	again := time.NewTimer(barrierRetry)
	defer again.Stop()
	select {
	case <-again.C:
	case <-p.dead:
		return
	}
	if r.State() == raft.Leader && r.CurrentTerm() == term {
		p.gate.enterNext(func() { go p.barrier(r, term) })
	}
}

// serves reports whether the peer leads and has applied a barrier in its own term.
func (p *Peer) serves(r *raft.Raft) bool {
	return r.State() == raft.Leader && p.serving.Load() == r.CurrentTerm()
}

// standing returns what the peer is to a server that it replicated to in a term.
func (p *Peer) standing(term uint64, target raft.ServerID) standing {
	r := p.raft.Load()
	if closed(p.dead) || r.State() != raft.Leader || r.CurrentTerm() != term {
		return deposed
	}
	if p.has(r, target) {
		return leading
	}
	return parting
}

// has reports whether a server belongs to the cluster.
func (p *Peer) has(r *raft.Raft, server raft.ServerID) bool {
	if m := p.members.Load(); m != nil && m.configured == p.disk.configured.Load() {
		return contains(m.of, server)
	}
	return contains(r.GetConfiguration().Configuration(), server)
}

// reconfigured is called with a configuration that is written to the log, before raft uses it.
func (p *Peer) reconfigured(next raft.Configuration) {
	r := p.raft.Load()
	if r == nil {
		return
	}
	for _, s := range r.GetConfiguration().Configuration().Servers {
		if !contains(next, s.ID) {
			p.wire.remove(s.ID)
		}
	}
}

func contains(c raft.Configuration, id raft.ServerID) bool {
	return slices.ContainsFunc(c.Servers, func(s raft.Server) bool { return s.ID == id })
}

// Deliver delivers a message from the network: a request, or the answer to one of this peer's. An answer that can move the
// commit index waits while raft's main goroutine writes, which could not react to it anyway. The answer to a heartbeat does not
// wait, because a leader with a slow disk keeps sending heartbeats.
func (p *Peer) Deliver(m *Message) {
	switch {
	case closed(p.dead):
	case m.Answer && m.call.wire != p.wire: // to an earlier process of this peer
	case m.Answer && (m.Kind == AppendEntries || m.Kind == InstallSnapshot):
		p.gate.enter(func() { m.call.settle(m.response) })
	case m.Answer:
		m.call.settle(m.response)
	default:
		if m.Kind == TimeoutNow {
			p.asked()
		}
		p.learn(m)
		if p.besides(m) {
			p.wire.serveAtOnce(m)
			return
		}
		p.gate.enter(func() {
			switch {
			case p.outdated(m):
			case p.idle(m):
				p.wire.serveAtOnce(m)
			default:
				p.wire.serving.Add(1)
				go p.serve(m)
			}
		})
	}
}

// serve has raft's main goroutine answer a request. A snapshot also brings a configuration, which is in force after raft has
// waited for the disk.
func (p *Peer) serve(m *Message) {
	p.wire.serve(m)
	if m.Kind == InstallSnapshot {
		p.disk.configured.Add(1)
	}
}

// outdated reports whether a message brings a snapshot older than what the peer has applied, because it was long under way.
// hashicorp/raft v1.7.3 would set the peer back by it and, if the entries between are compacted, panic in a goroutine of its
// own (raft.go: installSnapshot, processLogs). So it is not answered, as if it had been lost.
func (p *Peer) outdated(m *Message) bool {
	request, ok := m.call.request.(*raft.InstallSnapshotRequest)
	r := p.raft.Load()
	return ok && r != nil && request.LastLogIndex < r.AppliedIndex()
}

// idle reports whether a message only tells a follower that its leader is alive. Raft's waiting main goroutine would then only
// note the time and answer, which can be done without waking it. Nearly all messages in a cluster are of this kind.
func (p *Peer) idle(m *Message) bool {
	request, ok := m.call.request.(*raft.AppendEntriesRequest)
	return ok && len(request.Entries) == 0 && p.wire.serving.Load() == 0 && p.follows(request.Term) &&
		request.LeaderCommitIndex <= p.raft.Load().CommitIndex() &&
		(request.PrevLogEntry == 0 || request.PrevLogEntry == p.raft.Load().LastIndex())
}

// follows reports whether the peer is a follower in a term.
func (p *Peer) follows(term uint64) bool {
	r := p.raft.Load()
	return r != nil && r.State() == raft.Follower && r.CurrentTerm() == term
}

// besides reports whether a message is a heartbeat that arrives while raft's main goroutine waits for its disk. Raft's own
// transport has it answered nevertheless (net_transport.go:handleCommand), so that a follower that writes slowly still counts
// as alive. A heartbeat with another term waits, since the term would have to be written.
func (p *Peer) besides(m *Message) bool {
	return m.Kind == Heartbeat && p.gate.isClosed() && p.follows(m.Term)
}

// learn records what a new leader has committed when the peer first hears from it. Heartbeats do not contain that, and a leader
// that has just started does not know it yet.
func (p *Peer) learn(m *Message) {
	request, ok := m.call.request.(*raft.AppendEntriesRequest)
	if ok && request.LeaderCommitIndex > 0 && m.Term > p.learned.term {
		p.learned.term, p.learned.commit = m.Term, request.LeaderCommitIndex
	}
}

// Fail tells the peer that one of its requests could not be delivered, for instance because the host is unknown or the
// connection was refused. A request that is merely lost times out.
func (p *Peer) Fail(m *Message, err error) {
	if !m.Answer && m.call.wire == p.wire {
		m.call.settle(raft.RPCResponse{Error: err})
	}
}
