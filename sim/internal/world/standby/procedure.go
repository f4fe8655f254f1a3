package standby

import (
	"errors"
	"fmt"
	"time"

	"statefulsim/controller/words"
	"statefulsim/scenarios"
	"statefulsim/sim/internal/cluster"
	"statefulsim/sim/internal/world/steps"
)

// A task is a part of what a person or an operator does to the sets of a database. It returns nil when it is done, a
// notYet while it has to wait, and any other error if it cannot be done.
type task func() error

// notYet says what a task waits for.
type notYet string

func (n notYet) Error() string { return string(n) }

// lookAgain is how often a task that waits looks at the status of the sets.
const lookAgain = 100 * time.Millisecond

// procedure does one task after the other.
type procedure struct {
	in      *cluster.Cluster
	errand  *steps.Errand
	tasks   []task
	timeout time.Duration
	due     time.Duration                 // 0: it is too late to give up
	undo    func(why error) (rest []task) // what to do instead when the time has run out; may be nil
}

// Begin begins an action on a set that follows another, or that another follows.
func (c *Sets) Begin(action scenarios.Action, step string) (err error) {
	p := &procedure{in: c.cluster}
	plan := func(set string, timeout time.Duration, tasks func(*side) ([]task, error)) {
		s := c.followed[c.cluster.Scenario.Runs.Find(set)]
		if p.timeout = timeout; s == nil {
			err = fmt.Errorf("%s follows no set, and none follows it: set follows under runs for the set "+
				"that begins as a copy", set)
			return
		}
		p.tasks, err = tasks(s)
	}
	switch a := action.(type) {
	case scenarios.Demote:
		plan(a.Set, a.Timeout, func(s *side) ([]task, error) { return s.demote(a) })
	case scenarios.Promote:
		plan(a.Set, a.Timeout, func(s *side) ([]task, error) { return s.promote(a) })
	case scenarios.Follow:
		plan(a.Set, a.Timeout, func(s *side) ([]task, error) { return s.follow(a) })
	case scenarios.CutOver:
		plan(a.Set, a.Timeout, func(s *side) ([]task, error) { return s.cutOver(a, p) })
	}
	if err == nil {
		p.errand, p.due = c.all.schedule.BeginErrand(step), c.cluster.Now()+max(p.timeout, 1)
		c.cluster.After(1, p.proceed)
	}
	return err
}

func (p *procedure) proceed() {
	for !p.errand.Over() && len(p.tasks) > 0 {
		err := p.tasks[0]()
		_, waits := errors.AsType[notYet](err)
		switch late := p.due > 0 && p.in.Now() >= p.due; {
		case err == nil:
			p.tasks = p.tasks[1:]
		case !waits:
			p.errand.Fail(err)
		case !late:
			p.in.After(lookAgain, p.proceed)
			return
		case p.undo != nil:
			p.tasks, p.due = p.undo(err), 0
		default:
			p.errand.Fail(fmt.Errorf("after %s, %w", words.Span(p.timeout), err))
		}
	}
	p.errand.Done()
}
