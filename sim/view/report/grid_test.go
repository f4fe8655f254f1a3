package report

import (
	"bytes"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"statefulsim/scenarios"
	"statefulsim/sim"
	"statefulsim/sim/invariants"
)

func TestVariantsByMatrix(t *testing.T) {
	all := Several{Options: Options{Width: 100}}
	for i, variant := range []string{"killed, protocol=raft", "killed, protocol=zab", "slow, protocol=raft", "slow, protocol=zab"} {
		rec := crash()
		rec.Scenario = &scenarios.Scenario{Name: "faults", Variant: variant, Clients: []scenarios.Client{{Service: "db", Writes: true, Rate: 1, From: time.Second, Until: 5 * time.Second}, {Service: "db", Rate: 1}}}
		rec.Requests = []sim.Request{{From: time.Second, Until: time.Second, Outcome: invariants.Acknowledged},
			{From: time.Second, Until: 1500 * time.Millisecond, Outcome: invariants.Failed}, {From: 1900 * time.Millisecond, Until: time.Duration(2+i) * time.Second, Outcome: invariants.Acknowledged}}
		if rec.Clients[0].Lost = i / 3; i >= 2 {
			rec.Failovers = nil
		}
		all.Add(rec, once)
	}
	var b bytes.Buffer
	require.NoError(t, all.Write(&b))
	rows := all.rows
	golden(t, "grid.txt", b.Bytes())
	require.Nil(t, gridOf(rows[:3]), "a run is missing")
	require.Nil(t, gridOf(rows[:2]), "one variant")
	rows[1].Writes = false
	require.Nil(t, gridOf(rows), "nobody writes")
}
