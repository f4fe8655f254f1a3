package snapshot

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"statefulsim/scenarios/lang"
	"statefulsim/sim/record"
	"statefulsim/sim/trace"
)

// Fault is a step of the scenario with a lasting effect.
type Fault struct {
	name  string
	Step  *lang.Step
	Begun *record.Event
	End   time.Duration // when it is healed according to the scenario; 0: never
}

// lasting returns the faults that have begun but were not healed, in all clusters.
func (s *Snapshot) lasting() (faults []Fault) {
	events, steps := s.eventsOfAll(), map[string]*lang.Step{}
	for i := range s.Rec.Scenario.Steps {
		if step := &s.Rec.Scenario.Steps[i]; lasts(step) {
			steps[cmp.Or(step.Name, fmt.Sprintf("step %d", i+1))] = step
		}
	}
	for i := range events {
		e := &events[i]
		if e.Kind != trace.KindStep {
			continue
		}
		switch e.Verb {
		case trace.VerbBegin:
			if step := steps[e.Name]; step != nil {
				faults = append(faults, Fault{e.Name, step, e, s.healing(step, e)})
			}
		case trace.VerbHeal:
			faults = slices.DeleteFunc(faults, func(f Fault) bool { return f.name == e.Name })
		}
	}
	return faults
}

// lasts reports whether the effect of a step can be healed, unlike that of a kill.
func lasts(step *lang.Step) bool {
	kind := lang.KindOf(step.Do)
	return kind != nil && kind.Lasts
}

// Step returns the step with this name in events.
func (s *Snapshot) Step(name string) *lang.Step {
	for i := range s.Rec.Scenario.Steps {
		step := &s.Rec.Scenario.Steps[i]
		if step.Name == name || step.Name == "" && name == fmt.Sprintf("step %d", i+1) {
			return step
		}
	}
	return nil
}

// TheStep returns the name of a step for a sentence. A step without a name has its number.
func TheStep(name string) string {
	if strings.HasPrefix(name, "step ") {
		return name
	}
	return "the step " + name
}

// healing returns when a step that has begun is healed: after its length, or by a later step with a fixed time.
func (s *Snapshot) healing(step *lang.Step, begun *record.Event) (end time.Duration) {
	if step.For > 0 {
		end = begun.At + step.For
	}
	for i := range s.Rec.Scenario.Steps {
		later := &s.Rec.Scenario.Steps[i]
		heal, ok := later.Do.(lang.Heal)
		if ok && later.At > s.At && (heal.Step == "" || heal.Step == step.Name) && (end == 0 || later.At < end) {
			end = later.At
		}
	}
	return end
}

// FaultsOf returns the active faults of this cluster with these action keys.
func (s *Snapshot) FaultsOf(keys ...string) (faults []Fault) {
	for i := range s.faults {
		if slices.Contains(keys, lang.KindOf(s.faults[i].Step.Do).Key) && s.inside(&s.faults[i]) {
			faults = append(faults, s.faults[i])
		}
	}
	return faults
}

// FaultEvents returns the events with which these faults began, for a chain of causes.
func (s *Snapshot) FaultEvents(keys ...string) (from []int) {
	for _, f := range s.FaultsOf(keys...) {
		from = append(from, f.Begun.Seq)
	}
	return from
}

// Words returns the description of a fault for a sentence.
func (f *Fault) Words() string { return TheStep(f.name) + " (" + f.Step.Do.String() + ")" }

// StillLasts reports whether the fault of a step is active.
func (s *Snapshot) StillLasts(name string) bool {
	return slices.ContainsFunc(s.faults, func(f Fault) bool { return f.name == name })
}

// EndOf returns when an active fault is healed, or 0 if it is not or if there is no such fault.
func (s *Snapshot) EndOf(name string) time.Duration {
	for i := range s.faults {
		if s.faults[i].name == name {
			return s.faults[i].End
		}
	}
	return 0
}
