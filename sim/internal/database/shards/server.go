package shards

import (
	"errors"
	"slices"
	"time"

	"statefulsim/sim/internal/database/partitions/layout"
	"statefulsim/sim/internal/workload"
	"statefulsim/sim/trace"
)

var (
	errNoMap      = errors.New("it has no map of the shards yet")
	errNoLease    = errors.New("it has no lease")
	errOverloaded = errors.New("the owner of the key is overloaded")
)

// server keeps copies of shards, and serves those that it owns.
type server struct {
	*Member
	rows    *rows
	tenures []*tenure // by first key
	fetcher layout.Fetcher
	fetched map[[2]int]bool // by first key and move, the shards that it has begun to copy: whether that is done

	stamp      time.Duration // of its last write
	busy, shed time.Duration // until when it has work, and when it last refused a request for that
}

// request is a read or a write of a client.
type request struct {
	body   any
	answer workload.Reply
}

func keyOf(request any) string {
	if w, is := request.(workload.Write); is {
		return w.Key
	}
	return request.(workload.Read).Key
}

// redirect is the answer "moved", or why there is nobody to name.
func (m *Member) redirect(key string) error {
	switch s := m.shardOf(m.atlas, key); {
	case s == nil:
		return errNoMap
	case m.is(s.Owner):
		return errNoLease
	case !m.atlas.alive(s.Owner):
		return errors.New("the owner of " + m.name(s) + " is down")
	default:
		return workload.Elsewhere{IP: m.atlas.session(s.Owner.Pod).IP}
	}
}

// tenureOf returns its tenure of the shard with a key, or nil.
func (v *server) tenureOf(key int) *tenure {
	at, _ := slices.BinarySearchFunc(v.tenures, key, func(t *tenure, key int) int { return t.To - key })
	if at == len(v.tenures) || v.tenures[at].From > key {
		return nil
	}
	return v.tenures[at]
}

// handle queues a request for one of its shards behind the others. A redirect costs nothing.
func (v *server) handle(body any, answer workload.Reply) {
	t, capacity, now := v.tenureOf(v.number(keyOf(body))), v.options.Shards.Capacity, v.Host.Now()
	switch {
	case t == nil || capacity == 0:
		v.serve(request{body, answer})
	case v.busy-now > longest:
		if v.shed == 0 || now-v.shed > 10*time.Second {
			v.Tell(trace.Headline, trace.VerbLog, "", "refuses requests for "+v.name(&t.shard)+": it gets more than "+trace.Number(uint64(capacity))+" per second")
		}
		v.shed = now
		answer(nil, errOverloaded)
	default:
		v.busy = max(v.busy, now) + time.Second/time.Duration(capacity)
		v.After(v.busy-now, func() { v.serve(request{body, answer}) })
	}
}

func (v *server) serve(r request) {
	key := keyOf(r.body)
	switch t := v.tenureOf(v.number(key)); {
	case t == nil || !v.leased():
		r.answer(nil, v.redirect(key))
	case t.sealed():
		t.held = append(t.held, r)
	default:
		t.take(r)
	}
}

// arrange makes its tenures and its disk agree with a new map.
func (v *server) arrange() {
	old := v.tenures
	var now []*tenure
	var gained []string
	for _, s := range v.atlas.Shards {
		if !v.is(s.Owner) {
			continue
		}
		t := v.tenureOf(s.From)
		if t == nil || t.Epoch != s.Epoch {
			t, gained = v.begin(s), append(gained, v.name(&s))
		}
		t.update(s)
		now = append(now, t)
	}
	v.tenures = now
	v.announce("now owns ", gained)
	for _, t := range old {
		if !slices.Contains(now, t) {
			t.end()
		}
	}
	for _, t := range now {
		t.advance()
	}
	v.dropForeign()
}

// dropForeign deletes the shards that the map gives to others: step 7 of a move.
func (v *server) dropForeign() {
	var drops []row
	var names []string
	for _, key := range v.rows.keys(func(key string) bool {
		s := v.shardOf(v.atlas, key)
		return s != nil && !v.is(s.Owner) && !slices.ContainsFunc(s.followers(), v.is)
	}) {
		if drops = append(drops, row{Key: key, Dropped: true}); !slices.Contains(names, v.PartOf(key)) {
			names = append(names, v.PartOf(key))
		}
	}
	v.rows.add(drops...)
	v.announce("deletes its copy of ", names)
}

// announce tells one event for any number of shards.
func (v *server) announce(prefix string, shards []string) {
	if len(shards) == 1 {
		v.Tell(trace.Headline, trace.VerbLog, "", prefix+shards[0])
	} else if len(shards) > 1 {
		v.Tell(trace.Headline, trace.VerbLog, "", prefix+trace.Number(uint64(len(shards)))+" shards")
	}
}

func (v *server) tick() {
	for _, t := range v.tenures {
		t.tick()
	}
}

func (v *server) receive(from string, message any) {
	switch m := message.(type) {
	case changes:
		v.follow(from, m)
	case received:
		if t := v.tenureOf(m.from); t != nil && t.From == m.from && t.began == m.tenure {
			t.has[m.by] = max(t.has[m.by], m.count)
			t.advance()
		}
	case seal:
		if t := v.tenureOf(m.from); t != nil && t.Move.ID == m.move {
			t.seal()
		}
	}
}

// follow takes an owner's writes, unless they are of an earlier epoch. That fences an owner which has not heard of its successor.
func (v *server) follow(owner string, m changes) {
	v.adopt(m.atlas)
	s := v.atlas.find(m.from)
	if !v.joined() || s == nil || s.Epoch != m.atlas.find(m.from).Epoch || !v.is(m.by) || !slices.Contains(s.followers(), m.by) {
		return
	}
	if slices.Contains(s.Replicas, m.by) || v.copied(s) {
		v.rows.add(m.rows...)
		v.rows.log.Sync(func() { v.Send(owner, m.received) })
	}
}
