//go:build !js

package explore

import (
	"context"
	"fmt"
	"slices"
	"time"

	"statefulsim/controller/words"
	"statefulsim/sim/engine/fleet"
	"statefulsim/sim/view/termtext"
)

// Points are the results of a sweep, in the order of their events.
type Points []Point

// Run has workers run every point. Each worker must answer task i by calling [Sweep.Point] with i.
// With an error, the points are those that were finished.
func (s *Sweep) Run(ctx context.Context, workers fleet.Fleet, progress func(done int)) (Points, error) {
	points, err := fleet.Collect[Point](ctx, workers, fleet.Numbers(s.Len()), progress)
	slices.SortFunc(points, func(a, b Point) int { return a.Seq - b.Seq })
	return points, err
}

// Passed reports whether the database survived every fault.
func (all Points) Passed() bool { return !slices.ContainsFunc(all, Point.Bad) }

// SweepReport is the answer of sim sweep.
type SweepReport struct {
	Scenario, Fault, Target string // as the user names them
	Points                  Points
	Took                    time.Duration
}

// Text returns the report. Consecutive points with the same result are shown together.
func (r SweepReport) Text() string {
	counts := map[string]int{}
	var slowest float64
	for _, p := range r.Points {
		counts[p.Verdict]++
		slowest = max(slowest, p.Recovery)
	}
	var page termtext.Page
	page.Line("%s\n", sweepAnswer(counts[Survived], len(r.Points)-counts[NoTarget], slowest))
	page.Line("%s: %s, right after each of %s of %s, in %.1f s",
		r.Fault, r.Target, words.Count(len(r.Points), "event"), r.Scenario, r.Took.Seconds())
	for _, verdict := range []string{Survived, NoTarget, NoQuorum, Stuck, Lost, Violated} {
		if counts[verdict] > 0 {
			page.Line("%6d  %s", counts[verdict], verdict)
		}
	}
	for _, bad := range Ranges(r.Points) {
		first, events := bad.First, words.Count(bad.Events, "event")
		page.Line("\n%s, from %.3f s to %.3f s, %s:", first.Verdict, first.At, bad.Last.At, events)
		page.Line("  after %s", words.Short(termtext.Harmless(first.Event)))
		page.Line("  %s", words.Short(termtext.Harmless(first.Message)))
		page.Line("  to see it, add this step: {at: %.9fs, %s: %s}", first.At+1e-9, r.Fault, r.Target)
	}
	return page.String()
}

// sweepAnswer returns the first line of the results. hits counts the faults that found their target;
// slowest is the longest failover in seconds.
func sweepAnswer(survived, hits int, slowest float64) string {
	if hits == 0 {
		return "The fault never found its target. Nothing was tested."
	}
	answer := fmt.Sprintf("The database survived %d of %s.", survived, words.Count(hits, "fault"))
	if survived < hits {
		answer = fmt.Sprintf("The database did not survive %d of %s.", hits-survived, words.Count(hits, "fault"))
	}
	if slowest > 0 {
		answer += " The slowest failover took " + words.Span(time.Duration(slowest*float64(time.Second))) + "."
	}
	return answer
}
