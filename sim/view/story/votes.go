package story

import (
	"cmp"
	"slices"
	"sort"
	"time"

	"statefulsim/controller/identity"
	"statefulsim/scenarios/lang"
	"statefulsim/sim/record"
	"statefulsim/sim/trace"
)

// The kinds of messages that request votes.
const (
	requestVote    = "RequestVote"
	requestPreVote = "RequestPreVote"
)

// voteRequest is a request for a vote, and its outcome.
type voteRequest struct {
	from, to       string
	pre, granted   bool
	term           uint64
	at             time.Duration
	asked          int // the event at which the request arrived or was lost
	lost, answered int // the events at which it was lost, or at which the answer arrived; 0 if that did not happen
	dropped        int // the event by which the candidate had returned to a leader of a lower term; 0 if it never did
	kept           int // the index of the previous request that was not dropped; -1 if there is none
}

// requestLog has the requests of one kind from one peer to another, in order. Requests are also dropped in this order, if at all.
type requestLog []voteRequest

// voteCollector collects the votes from the events, in order.
type voteCollector struct {
	rec      *record.Recording
	follows  map[string][]following
	requests []voteRequest
	names    map[string]string // the pods of peers, by address
}

// voteRequestsOf collects all votes, by the set of the candidate.
func voteRequestsOf(rec *record.Recording) map[string][]requestLog {
	p := voteCollector{rec: rec, follows: followingsOf(rec.Frames), names: map[string]string{}}
	for i := range rec.Events {
		switch e := &rec.Events[i]; e.Kind {
		case trace.KindPeer:
			p.peer(e)
		case trace.KindMessage:
			p.message(e)
		}
	}
	return p.bySet()
}

// peer records the address of a peer.
func (c *voteCollector) peer(e *record.Event) {
	if address, opens := e.Data.(trace.Address); opens {
		c.names[string(address)] = e.Name
	}
}

// message records the fate of a request or its answer.
func (c *voteCollector) message(e *record.Event) {
	m, _ := e.Data.(trace.Message)
	if e.Reason != requestVote && e.Reason != requestPreVote {
		return
	}
	to := cmp.Or(c.names[m.To], m.To)
	switch {
	case e.Verb == trace.VerbDeliver:
		c.ask(e, m.From, to, m.Term)
	case e.Verb == trace.VerbAnswer:
		if b := c.open(e, to, m.From); b != nil {
			b.answered, b.granted = e.Seq, m.Granted
		}
	case m.Answer:
		if b := c.open(e, to, m.From); b != nil {
			b.lost = e.Seq
		}
	case e.Verb == trace.VerbLose:
		c.ask(e, m.From, to, m.Term).lost = e.Seq
	}
}

func (c *voteCollector) ask(e *record.Event, from, to string, term uint64) *voteRequest {
	c.requests = append(c.requests, voteRequest{term: term, from: from, to: to, pre: e.Reason == requestPreVote, at: e.At, asked: e.Seq})
	return &c.requests[len(c.requests)-1]
}

// open returns the latest request of the same kind from one peer to another if it is still unanswered, or nil.
func (c *voteCollector) open(e *record.Event, from, to string) *voteRequest {
	for i := len(c.requests) - 1; i >= 0; i-- {
		b := &c.requests[i]
		if b.from == from && b.to == to && b.pre == (e.Reason == requestPreVote) {
			if b.answered > 0 || b.lost > 0 {
				return nil
			}
			return b
		}
	}
	return nil
}

// bySet groups the votes by the set of the candidate, and within a set by candidate, voter and kind.
func (c *voteCollector) bySet() map[string][]requestLog {
	sets := map[string][]requestLog{}
	for _, b := range c.requests {
		b.dropped, b.kept = c.dropped(&b), -1
		set, _ := identity.OfName(b.from)
		i := slices.IndexFunc(sets[set], func(q requestLog) bool { return q[0].from == b.from && q[0].to == b.to && q[0].pre == b.pre })
		if i < 0 {
			sets[set] = append(sets[set], requestLog{b})
			continue
		}
		q := sets[set][i]
		if last := len(q) - 1; q[last].dropped == 0 {
			b.kept = last
		} else {
			b.kept = q[last].kept
		}
		sets[set][i] = append(q, b)
	}
	return sets
}

// dropped returns the event by which the candidate had returned to a leader of a lower term, which ends its attempt, or 0.
func (c *voteCollector) dropped(b *voteRequest) int {
	all := c.follows[b.from]
	next := sort.Search(len(all), func(i int) bool { return all[i].seq > b.asked })
	if next > 0 && all[next-1].leader && all[next-1].term < b.term {
		return b.asked // the request arrived after the attempt had ended
	}
	for _, f := range all[next:] {
		if f.leader {
			if f.term < b.term {
				return f.seq
			}
			return 0 // a candidate has won
		}
	}
	return 0
}

// following records that a peer started or stopped following a leader.
type following struct {
	seq    int // the last event before the change
	term   uint64
	leader bool // whether there is a leader
}

// followingsOf finds in the frames when each peer had a leader.
func followingsOf(frames []record.Frame) map[string][]following {
	follows := map[string][]following{}
	for i := range frames {
		if i > 0 && frames[i].SamePeers(&frames[i-1]) {
			continue
		}
		for _, p := range frames[i].Members {
			if p.Kind != lang.Raft {
				continue
			}
			now, all := following{frames[i].Seq, p.Term, p.Leader != ""}, follows[p.Pod]
			if n := len(all); n == 0 || all[n-1].leader != now.leader || all[n-1].term != now.term {
				follows[p.Pod] = append(all, now)
			}
		}
	}
	return follows
}

// votes returns the votes of a set's highest term, as of an event, the oldest first. If a peer asked another more than once, only the latest request
// counts. Dropped requests are left out.
func (x *index) votes(set string, seq int) (votes []Vote) {
	var highest uint64
	for _, q := range x.requests[set] {
		b := q.by(seq)
		if b == nil || b.term < highest {
			continue
		}
		if b.term > highest {
			highest, votes = b.term, votes[:0]
		}
		votes = append(votes, b.vote(seq))
	}
	slices.SortFunc(votes, func(a, b Vote) int { return cmp.Or(cmp.Compare(a.At, b.At), cmp.Compare(a.Seq, b.Seq)) })
	return votes
}

// by returns the request that counts as of an event: the latest one that was not dropped, or nil.
func (q requestLog) by(seq int) *voteRequest {
	i := sort.Search(len(q), func(i int) bool { return q[i].asked > seq }) - 1
	if i >= 0 && q[i].dropped > 0 && q[i].dropped <= seq {
		i = q[i].kept
	}
	if i < 0 {
		return nil
	}
	return &q[i]
}

// vote returns what was known about a request as of an event.
func (r *voteRequest) vote(seq int) Vote {
	v := Vote{Term: r.term, From: r.from, To: r.to, Pre: r.pre, At: r.at, Seq: r.asked}
	if r.answered > 0 && r.answered <= seq {
		v.Answered, v.Granted, v.Seq = true, r.granted, r.answered
	}
	if r.lost > 0 && r.lost <= seq {
		v.Lost, v.Seq = true, r.lost
	}
	return v
}

// Ballot is a request for a vote, with its final outcome.
type Ballot = record.Ballot

// Ballots returns all votes of raft peers except pre-votes, in the order of the requests.
func (s *Story) Ballots() (all []Ballot) {
	for _, set := range s.index.requests {
		for _, log := range set {
			for i := range log {
				r := &log[i]
				if r.pre {
					continue
				}
				b := Ballot{From: r.from, To: r.to, Term: r.term, At: r.at, Granted: r.granted}
				if e := s.Event(max(r.answered, r.lost)); e != nil {
					b.Until = e.At
				}
				all = append(all, b)
			}
		}
	}
	slices.SortFunc(all, func(a, b Ballot) int {
		return cmp.Or(cmp.Compare(a.At, b.At), CompareNames(a.From, b.From), CompareNames(a.To, b.To))
	})
	return all
}
