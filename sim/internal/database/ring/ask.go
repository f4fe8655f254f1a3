package ring

import (
	"maps"
	"slices"
	"time"
)

// ticket identifies a question to a member. A process with another host ID in the same pod ignores it.
type ticket struct {
	To     string
	Began  time.Duration // of the process that asks
	Number int
}

type (
	// mutation asks a member to store cells.
	mutation struct {
		ticket
		Cells    []cell
		Streamed bool
	}
	// read asks for the cell of a key or, without a key, for all cells.
	read struct {
		ticket
		Key string
	}
	response struct {
		ticket
		Cells []cell
	}
)

// expect returns the ticket for a question. done is called once: with the answer, or after the timeout.
func (r *Ring) expect(id string, timeout time.Duration, done func(cells []cell, ok bool)) ticket {
	r.tickets++
	t := ticket{id, r.Began, r.tickets}
	expiry := r.After(timeout, func() { r.resolve(t, nil, false) })
	r.waiting[t] = func(cells []cell, ok bool) {
		expiry.Cancel()
		done(cells, ok)
	}
	return t
}

func (r *Ring) resolve(t ticket, cells []cell, ok bool) {
	if done := r.waiting[t]; done != nil {
		delete(r.waiting, t)
		done(cells, ok)
	}
}

// abandon fails the questions that a member has not answered.
func (r *Ring) abandon(id string) {
	for _, t := range slices.SortedFunc(maps.Keys(r.waiting), func(a, b ticket) int { return a.Number - b.Number }) {
		if t.To == id {
			r.resolve(t, nil, false)
		}
	}
}

// store has a member, which may be this one, store cells.
func (r *Ring) store(id string, cells []cell, streamed bool, done func(ok bool)) {
	timeout := r.writeTimeout
	if streamed {
		timeout = streamTimeout
	}
	t := r.expect(id, timeout, func(_ []cell, ok bool) { done(ok) })
	if id == r.HostID {
		r.apply(cells, streamed, func() { r.resolve(t, nil, true) })
		return
	}
	r.Send(r.entry(id).Pod, mutation{t, cells, streamed})
}

// fetch asks a member, which may be this one, for cells.
func (r *Ring) fetch(id, key string, done func(cells []cell, ok bool)) {
	if id == r.HostID {
		done(r.cellsOf(key), true)
		return
	}
	r.Send(r.entry(id).Pod, read{r.expect(id, r.readTimeout, done), key})
}

// each does something with all of some members at once. Then it calls done with the first for which that failed, or with "".
func each(ids []string, do func(id string, done func(ok bool)), done func(failed string)) {
	open, failed := len(ids), ""
	if open == 0 {
		done("")
	}
	for _, id := range ids {
		do(id, func(ok bool) {
			if !ok && failed == "" {
				failed = id
			}
			if open--; open == 0 {
				done(failed)
			}
		})
	}
}
