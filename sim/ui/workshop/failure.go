package workshop

import (
	"statefulsim/scenarios/condition"
	"statefulsim/scenarios/lang"
	"statefulsim/sim"
)

// Failure is something that a solution does not achieve.
type Failure struct {
	What, Why string
	Try       []string           // lines of YAML that sim check advises, if any
	Values    condition.Findings // for an expectation: the decisive values

	plain lang.Text // nil if learners can read Why
}

// Plain returns the reason as learners read it. Why is for the authors of lessons.
func (f *Failure) Plain() lang.Text {
	if f.plain == nil {
		return lang.Text{"en": f.Why, "zh": f.Why}
	}
	return f.plain
}

func unmet(o *sim.Outcome) Failure {
	return Failure{What: o.Name, Why: o.Message, Values: o.Values, plain: plainly(o)}
}
