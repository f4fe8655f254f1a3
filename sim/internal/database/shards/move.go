package shards

import (
	"time"

	"statefulsim/sim/trace"
)

// A move has seven steps:
//
//  1. The target copies the data (server.copied).
//  2. It follows the changes (server.follow), and the source tells the manager.
//  3. The manager has the source seal the shard: it holds all requests (tenure.seal).
//  4. The target gets the rest, and the source tells the manager (tenure.proceed).
//  5. The map names the target, with the next epoch (plan.advance).
//  6. The source answers "moved" (tenure.end).
//  7. It deletes its copy (server.dropForeign).

// handover is the source's side of a move.
type handover struct {
	since time.Duration // when it sealed; 0: it has not
	turn  int           // of its session at that time
	told  progress
	held  []request
	over  bool
}

// copied reports whether the target has the bulk of a shard, and begins to fetch it. The shard's size is its share of the keys.
func (v *server) copied(s *shard) bool {
	id := [2]int{s.From, s.Move.ID}
	if _, begun := v.fetched[id]; !begun {
		v.fetched[id] = false
		all := float64(v.data) * float64(len(v.servers)) / float64(v.options.Copies)
		v.Tell(trace.Normal, trace.VerbLog, "", "begins to copy "+v.name(s)+" from "+s.Owner.Pod)
		v.fetcher.Fetch(int64(all*float64(s.To-s.From+1)/float64(v.options.Shards.Keys)), func() { v.fetched[id] = true })
	}
	return v.fetched[id]
}

func (t *tenure) sealed() bool { return t.since > 0 }

func (t *tenure) seal() {
	if t.sealed() {
		return
	}
	t.since, t.turn, t.v.shown.stale = t.v.Host.Now(), t.v.own.Turn, true
	t.v.Tell(trace.Normal, trace.VerbLog, "", "holds the requests for "+t.v.name(&t.shard)+" until "+t.Move.To.Pod+" has the rest")
	t.proceed()
}

// update takes the shard's new entry. A seal ends only when the map shows that the manager can no longer rely on it.
func (t *tenure) update(s shard) {
	if s.Move.ID != t.Move.ID || t.v.atlas.session(t.v.ID).Turn > t.turn {
		t.since = 0
	}
	t.shard = s
}

// proceed tells the manager how far the move is.
func (t *tenure) proceed() {
	if !t.sealed() {
		t.release()
	}
	has, follows := t.has[t.Move.To]
	if t.Move.ID == 0 || !follows || has < t.asked || t.sealed() && (has < len(t.log) || len(t.waiting) > 0) {
		return
	}
	if p := (progress{t.From, t.Move.ID, t.Epoch, t.sealed(), t.v.own.Birth, t.turn}); p != t.told {
		t.told = p
		t.v.post(t.v.atlas.manager(), p)
	}
}

// remind repeats that. If the move stalls under its seal, the source changes its session, which voids what it has told the manager.
func (t *tenure) remind() {
	if t.sealed() && t.turn == t.v.own.Turn && t.v.Host.Now()-t.since > sealLimit {
		t.v.declare(t.v.own.State)
	}
	t.told = progress{}
	t.proceed()
}

// release serves the requests that it has held.
func (t *tenure) release() {
	held := t.held
	t.held = nil
	for _, r := range held {
		t.v.serve(r)
	}
}
