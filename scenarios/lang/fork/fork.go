// Package fork adds commands to a scenario from some time on, such as commands typed in the terminal, or cures to try for a problem.
package fork

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"statefulsim/controller/lazy"
	"statefulsim/scenarios"
)

// Command is a command that is executed at a time of a run.
type Command struct {
	At   time.Duration
	Line string // as typed
	Do   scenarios.Action
	Last time.Duration // how long its fault lasts; 0: until it is healed
	In   string        // the cluster that it is done to, unless it names one itself; "" means the first

	Follows bool // it begins when the step before it is over, rather than at At
}

// JustAfter returns when a command given at a time is executed: at the next whole millisecond, so that earlier events do not change.
func JustAfter(at time.Duration) time.Duration {
	return at.Truncate(time.Millisecond) + time.Millisecond
}

// Step returns the command as a new step for a scenario with these steps. If it cannot be carried out, that is reported, but the run does not
// fail.
func (c *Command) Step(others []scenarios.Step) scenarios.Step {
	step := scenarios.Step{Name: freeName(nameOf(c.Line), others), At: c.At, For: c.Last, Optional: true, Do: c.Do}
	if c.Follows && len(others) > 0 {
		step.At, step.Follows = 0, []string{others[len(others)-1].Name}
	}
	if step.Cluster() == "" && !scenarios.Global(c.Do) {
		step.In = c.In
	}
	return step
}

// Text returns the line of the command, followed by its cluster if that matters.
func (c *Command) Text() string {
	if in := c.Step(nil).In; in != "" {
		return c.Line + " (in " + in + ")"
	}
	return c.Line
}

// Named returns a copy of a scenario in which all steps have the names that they have in a run. No step gets another name, because
// names decide random choices.
func Named(base *scenarios.Scenario) *scenarios.Scenario {
	s := *base
	s.Steps = slices.Clone(base.Steps)
	for i := range s.Steps {
		if s.Steps[i].Name == "" {
			s.Steps[i].Name = fmt.Sprintf("step %d", i+1)
		}
	}
	return &s
}

// freeName returns the name, or one derived from it that none of the steps has.
func freeName(name string, steps []scenarios.Step) string {
	free := name
	for n := 2; slices.ContainsFunc(steps, func(s scenarios.Step) bool { return s.Name == free }); n++ {
		free = fmt.Sprintf("%s-%d", name, n)
	}
	return free
}

// notInNames matches characters that are not allowed in the name of a step.
var notInNames = lazy.Regexp(`[^a-z0-9]+`)

// nameOf derives a valid name for a step from a command line.
func nameOf(line string) string {
	const longest = 40
	name := strings.TrimPrefix(strings.ToLower(strings.TrimSpace(line)), "kubectl ")
	name = notInNames.ReplaceAllString(name, "-")
	if name = strings.Trim(name[:min(len(name), longest)], "-"); name == "" || name == "all" {
		return "you"
	}
	return name
}
