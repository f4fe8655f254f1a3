// Package promtool writes a run as a unit test for "promtool test rules", so that an outage can guard the rules from then on.
//
// promtool's clock begins in 1970, and it takes samples and evaluates all groups at the same instants. So the series are moved onto such a grid,
// and the rules are evaluated there once more: an alert may fire up to a minute earlier or later than in the run. The format is that of
// prometheus/prometheus, docs/configuration/unit_testing_rules.md.
package promtool

import (
	"context"
	"slices"
	"time"

	"statefulsim/sim"
	"statefulsim/sim/alerts"
	"statefulsim/sim/alerts/rules"
)

// step is the distance of the evaluations.
const step = rules.DefaultInterval

// spacing is the distance of the samples. It keeps them off the start of a range, which Prometheus 2 includes and Prometheus 3 does not.
const spacing = step - time.Millisecond

// Place says where a test will be.
type Place struct {
	File string                                // its name, without the directory
	Path func(name string, data []byte) string // from its directory to a file of rules with this content; "" if there is none
}

// Test is a run as a unit test.
type Test struct {
	place  Place
	name   string
	files  []string       // the user's own rules files, by their paths from the test
	copied []*rules.Group // the rules that are in no such file
	groups []*rules.Group // all that promtool will load, in the order of evaluation
	origin time.Duration  // the instant of the run at which promtool's clock begins
	cases  []testCase     // one for each cluster
}

type testCase struct {
	cluster  string
	series   []*sampled
	checks   []check
	failures []rules.Failure
}

// New makes the test of a run that was judged.
func New(ctx context.Context, seen *alerts.Observation, rec *sim.Recording, place Place) (*Test, error) {
	t := &Test{place: place, name: rec.Scenario.Name}
	var own, judged []*rules.Set
	var sorted []rules.Sorted
	for _, p := range seen.Clusters {
		s, _, err := seen.Evaluate(ctx, p, nil)
		if err != nil {
			return nil, err
		}
		own, judged, sorted = append(own, p.Rules), append(judged, s.Judged), append(sorted, s)
	}
	needed := rules.Merge(judged...)
	t.chooseRules(rec.Scenario.Alerts.Rules, rules.Merge(own...), needed)
	t.origin = (seen.From - needed.Horizon().Range).Truncate(step)
	for i, p := range seen.Clusters {
		c := testCase{cluster: p.Cluster, series: resample(p.DB, needed, t.origin, seen.Until)}
		result, err := evaluate(ctx, t.groups, c.series, seen.Until-t.origin)
		if err != nil {
			return nil, err
		}
		c.checks, c.failures = checksOf(decidable(sorted[i]), result.Episodes, (worst(rec, seen.Until)-t.origin).Truncate(step)), result.Failures
		t.cases = append(t.cases, c)
	}
	return t, nil
}

// decidable returns the names of the alerts that were judged. promtool takes all rules of one name together, so one that was not judged
// spoils the others.
func decidable(s rules.Sorted) (names []string) {
	for _, r := range s.Judged.Alerts() {
		if !slices.ContainsFunc(s.NotJudged, func(n rules.NotJudged) bool { return n.Rule.Alert == r.Alert }) {
			names = append(names, r.Alert)
		}
	}
	slices.Sort(names)
	return slices.Compact(names)
}

// worst returns the instant at which an alert's silence says most: the end of the gravest failure, or else of the time that was judged.
func worst(rec *sim.Recording, until time.Duration) time.Duration {
	if f := rec.Alerts.Gravest(); f != nil && f.Until != nil {
		return min(f.Until.Duration(), until)
	}
	return until
}
