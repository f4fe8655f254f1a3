package why_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"statefulsim/scenarios"
	"statefulsim/sim"
	"statefulsim/sim/why"
)

// No command can be run in a container that crashes, so the cure says how to start it with the flag.
func TestHowToReplaceADeadNode(t *testing.T) {
	answer := answered(t, setting{process: "{process: cassandra, ringDelay: 2s, data: 1Mi}", class: "-", length: "150s",
		steps: "{at: 60s, kubectl: delete pvc data-web-2 --wait=false}, {at: 61s, kubectl: delete pod web-2}"}.run(t), "web-2")
	require.Contains(t, answer, "Add -Dcassandra.replace_address_first_boot with that address")
	require.NotContains(t, answer, "part of its next start")
}

// A member of a ring that has missed writes is named while clients read old values, and no longer after a repair.
func TestOldValues(t *testing.T) {
	const clients = `clients: [{name: w, writes: web, from: 50s, until: 90s, rate: 2, keys: 40, consistency: QUORUM},
  {name: r, reads: web, from: 150s, rate: 1, keys: 40, consistency: ONE, reconnects: true}]`
	const repair = ", {at: 200s, admin: {target: web-0, command: nodetool repair}}"
	for _, c := range []struct{ steps, cure, rule, line string }{
		{"{at: 90s, kubectl: delete pvc data-web-0 --wait=false}, {at: 91s, kubectl: delete pod web-0}", ", {at: 190s, admin: {target: web-0, command: nodetool removenode web-0}}" + repair,
			"A seed does not stream", "Remove the dead host IDs"},
		{"{at: 55s, for: 40s, crashLoop: web-0}", repair, "max_hint_window", "less than gc_grace_seconds"},
	} {
		ring := func(length, steps string) *sim.Recording {
			text := setting{process: "{process: cassandra, ringDelay: 2s, hintWindow: 5s, data: 1Mi}", class: "-", length: length, steps: steps}.yaml()
			scenario, err := scenarios.Parse("test.yaml", []byte(text+clients), nil)
			require.NoError(t, err)
			return play(t, scenario)
		}
		answer := answered(t, ring("189s", c.steps), "web-0")
		for _, part := range []string{"Pod web-0: lacks data", c.rule, "because of step 1", c.line, "Run a full repair on web-0", "web-0 is up to date"} {
			require.Contains(t, answer, part)
		}
		require.Empty(t, said(why.At(ring("220s", c.steps+c.cure), seconds(220))))
	}
}
