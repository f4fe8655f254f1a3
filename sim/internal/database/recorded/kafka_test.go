package recorded

import (
	"slices"
	"strconv"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/scenarios/lang"
	"statefulsim/sim/internal/database/member/lab"
	"statefulsim/sim/internal/database/partitions/kafka"
)

// combinedKafka has three partitions, of which each node leads one. The client writes to that of the active controller.
func combinedKafka() system {
	s := system{
		file: "kafka", client: lab.Client{Timeout: 3 * time.Second, Key: "k0"}, away: 15 * time.Second, settles: 5 * time.Second,
		// A real node needs about 4 s to check its disk and to start.
		setup: lab.Setup{New: kafka.New, Process: lang.DefaultProcess("kafka"), Spec: corev1.Container{Image: "apache/kafka:4.1.1"},
			Boots: 4 * time.Second, Restarts: time.Second},
		own: map[string]func(*play){},
	}
	s.setup.Process.Own = lang.Partitions{Elects: lang.ByControllers, Acknowledges: lang.AckInSync, Parts: 3, Copies: 3, MinInSync: 2}
	for name, do := range faults {
		s.own[name] = func(p *play) {
			p.client.At = slices.IndexFunc(p.All(), func(i int) bool { return p.State(i).Directs })
			p.client.Key = "k" + strconv.Itoa(p.client.At)
			p.Run(time.Second)
			do(p)
		}
	}
	return s
}

func TestKafka(t *testing.T) { hold(t, combinedKafka()) }
