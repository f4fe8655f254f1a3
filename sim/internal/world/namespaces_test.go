package world

import (
	"os"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"statefulsim/controller/store"
	"statefulsim/scenarios"
	clusterdump "statefulsim/scenarios/lang"
	"statefulsim/sim/record"
)

// amongNamesakes runs three sets of one name, with further steps and expectations.
func amongNamesakes(t *testing.T, more string) *record.Recording {
	text, err := os.ReadFile("testdata/namesakes.yaml")
	require.NoError(t, err)
	s, err := scenarios.Parse("namesakes.yaml", append(text, more...), nil)
	require.NoError(t, err)
	rec := run(t, s, 1)
	require.True(t, rec.Passed(), "%v %v", rec.Violations, rec.Expectations)
	return rec
}

func TestNamesakesDoNotMix(t *testing.T) {
	rec := amongNamesakes(t, `- {at: 70s, kill: blog/mysql-2}
- {at: 80s, for: 40s, hang: the primary of default/mysql}
expect:
- finally: pods.filter(p, p.restarts > 0).size() == 1 && pod["blog/mysql-2"].restarts == 1 && pod["shop/mysql-2"].restarts == 0
- finally: set["blog/mysql"].primary == "" && set["shop/mysql"].writable == 1 && set["default/mysql"].writable == 1
- finally: peers.size() == 3 && peers.all(p, p.namespace == "default" && p.voters == 3)
- finally: pod.map(name, pod[name].uid).size() == 9 && pod.exists_one(name, pod[name].restarts == 1)
- finally: claim["shop/data-mysql-0"].volume != claim["blog/data-mysql-0"].volume
- finally: client.till.maxOutageSeconds < 2.0 && client.web.maxOutageSeconds > 2.0 && clients.all(c, c.acknowledged > 20 && c.lost == 0)
`)
	require.NotEmpty(t, rec.Failovers)
	for _, f := range rec.Failovers {
		require.Equal(t, "mysql", f.Set)
	}
}

func TestNamesakesOfADumpDoNotMix(t *testing.T) {
	before := amongNamesakes(t, "")
	d, view := &clusterdump.Dump{Taken: time.Date(2000, 1, 1, 0, 3, 0, 0, time.UTC)}, before.Frames[len(before.Frames)-1].Store
	for _, kind := range store.Kinds() {
		for obj := range view.Objects(kind) {
			d.Objects = append(d.Objects, obj)
		}
	}
	s := scenarios.From(d, time.Minute)
	s.Runs, s.Clients = before.Scenario.Runs, slices.Clone(before.Scenario.Clients)
	for i := range s.Clients {
		s.Clients[i].From = 0
	}
	steps, err := scenarios.ParseStep(s, "{at: 20s, crashLoop: the pods of shop/mysql}")
	require.NoError(t, err)
	s.Steps = steps
	rec := run(t, s, 1)
	require.Greater(t, rec.Clients[0].Acknowledged, 55, "the client of default/mysql")
	require.InDelta(t, 20, rec.Clients[1].Acknowledged, 5, "the client of shop/mysql")
	for _, pod := range rec.Pods {
		require.Equal(t, pod.Namespace == "shop", pod.Restarts > 0, "%s/%s", pod.Namespace, pod.Name)
	}
}

func TestNameAloneMeansAllNamespaces(t *testing.T) {
	amongNamesakes(t, `- {at: 70s, kill: mysql-2}
expect:
- finally: pods.filter(p, p.restarts > 0).size() == 3
`)
}
