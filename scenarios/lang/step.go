package lang

import (
	"strings"
	"time"

	"statefulsim/controller/lazy"
	"statefulsim/scenarios/condition"
	"statefulsim/scenarios/source"
)

// Step is a command or a fault. It begins at At; or After the time at which When first holds; or After the time at which all steps in Follows
// are over.
type Step struct {
	Name     string        // as other steps, the timeline and the report refer to it; "step 3" or "step 3.2" if the file gives none
	At       time.Duration // if neither When nor Follows is set
	When     *condition.Expr
	Follows  []string
	After    time.Duration
	For      time.Duration // how long the fault or the reboot lasts, or the timeout of a command; 0: until it is healed or ends by itself
	Every    time.Duration // the interval at which it is repeated; 0: it is not
	Until    time.Duration // with Every: the time from which it is not repeated; 0: the end of the run
	Optional bool          // if it never begins or cannot be carried out, that is reported, but the run does not fail
	Fails    string        // the command must fail, with an error that contains this; "": it must not fail
	Phase    string        // one of Phases if the step belongs to the runbook of a drill: if it fails, the steps that follow it are not reached
	In       string        // the cluster of its targets and its condition; "": the first one. See Cluster
	Do       Action
	Pos      source.Pos
}

// String returns the step in the scenario language, on one line: "{name: cut, at: 20s, for: 10s, partition: {from: node node-a, to:
// everything else}}". A default name is left out, unless the step is in a sequence or a parallel group: there, steps that follow it need it.
func (s Step) String() string {
	var parts []string
	add := func(key, value string) { parts = append(parts, key+": "+value) }
	if s.Name != "" && !StepNumber.MatchString(s.Name) {
		add("name", yamlText(s.Name))
	}
	switch {
	case s.When != nil:
		add("when", yamlText(s.When.String()))
	case len(s.Follows) > 0:
		add("follows", NamesOfSteps(s.Follows))
	default:
		add("at", s.At.String())
	}
	for _, d := range []struct {
		key   string
		value time.Duration
	}{{"after", s.After}, {"for", s.For}, {"every", s.Every}, {"until", s.Until}} {
		if d.value > 0 {
			add(d.key, d.value.String())
		}
	}
	if s.In != "" {
		add("in", yamlText(s.In))
	}
	if s.Optional {
		add("optional", "true")
	}
	if s.Fails != "" {
		add("fails", yamlText(s.Fails))
	}
	if s.Phase != "" {
		add("phase", s.Phase)
	}
	return "{" + strings.Join(append(parts, s.Do.String()), ", ") + "}"
}

// StepNumber matches the default name of a top-level step.
var StepNumber = lazy.Regexp(`^step [0-9]+$`)

// OrderNumber matches the name of a step that was added to a served cluster while it ran.
var OrderNumber = lazy.Regexp(`^order [0-9]+$`)

// NestedStepNumber matches the default name of a step within another.
var NestedStepNumber = lazy.Regexp(`^step [0-9]+(\.[0-9]+)+$`)

// NamesOfSteps returns the names of steps as other steps refer to them.
func NamesOfSteps(names []string) string {
	written := make([]string, len(names))
	for i, name := range names {
		written[i] = yamlText(name)
	}
	if len(written) == 1 {
		return written[0]
	}
	return "[" + strings.Join(written, ", ") + "]"
}
