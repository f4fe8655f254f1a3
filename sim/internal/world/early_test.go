package world

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"statefulsim/scenarios"
)

// A pod is Ready before its server has recovered, if the readinessProbe asks what succeeds that early; while a script waits, nothing listens yet.
func TestReadyTooEarly(t *testing.T) {
	const set = `latencies: {processStart: 60s}
runs: {db: {process: plain, opensEarly: EARLY}}
manifests:
- apiVersion: apps/v1
  kind: StatefulSet
  metadata: {name: db}
  spec:
    selector: {matchLabels: {app: db}}
    template:
      metadata: {labels: {app: db}}
      spec: {containers: [{name: db, image: "redis:7", readinessProbe: {PROBE, periodSeconds: 1}}]}
expect: [{name: Ready early, eventually: set.db.readyReplicas == 1, by: 40s}]
`
	for _, c := range []struct {
		early, probe string
		ready        bool
	}{
		{"true", "tcpSocket: {port: 6379}", true},
		{"false", "tcpSocket: {port: 6379}", false},
		{"false", "exec: {command: [redis-cli, ping]}", true}, // it exits with 0 after LOADING, too
		{"false", "exec: {command: [sh, -c, redis-cli ping | grep PONG]}", false},
	} {
		s, err := scenarios.Parse("early.yaml", []byte("for: 50s\n"+strings.NewReplacer("EARLY", c.early, "PROBE", c.probe).Replace(set)), nil)
		require.NoError(t, err)
		rec := run(t, s, 1)
		require.Equal(t, c.ready, rec.Expectations[0].Passed, c.probe)
	}
}
