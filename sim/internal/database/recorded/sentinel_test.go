package recorded

import (
	"testing"
	"time"

	"statefulsim/scenarios/lang"
	"statefulsim/sim/internal/database/member/lab"
	"statefulsim/sim/internal/database/sentinel"
)

func TestRedisSentinel(t *testing.T) {
	process := lang.DefaultProcess("sentinel")
	process.Own, process.Data = lang.SentinelSettings{RedisFile: lang.KeptByVolume}, 1<<20
	told := func(line string) func(*lab.Setup) { return func(s *lab.Setup) { s.Told = line + "\n" } }
	atOnce := func(p *play) { p.away(p.primary(), 0) }
	hold(t, system{
		file:    "redis-sentinel",
		setup:   lab.Setup{New: sentinel.New, Process: process, Boots: 10 * time.Millisecond},
		away:    time.Minute,
		settles: 10 * time.Second, // the Sentinels find the replicas in the next INFO
		own: map[string]func(p *play){
			"primary killed and started at once":                   atOnce,
			"primary killed and started at once, no persistence":   atOnce,
			"primary killed and started at once, append-only file": atOnce,
			"all killed and started again, append-only file":       faults["all killed and started again"],
			"leader silent for 60 s, min-replicas-to-write 1":      faults["leader silent for 60 s"],
			"majority killed, then one comes back": func(p *play) { // the replica is the first
				i, j := p.primary(), p.secondary()
				p.Kill(i, j)
				p.Run(10 * time.Second)
				p.Start(j)
				p.Run(p.system.away)
				p.Start(i)
			},
		},
		variant: map[string]func(*lab.Setup){
			"primary killed and started at once, no persistence":   told(`save ""`),
			"primary killed and started at once, append-only file": told("appendonly yes"),
			"all killed and started again, append-only file":       told("appendonly yes"),
			"leader silent for 60 s, min-replicas-to-write 1":      told("min-replicas-to-write 1"),
		},
	})
}
