package measure

import (
	"cmp"
	"slices"
	"time"

	appsv1 "k8s.io/api/apps/v1"

	"statefulsim/controller/identity"
	"statefulsim/controller/store"
	"statefulsim/sim/record"
	"statefulsim/sim/trace"
)

// Outcome is what a run has cost. The zero value is a run that has come to rest without any harm.
type Outcome struct {
	Loss        Loss
	Down        bool          // something does not serve at the end
	Failed      bool          // a command was refused, or an invariant is broken
	NeedsPerson bool          // something stays unhealthy until a person acts
	Downtime    time.Duration // the longest outage of any client or shard

	// Pending is for how much longer a timer may still change the outcome. It is 0 if the run has come to rest.
	Pending time.Duration
}

// Outcome sums up the run from an instant on. A StatefulSet without a client is down if it has no Ready pod.
func (r *Run) Outcome(since time.Duration) Outcome {
	rec := cmp.Or(r.rec.All, r.rec)
	o := OutcomeFor(r.Clients, since)
	o.Loss, o.Pending = LossOf(rec), Pending(rec)
	refused := slices.ContainsFunc(rec.Steps, func(s record.StepResult) bool { return s.Failed != "" && s.From >= since })
	o.Failed = refused || len(rec.Violations) > 0
	views, lacksPods := map[string]*store.View{}, false
	for i := range rec.Frames {
		views[rec.Frames[i].Cluster] = rec.Frames[i].Store
	}
	for _, view := range views {
		for set := range store.All[*appsv1.StatefulSet](view) {
			if int(set.Status.ReadyReplicas) >= identity.Replicas(set) {
				continue
			}
			database := databaseOfSet(rec, trace.Name(set.Namespace, set.Name))
			watched := slices.ContainsFunc(r.Clients, func(c Client) bool { return c.Database == database })
			lacksPods, o.Down = true, o.Down || !watched && set.Status.ReadyReplicas == 0
		}
	}
	o.NeedsPerson = (o.Down || lacksPods) && o.Pending == 0
	return o
}

// OutcomeFor returns what some clients have felt from an instant on: only Down and Downtime are set.
func OutcomeFor(clients []Client, since time.Duration) (o Outcome) {
	for i := range clients {
		for _, outage := range clients[i].Since(since) {
			o.Down, o.Downtime = o.Down || outage.Open, max(o.Downtime, outage.Length())
		}
	}
	return o
}
