package kafka

import (
	"slices"
	"strings"

	"statefulsim/sim/internal/workload"
	"statefulsim/sim/trace"
)

// leadership is what only the leader of a partition knows (Partition.scala).
type leadership struct {
	start     int // where its epoch begins in the log
	followers map[string]*progress
	change    *isrChange // that the controller has not answered yet
	producers []producer // that wait for the high watermark
	stalled   string     // the in-sync replica that does not fetch
}

type producer struct {
	end    int
	answer workload.Reply
}

// progress is how far a follower is (Replica.scala).
type progress struct {
	end         int  // -1 until it has fetched
	offered     int  // where the leader's log ended at its last fetch
	parked      bool // its fetch waits for records
	watermark   int  // the last that it was told
	lag, silent int  // ticks since it last had everything, and since it last fetched
}

// stallTicks is after how many missed fetches the state of a partition says that writes wait. It does not affect the protocol.
const stallTicks = 4

func (l *leadership) follower(name string) *progress {
	if l.followers[name] == nil {
		l.followers[name] = &progress{end: -1}
	}
	return l.followers[name]
}

func (s *Server) batchFor(r *replica, f *progress) batch {
	f.parked, f.offered, f.watermark = f.end == len(r.log), len(r.log), r.watermark
	return batch{Partition: r.number, LeaderEpoch: s.partition(r).Epoch, From: f.end, Watermark: r.watermark, Records: slices.Clip(r.log[f.end:])}
}

// serveFetch notes how far a follower is, and sends what it lacks.
func (s *Server) serveFetch(from string, m fetch) {
	if s.session.stage == ending || m.BrokerEpoch < s.metadata.Brokers[from].Epoch {
		return
	}
	var answer fetched
	var changes []isrChange
	for _, at := range m.Positions {
		if at.Partition >= len(s.metadata.Partitions) {
			continue
		}
		r := s.replicas[at.Partition]
		if p := s.partition(r); r.leading == nil || p.Epoch != at.LeaderEpoch || !slices.Contains(p.Replicas, from) {
			continue
		}
		news := at.Behind || r.leading.follower(from).watermark < r.watermark
		if b := s.serveReplica(r, from, at); m.Regular && news || len(b.Records) > 0 || b.Diverges != nil {
			answer.Batches = append(answer.Batches, b)
		}
		if s.mayJoin(r, from) {
			r.leading.change = &isrChange{r.number, s.partition(r).Version, union(s.partition(r).ISR, from), from, m.BrokerEpoch}
			changes = append(changes, *r.leading.change)
		}
	}
	if len(answer.Batches) > 0 {
		s.Send(from, answer)
	}
	if len(changes) > 0 {
		s.toController(alterPartition{changes})
	}
}

func (s *Server) serveReplica(r *replica, from string, at position) batch {
	f := r.leading.follower(from)
	if f.silent = 0; r.leading.stalled == from {
		r.leading.stalled, s.parts = "", nil
	}
	b := batch{Partition: r.number, LeaderEpoch: at.LeaderEpoch, From: at.End}
	if end := r.endOf(at.LastEpoch); end.Epoch < at.LastEpoch || end.End < at.End { // KIP-101
		b.Diverges = &end
	}
	if b.Diverges != nil || at.Behind || at.End < f.end {
		s.lagging = true // if this fetch is only late, the next regular one has to put things right
	}
	if b.Diverges != nil || at.Behind {
		f.end, f.parked = -1, false
		return b
	}
	if f.end = at.End; at.End >= f.offered {
		f.lag = 0
	}
	s.advance(r)
	return s.batchFor(r, f)
}

// mayJoin reports whether a follower has earned its place in the in-sync list (isFollowerInSync, isReplicaIsrEligible).
func (s *Server) mayJoin(r *replica, name string) bool {
	l := r.leading
	return l.change == nil && !slices.Contains(s.partition(r).ISR, name) && s.metadata.active(name) && l.follower(name).end >= max(r.watermark, l.start)
}

// advance moves the high watermark to what all in-sync replicas have (maybeIncrementLeaderHW). A replica counts as soon as the leader has asked
// to add it, and until the controller has agreed to drop it.
func (s *Server) advance(r *replica) {
	l, p := r.leading, s.partition(r)
	if l == nil || s.strictMinimum && len(p.ISR) < s.needed(p) {
		return
	}
	ends := []int{s.counted(r)}
	for _, name := range p.Replicas {
		if name != s.ID && (slices.Contains(p.ISR, name) || l.change != nil && l.change.Joins == name || s.keepsUp(l, name)) {
			ends = append(ends, l.follower(name).end)
		}
	}
	if slices.Min(ends) <= r.watermark {
		return
	}
	r.watermark = slices.Min(ends)
	s.markLater()
	for ; len(l.producers) > 0 && l.producers[0].end <= r.watermark; l.producers = l.producers[1:] {
		if len(p.ISR) < s.needed(p) {
			l.producers[0].answer(nil, errTooFewAfter)
		} else {
			l.producers[0].answer(nil, nil)
		}
	}
}

// keepsUp reports whether the high watermark waits for a follower that is about to join, which could otherwise never reach it.
func (s *Server) keepsUp(l *leadership, name string) bool {
	f := l.follower(name)
	return f.end >= 0 && f.lag <= ticks(s.lagTime) && s.metadata.active(name)
}

// markLater answers the fetches that still wait after a tick, so that followers learn the high watermark.
func (s *Server) markLater() {
	if s.marking {
		return
	}
	s.marking = true
	s.After(tick, func() {
		s.marking = false
		var news bundle[batch]
		for _, r := range s.replicas[:len(s.metadata.Partitions)] {
			for _, name := range s.partition(r).Replicas {
				if r.leading != nil && name != s.ID {
					if f := r.leading.follower(name); f.parked && f.watermark < r.watermark {
						news.add(name, s.batchFor(r, f))
					}
				}
			}
		}
		for i, name := range news.to {
			s.Send(name, fetched{news.items[i]})
		}
	})
}

// tickLeader asks the controller to drop the followers that lag (maybeShrinkIsr), and repeats the requests that have no answer.
func (s *Server) tickLeader() {
	var changes []isrChange
	var dropped []string
	shrunk := 0
	for _, r := range s.replicas {
		if r.leading == nil {
			continue
		}
		if p, slow := s.partition(r), s.slowFollowers(r); len(slow) > 0 && r.leading.change == nil {
			r.leading.change = &isrChange{Partition: r.number, Version: p.Version, ISR: without(p.ISR, slow...)}
			dropped, shrunk = union(dropped, slow...), shrunk+1
		}
		if r.leading.change != nil {
			changes, s.lagging = append(changes, *r.leading.change), true
		}
	}
	if shrunk > 0 {
		s.say(trace.Headline, "asks the controller to drop "+strings.Join(dropped, " and ")+" from the in-sync replicas of "+partitions(shrunk))
	}
	if len(changes) > 0 && s.serving() {
		s.toController(alterPartition{changes})
	}
}

// slowFollowers counts a tick, and returns the in-sync replicas that have lagged for too long. A follower of an idle partition does not lag,
// even if it is silent.
func (s *Server) slowFollowers(r *replica) (slow []string) {
	p, stalled := s.partition(r), ""
	for _, name := range p.Replicas {
		if name == s.ID {
			continue
		}
		f, inSync := r.leading.follower(name), slices.Contains(p.ISR, name)
		if f.silent++; f.end != len(r.log) || s.ingest > 0 && f.silent > 1 {
			f.lag++
		}
		if inSync && f.silent > stallTicks {
			stalled = name
		}
		if inSync && f.lag > ticks(s.lagTime) {
			slow = append(slow, name)
		}
		s.lagging = s.lagging || inSync && (f.lag > 1 || f.silent > 2)
	}
	if stalled != r.leading.stalled {
		r.leading.stalled, s.parts = stalled, nil
	}
	return slow
}

// bundle collects items for several receivers, in the order in which those first occur.
type bundle[T any] struct {
	to    []string
	items [][]T
}

func (b *bundle[T]) add(to string, item T) {
	at := slices.Index(b.to, to)
	if at < 0 {
		at, b.to, b.items = len(b.to), append(b.to, to), append(b.items, nil)
	}
	b.items[at] = append(b.items[at], item)
}
