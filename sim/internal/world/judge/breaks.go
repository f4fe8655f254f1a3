package judge

import (
	"slices"

	"statefulsim/sim/internal/world/recorder"
	"statefulsim/sim/record"
)

// notBroken is violated if a scenario declares an invariant in breaks that then holds.
const notBroken = "breaks-what-it-says"

// Breaks checks at the end of a run that the invariants in breaks were violated.
func Breaks(rec *record.Recording) {
	for _, name := range rec.Scenario.Breaks {
		if !slices.ContainsFunc(rec.Broken, func(v record.Violation) bool { return v.Invariant == name }) {
			message := "the scenario declares " + name + " in breaks, but it held for the whole run"
			recorder.AddViolation(rec, record.Violation{Invariant: notBroken, At: rec.Virtual, Message: message})
		}
	}
}
