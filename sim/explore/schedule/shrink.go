package schedule

import (
	"slices"
	"strings"
	"time"

	"statefulsim/scenarios"
)

// mostShrinking is the most runs to shrink a failure.
const mostShrinking = 120

// Shrink makes a drawn scenario as short as possible while it still fails: it removes steps and clients, and shortens the rest, until nothing
// more can be simplified. The result is the last scenario for which fails returned true, or s.
func Shrink(s *scenarios.Scenario, fails func(*scenarios.Scenario) bool) *scenarios.Scenario {
	for left, changed := mostShrinking, true; changed; {
		changed = false
		for _, smaller := range simpler(s) {
			if left--; left < 0 {
				return s
			}
			if fails(smaller) {
				s, changed = smaller, true
				break
			}
		}
	}
	return s
}

// simpler returns scenarios that are simpler than s, starting with the largest simplifications.
func simpler(s *scenarios.Scenario) (all []*scenarios.Scenario) {
	all = append(all, withoutSteps(s)...)
	for i := range s.Clients {
		if named(s, "client "+s.Clients[i].Name) {
			continue
		}
		all = append(all, with(s, func(c *scenarios.Scenario) { c.Clients = slices.Delete(slices.Clone(s.Clients), i, i+1) }))
	}
	for i := range s.Steps {
		for _, step := range shorter(s.Steps[i]) {
			all = append(all, with(s, func(c *scenarios.Scenario) { c.Steps[i] = step }))
		}
	}
	return all
}

// named reports whether a step refers to a target.
func named(s *scenarios.Scenario, target string) bool {
	return slices.ContainsFunc(s.Steps, func(step scenarios.Step) bool { return strings.Contains(step.Do.String(), target) })
}

// withoutSteps removes halves of the steps, then single ones. It removes a step that undoes another only together with that one.
func withoutSteps(s *scenarios.Scenario) (all []*scenarios.Scenario) {
	var names []string
	for _, step := range s.Steps {
		if len(step.Follows) == 0 {
			names = append(names, step.Name)
		}
	}
	without := func(names []string) {
		all = append(all, with(s, func(c *scenarios.Scenario) { c.Steps = remaining(c.Steps, names) }))
	}
	n := len(names)
	if n > 2 {
		without(names[n/2:])
		without(names[:n/2])
	}
	for i := range n {
		without(names[i : i+1])
	}
	return all
}

// remaining returns the steps without those of these names, and without the steps that undo them.
func remaining(steps []scenarios.Step, without []string) (left []scenarios.Step) {
	gone := func(name string) bool { return slices.Contains(without, name) }
	for _, step := range steps {
		if gone(step.Name) || len(step.Follows) > 0 && gone(step.Follows[0]) {
			continue
		}
		step.Follows = slices.DeleteFunc(slices.Clone(step.Follows), gone)
		left = append(left, step)
	}
	return left
}

// shorter returns steps that begin earlier or last less long, with rounder times.
func shorter(s scenarios.Step) (all []scenarios.Step) {
	add := func(change func(*scenarios.Step)) {
		c := s
		if change(&c); c.After != s.After || c.For != s.For {
			all = append(all, c)
		}
	}
	add(func(c *scenarios.Step) { c.After = 0 })
	add(func(c *scenarios.Step) { c.After = s.After.Round(time.Second) })
	if s.For > time.Second {
		add(func(c *scenarios.Step) { c.For = max(s.For/2, time.Second).Round(time.Second) })
		add(func(c *scenarios.Step) { c.For = s.For.Round(time.Second) })
	}
	return all
}

// with returns a changed copy of a scenario. change may modify the steps in place.
func with(s *scenarios.Scenario, change func(*scenarios.Scenario)) *scenarios.Scenario {
	c := *s
	c.Steps = slices.Clone(s.Steps)
	change(&c)
	return &c
}
