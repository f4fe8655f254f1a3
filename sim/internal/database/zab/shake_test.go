package zab

import (
	"flag"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"statefulsim/scenarios/lang"
	"statefulsim/sim/internal/database/member/lab"
	"statefulsim/sim/trace"
)

var seeds = flag.Uint64("seeds", 12, "how many runs TestRandomFaults makes")

func process(own lang.Zab) lang.Process {
	p := lang.DefaultProcess("zookeeper")
	p.Own = own
	return p
}

func TestRandomFaults(t *testing.T) {
	shapes := []struct {
		members int
		own     lang.Zab
	}{
		{3, lang.Zab{}}, {5, lang.Zab{}}, {4, lang.Zab{Observers: 1, Validates: true}}, {3, lang.Zab{Weights: "3, 1, 1"}}, {1, lang.Zab{}},
		{6, lang.Zab{Groups: "1, 1, 1, 2, 2, 3", Weights: "1, 1, 0"}},
	}
	for seed := range *seeds {
		shape := shapes[seed%uint64(len(shapes))]
		l := lab.New(lab.Setup{New: New, Process: process(shape.own), Members: shape.members, Told: "tickTime=500", Seed: seed, Dir: t.TempDir()})
		writers := []*lab.Client{l.Add(lab.Client{Every: 150 * time.Millisecond}), l.Add(lab.Client{Every: 400 * time.Millisecond, At: shape.members - 1})}
		l.Shake(25, 8*time.Second)
		require.True(t, l.Until(3*time.Minute, l.Whole), "seed %d\n%s", seed, l.Story(trace.Normal))
		l.Run(15 * time.Second)
		for _, c := range writers {
			require.Less(t, l.Now()-c.Served(), time.Second, "seed %d\n%s", seed, l.Story(trace.Normal))
		}
		require.Empty(t, l.Breaches("", ""), "seed %d", seed)
		l.Close()
		require.Empty(t, l.Lost(), "seed %d, on the disks", seed)
	}
}
