package html

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"statefulsim/scenarios"
	"statefulsim/sim"
	"statefulsim/sim/view/report"
)

func TestPageHasAllClusters(t *testing.T) {
	s, err := scenarios.Single(scenarios.Load("region-lost", scenarios.Choice{Variants: []string{"stream"}}))
	require.NoError(t, err)
	rec, err := sim.Run(t.Context(), s, sim.Options{Seed: 1})
	require.NoError(t, err)
	var p Page
	p.Add(rec, report.Context{})
	r := p.runs[0]
	require.Len(t, r.Film.Clusters, 2)
	var end []filmRow
	for _, row := range r.Film.Keys[len(r.Film.Keys)-1].Rows {
		end = append(end, r.Film.Rows[row])
	}
	require.Equal(t, []filmRow{{Is: "cluster", Name: "east", State: "failed", Note: "no power"},
		{Is: "cluster", Name: "west", State: "serving", Note: "3/3 Ready", To: []string{"writer"}}, {Is: "link", Name: "east-west", State: "apart", Note: "idle"}}, end)
	require.True(t, slices.ContainsFunc(r.Film.Rows, func(row filmRow) bool { return row.Name == "west" && row.Note == "3/3 Ready, read-only copy" }))
	for _, name := range []string{"mysql-0 in east", "mysql-0 in west", "lost"} {
		require.Len(t, slices.DeleteFunc(slices.Clone(r.Lanes), func(l lane) bool { return l.Name != name }), 1, name)
	}
}
