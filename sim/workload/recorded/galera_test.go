package recorded

import (
	"testing"
	"time"

	"statefulsim/scenarios/lang"
	"statefulsim/sim/workload/galera"
	"statefulsim/sim/workload/member/lab"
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
			"primary stopped in order": "The member says goodbye, so nobody waits for a timer. The model changes the view in one round trip; " +
				"the real servers ran under a load of 20 to 80 on two cores.",
		},
		rescue: func(p *play) {
			if p.Admin(0, "galera_new_cluster") == nil {
				p.Start(p.All()...)
			}
		},
	})
}
