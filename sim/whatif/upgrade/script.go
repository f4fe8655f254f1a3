package upgrade

import (
	"strconv"
	"time"

	"statefulsim/scenarios"
	"statefulsim/scenarios/lang"
	"statefulsim/sim/internal/kubecmd"
	"statefulsim/sim/whatif"
)

// Command is a line for a shell, with what the copy does for it.
type Command struct {
	line string
	do   lang.Action
}

func (c Command) String() string { return c.line }

// MarshalText implements encoding.TextMarshaler.
func (c Command) MarshalText() ([]byte, error) { return []byte(c.line), nil }

// commands returns a line for the cluster of the rehearsal.
func (r *rehearsal) commands(line kubecmd.Line) (all []Command) {
	line = line.For(r.dump.CommandContext())
	for i, do := range line.Actions() {
		all = append(all, Command{line[i].String(), do})
	}
	return all
}

// script is steps of which each follows the one before, as a person types them.
type script struct {
	steps []scenarios.Step
	last  []string // the names of the steps that the next one follows
}

// typing is the time between two commands. This is an assumption.
const typing = time.Second

// then adds actions that begin together, some time after the earlier ones are over.
func (s *script) then(after time.Duration, actions ...lang.Action) {
	follows := s.last
	for i, do := range actions {
		step := scenarios.Step{Name: "upgrade-" + strconv.Itoa(len(s.steps)+1), Follows: follows, After: after, Do: do}
		if follows == nil {
			step.At, step.After = whatif.Asked, 0
		}
		if i == 0 {
			s.last = nil
		}
		s.steps, s.last = append(s.steps, step), append(s.last, step.Name)
	}
}

func (s *script) typed(commands []Command) {
	for _, c := range commands {
		s.then(typing, c.do)
	}
}
