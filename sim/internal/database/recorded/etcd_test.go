package recorded

import (
	"testing"
	"time"

	"statefulsim/scenarios/lang"
	"statefulsim/sim/internal/database/etcd"
	"statefulsim/sim/internal/database/member/lab"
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
	})
}
