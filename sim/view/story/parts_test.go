package story

import (
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"statefulsim/scenarios"
	"statefulsim/sim"
)

// The data of two sets is one, and it stays on the screen when all members are gone.
func TestPlacements(t *testing.T) {
	parts := make([]sim.PartState, 1000)
	for i := range parts {
		parts[i] = sim.PartState{Name: fmt.Sprint("orders-", i), Leader: "data-0", Copies: []string{"data-0", "data-1"}, Needs: 1}
	}
	parts[500].Leader, parts[500].Missing = "data-1", []string{"data-0"}
	members := []sim.MemberState{{Pod: "control-0", Set: "control"}, {Pod: "data-0", Set: "data", Parts: parts}, {Pod: "data-1", Set: "data", Parts: parts}}
	rec := &sim.Recording{
		Scenario: &scenarios.Scenario{Runs: map[string]scenarios.Process{"control": {Kind: "partitions", Preset: "kafka"}, "data": {Kind: "partitions", Joins: "control"}}},
		Frames:   []sim.Frame{{Members: members[:1]}, {At: 10, Members: members}, {At: 20, Members: members[:2]}, {At: 30, Members: members[:1]}, {At: 40}},
	}
	all := PlacementsOf(rec)
	require.Len(t, all, 1)
	p := all["control"]
	require.Nil(t, p.At(9))
	require.Equal(t, "1,000 partitions: 1 degraded", p.At(10).Summary())
	require.Equal(t, "leads 999, keeps 1,000 (1 behind)", p.At(10).Holder("data-0").Share())

	d := p.At(25)
	require.Equal(t, "1,000 partitions: 1 offline, 999 degraded", d.Summary())
	require.Equal(t, "1,000 copies away", d.Holder("data-1").Share())
	require.Equal(t, "orders-500: offline; 0 in sync, needs 1; behind: data-0; away: data-1", d.Ailments()[0].String())
	require.Equal(t, "orders-0 and 998 more: degraded; 1 in sync; away: data-1", d.Ailments()[1].String())
	columns, each := d.Columns(30)
	require.Equal(t, []int{30, 34, 500}, []int{len(columns), each, columns[0]})

	require.Equal(t, "1,000 partitions: 1,000 offline", p.At(50).Summary())
	require.Equal(t, time.Duration(20), p.Since(50, func(d *Data) bool { return d.Worst() == Offline }))
}
