package main

import (
	"fmt"
	"testing"
	"time"

	"statefulsim/sim"
)

// eventful runs two operators through a crash and an outage.
func eventful(t *testing.T) *sim.Recording {
	c := start(t)
	c.Go("standby", Operator{LeaderElect: true}.Run)
	c.Run(time.Minute)
	c.Crash("the node of shop-0")
	c.Do("stop kube-apiserver for 30s")
	c.Run(2 * time.Minute)
	c.Heal()
	c.Run(5 * time.Minute)
	return c.End()
}

func TestRunsRepeatAndReplay(t *testing.T) {
	first := eventful(t)
	t.Log("trace", first.Hash)
	for range 2 {
		if again := eventful(t); again.Hash != first.Hash {
			t.Errorf("the same test gave the trace %s", again.Hash)
		}
	}
	replayed, err := sim.Run(t.Context(), first.Scenario, sim.Options{Seed: first.Seed})
	if err != nil {
		t.Fatal(err)
	}
	if replayed.Hash != first.Hash {
		t.Errorf("the replay gave the trace %s", replayed.Hash)
	}
}

// BenchmarkHour measures a whole test in which the operator lives for an hour.
func BenchmarkHour(b *testing.B) {
	for _, renew := range []time.Duration{0, 30 * time.Second, 2 * time.Second} { // 0: without leader election
		b.Run(fmt.Sprint("renew=", renew), func(b *testing.B) {
			for b.Loop() {
				c := options.Start(b, "manifests")
				c.Go("operator", Operator{LeaderElect: renew > 0, Renew: renew, Resync: 30 * time.Second}.Run)
				c.Run(time.Hour)
				c.Eventually(0, reports(b, c, 3))
				c.End()
			}
		})
	}
}
