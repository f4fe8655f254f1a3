// Package session is the model of a run that a user changes, for the terminal, sim serve and the browser.
//
// Each command becomes a step of a scenario. So a command can be undone, and a saved session replays exactly. The
// package reads typed lines, keeps the branches, and decides how long a changed run lasts. It draws nothing and
// starts no run: a user interface gives Session.Scenario to a sim.Runner, and shows the recording.
package session

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"statefulsim/scenarios"
	"statefulsim/scenarios/lang"
	"statefulsim/scenarios/lang/fork"
	"statefulsim/sim/record"
)

// Session is a scenario being written: the original, and the commands added since.
type Session struct {
	Base *scenarios.Scenario // the original, with a name for every step
	history

	saved []string // the commands of each saved file, in the format of written
}

// reaction is how long a run goes on at least after a command, so that the answer of the API server is in it.
const reaction = 200 * time.Millisecond

// New starts a session without commands.
func New(base *scenarios.Scenario) *Session {
	s := &Session{Base: fork.Named(base)}
	s.now.end = base.For
	s.branches = []state{s.now}
	return s
}

// NewLive starts a session whose clock runs on from the end of a scenario.
func NewLive(base *scenarios.Scenario) *Session {
	s := New(base)
	s.now.live = true
	return s
}

// Live reports whether the end of the run is the user's present, which moves on with Advance.
// Otherwise the run has a fixed end, and is simulated up to there after each command.
func (s *Session) Live() bool { return s.now.live }

// GoLive lets the clock run on from the end of the run.
func (s *Session) GoLive() {
	next := s.now
	next.at, next.live = next.end, true
	s.change(next)
}

// End returns the length of the run.
func (s *Session) End() time.Duration { return s.now.end }

// Advance moves the end of the run. Unlike Lengthen, it is not a change that Undo takes back by itself.
func (s *Session) Advance(end time.Duration) { s.now.end = end }

// Commands returns the commands in force, in the order of their instants.
func (s *Session) Commands() []fork.Command { return s.now.commands }

// Changed reports whether the run is no longer the one that the scenario's author wrote.
func (s *Session) Changed() bool {
	return s.now.live || len(s.now.commands) > 0 || s.now.end != s.Base.For
}

// Scenario returns the scenario to run now.
func (s *Session) Scenario() *scenarios.Scenario {
	if s.Changed() {
		return s.OpenEnded()
	}
	return new(*s.Base)
}

// OpenEnded returns the scenario as it is once the user has changed it. It takes commands at its end too. The author's
// expectations and sentences were written for another run, so only the invariants judge this one.
func (s *Session) OpenEnded() *scenarios.Scenario {
	now := *s.Base
	now.For, now.Planned = s.now.end, cmp.Or(s.Base.Planned, s.Base.For)
	now.Expect, now.Breaks, now.Recovers = nil, nil, 0
	now.Moments, now.Notes, now.Lesson = nil, nil, nil
	now.Clients = s.clients()
	now.Steps = slices.Clone(s.Base.Steps)
	for _, c := range s.Commands() {
		lang.AddStep(&now, c.Step(now.Steps))
	}
	return &now
}

// Act adds commands that follow each other. If that rewrites what the user has done or lived through, it starts a new
// branch. It returns how many later commands stay behind in the old one.
func (s *Session) Act(commands ...fork.Command) (left int) {
	next := s.now
	next.at = commands[0].At
	isLater := func(c fork.Command) bool { return c.At > next.at }
	next.commands = slices.DeleteFunc(slices.Clone(next.commands), isLater)
	left = len(s.now.commands) - len(next.commands)
	for _, c := range commands {
		c.Line = s.Base.Secrets.Kubectl(c.Line) // it is shown and saved as it was typed
		next.commands = append(next.commands, c)
	}
	if left > 0 || next.live && next.at <= next.end {
		next.branch = len(s.branches)
	}
	if next.live || next.at >= next.end {
		next.end = next.at + reaction
	}
	s.change(next)
	return left
}

// Refusal says why the cluster refused the last line in a run of the session, or returns "" if it has not.
func (s *Session) Refusal(rec *record.Recording) string {
	commands, refusal := s.Commands(), ""
	for i := len(commands) - 1; i >= 0; i-- {
		if step := len(s.Base.Steps) + i; step < len(rec.Steps) {
			refusal = cmp.Or(rec.Steps[step].Failed, refusal)
		}
		if !commands[i].Follows {
			break
		}
	}
	return refusal
}

// Longest is the length to which a user can extend a run.
const Longest = 366 * 24 * time.Hour

// Lengthen extends the run, with the same commands.
func (s *Session) Lengthen(by time.Duration) error {
	if by > Longest-s.now.end {
		return errors.New("a run lasts at most a year")
	}
	next := s.now
	next.at, next.end = next.end, next.end+by
	s.change(next)
	return nil
}

// Further returns by how much to extend the run if the user does not say: a minute while the clock runs, and otherwise
// about a quarter of its length, rounded down to a familiar step.
func (s *Session) Further() time.Duration {
	for _, minutes := range []time.Duration{24 * 60, 12 * 60, 6 * 60, 2 * 60, 60, 30, 20, 10, 5, 2} {
		if by := minutes * time.Minute; by <= s.now.end/4 && !s.now.live {
			return by
		}
	}
	return time.Minute
}

// Before returns the session without its last change to the commands, but with the current length of the run.
// It returns nil if there are no commands.
func (s *Session) Before() *Session {
	if len(s.Commands()) == 0 {
		return nil
	}
	earlier := s.Clone()
	for undone := true; undone && written(earlier.Commands()) == written(s.Commands()); {
		_, undone = earlier.Undo()
	}
	earlier.now.end = s.now.end
	return earlier
}

// Clone returns a session that can be changed without changing this one.
func (s *Session) Clone() *Session {
	clone := *s
	clone.history = s.history.clone()
	return &clone
}

// Key distinguishes the states of a session that give different runs.
func (s *Session) Key() string { return s.now.end.String() + "\n" + written(s.Commands()) }

// written returns commands as text.
func written(commands []fork.Command) string {
	var b strings.Builder
	for _, d := range commands {
		fmt.Fprintln(&b, d.At, d.Text())
	}
	return b.String()
}
