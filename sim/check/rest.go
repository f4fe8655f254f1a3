package check

import (
	"context"
	"slices"
	"strings"
	"time"

	"statefulsim/sim"
	"statefulsim/sim/internal/measure"
	"statefulsim/sim/trace"
)

// rebalancing is how much longer a sharded database gets to move its replicas, which no API object announces.
const rebalancing = 6 * time.Minute

// playOnce makes a run. While it ends with a timer pending, it is made again for long enough to see what the timer
// does. The shorter run stands if the longer one ends in the same way.
func (b *Suite) playOnce(ctx context.Context, r run) (rec *sim.Recording, result Result, err error) {
	for extra := time.Duration(0); ; {
		longer, later, err := b.playAndMeasure(ctx, r)
		if err != nil {
			return nil, Result{}, err
		}
		if rec == nil || longer.RecoveredAt > 0 || !endsAlike(result.ofPods(), later.ofPods()) ||
			!slices.EqualFunc(rec.Pods, longer.Pods, samePlace) {
			rec, result = longer, later
		}
		if longer.RecoveredAt > 0 || deadline(longer) > longer.Virtual { // or it has stopped at a standstill
			return rec, result, nil
		}
		end := measure.Of(longer).Outcome(r.at)
		wait := end.Pending
		if extra == 0 && later.Parts != nil && len(later.Stuck) == 0 {
			wait = max(wait, rebalancing)
		}
		if extra == 0 && justStarted(longer) {
			wait = max(wait, measure.Quiet)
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

// playAndMeasure makes a run. A world counts as recovered once each client is served, although a client may not have
// got through to every shard yet. Such a run is made again with time for that.
func (b *Suite) playAndMeasure(ctx context.Context, r run) (*sim.Recording, Result, error) {
	rec, err := b.play(ctx, &r)
	if err != nil {
		return nil, Result{}, err
	}
	result := b.measure(&r, rec)
	missesShards := b.base.databases() != nil && result.unserved() && decisive(result.Claims).Basis != Documented
	if rec.RecoveredAt > 0 && missesShards && r.until == 0 {
		r.until = rec.Virtual + measure.Quiet
		return b.playAndMeasure(ctx, r)
	}
	return rec, result, nil
}

// justStarted reports whether a pod's container has started for the first time shortly before the end. Without probes
// no timer shows that its server still needs a moment.
func justStarted(rec *sim.Recording) bool {
	return slices.ContainsFunc(rec.Events, func(e sim.Event) bool {
		isRecent := e.At > rec.Virtual-measure.Quiet && e.Kind == trace.KindContainer && e.Verb == trace.VerbStart
		return isRecent && slices.ContainsFunc(rec.Pods, func(p sim.PodState) bool {
			return p.Restarts == 0 && strings.HasPrefix(e.Name, trace.Name(p.Namespace, p.Name)+"/")
		})
	})
}

func endsAlike(a, b *Result) bool { return a.Verdict == b.Verdict && a.unserved() == b.unserved() }

// samePlace ignores readiness, which comes and goes in a crash loop.
func samePlace(a, b sim.PodState) bool {
	return a.Name == b.Name && a.Node == b.Node && a.Phase == b.Phase
}
