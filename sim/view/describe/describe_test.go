package describe_test

import (
	"flag"
	"os"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"statefulsim/scenarios"
	"statefulsim/sim"
	"statefulsim/sim/engine/enginetest"
	"statefulsim/sim/view/describe"
	"statefulsim/sim/view/inspect"
)

var update = flag.Bool("update", false, "write the golden files again")

func TestMain(m *testing.M) { enginetest.Main(m) }

// TestDescriptions checks the output for each kind of object, after the primary was killed and came back.
func TestDescriptions(t *testing.T) {
	s, err := scenarios.Single(scenarios.Find("primary-crash"))
	require.NoError(t, err)
	rec, err := sim.Run(t.Context(), s, sim.Options{Seed: 1})
	require.NoError(t, err)
	var b strings.Builder
	at := 80 * time.Second
	for _, thing := range []inspect.Thing{{Kind: "pod", Name: "mysql-0"}, {Kind: "node", Name: "node-b"}, {Kind: "statefulset", Name: "mysql"}, {Kind: "volume", Name: "data-mysql-0"}, {Kind: "service", Name: "mysql-primary"}} {
		lines := describe.Object(rec, at, thing)
		require.NotEmpty(t, lines)
		b.WriteString("$ kubectl describe " + thing.Kind + " " + thing.Name + "\n" + strings.Join(lines, "\n") + "\n\n")
	}
	b.WriteString("$ logs mysql-0\n" + strings.Join(describe.Logs(rec, at, "mysql-0"), "\n") + "\n")
	const file = "testdata/primary-crash.txt"
	if *update {
		require.NoError(t, os.WriteFile(file, []byte(b.String()), 0o644))
	}
	want, err := os.ReadFile(file)
	require.NoError(t, err)
	require.Equal(t, string(want), b.String())
	require.Nil(t, describe.Object(rec, at, inspect.Thing{Kind: "pod", Name: "nobody"}))
	require.Nil(t, describe.Object(rec, at, inspect.Thing{Kind: "client", Name: "writer"}))
}
