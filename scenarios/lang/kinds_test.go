package lang_test

import (
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/require"

	"statefulsim/scenarios"
	"statefulsim/scenarios/lang"
)

func running(runs, client string) (*scenarios.Scenario, error) {
	return scenarios.Parse("kinds.yaml", []byte(`for: 1m
manifests:
- {apiVersion: v1, kind: Service, metadata: {name: db}, spec: {clusterIP: None, selector: {app: db}, ports: [{port: 1}]}}
- {apiVersion: apps/v1, kind: StatefulSet, metadata: {name: db}, spec: {serviceName: db, selector: {matchLabels: {app: db}},
    template: {metadata: {labels: {app: db}}, spec: {containers: [{name: db, image: "db:1"}]}}}}
runs: {db: `+runs+`}
clients: [{name: app, writes: db`+client+`}]
`), fstest.MapFS{})
}

func TestEveryProcessHasOneMeaning(t *testing.T) {
	seen := map[string]bool{}
	for _, name := range lang.ProcessNames() {
		require.False(t, seen[name], name)
		seen[name] = true
		short, err := running(name, "")
		require.NoError(t, err)
		require.NotEmpty(t, short.Runs["db"].Is().Name, name)
		for _, preset := range lang.PresetsOf(name) {
			long, err := running("{process: "+name+", preset: "+preset+"}", "")
			require.NoError(t, err)
			require.Equal(t, lang.DefaultProcess(preset), long.Runs["db"])
		}
	}
}

func TestMistakesAboutKinds(t *testing.T) {
	for _, c := range []struct{ runs, client, says string }{
		{"{process: quorum, preset: zookeper}", "", `did you mean "zookeeper"?`},
		{"{process: quorum, preset: cassandra}", "", "write process: cassandra, without preset"},
		{"{process: cassandra, tickTime: 1s}", "", "remove it; cassandra has "},
		{"{process: mongo, joins: other}", "", `"other"`},
		{"cassandra", ", consistency: QORUM", `did you mean "QUORUM"?`},
		{"etcd", ", consistency: QUORUM", "no database under runs has consistency levels"},
	} {
		_, err := running(c.runs, c.client)
		require.ErrorContains(t, err, c.says)
	}
	_, err := running("cassandar", ", consistency: QUORUM")
	require.ErrorContains(t, err, "unknown process")
	require.NotContains(t, err.Error(), "consistency")
}
