// Package fix has the one form of everything that sim advises: edits of the input, steps to take, and steps that undo
// them. What is printed and what package try runs are both made from this value, so they cannot differ.
package fix

import (
	"slices"
	"time"

	"statefulsim/scenarios/lang"
	"statefulsim/sim/internal/kubecmd"
)

// Fix is a change that may end or prevent a problem. The zero value changes nothing. No method modifies a Fix, so
// copies may share their lists.
type Fix struct {
	Edits []Edit // are made before the run starts
	Steps []Step // each begins when the one before it is over
	Undo  []Step // take the steps back, once the fix is no longer needed
}

// Step is either commands to type, or something to do by hand.
type Step struct {
	Line  kubecmd.Line
	Files map[string][]lang.Manifest // that the line applies, by name

	Manual string        // what to do by hand; "" if the fix is worded as a whole
	Do     []lang.Action // what that is in the simulation; nil if it is not simulated

	In        string        // the cluster, unless a command names one; "" is the first
	Settle    time.Duration // how long to wait after the step
	Untriable bool          // the simulation would not show what the step really does
}

// Typed returns the fix that is a line of commands.
func Typed(line kubecmd.Line) Fix { return Fix{Steps: []Step{{Line: line}}} }

// ByHand returns the fix that kubectl cannot make. Without actions it cannot be tried.
func ByHand(what string, do ...lang.Action) Fix { return Fix{Steps: []Step{{Manual: what, Do: do}}} }

// Then returns the fix followed by others. The last one is undone first.
func (f Fix) Then(next ...Fix) Fix {
	for _, n := range next {
		f = Fix{slices.Concat(f.Edits, n.Edits), slices.Concat(f.Steps, n.Steps), slices.Concat(n.Undo, f.Undo)}
	}
	return f
}

// Settling returns the fix with a wait after its last step.
func (f Fix) Settling(wait time.Duration) Fix {
	if len(f.Steps) > 0 {
		f.Steps = slices.Clone(f.Steps)
		f.Steps[len(f.Steps)-1].Settle = wait
	}
	return f
}

// Pauses returns the sum of the waits after the steps.
func (f Fix) Pauses() (sum time.Duration) {
	for _, step := range f.Steps {
		sum += step.Settle
	}
	return sum
}

// Map returns the fix with each step changed, also those of Undo.
func (f Fix) Map(change func(*Step)) Fix {
	f.Steps, f.Undo = slices.Clone(f.Steps), slices.Clone(f.Undo)
	for _, steps := range [][]Step{f.Steps, f.Undo} {
		for i := range steps {
			change(&steps[i])
		}
	}
	return f
}

// Undoing returns the fix that takes this one back.
func (f Fix) Undoing() Fix { return Fix{Steps: f.Undo} }

// Shell returns the commands of all steps.
func (f Fix) Shell() (line kubecmd.Line) {
	for _, step := range f.Steps {
		line = line.Then(step.Line)
	}
	return line
}

// Triable reports whether the fix changes something, and all of it can be simulated.
func (f Fix) Triable() bool { return len(f.Actions()) > 0 || len(f.Steps) == 0 && len(f.Edits) > 0 }

// Actions returns what the steps do in the simulation, or nil if one of them cannot be simulated.
func (f Fix) Actions() (all []lang.Action) {
	for _, step := range f.Steps {
		actions := step.Actions()
		if len(actions) == 0 {
			return nil
		}
		all = append(all, actions...)
	}
	return all
}

// Actions returns what the step does in the simulation, or nil if it cannot be simulated.
func (s Step) Actions() []lang.Action {
	if s.Untriable {
		return nil
	}
	actions := slices.Clone(s.Do)
	if len(s.Line) > 0 {
		actions = s.Line.Actions()
	}
	for i, do := range actions {
		if command, is := do.(lang.Kubectl); is && command.Files == nil {
			command.Files = s.Files
			actions[i] = command
		}
	}
	return actions
}
