package ring

import (
	"errors"
	"fmt"
	"slices"
	"time"

	"statefulsim/sim/internal/workload"
)

// speculateAfter is when a coordinator asks further owners for a row. It stands for speculative_retry, the 99th percentile of its reads.
const speculateAfter = 50 * time.Millisecond

const errWriteTimeout = workload.Doubt("write timeout: too few replicas acknowledged")

var errReadTimeout = errors.New("read timeout: too few replicas answered")

// Handle coordinates a request (apache/cassandra: service/StorageProxy.java).
func (r *Ring) Handle(request any, answer workload.Reply) {
	if r.phase != serving || r.self().Status == left || r.self().Status == "" {
		answer(nil, workload.ErrRefused) // the port for clients is closed
		return
	}
	switch q := request.(type) {
	case workload.Write:
		r.write(cell{write: write{q.Key, q.Value}, At: r.Host.Now()}, r.demand(q.Level, true), answer)
	case workload.Read:
		r.read(q.Key, r.demand(q.Level, false), answer)
	}
}

// demand returns how many members must answer a client, and remembers the most for the member's state.
func (r *Ring) demand(level string, writes bool) int {
	needs := r.needs(level, writes)
	if needs > r.strictest {
		r.strictest = needs
		r.parts = r.lacking()
	}
	return needs
}

func unavailable(needs, alive int) error {
	return fmt.Errorf("unavailable: too few replicas are alive (%d required, %d alive)", needs, alive)
}

// write sends a cell to all its owners. Those that are about to own it get it too, and each of them raises the number of answers needed.
func (r *Ring) write(c cell, needs int, answer workload.Reply) {
	owners := r.owners(r.now, hash(c.Key))
	pending := r.alive(without(r.owners(r.next, hash(c.Key)), owners))
	owners, needs = append(owners, pending...), needs+len(pending)
	live, least := r.alive(owners), needs
	if r.anywhere {
		live, least = live[:min(len(live), r.copies)], r.copies
	}
	if len(live) < least {
		answer(nil, unavailable(least, len(live)))
		return
	}
	for _, id := range without(owners, live) {
		r.hint(id, c)
	}
	each(live, func(id string, done func(bool)) {
		r.put(id, c, func(ok bool) {
			if !ok {
				r.hint(id, c)
			} else if needs--; needs == 0 && !r.erasure {
				answer(nil, nil)
			}
			done(ok)
		})
	}, func(string) {
		if needs > 0 {
			answer(nil, errWriteTimeout)
		} else if r.erasure {
			answer(nil, nil)
		}
	})
}

// put has an owner store a client's write. MinIO waits for each drive that it takes to be online, and not only for a quorum (minio/minio:
// cmd/erasure-object.go, renameData).
func (r *Ring) put(id string, c cell, done func(ok bool)) {
	try := func(tried func(bool)) { r.store(id, []cell{c}, false, tried) }
	if r.erasure {
		r.persist(id, try, done)
	} else {
		try(done)
	}
}

// read asks as many owners as it needs, itself first, and the others if one of those is slow.
func (r *Ring) read(key string, needs int, answer workload.Reply) {
	live := r.alive(r.owners(r.now, hash(key)))
	if len(live) < needs {
		answer(nil, unavailable(needs, len(live)))
		return
	}
	if at := slices.Index(live, r.HostID); at > 0 {
		live[0], live[at] = live[at], live[0]
	}
	var answers []version
	open := len(live)
	ask := func(ids []string) {
		for _, id := range ids {
			r.fetch(id, key, func(cells []cell, ok bool) {
				if ok {
					answers = append(answers, version{id, cells})
				}
				if open--; ok && len(answers) == needs {
					r.reconcile(answers, answer)
				} else if open == 0 && len(answers) < needs {
					answer(nil, errReadTimeout)
				}
			})
		}
	}
	if ask(live[:needs]); len(answers) < needs && len(live) > needs {
		r.After(speculateAfter, func() {
			if len(answers) < needs {
				ask(live[needs:])
			}
		})
	}
}

// version is what a member has of a row: one cell or none.
type version struct {
	of    string
	cells []cell
}

// reconcile answers with the newest version, after the members that answered with another one have stored it (apache/cassandra:
// service/reads/repair/BlockingReadRepair.java).
func (r *Ring) reconcile(answers []version, answer workload.Reply) {
	newest := slices.MaxFunc(answers, func(a, b version) int { return slices.CompareFunc(a.cells, b.cells, older) }).cells
	if r.Bug == bugFirstAnswer {
		newest = answers[0].cells
	}
	var stale []string
	for _, v := range answers {
		if slices.CompareFunc(v.cells, newest, older) < 0 && !r.anywhere {
			stale = append(stale, v.of)
		}
	}
	each(stale, func(id string, done func(bool)) { r.store(id, newest, false, done) }, func(failed string) {
		switch {
		case failed != "":
			answer(nil, errReadTimeout)
		case len(newest) == 0 || workload.Deletes(newest[0].Value):
			answer(workload.Value{}, nil)
		default:
			answer(workload.Value{Value: newest[0].Value, Found: true}, nil)
		}
	})
}
