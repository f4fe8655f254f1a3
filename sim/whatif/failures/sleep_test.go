package failures

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"statefulsim/scenarios/lang"
	"statefulsim/scenarios/objects/dumpfile/dumptest"
	"statefulsim/sim/simtest/heavy"
	"statefulsim/sim/whatif"
)

// timeless returns what an outcome says besides its times, which differ by the latencies that each run draws.
func timeless(o *whatif.Outcome) (all []any) {
	for _, w := range o.Workloads {
		all = append(all, []any{w.Ref, w.Before, w.End, w.Worst.Ready, w.Down.Caused(), w.Down.Lasts, w.NoMajority.Caused(), w.NoPrimary.Lasts})
	}
	for _, p := range o.Pending {
		all = append(all, []any{p.Of, p.Message})
	}
	for _, d := range o.Drains {
		all = append(all, []any{d.Finished, len(d.Blockers)})
	}
	return append(all, len(o.Unready), len(o.Failed))
}

func TestShortcutsGiveTheSameOutcome(t *testing.T) {
	for name, d := range map[string]*lang.Dump{
		"generated": dumptest.Cluster(9, 30, 3),
		"etcd":      read(t, "testdata/one-zone.yaml.gz"),
		"recorded":  read(t, "../testdata/clusters/5-drain-data-b1/before.yaml.gz"),
		"broken":    read(t, "../testdata/clusters/1-lose-data-c2/after.yaml.gz"),
	} {
		o := Options{Seed: 1}
		o.Runs = map[string][]string{"etcd": {"etcd=etcd"}, "generated": {"db-0=etcd", "db-1=replicated"}}[name]
		p, err := NewPlan(d, o)
		require.NoError(t, err)
		slept := 0
		for _, f := range p.Failures {
			short, quick, err := p.runOnce(t.Context(), f, nil, true)
			require.NoError(t, err)
			full, slow, err := p.runOnce(t.Context(), f, nil, false)
			require.NoError(t, err)
			assert.Equal(t, timeless(slow), timeless(quick), "%s: %v", name, f)
			assert.Empty(t, short.Violations, "%s: %v", name, f)
			if len(short.Processes) < len(full.Processes) {
				slept++
			}
		}
		assert.Positive(t, slept, name)
	}
}

// In a large cluster the controllers fall behind. A pod that they have not replaced yet is not one that stays away.
func TestAZoneIsPlayedUntilTheControllersCatchUp(t *testing.T) {
	heavy.Test(t)
	p, err := NewPlan(dumptest.Cluster(300, 5000, 100), Options{Seed: 1})
	require.NoError(t, err)
	_, o, err := p.runOnce(t.Context(), Failure{Kind: LoseZone, Target: "zone-a"}, nil, true)
	require.NoError(t, err)
	deployments := 0
	for _, w := range o.Workloads {
		if w.Kind == "Deployment" {
			deployments++
			assert.Zero(t, w.Short(), w.Ref)
		}
	}
	assert.Positive(t, deployments)
}

func BenchmarkFailure(b *testing.B) {
	p, err := NewPlan(dumptest.Cluster(300, 5000, 100), Options{Seed: 1})
	require.NoError(b, err)
	first := len(p.Failures) - 2*300
	for i := 0; b.Loop(); i++ {
		_, err := p.Play(b.Context(), first+i%600)
		require.NoError(b, err)
	}
}
