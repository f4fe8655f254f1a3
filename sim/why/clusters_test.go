package why_test

import (
	"strings"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/require"

	"statefulsim/scenarios"
	"statefulsim/sim"
	"statefulsim/sim/why"
	"statefulsim/sim/why/cure"
)

// inTwo runs the same set in east and in west.
func inTwo(t *testing.T, s setting) *sim.Recording {
	t.Helper()
	scenario, err := scenarios.Parse("two.yaml", []byte(s.yaml()+"clusters: {east: {}, west: {}}\n"), fstest.MapFS{})
	require.NoError(t, err)
	return play(t, scenario)
}

func TestFixesAreTriedInTheirCluster(t *testing.T) {
	rec := inTwo(t, setting{replicas: "1", length: "100s", steps: `{at: 20s, name: cut, partition: {from: cluster east, to: cluster west}},
 {at: 21s, in: west, kubectl: cordon -l kubernetes.io/hostname}, {at: 22s, in: west, kubectl: delete pod web-0}`})
	found := cure.ProveOne(t.Context(), rec, rec.Virtual, why.At(rec, rec.Virtual))
	require.Len(t, found, 2)
	require.Equal(t, "Link east-west", found[0].Name())
	require.Contains(t, found[0].Because, "the step cut")
	require.True(t, found[0].Cure[0].Tried)
	require.Equal(t, "Pod web-0 in west", found[1].Name())
	require.Regexp(t, `^kubectl --context west uncordon .*tried: web-0 is Ready`, found[1].Cure[0].Line())
}

func TestLostCluster(t *testing.T) {
	rec := inTwo(t, setting{replicas: "1", length: "120s", class: "-", process: "replicated", more: strings.Replace(primary, "from: 50s", "from: 50s, rate: 1", 1),
		steps: `{at: 60s, name: lost, crash: cluster east}, {at: 100s, moveClient: {client: writer, to: west}}`})
	found := cure.Prove(t.Context(), rec, seconds(95), why.At(rec, seconds(95)))
	require.Len(t, found, 1)
	require.Equal(t, "Cluster east", found[0].Name())
	require.Contains(t, found[0].Cure[0].Line(), "restore the power in east   # tried: the application is served")
	require.Contains(t, found[0].Losing[0].Line(), "point client writer to west   # 11 acknowledged writes are lost")

	require.Empty(t, why.At(rec, rec.Virtual)[0].Clients())
	require.Empty(t, why.Missing(rec.Of("west"), nil))
	notes := why.Missing(rec.Of("east"), nil)
	require.Contains(t, notes[0], "web acknowledged 11 writes that are missing in west")
	require.Contains(t, notes[1], "data-web-0 of web-0 still has all of them")
}
