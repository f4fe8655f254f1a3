package story

import (
	"fmt"

	"statefulsim/scenarios/lang"
	"statefulsim/sim/record"
	"statefulsim/sim/trace"
)

// lastingSteps returns the steps of a scenario with lasting effects, by the names that events use.
func lastingSteps(s *lang.Scenario) map[string]bool {
	lasting := map[string]bool{}
	for i := range s.Steps {
		if kind := lang.KindOf(s.Steps[i].Do); kind != nil && kind.Lasts {
			lasting[StepName(s, i)] = true
		}
	}
	return lasting
}

// StepName returns the name that events use for the step at index i. A step without a name is called by its number, counted from 1.
func StepName(s *lang.Scenario, i int) string {
	if name := s.Steps[i].Name; name != "" {
		return name
	}
	return fmt.Sprintf("step %d", i+1)
}

// step handles the beginning or end of a step. A step that failed had no effect. If it recurs, the effect of an earlier time may still last.
func (b *laneBuilder) step(e *record.Event) {
	if !b.lasting[e.Name] {
		return
	}
	switch t := b.faults.named(e.Name); e.Verb {
	case trace.VerbBegin:
		t.become(Span{From: b.at, State: Broken, Text: e.Detail, Seq: b.seq})
	case trace.VerbHeal:
		t.end(b.at)
		b.powerOn(e.Name)
	case trace.VerbFail, trace.VerbSkip:
		if t.open && t.last().Seq == e.Cause {
			t.end(b.at)
		}
	}
}
