package recorded

import (
	"testing"
	"time"

	"statefulsim/scenarios/lang"
	"statefulsim/sim/internal/database/galera"
	"statefulsim/sim/internal/database/member/lab"
)

func TestGalera(t *testing.T) {
	hold(t, system{
		file:   "galera",
		setup:  lab.Setup{New: galera.New, Process: lang.DefaultProcess("galera"), Boots: 3500 * time.Millisecond}, // as long as the real ones took
		client: lab.Client{Waits: true},
		own: map[string]func(*play){
			"all killed then only two back": func(p *play) {
				p.Kill(p.All()...)
				p.Run(time.Second)
				p.Start(0, 1)
				p.writesAgain(30 * time.Second)
				p.Start(2)
			},
		},
		differs: map[string]string{
			"primary stopped in order": "The model is too fast: it changes the view in one round trip. Real servers take 0.5 or 1.5 s on a quiet machine too, " +
				"and it is not known what they wait for.",
		},
		rescue: func(p *play) {
			if p.Admin(0, "galera_new_cluster") == nil {
				p.Start(p.All()...)
			}
		},
	})
}
