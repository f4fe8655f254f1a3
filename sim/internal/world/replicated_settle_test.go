package world

import (
	"strings"
	"testing"
	"testing/fstest"
	"time"

	"github.com/stretchr/testify/require"

	"statefulsim/scenarios"
	"statefulsim/sim/record"
	"statefulsim/sim/trace"
)

// promotionTimes returns when the operator promoted an instance.
func promotionTimes(rec *record.Recording) (at []time.Duration) {
	for _, e := range rec.Events {
		if e.Verb == trace.VerbPromote && e.Reason == trace.ReasonPromoted {
			at = append(at, e.At)
		}
	}
	return at
}

// The operator waits for the readiness probe of a primary that it has just promoted.
func TestNewPrimaryHasTimeToBecomeReady(t *testing.T) {
	const restart = "- {at: 40s, kubectl: scale statefulset db --replicas=0}\n- {at: 70s, kubectl: scale statefulset db --replicas=3}"
	for name, c := range map[string]struct {
		probe, steps string
		promotions   int
	}{
		"all probes fail":   {"periodSeconds: 1", "- {at: 40s, for: 30s, failProbe: the pods of db}", 2}, // the first successor is still Ready when it is promoted
		"restart from zero": {"periodSeconds: 1", restart, 1},
		"slow probe":        {"periodSeconds: 5, initialDelaySeconds: 10", restart, 1},
	} {
		for _, mode := range []string{"async", "sync"} {
			t.Run(name+", "+mode, func(t *testing.T) {
				text := strings.Replace(withRuns(head("Parallel", 3), "replication: "+mode), "periodSeconds: 1", c.probe, 1)
				s, err := scenarios.Parse("replicated.yaml", []byte(text+c.steps+"\nfor: 120s\n"), fstest.MapFS{})
				require.NoError(t, err)
				rec := run(t, s, 1)
				require.Empty(t, rec.Violations)
				require.Len(t, promotionTimes(rec), c.promotions)
				require.Greater(t, rec.Clients[0].Acknowledged, 4*40, "writes succeed again after the first 40 s")
				require.Zero(t, rec.Clients[0].Lost)
			})
		}
	}
}

// The wait ends after two minutes, or as soon as the new primary stops answering.
func TestWaitForNewPrimaryEnds(t *testing.T) {
	const unready = "- {at: 30s, failProbe: pod db-1}\n- {at: 30s, failProbe: pod db-2}\n- {at: 70s, failProbe: pod db-0}"
	at := promotionTimes(run(t, replicatedWorld(t, "replication: async", "240s", unready), 1))
	require.Len(t, at, 2)
	require.InDelta(t, 120, (at[1] - at[0]).Seconds(), 1)

	at = promotionTimes(run(t, replicatedWorld(t, "replication: async", "130s", unready, "- {at: 110s, crash: the node of the primary of db}"), 1))
	require.Len(t, at, 2)
	require.InDelta(t, 113, at[1].Seconds(), 3)
}
