package world

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"statefulsim/sim/record"
	"statefulsim/sim/simtest/heavy"
)

// elections counts the candidates of each term from a time on, and lists the terms with a winner. A candidate that asks for pre-votes still
// has the previous term. The previous leader does not count: if it can still reach the others, it may become a candidate again.
func elections(rec *record.Recording, from time.Duration) (stood map[string]int, won []string) {
	stood = map[string]int{}
	led := ""
	for _, e := range rec.Events {
		switch {
		case e.Kind != "Peer" || e.Verb != "become":
		case e.At < from:
			if e.Reason == "Leader" {
				led = e.Name
			}
		case e.Reason == "Candidate" && e.Name != led:
			stood[e.Detail]++
		case e.Reason == "Leader":
			won = append(won, e.Detail)
		}
	}
	return stood, won
}

// However the leader of term 2 is lost: together splits the vote in term 3, and apart gives it a single candidate, which wins.
func TestTimers(t *testing.T) {
	heavy.Test(t)
	for _, loss := range []string{"kill: the primary of db", "for: 20s, crash: the node of the primary of db", "for: 20s, hang: the primary of db",
		"for: 20s, partition: {from: the primary of db, to: everything else}",
		"for: 20s, partition: {from: the primary of db, to: everything else, oneWay: true}"} {
		for _, replicas := range []int{3, 5} {
			for how, wants := range map[string]struct {
				stood int
				won   string
			}{"together": {replicas - 1, "term 4"}, "apart": {1, "term 3"}} {
				t.Run(fmt.Sprint(how, " ", replicas, " ", loss), func(t *testing.T) {
					world := strings.Replace(head("Parallel", replicas), "processStart: {min: 200ms, max: 2s}", "processStart: 5s", 1)
					rec := faulty(t, world, "50s", "{at: 35s, timers: {set: db, how: "+how+"}}", "{at: 40s, "+loss+"}")
					stood, won := elections(rec, 40*time.Second)
					require.Empty(t, rec.Violations)
					require.Equal(t, wants.stood, stood["term 3"])
					require.Equal(t, []string{wants.won}, won)
				})
			}
		}
	}
}
