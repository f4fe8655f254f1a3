package recorded

import (
	"testing"
	"time"

	"statefulsim/scenarios/lang"
	"statefulsim/sim/internal/database/member/lab"
	"statefulsim/sim/internal/database/partitions/voting"
)

// voters returns a cluster with one part, which the first member leads. The recordings have the worst of three clients, one at each member:
// here the client is at the member that fails.
func voters(file, preset string, p lang.Partitions, boots time.Duration, client lab.Client) system {
	p.Elects, p.Parts, client.Timeout = lang.ByCopies, 1, 5*time.Second
	atFollower := func(do func(*play)) func(*play) { return func(p *play) { p.client.At = 1; do(p) } }
	emptied := func(p *play) { p.emptied(p.client.At, 2*time.Second) }
	return system{
		file: file, client: client, away: 20 * time.Second, settles: 5 * time.Second,
		setup: lab.Setup{New: voting.New, Process: lang.Process{Kind: "partitions", Preset: preset, Own: p}, Boots: boots},
		own: map[string]func(*play){
			"follower killed":                                      atFollower(func(p *play) { p.away(1, p.system.away) }),
			"empty data folder, old name":                          atFollower(emptied),
			"empty data folder, old name, where the only copy was": emptied,
			"empty data folder, old name, where the queue was":     emptied,
			"leader drained, then stopped in order":                faults["leader stopped in order"],
			"leader silent for 7 min":                              func(p *play) { p.Freeze(0); p.Run(7 * time.Minute); p.Thaw(0) },
		},
	}
}

// The real nodes needed 3 to 4 s to start.
func rabbitMQ(file, settings string) system {
	return voters(file, "rabbitmq", lang.Partitions{Settings: settings}, 3500*time.Millisecond, lab.Client{Heartbeat: 15 * time.Second, Reconnects: 5 * time.Second})
}

func jetStream(file string, copies int) system {
	return voters(file, "nats", lang.Partitions{Copies: copies}, 100*time.Millisecond, lab.Client{Heartbeat: 5 * time.Minute, Pauses: 2 * time.Second})
}

func TestRabbitMQ(t *testing.T) { hold(t, rabbitMQ("rabbitmq", "")) }

func TestRabbitMQWithAClassicQueue(t *testing.T) {
	s := rabbitMQ("rabbitmq-classic", "default_queue_type=classic\n")
	s.differs = map[string]string{
		"all killed and started again": "In the one recorded run the three nodes needed 6 s to start together, so the client's first attempt after 5 s " +
			"failed. The model's nodes start in 3.5 s, as a single real one did.",
	}
	hold(t, s)
}

func TestNATS(t *testing.T) {
	s := jetStream("nats", 3)
	s.differs = map[string]string{
		"all killed and started again": "The first of three random timeouts of 4 to 9 s decides, and two of these three runs drew long ones. " +
			"The median of 20 runs of the model is 5.7 s.",
	}
	hold(t, s)
}

func TestNATSWithOneCopy(t *testing.T) {
	s := jetStream("nats-one-copy", 1)
	s.differs = map[string]string{
		"empty data folder, old name, where the only copy was": "The server is away for 2 s. The model creates the empty stream as soon as it has the map, " +
			"which took the real server 1 to 4 s longer.",
	}
	hold(t, s)
}
