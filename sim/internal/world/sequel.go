package world

import (
	"slices"
	"time"

	"statefulsim/controller/store"
	"statefulsim/sim/internal/world/client"
)

// Sequel makes a run go on after its end, to see what follows from it. Up to From it is the same run as without, which
// a longer scenario would not be. Steps are not repeated after the scenario's time, and nothing is judged at the end.
type Sequel struct {
	From, Until time.Duration

	// AtRest can end the sequel early. Every 15 s in which no step is still to come, it gets the objects of each
	// cluster, and whether no fault is in force, all machines run and all clients are served. It may be nil.
	AtRest func(now time.Duration, views []*store.View, calm bool) bool
}

// SequelPace is how often a client asks in a sequel, at most. That shows when an outage ends, and costs little.
const SequelPace = 2 * time.Second

// restInterval is the time between two calls of Sequel.AtRest.
const restInterval = 15 * time.Second

// planSequel extends the run by its sequel, if it has one, and plans when the clients slow down.
func (w *World) planSequel() {
	if from := w.options.SlowClientsFrom; from > 0 {
		w.clients.SlowDown(from, SequelPace)
	}
	if sequel := w.options.Sequel; sequel != nil {
		w.run.Beyond, w.end = max(w.run.Beyond, sequel.Until), sequel.Until
		w.clients.SlowDown(sequel.From, SequelPace)
	}
}

// rests reports whether the sequel need not go on.
func (w *World) rests() bool {
	now, sequel := w.Now(), w.options.Sequel
	if sequel == nil || sequel.AtRest == nil || now < max(sequel.From, w.askedRest+restInterval) {
		return false
	}
	w.askedRest = now
	if w.schedule.MoreToCome() {
		return false
	}
	var views []*store.View
	for _, c := range w.clusters {
		views = append(views, c.Store.View())
	}
	unserved := func(c *client.Client) bool { return c.Active() && now-c.LastServed() > 3*c.Pace() }
	calm := !w.schedule.HasFaults() && !slices.ContainsFunc(w.clusters, (*watched).HasMachineDown) &&
		!slices.ContainsFunc(w.clients.All(), unserved)
	return sequel.AtRest(now, views, calm)
}
