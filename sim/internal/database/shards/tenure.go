package shards

import (
	"slices"
	"time"

	"statefulsim/sim/internal/workload"
)

// tenure is the time for which one process owns a shard in one epoch. It begins by sending the replicas all that it has, since they may
// differ in the writes that nobody has acknowledged.
type tenure struct {
	shard
	v     *server
	began time.Duration

	log     []row
	last    map[string]int // how long the log was after the last row of each key
	durable int            // how much of the log is on its own disk
	has     map[holder]int // … and on that of each other copy
	sent    map[holder]int
	waiting []waiter
	asked   int    // the length of the log at the last tick
	late    string // a replica that has not confirmed that much
	handover
}

// waiter is a request that is answered when all copies have so much of the log.
type waiter struct {
	request
	count  int
	result any
}

func (v *server) begin(s shard) *tenure {
	t := &tenure{shard: s, v: v, began: v.Host.Now(), last: map[string]int{}, has: map[holder]int{}, sent: map[holder]int{}}
	for _, key := range v.rows.keys(func(key string) bool { return v.number(key) >= s.From && v.number(key) <= s.To }) {
		t.log = append(t.log, v.rows.byKey[key]...)
		t.last[key] = len(t.log)
	}
	if len(t.log) > 0 {
		t.sync()
	}
	return t
}

func (t *tenure) sync() {
	count := len(t.log)
	t.v.rows.log.Sync(func() {
		t.durable = max(t.durable, count)
		t.advance()
	})
}

// take serves a request. A read also waits until its value is on all copies, or a failover could take it back.
func (t *tenure) take(r request) {
	key, v := keyOf(r.body), t.v
	var result any = workload.Value{}
	if w, is := r.body.(workload.Write); is {
		v.stamp = max(v.stamp+1, v.Host.Now())
		t.log = append(t.log, row{Key: key, Value: w.Value, Epoch: t.Epoch, At: v.stamp})
		t.last[key], result = len(t.log), nil
		v.rows.add(t.log[len(t.log)-1])
		t.sync()
	} else if at := t.last[key]; at > 0 {
		result = workload.Value{Value: t.log[at-1].Value, Found: true}
	}
	t.waiting = append(t.waiting, waiter{r, t.last[key], result})
	t.advance()
}

// advance sends what is new, and answers what is safe.
func (t *tenure) advance() {
	if t.over {
		return
	}
	for _, h := range t.followers() {
		if _, follows := t.has[h]; t.sent[h] < len(t.log) && (follows || slices.Contains(t.Replicas, h)) {
			t.send(h)
		}
	}
	safe := t.durable
	for _, h := range t.awaited() {
		safe = min(safe, t.has[h])
	}
	t.waiting = slices.DeleteFunc(t.waiting, func(w waiter) bool {
		if w.count <= safe {
			w.answer(w.result, nil)
		}
		return w.count <= safe
	})
	t.proceed()
}

// awaited returns the replicas that must have a write.
func (t *tenure) awaited() []holder {
	if t.v.options.Shards.Async {
		return nil
	}
	return t.Replicas
}

func (t *tenure) send(to holder) {
	t.sent[to] = len(t.log)
	t.v.Send(to.Pod, changes{received{t.From, t.began, to, len(t.log)}, t.v.atlas, slices.Clip(t.log[t.has[to]:])})
}

// tick repeats what may have been lost.
func (t *tenure) tick() {
	late := ""
	for _, h := range t.followers() {
		has, follows := t.has[h]
		if has < t.asked || !follows && h == t.Move.To {
			t.send(h)
		}
		if has < t.asked && slices.Contains(t.awaited(), h) {
			late = h.Pod
		}
	}
	if late != t.late {
		t.late, t.v.shown.stale = late, true
	}
	t.remind()
	t.asked = len(t.log)
}

// end passes on the requests of a shard that has moved or was split. Its held requests get the answer "moved": step 6 of a move.
func (t *tenure) end() {
	t.over = true
	for _, w := range t.waiting {
		_, writes := w.body.(workload.Write)
		switch heir := t.v.tenureOf(t.v.number(keyOf(w.body))); {
		case !writes:
			t.v.serve(w.request)
		case heir != nil && heir.Epoch == t.Epoch+1:
			heir.waiting = append(heir.waiting, waiter{w.request, len(heir.log), nil})
		default:
			w.answer(nil, workload.ErrMaybe)
		}
	}
	t.release()
}
