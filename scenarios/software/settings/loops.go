package settings

import (
	"maps"
	"slices"

	"mvdan.cc/sh/v3/expand"
	"mvdan.cc/sh/v3/syntax"

	"statefulsim/scenarios/software/shell"
)

const (
	// mostTurns is how often a loop is followed. Scripts count members in loops, and attempts: those are all alike.
	mostTurns = 32
	// mostAttempts is how far a trial counts exactly.
	mostAttempts = 64
)

// loop follows a body while next returns true. open means that a condition ends the loop, and not the end of a list.
func (s *session) loop(body []*syntax.Stmt, open bool, next func() bool) {
	turn := func() (again bool) {
		holds := next()
		if holds {
			s.statements(body)
		}
		return s.NextTurn() && holds
	}
	s.Loops++
	switch {
	case s.trial == nil || s.trial.Skims:
		s.skim(turn, open)
	case open:
		s.persist(turn)
	default:
		for turn() {
		}
	}
	s.Loops--
	if s.Leaves == shell.Stays {
		s.ended(0)
	}
}

// skim assumes that what a loop waits for arrives. A turn that sleeps is the last, and so is a turn of an open loop
// that meets an undecided condition: the next would do the same.
func (s *session) skim(turn func() bool, open bool) {
	for range mostTurns {
		asked, naps := s.choices.asked, s.naps
		if !turn() || s.naps > naps || open && s.choices.asked > asked {
			return
		}
	}
}

// persist follows an open loop until it ends, or until a turn changes nothing. Variables that keep changing become
// Hidden, so that there is one way in which a counter runs out, and one in which it does not.
func (s *session) persist(turn func() bool) {
	first := len(s.way.Commands)
	for n := 1; ; n++ {
		vars, unconsumed := maps.Clone(s.vars), len(s.in)+len(s.args)
		asked, naps, replied := s.choices.asked, s.naps, s.replied
		if !turn() {
			return
		}
		changed := s.changedSince(vars)
		refused, undecided := s.replied > replied, s.choices.asked > asked
		repeats := changed == nil && unconsumed == len(s.in)+len(s.args) || n > 2*mostAttempts
		switch polls := !refused && undecided && s.naps > naps; {
		case repeats && refused:
			s.stall()
			return
		case repeats:
			s.way.Abridged, s.way.Spins = true, s.way.Spins || undecided
			for i := range s.way.Commands[first:] {
				s.way.Commands[first+i].Endless = true
			}
			return
		case n >= mostAttempts, polls && n >= mostTurns/4:
			s.way.Abridged = true
			for _, name := range changed {
				s.assign(name, Hidden)
			}
		}
	}
}

func (s *session) changedSince(before map[string]expand.Variable) (names []string) {
	s.work.SpendEach(len(s.vars), shell.Element)
	for name, now := range s.vars {
		if was := before[name]; was.Str != now.Str || !slices.Equal(was.List, now.List) {
			names = append(names, name)
		}
	}
	return names
}

// stall ends a way that never gets further. Only timeout, or a shell that does not wait for it, goes on.
func (s *session) stall() { s.way.Stalled, s.Leaves = true, shell.Exits }

func (s *session) each(c *syntax.ForClause) {
	switch loop := c.Loop.(type) {
	case *syntax.WordIter:
		values := s.valuesOf(loop)
		s.loop(c.Do, false, func() bool {
			if len(values) == 0 {
				return false
			}
			s.assign(loop.Name.Value, values[0])
			values = values[1:]
			return true
		})
	case *syntax.CStyleLoop:
		step := loop.Init
		s.loop(c.Do, true, func() bool {
			s.calculate(step)
			step = loop.Post
			return loop.Cond == nil || s.calculate(loop.Cond)
		})
	}
}

func (s *session) valuesOf(loop *syntax.WordIter) []string {
	values := s.args[1:]
	if loop.InPos.IsValid() {
		values = s.globbed(s.fields(loop.Items...))
	}
	switch {
	case s.trial == nil || s.trial.Skims:
	case len(values) > mostAttempts: // scripts often give up in the last turn
		s.way.Abridged = true
		return append(values[:mostTurns:mostTurns], values[len(values)-1])
	case slices.Equal(values, []string{Hidden}): // it may be several words
		s.way.Abridged = true
		return []string{Hidden, Hidden}
	}
	return values
}
