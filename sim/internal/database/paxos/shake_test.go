package paxos

import (
	"flag"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"statefulsim/scenarios/lang"
	"statefulsim/sim/internal/database/member/lab"
	"statefulsim/sim/trace"
)

var seeds = flag.Uint64("seeds", 15, "how many runs TestRandomFaults makes")

func TestRandomFaults(t *testing.T) {
	for seed := range *seeds {
		members := []int{3, 5, 3, 4, 1}[seed%5]
		l := lab.New(lab.Setup{New: New, Process: lang.DefaultProcess("paxos"), Members: members, Seed: seed, Dir: t.TempDir()})
		clients := []*lab.Client{l.Add(lab.Client{Every: 150 * time.Millisecond}), l.Add(lab.Client{Reads: true, Every: 200 * time.Millisecond, At: members - 1})}
		l.Shake(25, 6*time.Second)
		require.True(t, l.Until(time.Minute, l.Whole), "seed %d\n%s", seed, l.Story(trace.Normal))
		l.Run(6 * time.Second)
		for _, c := range clients {
			require.Less(t, l.Now()-c.Served(), time.Second, "seed %d\n%s", seed, l.Story(trace.Normal))
			c.End()
		}
		l.Run(time.Second)
		for i := range members {
			require.Equal(t, l.State(l.Leader()).Digest, l.State(i).Digest, "seed %d", seed)
		}
		require.Empty(t, l.Breaches("", ""), "seed %d", seed)
		l.Close()
	}
}
