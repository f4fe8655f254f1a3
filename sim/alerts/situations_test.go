package alerts_test

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"statefulsim/scenarios"
	"statefulsim/sim"
	"statefulsim/sim/alerts"
	"statefulsim/sim/alerts/verdict"
	"statefulsim/sim/simtest/heavy"
)

// playSituation runs a scenario whose expectations all have to hold.
func playSituation(t *testing.T, s *scenarios.Scenario) *verdict.Verdict {
	t.Helper()
	rec, err := alerts.Run(t.Context(), s, sim.Options{Seed: 1})
	require.NoError(t, err)
	for _, o := range rec.Expectations {
		assert.True(t, o.Passed, "%s: %s", o.Name, o.Message)
	}
	assert.Empty(t, rec.Violations)
	require.NotNil(t, rec.Alerts)
	assert.Empty(t, rec.Alerts.NotJudged, "silence means nothing if a rule is not judged")
	assert.Empty(t, rec.Alerts.Warnings)
	return rec.Alerts
}

func requireLostWrites(t *testing.T, v *verdict.Verdict) verdict.Failure {
	t.Helper()
	at := slices.IndexFunc(v.Failures, func(f verdict.Failure) bool { return f.Kind == verdict.LostWrites })
	require.NotEqual(t, -1, at, "%+v", v.Failures)
	return v.Failures[at]
}

// beyondExpectations has what the conditions of a scenario cannot ask about.
var beyondExpectations = map[string]func(*testing.T, *verdict.Verdict){
	"primary-cut-off": func(t *testing.T, v *verdict.Verdict) {
		assert.True(t, requireLostWrites(t, v).Unsaid, "an alert fired, but not about lost writes")
	},
	"renamed-metric": func(t *testing.T, v *verdict.Verdict) {
		require.Len(t, v.CannotFire, 1)
		assert.Contains(t, v.CannotFire[0].Why, "pg_replication_lag_seconds")
	},
	"receiver-leads-nowhere": func(t *testing.T, v *verdict.Verdict) {
		require.NotEmpty(t, v.Fired)
		assert.Equal(t, `the receiver "null" leads nowhere`, v.Fired[0].NotPaged)
		assert.Empty(t, v.Pages)
		assert.NotEmpty(t, v.Unpaged())
	},
}

func TestSituations(t *testing.T) {
	runs, err := scenarios.Load("testdata/situations/situations.yaml", scenarios.Choice{})
	require.NoError(t, err)
	for i, s := range runs {
		if !heavy.Sample(i) {
			continue
		}
		t.Run(s.Variant, func(t *testing.T) {
			if v, more := playSituation(t, s), beyondExpectations[s.Variant]; more != nil {
				more(t, v)
			}
		})
	}
}

// No metric knows what a backup contains.
func TestSituationOfAnEmptyDump(t *testing.T) {
	heavy.Test(t)
	runs, err := scenarios.Find("backup-empty-file")
	require.NoError(t, err)
	s := runs[0]
	require.Equal(t, "bug", s.Variant)
	s.Alerts, err = scenarios.GiveAlerts([]string{"testdata/situations/sets.rules.yaml", "testdata/situations/jobs.rules.yaml"}, "", nil)
	require.NoError(t, err)
	v := playSituation(t, s)
	assert.Empty(t, v.Fired)
	assert.Empty(t, requireLostWrites(t, v).ToldBy)
}

// The tests of package sim play the library without judging alerts.
func TestSituationsOfTheLibrary(t *testing.T) {
	about := slices.DeleteFunc(scenarios.All(), func(s scenarios.Summary) bool { return s.Teaches != "alerts" })
	require.NotEmpty(t, about)
	for _, listed := range about {
		runs, err := scenarios.Find(listed.Name)
		require.NoError(t, err)
		for _, s := range runs {
			t.Run(s.Name+"/"+s.Variant, func(t *testing.T) { playSituation(t, s) })
		}
	}
}
