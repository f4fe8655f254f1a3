package library

import (
	"testing"

	"github.com/stretchr/testify/require"

	"statefulsim/scenarios"
)

func TestFivePicks(t *testing.T) {
	all := Picks()
	require.Len(t, all, 5)
	require.Equal(t, "primary-crash", all[0].Name)
	require.NotEmpty(t, all[4].Title)
}

func TestSearch(t *testing.T) {
	in, err := indexOf()
	require.NoError(t, err)
	found := func(terms ...string) (names []string) {
		for _, topic := range in.search(terms).Topics {
			for _, s := range topic.Scenarios {
				names = append(names, s.Name)
			}
		}
		return names
	}
	require.Equal(t, []string{"xfs-copy-does-not-mount"}, found("xfs-copy-does-not"), "by name")
	require.Contains(t, found("HPA"), "autoscaled-database", "by title, in any case")
	require.Contains(t, found("ordering"), "scale-up-down", "by topic")
	require.Contains(t, found("raft"), "primary-crash", "by the kind of database")
	require.Contains(t, found("etcd"), "databases-side-by-side")
	require.NotContains(t, found("etcd", "restore"), "databases-side-by-side", "all words must match")
	require.NotContains(t, found("etcd"), "search-etcd", "it has nothing to show")
	require.Subset(t, found("postgres"), []string{"patroni-needs-the-api-server", "operator-fenced-primary", "archive-with-a-gap", "three-separate-databases"})
	require.Contains(t, found("copies data between"), "three-separate-databases", "by its essay")
	require.Empty(t, found("ailover"), "only the beginning of a word matches")
	require.Empty(t, found("?"))
	require.Equal(t, Found{Instead: "etcd snapshot"}, in.search([]string{"etcd", "snapshto"}))
	require.Equal(t, Found{}, in.search([]string{"qqqqqq"}))
}

func TestDescribeNamesWhatRuns(t *testing.T) {
	for name, want := range map[string]Description{
		"primary-crash":                {Runs: "3 Raft peers", Software: []string{"Raft"}},
		"async-failover-loses-acks":    {Runs: "a primary and 2 replicas", Software: []string{"MySQL"}},
		"patroni-needs-the-api-server": {Runs: "PostgreSQL with Patroni, 3 members", Software: []string{"PostgreSQL with Patroni"}},
		"kafka-drain-before-in-sync":   {Runs: "Kafka, 6 members", Software: []string{"Kafka"}},
		"search-etcd":                  {Runs: "etcd, 3 members", Software: []string{"etcd"}},
	} {
		got, err := Describe(scenarios.Summary{Name: name})
		require.NoError(t, err)
		require.Equal(t, want, Description{Runs: got.Runs, Software: got.Software}, name)
	}
}
