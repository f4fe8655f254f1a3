package explore

import (
	"context"
	"math/bits"
	"slices"
	"time"

	"statefulsim/scenarios"
	"statefulsim/sim"
	"statefulsim/sim/alerts"
	"statefulsim/sim/invariants"
	"statefulsim/sim/rehearse"
	"statefulsim/sim/trace"
)

// Strikes runs a drill repeatedly, each time with the disaster at another moment of the run.
type Strikes struct {
	base    *scenarios.Scenario
	seed    uint64
	moments []moment
}

// moment is a time at which the disaster can strike.
type moment struct {
	at   time.Duration
	when string // "after sidecar: create VolumeSnapshot mysql"
}

// Strike is the result of a drill whose disaster struck at some moment.
type Strike struct {
	At     rehearse.Seconds `json:"atSeconds"`
	When   string           `json:"when"` // the event next to it
	Report *rehearse.Report `json:"report"`
}

// apart is how much later than the event before it an event must be, so that the moment before it counts on its own: much can change while
// nothing happens, since writes go on and copies get older.
const apart = time.Second

// calm is the longest time without a disaster. What happens during the recovery depends on when it begins, even if nothing happens then.
const calm = 10 * time.Minute

// NewStrikes runs the scenario once without its disaster, and prepares a drill right after each event with at least this level, and right
// before each that follows a pause. In long pauses, the disaster also strikes every ten minutes. Events before the first request of a client that succeeds do not count.
func NewStrikes(ctx context.Context, base *scenarios.Scenario, seed uint64, level sim.Level) (*Strikes, error) {
	rec, err := sim.Run(ctx, quiet(base), sim.Options{Seed: seed})
	if err == nil && rec.Interrupted {
		err = ctx.Err()
	}
	if err != nil {
		return nil, err
	}
	s := &Strikes{base: base, seed: seed}
	first := rec.Virtual
	if at := slices.IndexFunc(rec.Requests, func(q sim.Request) bool { return q.Outcome == invariants.Acknowledged }); at >= 0 {
		first = rec.Requests[at].Until
	}
	last := first
	for i := range rec.Events {
		e := &rec.Events[i]
		if e.Level > level || e.At <= last || e.Kind == trace.KindTerminal {
			continue
		}
		if e.At-last > apart {
			s.pause(last, e.At)
			s.moments = append(s.moments, moment{e.At - 1, "before " + described(e)})
		}
		s.moments = append(s.moments, moment{e.At + 1, "after " + described(e)})
		last = e.At + 1
	}
	if rec.Virtual-last > apart {
		s.pause(last, rec.Virtual)
		s.moments = append(s.moments, moment{rec.Virtual - 1, "at the end of the run"})
	}
	return s, nil
}

// pause adds moments within a long time without events.
func (s *Strikes) pause(from, until time.Duration) {
	for at := from + calm; at < until-apart; at += calm {
		s.moments = append(s.moments, moment{at, "while nothing happens"})
	}
}

func described(e *sim.Event) string {
	text := e.Actor + ": " + e.Verb + " " + e.Kind + " " + e.Name
	if e.Reason != "" {
		text += ", " + e.Reason
	}
	return text
}

// Len returns the number of moments.
func (s *Strikes) Len() int { return len(s.moments) }

// Order returns the moments so that any number of them from the beginning is spread over the whole run.
func (s *Strikes) Order() []uint64 {
	width := bits.Len(uint(len(s.moments)))
	var order []uint64
	for i := range uint64(1) << width {
		if at := bits.Reverse64(i) >> (64 - width); width > 0 && at < uint64(len(s.moments)) {
			order = append(order, at)
		}
	}
	return order
}

// Strike runs the drill with the disaster at the i-th moment.
func (s *Strikes) Strike(ctx context.Context, i int) (Strike, error) {
	m := s.moments[i]
	rec, err := alerts.Run(ctx, s.Scenario(m.at), sim.Options{Seed: s.seed})
	if err == nil && rec.Interrupted {
		err = ctx.Err()
	}
	if err != nil {
		return Strike{}, err
	}
	return Strike{At: rehearse.Seconds(m.at), When: m.when, Report: rehearse.Judge(rec)}, nil
}

// Scenario returns the drill with the disaster at this time. People have as long for the recovery as in the original.
func (s *Strikes) Scenario(at time.Duration) *scenarios.Scenario {
	c := *s.base
	c.Steps, c.Expect, c.Breaks, c.Recovers = slices.Clone(c.Steps), nil, nil, 0
	mine := stepsOfDrill(s.base)
	first := firstBegin(s.base, mine)
	for i := range c.Steps {
		step := &c.Steps[i]
		if !mine[step.Name] {
			step.Optional = true // the disaster may have removed its target
			continue
		}
		if begins(step, mine) {
			step.At, step.After, step.When, step.Follows = at+step.At+step.After-first, 0, nil, nil
		}
	}
	c.For = at + s.base.For - first
	return &c
}

// stepsOfDrill returns the names of the steps that are the disaster or belong to the runbook.
func stepsOfDrill(s *scenarios.Scenario) map[string]bool {
	mine := map[string]bool{}
	for _, name := range s.Drill.Disaster {
		mine[name] = true
	}
	for i := range s.Steps {
		if s.Steps[i].Phase != "" {
			mine[s.Steps[i].Name] = true
		}
	}
	return mine
}

// begins reports whether a step of the drill begins with the disaster, and not after another step of the drill.
func begins(step *scenarios.Step, mine map[string]bool) bool {
	return !slices.ContainsFunc(step.Follows, func(name string) bool { return mine[name] })
}

// firstBegin returns when the drill begins: at a time, or after what its first step waits for.
func firstBegin(s *scenarios.Scenario, mine map[string]bool) time.Duration {
	first := s.For
	for i := range s.Steps {
		if step := &s.Steps[i]; mine[step.Name] && begins(step, mine) {
			first = min(first, step.At+step.After)
		}
	}
	return first
}

// quiet returns a scenario without its drill, and without the steps that refer to it.
func quiet(s *scenarios.Scenario) *scenarios.Scenario {
	c := *s
	gone := stepsOfDrill(s)
	for before := -1; before < len(gone); {
		before = len(gone)
		c.Steps = slices.DeleteFunc(slices.Clone(s.Steps), func(step scenarios.Step) bool {
			heal, heals := step.Do.(scenarios.Heal)
			if gone[step.Name] || heals && gone[heal.Step] || slices.ContainsFunc(step.Follows, func(name string) bool { return gone[name] }) {
				gone[step.Name] = true
				return true
			}
			return false
		})
	}
	c.Drill, c.Expect, c.Breaks, c.Recovers = nil, nil, nil, 0
	return &c
}
