package session

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"statefulsim/scenarios"
	"statefulsim/scenarios/lang/fork"
)

func TestClientsGoOnInALongerRun(t *testing.T) {
	s := New(&scenarios.Scenario{For: 2 * time.Minute, Clients: []scenarios.Client{{Until: 115 * time.Second}, {Until: time.Minute}, {}}})
	ends := func() (all []time.Duration) {
		for _, c := range s.Scenario().Clients {
			all = append(all, c.Until/time.Second)
		}
		return all
	}
	assert.NoError(t, s.Lengthen(time.Minute))
	assert.Equal(t, []time.Duration{0, 60, 0}, ends())
	s.Act(fork.Command{At: time.Minute, Line: "heal", Do: scenarios.Heal{Step: "all"}})
	assert.Equal(t, []time.Duration{0, 60, 0}, ends())
	s.Undo()
	s.Undo()
	assert.Equal(t, []time.Duration{115, 60, 0}, ends())
}

func TestUnmeasuredNamesTheGapBetweenWriters(t *testing.T) {
	s := New(&scenarios.Scenario{For: 3 * time.Minute, Clients: []scenarios.Client{{Writes: true, Until: time.Minute}, {Writes: true, From: 2 * time.Minute}, {}}})
	s.Act(fork.Command{At: 30 * time.Second, Line: "heal", Do: scenarios.Heal{Step: "all"}})
	assert.Empty(t, s.Unmeasured())
	s.Act(fork.Command{At: 90 * time.Second, Line: "heal", Do: scenarios.Heal{Step: "all"}})
	assert.Equal(t, "No client was writing from 60.0 s to 120.0 s, so an outage in that time may not show.", s.Unmeasured())
}
