package lang_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"statefulsim/scenarios"
	"statefulsim/scenarios/lang"
)

// The grace periods of a node's shutdown are written, and rejected, as in the kubelet's configuration.
func TestShutdownGracePeriods(t *testing.T) {
	for config, want := range map[string][]lang.PriorityPeriod{
		"":                         {{Priority: 0, Length: 20 * time.Second}, {Priority: 2_000_000_000, Length: 10 * time.Second}},
		"shutdownGracePeriod: 0s":  nil,
		"shutdownGracePeriod: 5s":  {{Priority: 0, Length: 5 * time.Second}, {Priority: 2_000_000_000}},
		"shutdownGracePeriod: 30s": {{Priority: 0, Length: 30 * time.Second}, {Priority: 2_000_000_000}},
		"shutdownGracePeriod: 30s, shutdownGracePeriodCriticalPods: 10s": {{Priority: 0, Length: 20 * time.Second}, {Priority: 2_000_000_000, Length: 10 * time.Second}},
		"shutdownGracePeriodByPodPriority: {1000: 5s, -1: 1m}":           {{Priority: -1, Length: time.Minute}, {Priority: 1000, Length: 5 * time.Second}},
	} {
		s, err := scenarios.Parse("node.yaml", []byte("for: 1m\ncluster: {node: {"+config+"}}\n"), nil)
		require.NoError(t, err, config)
		require.Equal(t, want, s.Cluster.Nodes[0].ShutdownPeriods(), config)
	}
	for config, problem := range map[string]string{
		"shutdownGracePeriod: 10ms":                                          "a grace period below 1s",
		"shutdownGracePeriod: 5s, shutdownGracePeriodCriticalPods: 10s":      "longer than shutdownGracePeriod",
		"shutdownGracePeriod: 5s, shutdownGracePeriodByPodPriority: {0: 5s}": "cannot be used together",
		"shutdownGracePeriodByPodPriority: {high: 5s}":                       `"high" is not a priority`,
		"shutdownGracePeriodByPodPriority: 5s":                               "not a mapping",
		"shutdownGracePeriodByPodPriority: {99999999999: 5s}":                "is not a priority",
	} {
		_, err := scenarios.Parse("node.yaml", []byte("for: 1m\ncluster: {node: {"+config+"}}\n"), nil)
		require.ErrorContains(t, err, problem, config)
	}
}

// The fields of a joining node are checked, and later steps can refer to it by name.
func TestNodesThatJoin(t *testing.T) {
	const before = "for: 10m\nmanifests: [manifests/mysql.yaml]\nsteps:\n"
	for steps, problem := range map[string]string{
		"- {at: 1s, joinNode: node-d}\n- {at: 2m, crash: node node-d}":             "",
		"- {at: 1s, joinNode: {name: node-d}}\n- {at: 2m, kubectl: cordon node-d}": "",
		"- {at: 1s, replaceNodes: every node}\n- {at: 2m, crash: node node-a-v2}":  "",
		"- {at: 1s, autoscale: 3}\n- {at: 2m, crash: node node-a-auto-1}":          "",
		"- {at: 2m, crash: node node-d}":                                           `no node is named "node-d"`,
		"- {at: 2m, crash: node node-a-v2}":                                        `no node is named "node-a-v2"`,
		"- {at: 1s, joinNode: {name: Node_D}}":                                     "is not a valid name for a node",
		"- {at: 1s, joinNode: {name: node-d, labels: 'a b=c'}}":                    "is not a label",
		"- {at: 1s, joinNode: {name: node-d, taints: 'a=b'}}":                      "is not a taint",
		"- {at: 1s, autoscale: {max: 1, min: 2}}":                                  "min is greater than max",
	} {
		_, err := scenarios.Parse("join.yaml", []byte(before+steps+"\n"), scenarios.Library())
		if problem == "" {
			require.NoError(t, err, steps)
		} else {
			require.ErrorContains(t, err, problem, steps)
		}
	}
}
