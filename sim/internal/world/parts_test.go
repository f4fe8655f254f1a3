package world

import (
	"context"
	"slices"
	"testing"
	"testing/fstest"
	"time"

	"github.com/stretchr/testify/require"

	"statefulsim/scenarios"
	"statefulsim/scenarios/lang"
	"statefulsim/sim/internal/cluster"
	"statefulsim/sim/internal/database/member"
	"statefulsim/sim/internal/workload"
	"statefulsim/sim/record"
)

// broker leads the part that is named like its pod.
type broker struct{ *member.Node }

func (b *broker) Open()                        {}
func (b *broker) Handle(any, workload.Reply)   {}
func (b *broker) History() map[string][]string { return nil }
func (b *broker) Status() workload.MemberState { return workload.MemberState{Role: "broker"} }
func (b *broker) Start()                       { b.Command(b.ID, func(error) {}) }

func (b *broker) Command(part string, done func(error)) {
	b.Host.TakesWrites(part, true, b.Birth)
	b.Host.Serves(part, b.Birth)
	done(nil)
}

// withKind runs the set db as a kind that only the test has.
func withKind(t *testing.T, steps string, program func(workload.Host) workload.Program) *record.Recording {
	t.Helper()
	kinds, databases := lang.ProcessKinds, cluster.Databases
	defer func() { lang.ProcessKinds, cluster.Databases = kinds, databases }()
	lang.ProcessKinds = append(slices.Clone(kinds), lang.ProcessKind{Name: "test", Stores: true})
	cluster.Databases = append(slices.Clone(databases), workload.Kind{Name: "test", New: program})
	s, err := scenarios.Parse("kind.yaml", []byte("for: 5m\n"+head("Parallel", 3)+steps), fstest.MapFS{})
	require.NoError(t, err)
	s.Runs["db"], s.Clients = lang.DefaultProcess("test"), nil
	rec, err := Run(context.Background(), s, Options{Seed: 1})
	require.NoError(t, err)
	require.Empty(t, rec.Violations)
	return rec
}

// Members that lead different parts are no split brain, and the loss of one is a failover of its parts alone.
func TestPartsHaveLeadersOfTheirOwn(t *testing.T) {
	rec := withKind(t, "- {at: 2m, kill: db-1}\n- {at: 3m, admin: {target: db-0, command: db-2}}\n", func(host workload.Host) workload.Program {
		b := &broker{}
		b.Node = member.New(host, b)
		return b
	})
	require.Len(t, rec.Failovers, 2)
	require.Equal(t, []string{"db-1", "db-2"}, []string{rec.Failovers[0].Part, rec.Failovers[1].Part})
	require.Len(t, rec.SplitBrains, 1)
	require.Equal(t, "db-2", rec.SplitBrains[0].Part)
	require.Equal(t, []string{"db-2", "db-0"}, rec.SplitBrains[0].Names)
}

// ticking records when it ticks.
type ticking struct {
	broker
	ticks map[string][]time.Duration
}

func (k *ticking) Start() {
	k.Ticks(time.Second, 10*time.Second, func() { k.ticks[k.ID] = append(k.ticks[k.ID], k.Host.Now()) })
}

func TestTicksPauseWhileNothingHappens(t *testing.T) {
	ticks := map[string][]time.Duration{}
	withKind(t, "- {at: 100s, for: 30s, partition: {from: db-1, to: db-2}}\n- {at: 200s, for: 20s, hang: db-1}\n- {at: 280s, kill: db-2}\n", func(host workload.Host) workload.Program {
		k := &ticking{ticks: ticks}
		k.Node = member.New(host, k)
		return k
	})
	count := func(pod string, from, until time.Duration) int {
		return len(record.Only(ticks[pod], func(at time.Duration) bool { return from*time.Second <= at && at < until*time.Second }))
	}
	require.Zero(t, count("db-0", 80, 100))
	require.Equal(t, 40, count("db-0", 100, 140), "during a fault of the network, and for their patience after it")
	require.Zero(t, count("db-0", 145, 200))
	require.Equal(t, 20, count("db-0", 200, 220))
	require.Zero(t, count("db-1", 200, 220), "while it hangs")
	require.Equal(t, 10, count("db-0", 280, 290), "after the end of another member")
	for _, at := range ticks["db-0"] {
		require.Less(t, (at-ticks["db-0"][0])%time.Second, time.Microsecond, "they keep their phase")
	}
}
