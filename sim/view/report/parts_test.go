package report

import (
	"encoding/json"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"statefulsim/scenarios"
	"statefulsim/sim"
	"statefulsim/sim/invariants"
)

func TestPartsAtTheEnd(t *testing.T) {
	parts := []sim.PartState{
		{Name: "orders-0", Leader: "db-0", Copies: []string{"db-0"}},
		{Name: "orders-1", Copies: []string{"db-0", "db-1"}, Missing: []string{"db-0"}},
	}
	rec := &sim.Recording{
		Scenario: &scenarios.Scenario{Runs: map[string]scenarios.Process{"db": {Kind: "partitions", Preset: "kafka"}}, Clients: []scenarios.Client{{Name: "app"}}},
		Frames:   []sim.Frame{{Members: []sim.MemberState{{Pod: "db-0", Set: "db", Parts: parts}}}},
		Requests: []sim.Request{{Part: "orders-0", Outcome: invariants.Acknowledged}, {Part: "orders-1", Outcome: invariants.Acknowledged},
			{Part: "orders-1", Until: 30 * time.Second, Outcome: invariants.Failed}, {Part: "orders-2", Outcome: invariants.Unknown}},
		Lost: []sim.LostWrite{{Part: "orders-1"}},
	}
	var text strings.Builder
	p := newPage(&text, Options{})
	p.parts(rec)
	require.NoError(t, p.out.Flush())
	require.Equal(t, "db at the end: 2 partitions: 1 offline NAME HEALTH LEADER IN SYNC BEHIND AWAY orders-1 offline - - db-0 db-1 orders-0 intact db-0 db-0 - - "+
		"Requests to db by partition NAME ACKNOWLEDGED FAILED UNKNOWN LOST SLOWEST orders-1 1 1 0 1 30 s orders-2 0 0 1 0 0 s orders-0 1 0 0 0 0 s",
		strings.Join(strings.Fields(text.String()), " "))

	all := Databases(rec)[0].Parts
	require.Equal(t, "gone", all[2].Health)
	written, err := json.Marshal(all[1])
	require.NoError(t, err)
	require.JSONEq(t, `{"name": "orders-1", "health": "offline", "leader": "", "inSync": [], "behind": ["db-0"], "away": ["db-1"], "unplaced": 0,
		"acknowledged": 1, "failed": 1, "unknown": 0, "lost": 1, "slowestSeconds": 30}`, string(written))
}
