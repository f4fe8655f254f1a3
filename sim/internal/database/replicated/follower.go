package replicated

import (
	"errors"
	"math"
	"slices"
	"time"

	"statefulsim/scenarios/lang"
	"statefulsim/sim/internal/workload"
	"statefulsim/sim/trace"
)

// Sides connects the sets that hold the same database, in whichever cluster they are.
type Sides interface {
	// How returns how the writes of other sets reach a set.
	How(side lang.Side) lang.Follows
	// Files returns how often a set puts its log into the object store for others, or 0.
	Files(side lang.Side) time.Duration
	// Request sends a request to the primary or the head of a set, and calls done once, at the latest after the timeout.
	Request(from workload.Host, to lang.Side, kind string, body any, timeout time.Duration, done workload.Reply)
}

// The messages between two sets.
type (
	// pull asks for the entries after those that the caller has.
	pull struct {
		entries []entry
		early   bool // the next snapshot is not due, so only a source that has stopped its writes sends any
		most    int  // how many entries it takes at once
	}
	// pulled has the source's log. If only a few entries are new, they count as sent with it. Otherwise the caller asks for their bytes in pieces.
	pulled struct {
		log []entry
		new int
	}
	// piece asks for so many bytes, and is the answer too.
	piece int64
)

// The sizes of messages. All are assumptions.
const (
	messageSize = 200
	entrySize   = 1 << 10 // a row with its share of indexes and page images
	fewEntries  = 16
	mostEntries = 256 // of a stream, which a head writes in parts. A snapshot counts only once it is whole
	pieceSize   = 16 << 20
)

// Size returns the bytes of the answer on the network.
func (p pulled) Size() int {
	if p.new > fewEntries {
		return messageSize
	}
	return messageSize + p.new*entrySize
}

// Size returns the bytes of the answer on the network.
func (p piece) Size() int { return int(p) }

// patience is how long a head waits for a piece: the default of PostgreSQL's wal_receiver_timeout, and of MySQL's replica_net_timeout.
const patience = time.Minute

var errNoCopy = errors.New("has no full copy of the set that it follows yet")

// follower is the work of a head, until it gets another role.
type follower struct {
	*Instance
	life  int
	how   lang.Follows
	state string        // the reason of its last event
	due   time.Duration // of the next snapshot
	files shipped
}

func (f *follower) done() bool { return f.stopping || f.over(f.life) }

// become records a change of the link to the source.
func (f *follower) become(state, format string, args ...any) {
	if f.state != state {
		f.state = state
		f.tellSide(state, f.how.By, format, args...)
	}
}

// pull fetches what is new in the source's log.
func (f *follower) pull() {
	switch {
	case f.done():
		return
	case f.how.By == lang.ByFiles:
		f.listFiles()
		return
	}
	asked, now := pull{entries: f.log.entries, most: mostEntries}, f.host.Now()
	if f.how.By == lang.BySnapshots {
		asked.early, asked.most = now < f.due, math.MaxInt32
	}
	f.all.Sides.Request(f.host, f.told.Source, "follow", asked, f.all.streamPause()+streamGrace, func(answer any, err error) {
		if err != nil {
			f.retry(err, f.pull)
			return
		}
		if !asked.early {
			f.due = now + f.how.Interval()
		}
		if got := answer.(pulled); got.new > fewEntries {
			f.fetch(int64(got.new)*entrySize, func() { f.absorb(got.log) })
		} else {
			f.absorb(got.log)
		}
	})
}

// retry tries something again that the source has not answered. A source that has not started yet is not worth an event.
func (f *follower) retry(err error, again func()) {
	if f.done() {
		return
	}
	if f.log.state.Member && f.state != trace.ReasonCopying && !errors.Is(err, workload.ErrNotPrimary) {
		f.become(trace.ReasonCutOff, "gets no writes from %s: %v", f.told.Source, err)
	}
	f.host.After(workload.Retry, again)
}

// absorb compares the head's log with the source's, and takes over what is new. A source that has less is a follower that has not caught up: one
// that was promoted has an entry that begins its timeline.
func (f *follower) absorb(source []entry) {
	if f.done() {
		return
	}
	switch have := common(source, f.log.entries); {
	case !f.log.state.Member, have < min(len(source), len(f.log.entries)) && f.clones():
		f.become(trace.ReasonCopying, "fetches a full copy of %s", f.told.Source)
		f.fetch(f.Options.DataSize(), func() { f.replace(source) })
	case have < min(len(source), len(f.log.entries)):
		f.become(trace.ReasonDiverged, "cannot follow %s, which lacks %s of its log", f.told.Source, trace.Entries(len(f.log.entries)-have))
	case have == len(source):
		f.following()
	default:
		f.synced(func() error { return f.log.add(source[have:]) }, f.following)
	}
}

// fetch transfers the rest of a full copy, or of many entries. With files, it is assumed that the object store has a full copy.
func (f *follower) fetch(left int64, then func()) {
	switch size := min(left, pieceSize); {
	case f.done():
	case left == 0:
		then()
	case f.how.By == lang.ByFiles:
		f.host.Disk().Transfer(left, func() { f.fetch(0, then) })
	default:
		f.all.Sides.Request(f.host, f.told.Source, "copy", piece(size), patience, func(_ any, err error) {
			if err != nil {
				f.retry(err, func() { f.fetch(left, then) })
			} else if !f.done() {
				f.host.Disk().Transfer(size, func() { f.fetch(left-size, then) })
			}
		})
	}
}

// replace makes a full copy the head's data. The old data stays until then, as in a directory beside the new one.
func (f *follower) replace(source []entry) {
	extra := len(f.log.entries) - common(source, f.log.entries)
	f.synced(func() error {
		if err := errors.Join(f.log.cut(0), f.log.add(source)); err != nil {
			return err
		}
		return f.log.keep(hardState{f.log.state.Timeline, true})
	}, func() {
		if extra > 0 {
			f.become(trace.ReasonCloned, "is a new copy of %s, and has discarded %s", f.told.Source, trace.Entries(extra))
		}
		f.host.Health(f.cause)
		f.ship()
		f.following()
	})
}

// following passes on what the head has got, and asks for more.
func (f *follower) following() {
	f.become(trace.ReasonFollowing, "follows %s by %s", f.told.Source, f.how.By)
	f.caughtUp = true
	f.passOn()
	if f.how.By == lang.ByStream {
		f.pull()
		return
	}
	f.host.After(f.all.streamPause(), f.pull)
}

// passOn sends new entries to the replicas and the other sets that wait for them.
func (i *Instance) passOn() {
	streams, pulls := i.streams, i.pulls
	i.streams, i.pulls = nil, nil
	for _, s := range streams {
		i.feed(s.follow, s.answer)
	}
	for _, p := range pulls {
		i.supply(p.pull, p.answer)
	}
}

// waitingPull is another set that has all entries and waits for more.
type waitingPull struct {
	pull
	answer workload.Reply
}

// supplies reports whether replicas and other sets can copy from the instance.
func (i *Instance) supplies() bool { return i.primary && i.log.state.Member }

// supply answers the head of another set: at once if there are new entries, otherwise when there are some, or after a timeout.
func (i *Instance) supply(p pull, answer workload.Reply) {
	log := i.log.entries
	switch have := common(log, p.entries); {
	case !i.supplies():
		answer(nil, workload.ErrNotPrimary)
	case p.early && !i.told.Follows():
		answer(pulled{log: log[:have]}, nil)
	case len(p.entries) == 0 || have < min(len(log), len(p.entries)): // it needs a full copy
		answer(pulled{log: log}, nil)
	case have < len(log):
		end := min(len(log), have+p.most)
		answer(pulled{log[:end], end - have}, nil)
	default:
		i.hold(&waitingPull{p, answer})
	}
}

func (i *Instance) hold(waits *waitingPull) {
	i.pulls = append(i.pulls, waits)
	log := i.log.entries
	i.host.After(i.all.streamPause(), func() {
		if at := slices.Index(i.pulls, waits); at >= 0 && !i.host.Ended() {
			i.pulls = slices.Delete(i.pulls, at, at+1)
			waits.answer(pulled{log: log}, nil)
		}
	})
}

// sendPiece answers with a piece. It is assumed that the disk that writes it is the slower one.
func (i *Instance) sendPiece(p piece, answer workload.Reply) {
	if !i.supplies() {
		answer(nil, workload.ErrNotPrimary)
		return
	}
	answer(p, nil)
}
