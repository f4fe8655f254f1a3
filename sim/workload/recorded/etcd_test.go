package recorded

import (
	"testing"
	"time"

	"statefulsim/scenarios/lang"
	"statefulsim/sim/workload/etcd"
	"statefulsim/sim/workload/member/lab"
)

func TestEtcd(t *testing.T) {
	hold(t, system{
		file:   "etcd",
		setup:  lab.Setup{New: etcd.New, Process: lang.DefaultProcess("etcd"), Boots: 500 * time.Millisecond},
		client: lab.Client{Timeout: 5 * time.Second, Spreads: true},
		away:   10 * time.Second,
		own: map[string]func(*play){
			"empty data folder, old name, told to join": func(p *play) {
				p.Told = "--initial-cluster-state=existing"
				p.emptied(p.secondary(), 2*time.Second)
			},
		},
		differs: map[string]string{
			"leader silent for 60 s": "An election comes 1 to 2 s after the last heartbeat. The real servers ran under a load of 80 on two cores, " +
				"and left gaps of 0.8 to 1 s before the fault, too.",
			"empty data folder, old name": "The leader and one follower remain, so no timer of etcd is involved. The real gap is probably the " +
				"machine's, which had a load of 70: the same kill cost 0.1 s in the first row.",
		},
	})
}
