package recorded

import (
	"testing"
	"time"

	"statefulsim/scenarios/lang"
	"statefulsim/sim/internal/database/member/lab"
	"statefulsim/sim/internal/database/mongo"
)

// mongodb returns a replica set whose members start in 3 s: the real ones were back 3 to 4.4 s after their restart.
func mongodb(file string, arbiters int) system {
	process := lang.Process{Kind: "mongo", Own: lang.Mongo{Arbiters: arbiters}}
	return system{file: file, arbiters: arbiters, setup: lab.Setup{New: mongo.New, Process: process, Boots: 3 * time.Second}, client: lab.Client{Waits: true}}
}

func TestMongoDB(t *testing.T) {
	s := mongodb("mongodb", 0)
	s.differs = map[string]string{
		"primary silent for 60 s": "The real set had a new primary after 11 s. The rest is the driver's, which is not modelled.",
		"all stopped then started in the wrong order": "The second member is up just as the first one's election timeout ends, so a little delay " +
			"costs another 10 s. The real servers also stopped and started more slowly, under a load of 20 to 80 on two cores.",
	}
	hold(t, s)
}

func TestMongoDBWithAnArbiter(t *testing.T) {
	s := mongodb("mongodb-arbiter", 1)
	// Faults would otherwise come at the very instant of an acknowledgment, which decides whether a write with w:1 is lost.
	s.own = map[string]func(*play){}
	for name, do := range faults {
		s.own[name] = func(p *play) { p.Run(25 * time.Millisecond); do(p) }
	}
	s.differs = map[string]string{
		"primary silent for 60 s": "A write is lost if the primary stops between acknowledging it and sending it on. The busy machine hit that " +
			"moment in some runs; the model sends at once. It loses such writes when the primary is cut off, or the secondary is behind.",
	}
	hold(t, s)
}
