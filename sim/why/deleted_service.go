package why

import (
	"time"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/store"
	"statefulsim/sim/internal/measure"
	"statefulsim/sim/record"
	"statefulsim/sim/trace"
	"statefulsim/sim/why/internal/stuck"
)

// Vanished is a Service that was deleted, and that a client still uses in vain at the end of the run. No rule sees it then.
type Vanished struct {
	Service, Client string
	Deleted         time.Duration
	Before          time.Duration // the last instant before what led to the deletion
}

// VanishedService returns the first such Service, or nil.
func VanishedService(rec *record.Recording) *Vanished {
	for _, one := range Clusters(rec) {
		if v := vanishedIn(one); v != nil {
			return v
		}
	}
	return nil
}

func vanishedIn(rec *record.Recording) *Vanished {
	s := stuck.At(rec, rec.Virtual)
	if s == nil {
		return nil
	}
	for i := range rec.Scenario.Clients {
		c := &rec.Scenario.Clients[i]
		name := trace.Name(c.Namespace, c.Service)
		_, there := store.Get[*corev1.Service](s.View, c.Namespace, c.Service)
		gone := s.Last(store.Service.String(), name, func(e *record.Event) bool { return e.Verb == trace.VerbRemove })
		if _, vain := measure.Unserved(rec, i, s.At); there || gone == nil || !vain || s.ClusterOf(i) != s.Here() {
			continue
		}
		first := gone
		for e := gone; e != nil && first.Kind != trace.KindStep; e = s.Event(e.Cause) {
			first = e
		}
		return &Vanished{Service: record.InCluster(name, s.Here()), Client: c.Name, Deleted: gone.At, Before: max(first.At-time.Millisecond, 0)}
	}
	return nil
}
