package diagnose

import (
	"time"

	"statefulsim/sim"
)

// Question is what sim why is asked about a run.
type Question struct {
	Name []string // as for Look
	Real bool     // the run is one of From; the other fields then do not count

	Cluster string         // of a scenario with several; "" for all
	At      *time.Duration // nil for the run as a whole
	Seconds bool           // give instants in exact seconds, for scripts, even in a long run
}

// Ask finds what is stuck.
func Ask(rec *sim.Recording, q Question) (Answer, error) {
	if q.Real {
		return LookAtDump(rec, q.Name)
	}
	if q.Cluster != "" {
		rec = rec.Of(q.Cluster)
	}
	if !q.Seconds {
		rec = rec.Clocked()
	}
	if q.At != nil {
		return Look(rec, *q.At, q.Name, false)
	}
	return Look(rec, rec.Virtual, q.Name, true)
}
