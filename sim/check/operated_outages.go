package check

import (
	"fmt"
	"slices"

	"statefulsim/scenarios/lang"
	"statefulsim/sim/check/rules"
)

// byOperator says what an operator adds to an outage that the database has survived.
func (e *evidence) byOperator() Cause {
	if seconds, _ := e.facts.down(); seconds == 0 {
		return Cause{}
	}
	for _, h := range e.hits {
		switch d, operator := h.Operated(), e.rec.Scenario.Runs.In(h.Namespace, h.Name).Operator; {
		case e.r.is("disk-full") && outlasts(e.r, e.facts) && operator.KeepsFullPrimary():
			return cause("the operator does not fail over when the disk with the WAL is full", "the primary stays down until its volume has room")
		case e.r.is("bad-update") && operator.WaitsForPod:
			return cause("the operator waits "+inWords(operator.StepTimeout.Seconds())+" for the broken pod before it sees the rollback", "")
		case d != nil && d.Lingers > 0 && stopsPrimary(e.r.drill, h.Set, operator):
			return cause(fmt.Sprintf("open sessions add up to %d s without new connections", d.Lingers), "")
		}
	}
	return Cause{}
}

// outlasts reports whether an outage was about as long as its fault, or longer.
func outlasts(r *run, result *Result) bool {
	seconds, _ := result.down()
	return seconds >= 0.95*r.length.Seconds()
}

// stopsPrimary reports whether a drill deletes the pod of a primary that has not handed over.
func stopsPrimary(d *Drill, s *rules.Set, operator lang.Operator) bool {
	switchover := s.Replicas > 1 && operator.Updates == lang.UpdatesSwitchover
	return slices.Contains([]string{"delete", "all-deleted"}, d.ID) || !switchover && slices.Contains([]string{"update", "restart"}, d.ID)
}
