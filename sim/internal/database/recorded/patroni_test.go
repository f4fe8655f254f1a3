package recorded

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"statefulsim/scenarios/lang"
	"statefulsim/sim/internal/database/member/lab"
	"statefulsim/sim/internal/database/patroni"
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
			"primary silent for 60 s": func(p *play) {
				patient := p.Add(lab.Client{Waits: true, Timeout: time.Hour, At: p.primary()}) // the recorded client without a time limit
				p.silent(p.primary())
				patient.End()
			},
			"only postgres killed":     func(p *play) { require.NoError(t, p.Admin(p.primary(), "pkill -9 postgres")) },
			"lock store away for 60 s": func(p *play) { p.APIDown = true; p.Run(time.Minute); p.APIDown = false },
		},
		rescue: func(p *play) {
			for _, i := range p.All() {
				if p.State(i).Trouble != nil {
					require.NoError(t, p.Admin(p.Leader(), "patronictl reinit db "+lab.Name(i)))
				}
			}
		},
		differs: map[string]string{
			"only postgres killed": "Both wait for Patroni's next loop, and then for Postgres to start. The model gives that start the 4 s of a replica's. " +
				"The real one took at least 6 to 9 s, with its crash recovery on a busy machine.",
			"primary stopped in order": "The model has the second that Patroni waits before it gives the lock back, but gives the shutdown and the promotion " +
				"almost no time. The real servers needed 1.7 s more.",
		},
	})
}
