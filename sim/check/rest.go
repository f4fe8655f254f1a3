package check

import (
	"context"
	"slices"
	"time"

	"statefulsim/sim"
	"statefulsim/sim/internal/measure"
)

// rebalancing is how much longer a sharded database gets to move its replicas, which no API object announces.
const rebalancing = 6 * time.Minute

// playOnce makes a run. While it ends with a timer pending, it is made again for long enough to see what the timer
// does. The shorter run stands if the longer one ends in the same way.
func (b *Suite) playOnce(ctx context.Context, r run) (rec *sim.Recording, result Result, err error) {
	for extra := time.Duration(0); ; {
		longer, err := b.play(ctx, &r)
		if err != nil {
			return nil, Result{}, err
		}
		later := b.measure(&r, longer)
		if rec == nil || longer.RecoveredAt > 0 || !endsAlike(result.ofPods(), later.ofPods()) ||
			!slices.EqualFunc(rec.Pods, longer.Pods, samePlace) {
			rec, result = longer, later
		}
		// A world counts as recovered once each client is served, although a client may still miss some shards.
		missesShards := later.Parts != nil && later.unserved() && decisive(later.Claims).Basis != Documented
		if longer.RecoveredAt > 0 && missesShards && r.until == 0 {
			r.until = longer.Virtual + measure.Quiet
			continue
		}
		if longer.RecoveredAt > 0 || deadline(longer) > longer.Virtual { // or it has stopped at a standstill
			return rec, result, nil
		}
		end := measure.Of(longer).Outcome(r.at)
		wait := end.Pending
		if extra == 0 && later.Parts != nil && len(later.Stuck) == 0 {
			wait = max(wait, rebalancing)
		}
		if wait == 0 || end.Failed {
			return rec, result, nil
		}
		if extra += wait; extra > measure.LongestWait {
			result.Pending = result.unserved() && extra == wait // pods that never stop changing wait for no timer
			return rec, result, nil
		}
		r.patience += wait
	}
}

func endsAlike(a, b *Result) bool { return a.Verdict == b.Verdict && a.unserved() == b.unserved() }

// samePlace ignores readiness, which comes and goes in a crash loop.
func samePlace(a, b sim.PodState) bool {
	return a.Name == b.Name && a.Node == b.Node && a.Phase == b.Phase
}
