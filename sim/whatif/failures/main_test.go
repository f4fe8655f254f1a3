package failures

import (
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"statefulsim/scenarios/lang"
	"statefulsim/scenarios/objects/dumpfile"
	"statefulsim/sim/engine/enginetest"
)

func TestMain(m *testing.M) { enginetest.Main(m) }

func read(t testing.TB, file string) *lang.Dump {
	t.Helper()
	data, err := os.ReadFile(file)
	require.NoError(t, err)
	d, err := dumpfile.Parse("prod", data)
	require.NoError(t, err)
	return d
}

// rowsOf plays all failures of a cluster.
func rowsOf(t testing.TB, d *lang.Dump, o Options) (rows []Row) {
	t.Helper()
	p, err := NewPlan(d, o)
	require.NoError(t, err)
	for i := range p.Failures {
		row, err := p.Play(t.Context(), i)
		require.NoError(t, err)
		rows = append(rows, row)
	}
	return rows
}

func tableOf(t testing.TB, rows []Row, accept ...string) *Table {
	t.Helper()
	accepted, err := ParseAcceptances(accept)
	require.NoError(t, err)
	table, err := New(rows, accepted)
	require.NoError(t, err)
	return table
}

func textOf(t testing.TB, table *Table, detailed bool) string {
	t.Helper()
	var text strings.Builder
	table.Detailed = detailed
	require.NoError(t, table.Text(&text, 80))
	return text.String()
}
