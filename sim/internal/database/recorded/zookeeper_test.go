package recorded

import (
	"testing"
	"time"

	"statefulsim/scenarios/lang"
	"statefulsim/sim/internal/database/member/lab"
	"statefulsim/sim/internal/database/zab"
)

func TestZooKeeper(t *testing.T) {
	hold(t, system{
		file: "zookeeper",
		// A server took 1.5 s until it was in step again when it started alone, and 2.9 s when all three shared the machine's two cores.
		setup: lab.Setup{New: zab.New, Process: lang.DefaultProcess("zookeeper"), Told: "tickTime=2000\ninitLimit=10\nsyncLimit=5", Boots: 1500 * time.Millisecond},
		// go-zookeeper/zk gives a server up after two thirds of the session's 10 s, and pauses for a second after each round of its list.
		client: lab.Client{Timeout: 10 * time.Second * 2 / 3, Pauses: time.Second},
		away:   15 * time.Second,
		variant: map[string]func(*lab.Setup){
			"all killed and started again": func(s *lab.Setup) { s.Boots = 2900 * time.Millisecond },
		},
		differs: map[string]string{
			"leader silent for 60 s": "The real servers had a new leader after 10.9 s, and the model has one after 10.2 s. The rest is the client. The " +
				"recorded one probably connected to the suspended server, whose kernel still accepts connections, and its library waits 67 s for a " +
				"handshake. The model's client gives each server up after 6.7 s.",
		},
	})
}
