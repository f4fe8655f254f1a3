package recorded

import (
	"testing"
	"time"

	"statefulsim/scenarios/lang"
	"statefulsim/sim/internal/database/member/lab"
	"statefulsim/sim/internal/database/partitions/slots"
)

func TestRedisCluster(t *testing.T) {
	process := lang.DefaultProcess("partitions")
	process.Preset, process.Own, process.Data = "redis-cluster", lang.Partitions{Elects: lang.ByPrimaries, Acknowledges: lang.AckLeader}, 1<<20
	const replica = 4 // of the first primary
	hold(t, system{
		file: "redis-cluster",
		// A start took about 3 s on the busy machine: a primary that was away for 40 s sent its first MOVED after 43 s.
		setup:  lab.Setup{New: slots.New, Process: process, Members: 6, Boots: 3 * time.Second},
		client: lab.Client{Key: "k0", Timeout: 5 * time.Second, KeepsMap: time.Minute}, // go-redis, for the slots that suffer most
		away:   40 * time.Second,
		own: map[string]func(p *play){
			"follower killed":                    func(p *play) { p.away(replica, p.system.away) },
			"empty data folder, old name":        func(p *play) { p.emptied(replica, 2*time.Second) },
			"primary killed and started at once": func(p *play) { p.away(0, 0) },
			"majority killed, then one comes back": func(p *play) {
				other := p.Add(lab.Client{Key: "k1", At: 1})
				p.Run(time.Second)
				other.End()
				p.Kill(0, 1)
				p.Run(10 * time.Second)
				p.Start(1)
				p.Run(p.system.away)
				p.Start(0)
			},
		},
		rescue: func(p *play) { _ = p.Admin(replica, "redis-cli --cluster add-node db-4 db-0 --cluster-slave") }, // hold checks that it helps
		differs: map[string]string{
			"empty data folder, old name": "The real client had the empty member in its list of addresses, took the map from it, and found no nodes. The model's client keeps the routes that work.",
		},
	})
}
