package elastic

import (
	"errors"
	"slices"
	"time"
)

// errandID identifies a request of a process.
type errandID struct {
	Node   string
	Life   time.Duration
	Serial int
}

func (s *Server) nextID() errandID {
	s.serial++
	return errandID{s.ID, s.Began, s.serial}
}

// errand is a request to another node that is sent until it is answered.
type errand struct {
	id    errandID
	send  func() error // an error ends it
	done  func(error)
	ticks int // without a master
}

// change is what a command does to the cluster state, on the master.
type change func(master *Server, st *state) error

type (
	masterRequest struct {
		ID     errandID
		change change
	}
	outcome struct {
		ID  errandID
		Err error
	}
)

var errNoMaster = errors.New("master_not_discovered_exception")

func (s *Server) run(send func(errandID) error, done func(error)) {
	e := &errand{id: s.nextID(), done: done}
	e.send = func() error { return send(e.id) }
	s.errands = append(s.errands, e)
	s.sendErrand(e)
}

func (s *Server) sendErrand(e *errand) {
	if err := e.send(); err != nil {
		outcome{e.id, err}.reach(s, s.ID)
	}
}

func (s *Server) sendErrands() {
	for _, e := range slices.Clone(s.errands) {
		s.sendErrand(e)
	}
}

func (s *Server) tickErrands() {
	for _, e := range slices.Clone(s.errands) {
		if s.master != "" {
			s.sendErrand(e)
		} else if e.ticks++; e.ticks > masterPatience {
			outcome{e.id, errNoMaster}.reach(s, s.ID)
		}
	}
}

func (m outcome) reach(s *Server, _ string) {
	if at := slices.IndexFunc(s.errands, func(e *errand) bool { return e.id == m.ID }); at >= 0 {
		e := s.errands[at]
		s.errands = slices.Delete(s.errands, at, at+1)
		e.done(m.Err)
	}
}

// order has the master change the state.
func (s *Server) order(c change, done func(error)) {
	s.run(func(id errandID) error { s.post(s.master, masterRequest{id, c}); return nil }, done)
}

func (m masterRequest) reach(s *Server, from string) {
	if s.reign != nil {
		s.once(s.reign.orders, m.ID, from, func(done func(error)) {
			s.submit(func(st *state) error { return m.change(s, st) }, done)
		})
	}
}

// once carries out an errand, however often it arrives.
func (s *Server) once(seen map[errandID]*outcome, id errandID, from string, do func(done func(error))) {
	if result, known := seen[id]; result != nil {
		s.post(from, *result)
	} else if !known {
		seen[id] = nil
		do(func(err error) {
			seen[id] = &outcome{id, err}
			s.post(from, *seen[id])
		})
	}
}

// wait is something that waits for a state or a master.
type wait struct {
	holds func() bool
	then  func()
}

func (s *Server) await(holds func() bool, then func()) {
	s.waits = append(s.waits, &wait{holds, then})
	s.endWaits()
}

func (s *Server) endWaits() {
	waits := s.waits
	s.waits = nil
	for _, w := range waits {
		if w.holds() {
			w.then()
		} else {
			s.waits = append(s.waits, w)
		}
	}
}

// awaitWithin calls done when something holds, or with an error after the timeout.
func (s *Server) awaitWithin(timeout time.Duration, holds func() bool, late func() error, done func(error)) {
	over := false
	timer := s.After(timeout, func() {
		if !over {
			over = true
			done(late())
		}
	})
	s.await(func() bool { return over || holds() }, func() {
		if timer.Cancel(); !over {
			over = true
			done(nil)
		}
	})
}
