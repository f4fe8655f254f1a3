package recorded

import (
	"testing"
	"time"

	"statefulsim/scenarios/lang"
	"statefulsim/sim/workload/member/lab"
	"statefulsim/sim/workload/patroni"
)

func TestPatroni(t *testing.T) {
	process := lang.DefaultProcess(lang.Patroni)
	process.Own = lang.PatroniSettings{DCS: "etcd", Rewind: "true"}
	hold(t, system{
		file: "patroni",
		// A replica that was killed took 8.4 s until it streamed again: half of that each for the starts of Patroni and of Postgres.
		setup:  lab.Setup{New: patroni.New, Process: process, Boots: 4200 * time.Millisecond},
		client: lab.Client{Waits: true},
		own: map[string]func(p *play){
			"only postgres killed": func(p *play) {
				if err := p.Admin(p.primary(), "pkill -9 postgres"); err != nil {
					panic(err)
				}
			},
			"lock store away for 60 s": func(p *play) { p.APIDown = true; p.Run(time.Minute); p.APIDown = false },
		},
	})
}
