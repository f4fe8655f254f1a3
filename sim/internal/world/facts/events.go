package facts

import (
	"statefulsim/scenarios"
	"statefulsim/sim/trace"
)

// tally counts the Kubernetes Events of the run. It is updated only when an expression reads them.
type tally struct {
	upTo  int                    // the number of the last event that it has seen
	facts []*scenarios.EventFact // in the order of their first occurrence
	at    map[[3]string]int      // the index of each fact, by reason, object and message
}

// Events counts the Events since its last call, and returns all.
func (f *Cluster) Events() []*scenarios.EventFact {
	t, rec := &f.events, f.rec
	for i := rec.Place(t.upTo + 1); i < len(rec.Events); i++ {
		if e := &rec.Events[i]; e.Verb == "event" {
			t.count(e)
		}
	}
	t.upTo = rec.Total()
	return t.facts
}

// count adds a Kubernetes Event. A repeated one only increases the count, as in kubectl.
func (t *tally) count(e *trace.Event) {
	object := e.Kind + "/" + e.Name
	key := [3]string{e.Reason, object, e.Detail}
	i, known := t.at[key]
	if !known {
		if t.at == nil {
			t.at = map[[3]string]int{}
		}
		i = len(t.facts)
		t.at[key] = i
		t.facts = append(t.facts, &scenarios.EventFact{
			Reason: e.Reason, Object: object, Message: e.Detail, FirstSeconds: e.At.Seconds(),
		})
	}
	fact := *t.facts[i]
	fact.Count++
	fact.LastSeconds = e.At.Seconds()
	t.facts[i] = &fact
}
