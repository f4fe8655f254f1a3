package world

import (
	"testing"
	"testing/fstest"
	"time"

	"github.com/stretchr/testify/require"

	"statefulsim/scenarios"
	"statefulsim/sim/record"
)

// A primary that hands over because its pod is deleted was lost because of that, and not because of the votes for the next one.
func TestCauseOfAHandover(t *testing.T) {
	runs, err := scenarios.Load("rolling-update-partition", scenarios.Choice{})
	require.NoError(t, err)
	rec := run(t, runs[0], 1)
	cause := rec.Event(rec.Failovers[0].CauseSeq)
	require.Equal(t, "delete Pod "+rec.Failovers[0].OldPrimary, cause.Verb+" "+cause.Kind+" "+cause.Name)
}

// replicas runs three raft peers, all of which can take writes, with these steps.
func replicas(t *testing.T, length string, steps string) *record.Recording {
	t.Helper()
	s, err := scenarios.Parse("replicas.yaml", []byte("for: "+length+"\n"+head("Parallel", 3)+steps), fstest.MapFS{})
	require.NoError(t, err)
	return run(t, s, 1)
}

// db-0 leads. A leader that has lost one follower still leads. If it steps down after it has lost the next one, the failover begins there.
func TestFailoverBeginsWithTheFaultThatTookTheMajority(t *testing.T) {
	rec := replicas(t, "130s", `
- {name: cut, at: 60s, partition: {from: db-2}}
- {name: kill, at: 90s, kill: db-1}
`)
	require.Len(t, rec.Failovers, 1)
	f := &rec.Failovers[0]
	require.Equal(t, 90*time.Second, f.At.Truncate(time.Second))
	require.Equal(t, "kill Container", rec.Event(f.CauseSeq).Verb+" "+rec.Event(f.CauseSeq).Kind)
	require.True(t, f.Recovered)
}

// While a set is scaled to 0, its primaries are lost one after the other. None of these failovers has failed if the set serves again later.
func TestFailoversOfAStoppedSet(t *testing.T) {
	rec := replicas(t, "150s", `
- {at: 60s, kubectl: scale statefulset/db --replicas=0}
- {at: 90s, kubectl: scale statefulset/db --replicas=3}
`)
	require.NotEmpty(t, rec.Failovers)
	for _, f := range rec.Failovers {
		require.False(t, f.Failed(), "%+v", f)
	}
	require.Equal(t, "the StatefulSet was scaled to 0", rec.Failovers[len(rec.Failovers)-1].EndedBy)

	rec = replicas(t, "150s", `
- {at: 60s, kubectl: scale statefulset/db --replicas=0}
- {at: 90s, kubectl: scale statefulset/db --replicas=1}
`)
	require.True(t, rec.Failovers[len(rec.Failovers)-1].Failed(), "one of three members is no majority")
}
