package world

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"statefulsim/scenarios"
	"statefulsim/sim/record"
)

// primaryBudget protects the primary, like the budgets that operators create.
const primaryBudget = "{apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: db-primary}, " +
	"spec: {minAvailable: 1, selector: {matchLabels: {app: db, role: primary}}}}"

func cordoned(t *testing.T, options string, steps ...string) *record.Recording {
	t.Helper()
	s := replicatedWorld(t, options, "200s", steps...)
	budget, err := scenarios.Parse("budget.yaml", []byte("for: 1s\nmanifests:\n- "+primaryBudget+"\n"), nil)
	require.NoError(t, err)
	s.Objects = append(s.Objects, budget.Objects...)
	return run(t, s, 1)
}

// The primary moves away from a cordoned node without losing data, so a budget for it does not block the drain. If the operator ignores
// cordoned nodes, it waits for the drain, which waits for the budget.
func TestPrimaryLeavesACordonedNode(t *testing.T) {
	for _, options := range []string{"replication: async", "replication: sync", "fencing: lease", "switchover: never"} {
		probe := cordoned(t, options)
		node := nodeOfPod(t, probe, 59*time.Second, "db-0")
		rec := cordoned(t, options, `- {at: 60s, kubectl: "drain `+node+` --force --timeout=60s"}`)
		if options == "switchover: never" {
			require.Contains(t, rec.Violations[0].Message, "global timeout reached")
			require.Empty(t, rec.Failovers)
			continue
		}
		require.Empty(t, rec.Violations, options)
		require.Len(t, rec.Failovers, 1, options)
		require.Less(t, rec.Failovers[0].Recovery, 3*time.Second, options)
		require.Zero(t, rec.Clients[0].Lost, options)
	}
}

// The primary stays as long as there is no healthy replica on a node that is not cordoned.
func TestPrimaryWaitsForARefuge(t *testing.T) {
	rec := cordoned(t, "replication: async", "- {at: 60s, kubectl: cordon node-a-1 node-a-2 node-b-1 node-b-2 node-c-1 node-c-2}",
		"- {at: 100s, kubectl: uncordon node-a-1 node-a-2 node-b-1 node-b-2 node-c-1 node-c-2}")
	require.Empty(t, rec.Failovers)
}
