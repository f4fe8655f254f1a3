package against

import (
	"testing"

	"github.com/stretchr/testify/require"

	"statefulsim/sim/check"
)

func outage(seconds float64) check.Cost {
	return check.Cost{Drill: "drain", Aspect: check.Outage, Use: check.Use{Service: "db", Writes: true}, Worst: seconds}
}

func TestNoiseIsNoDifference(t *testing.T) {
	for _, c := range []struct {
		was, is float64
		want    string
	}{{3, 4, ""}, {0, 2.6, ""}, {10, 17, ""}, {150, 170, ""}, {3, 9, Worse}, {55, 100, Worse}, {64, 3, Better}, {55, check.Forever, Worse}, {check.Forever, check.Forever, ""}} {
		require.Equal(t, c.want, difference{outage(c.was), outage(c.is)}.direction(), c)
	}
	unsure := outage(3)
	unsure.Unsure = true
	require.Empty(t, difference{unsure, outage(64)}.direction())
	require.Empty(t, difference{outage(64), unsure}.direction())
}

func TestNoLongerSimulatedIsNotTheSame(t *testing.T) {
	sure := check.Cost{Drill: "drain", Aspect: check.Failure}
	veiled := sure
	veiled.Unsure = true
	require.Equal(t, []string{"drain"}, unsure([2][]check.Cost{{sure}, {veiled}}))
	require.Empty(t, unsure([2][]check.Cost{{veiled}, {sure}}))
}

func TestOneSeedIsChance(t *testing.T) {
	for _, c := range []struct {
		seconds [seeds][2]float64
		counts  bool
	}{
		{[seeds][2]float64{{3, 64}, {3, 60}, {3, 3}}, true},
		{[seeds][2]float64{{3, 64}, {3, 3}, {3, 3}}, false},
		{[seeds][2]float64{{3, 64}, {64, 3}, {3, 64}}, false}, // the old version can be as bad
	} {
		var g group
		for seed, pair := range c.seconds {
			g.costs[seed] = [2][]check.Cost{{outage(pair[old])}, {outage(pair[now])}}
		}
		_, found, chance := g.settled("drain")
		require.Equal(t, c.counts, found, c)
		require.Equal(t, !c.counts, chance, c)
	}
}

func TestRenamedServiceIsCompared(t *testing.T) {
	renamed := outage(64)
	renamed.Service = "db-rw"
	require.Len(t, differences([2][]check.Cost{{outage(3)}, {renamed}}, "drain"), 1)
}

func TestSentences(t *testing.T) {
	loss := func(n float64) check.Cost { return check.Cost{Drill: "blackout", Aspect: check.Loss, Worst: n} }
	for want, d := range map[string]difference{
		"A drained node now stops writes for 64 s; before, 3 s.":                         {outage(3), outage(64)},
		"A drained node now stops writes for 64 s; before, clients noticed nothing.":     {outage(0), outage(64)},
		"A drained node now stops writes until someone steps in; before, for 3 s.":       {outage(3), outage(check.Forever)},
		"A drained node no longer stops writes; before, for 64 s.":                       {outage(64), outage(0)},
		"A power cut on all nodes now loses all data; before, it lost confirmed writes.": {loss(1), loss(check.AllData)},
		"A power cut on all nodes now loses confirmed writes; before, it lost nothing.":  {loss(0), loss(1)},
		"A power cut on all nodes no longer loses confirmed writes.":                     {loss(1), loss(0)},
	} {
		require.Equal(t, want, d.sentence(speaker{sets: "db"}))
	}
}

func TestEventsAreDrills(t *testing.T) {
	var ids []string
	for _, d := range check.Drills() {
		ids = append(ids, d.ID)
	}
	for _, e := range events {
		require.Contains(t, ids, e.drill)
	}
}
