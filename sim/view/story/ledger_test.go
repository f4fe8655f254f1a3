package story

import (
	"os"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"statefulsim/scenarios"
	"statefulsim/sim"
	"statefulsim/sim/invariants"
	"statefulsim/sim/record"
	"statefulsim/sim/simtest/heavy"
)

func withLogs(t *testing.T, name string) *sim.Recording {
	runs, err := scenarios.Find(name)
	require.NoError(t, err)
	rec, err := sim.Run(t.Context(), runs[0], sim.Options{Seed: 1, Logs: true})
	require.NoError(t, err)
	return rec
}

// The logs and the verdict look at the same histories at different times, so they must end alike.
func TestLedgersAgreeWithTheVerdict(t *testing.T) {
	for i, listed := range scenarios.All() {
		if !heavy.Sample(i) {
			continue
		}
		t.Run(listed.Name, func(t *testing.T) {
			rec := withLogs(t, listed.Name)
			lost, kept, confirmed := 0, 0, 0
			for _, l := range Ledgers(rec) {
				lost += l.LostBy(rec.Virtual)
				held := make([]bool, len(l.Writes))
				for log := range l.Logs {
					for n, has := range l.Holds(log, rec.Virtual) {
						held[n] = held[n] || has
					}
				}
				for n, w := range l.Writes {
					if held[n] && w.Client >= 0 && w.Confirmed != Never && w.Lost == Never {
						kept++
					}
				}
			}
			for _, op := range rec.History {
				if op.Write && op.Outcome == invariants.Acknowledged {
					confirmed++
				}
			}
			assert.Equal(t, len(rec.Lost), lost)
			assert.Equal(t, confirmed-lost, kept, "a confirmed write is either lost or in a log")
		})
	}
}

func TestLogsChangeNothing(t *testing.T) {
	for _, name := range []string{"primary-crash", "kafka-unclean-election"} {
		rec := withLogs(t, name)
		plain, err := sim.Run(t.Context(), rec.Scenario, sim.Options{Seed: 1})
		require.NoError(t, err)
		require.Equal(t, plain.Hash, rec.Hash)
		require.Nil(t, Ledgers(plain))
		require.Equal(t, rec.Logs, withLogs(t, name).Logs)
	}
}

func TestWritesOnADeadNodeAreLostWhenAReplicaTakesOver(t *testing.T) {
	rec := withLogs(t, "async-failover-loses-acks")
	l, promoted := Ledgers(rec)[0], rec.Primaries[1].From
	require.Zero(t, l.LostBy(promoted-1))
	require.Equal(t, len(rec.Lost), l.LostBy(promoted))
	first := slices.IndexFunc(l.Writes, func(w Write) bool { return w.Lost != Never })
	for i, log := range l.Logs {
		require.Equal(t, log.Pod == rec.Primaries[0].Pod, l.Holds(i, rec.Virtual)[first], log.Pod)
	}
	require.Equal(t, []int{0, 1}, []int{l.Writes[first].Author, l.Writes[len(l.Writes)-1].Author})
}

func TestARaftPeerKeepsItsWritesOverARestart(t *testing.T) {
	rec := withLogs(t, "primary-crash")
	for _, log := range Ledgers(rec)[0].Logs {
		for _, c := range log.Changes {
			require.False(t, c.Dropped, "%s at %v", log.Pod, c.At.Round(time.Millisecond))
		}
	}
}

// Whoever wins an election has been granted a vote, and the member that is gone gives none.
func TestBallotsOfEachKindOfDatabase(t *testing.T) {
	sentinel, err := scenarios.Parse("sentinel.yaml", []byte(`{title: Sentinels elect, for: 120s, manifests: [redis.yaml], runs: {redis: sentinel},
  steps: [{at: 60s, powerOff: the node of the primary of redis}]}`), os.DirFS("../../../scenarios/manifests"))
	require.NoError(t, err)
	for _, c := range []struct {
		name, variant string
		leads         bool // the winner becomes the primary, rather than a controller or the one who promotes
	}{
		{"databases-side-by-side", "mongodb", true}, {"databases-side-by-side", "etcd", true}, {"databases-side-by-side", "kafka", false},
		{"consensus-side-by-side", "leader-dies, protocol=zab", true}, {"consensus-side-by-side", "leader-dies, protocol=paxos", true},
		{"redis-cluster-shard-on-one-node", "cure", false}, {"nats-power-cut", "bug", false}, {"elasticsearch-drain-before-green", "bug", false}, {"sentinel", "", false},
	} {
		t.Run(c.name+" "+c.variant, func(t *testing.T) {
			run := sentinel
			if c.variant != "" {
				runs, err := scenarios.Find(c.name)
				require.NoError(t, err)
				run = runs[slices.IndexFunc(runs, func(s *scenarios.Scenario) bool { return s.Variant == c.variant })]
			}
			rec, err := sim.Run(t.Context(), run, sim.Options{Seed: 1, Logs: true})
			require.NoError(t, err)
			var elected []string
			for _, b := range rec.Ballots {
				require.NotEqual(t, b.From, b.To)
				if b.Granted {
					require.Greater(t, b.Until, b.At)
					require.True(t, slices.ContainsFunc(rec.Lives, func(l record.Life) bool { return l.Pod == b.To && l.From <= b.Until && b.At <= l.Until }), "%+v", b)
					elected = append(elected, b.From)
				}
			}
			require.NotEmpty(t, elected)
			for _, p := range rec.Primaries {
				if c.leads {
					require.Contains(t, elected, p.Pod)
				}
			}
		})
	}
}
