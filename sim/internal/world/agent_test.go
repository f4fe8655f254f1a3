package world

import (
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/require"

	"statefulsim/scenarios"
	"statefulsim/sim/record"
	"statefulsim/sim/simtest/heavy"
)

// Manifests need no changes for the simulator: pods can have their own role label, and a Service with a clusterIP also gives each pod a name.
func TestPeersAsManifestsHaveThem(t *testing.T) {
	heavy.Test(t)
	for name, change := range map[string][]string{
		"a role of their own":       {"{app: db}", "{app: db, role: data}", "role: primary", "role: data"},
		"a Service with an address": {"clusterIP: None, ", "", "exec: {command: [ready]}", "tcpSocket: {port: 80}"},
	} {
		t.Run(name, func(t *testing.T) {
			text := strings.NewReplacer(change...).Replace(head("OrderedReady", 3)) + "- {at: 60s, kill: db-0}\nfor: 120s\n"
			s, err := scenarios.Parse("peers.yaml", []byte(text), fstest.MapFS{})
			require.NoError(t, err)
			rec := run(t, s, 1)
			requireRecovered(t, rec)
			require.NotEmpty(t, rec.Failovers)
			require.False(t, slices.ContainsFunc(rec.Failovers, func(f record.Failover) bool { return !f.Recovered }))
			if name == "a role of their own" {
				require.Equal(t, "data", rec.Pods[0].Role)
			}
		})
	}
}
