// Package raftdb runs real raft peers in pods, each with an agent that joins the cluster and labels the pod.
package raftdb

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"statefulsim/controller/store"
	"statefulsim/raftnode"
	"statefulsim/sim/engine"
	"statefulsim/sim/internal/core"
	"statefulsim/sim/internal/workload"
)

// Peers has all raft peers of a run.
type Peers struct {
	run     *core.Run
	long    bool              // the run is long, so idle leaders use longer intervals
	changed func()            // called when the status of any peer has changed
	refused func(error) error // returns the host's error in an error, if there is one
	live    []*Peer           // sorted by pod name
	started []*Peer           // all peers that ever ran
	mail    *engine.Mailbox[outgoing]
	timers  map[store.Key]*timers       // by set
	founded map[store.Key]time.Duration // when the present cluster of each set began
	sealed  map[store.Key]bool          // sets of Vault that have begun anew, so that nobody can use them
	Bug     Bug                         // a deliberate bug; normally empty

	sealedPeers []*Peer // all peers that ever started sealed
}

// New returns Peers without any peers. If long is true, idle leaders use longer intervals. changed is called whenever the status of a peer
// has changed. refused returns the host's error in an error, if there is one.
func New(run *core.Run, long bool, changed func(), refused func(error) error) *Peers {
	return &Peers{run: run, long: long, changed: changed, refused: refused, mail: engine.NewMailbox[outgoing](run.Loop),
		timers: map[store.Key]*timers{}, founded: map[store.Key]time.Duration{}, sealed: map[store.Key]bool{}}
}

// Live returns the running peers, sorted by pod name.
func (ps *Peers) Live() []*Peer { return ps.live }

// outgoing is an item from a peer's goroutines for the loop: a message to another peer, the answer to a request, the end of the peer, or an
// error of its directory.
type outgoing struct {
	peer    *Peer
	message *raftnode.Message
	answer  *raftnode.Answer
	exited  bool
	err     error
	refused error // an error of the host for the peer's directory
}

func (ps *Peers) add(p *Peer) {
	at, _ := slices.BinarySearchFunc(ps.live, p, comparePeers)
	ps.live = slices.Insert(ps.live, at, p)
	ps.started = append(ps.started, p)
}

func (ps *Peers) remove(p *Peer) {
	if at := slices.Index(ps.live, p); at >= 0 {
		ps.live = slices.Delete(ps.live, at, at+1)
		ps.changed()
	}
}

func comparePeers(a, b *Peer) int {
	return cmp.Or(strings.Compare(a.ID, b.ID), cmp.Compare(a.Birth, b.Birth))
}

// Collect processes what the peers did while they settled: their changed status, answers and messages. The order does not depend on which
// goroutine ran first.
func (ps *Peers) Collect() {
	items := ps.mail.Take()
	slices.SortFunc(items, compareOutgoing)
	for i := 0; i < len(ps.live); {
		p := ps.live[i]
		p.look()
		if i < len(ps.live) && ps.live[i] == p { // otherwise it has stopped, and the next one has taken its index
			i++
		}
	}
	for _, item := range items {
		p := item.peer
		ps.run.Because(cmp.Or(p.touched, p.lastEvent), p.Actor(), func() {
			switch {
			case item.refused != nil:
				panic(fmt.Errorf("volume of raft peer %s: %w", p.ID, item.refused))
			case item.exited:
				p.exited(item.err)
			case item.answer != nil:
				p.answer(*item.answer)
			case !p.host.Ended():
				p.noteRequest(item.message)
				p.campaign(item.message)
			}
		})
	}
	for _, p := range ps.live {
		p.touched = 0
	}
}

func compareOutgoing(a, b outgoing) int {
	if c := comparePeers(a.peer, b.peer); c != 0 {
		return c
	}
	if c := cmp.Compare(a.rank(), b.rank()); c != 0 {
		return c
	}
	if a.answer != nil {
		return cmp.Compare(a.answer.ID, b.answer.ID)
	}
	if a.message == nil {
		return 0
	}
	return raftnode.Compare(a.message, b.message)
}

func (o *outgoing) rank() int {
	switch {
	case o.refused != nil:
		return -1
	case o.answer != nil:
		return 0
	case !o.exited:
		return 1
	}
	return 2
}

// Flush writes the data that peers have written to a disk to its directory. When a disk begins to lie about syncs, only the data in the
// directory is safe.
func (ps *Peers) Flush(disk string) error {
	for _, p := range ps.started {
		if p.disk.ID() != disk || p.peer.Gone() {
			continue
		}
		if err := p.peer.Flush(); err != nil {
			return err
		}
	}
	return nil
}

// DiskMended notifies the peers with files on a disk that it is no longer as slow.
func (ps *Peers) DiskMended(disk string) {
	for _, p := range ps.started {
		if p.disk.ID() == disk && !p.peer.Gone() {
			p.peer.DiskMended()
		}
	}
}

// Close ends all peers and waits for their goroutines, since a bubble cannot close before.
func (ps *Peers) Close() error {
	for _, p := range ps.live {
		p.peer.Kill()
	}
	for _, p := range ps.started {
		for !p.peer.Gone() {
			ps.run.Loop.Sleep(ps.run.Now() + time.Second)
			ps.run.Loop.Settle()
		}
	}
	for _, last := range ps.mail.Take() {
		if last.refused != nil {
			return fmt.Errorf("volume of raft peer %s: %w", last.peer.ID, last.refused)
		}
	}
	return nil
}

var _ workload.Member = (*Peer)(nil)
