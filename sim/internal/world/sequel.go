package world

import (
	"slices"
	"time"

	"statefulsim/controller/store"
)

// Sequel makes a run go on after its end, to see what follows from it. Up to From it is the same run as without, which a longer scenario
// would not be. Steps are not repeated after the scenario's time, and nothing is judged at the end.
type Sequel struct {
	From, Until time.Duration

	// AtRest can end the sequel early. Every 15 s in which no step is still to come, it gets the objects of each cluster, and whether no fault is
	// in force, all machines run and all clients are served. It may be nil.
	AtRest func(now time.Duration, views []*store.View, calm bool) bool
}

// SequelPace is how often a client asks in a sequel, at most. That shows when an outage ends, and costs little.
const SequelPace = 2 * time.Second

// tiresAfter is after how many operations a client of a served cluster halves its rate, again and again. The verdicts at the end need every
// operation, and so do the databases' registers, so at a steady rate a session that nobody ends would fill the memory.
const tiresAfter = 1 << 14

// paceOf returns the usual time between two operations of a client.
func (w *world) paceOf(c *client) time.Duration {
	pace := time.Duration(float64(time.Second) / c.spec.Rate)
	if w.Scenario.Served {
		pace <<= c.begun / tiresAfter
	}
	if w.sequel != nil && w.Now() > w.sequel.From {
		return max(pace, SequelPace)
	}
	return pace
}

// rests reports whether the sequel need not go on.
func (w *world) rests() bool {
	now := w.Now()
	if w.sequel == nil || w.sequel.AtRest == nil || now < max(w.sequel.From, w.askedRest+steadyOnce) {
		return false
	}
	if w.askedRest = now; w.stepsToCome() {
		return false
	}
	var views []*store.View
	for _, c := range w.clusters {
		views = append(views, c.Store.View())
	}
	unserved := func(c *client) bool { return c.active() && now-c.served > 3*w.paceOf(c) }
	calm := len(w.faults) == 0 && !slices.ContainsFunc(w.clusters, (*watched).hasMachineDown) && !slices.ContainsFunc(w.clients, unserved)
	return w.sequel.AtRest(now, views, calm)
}
