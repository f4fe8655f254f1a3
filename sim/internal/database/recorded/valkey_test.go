package recorded

import (
	"encoding/json"
	"os"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"

	"statefulsim/scenarios/lang"
	"statefulsim/sim/internal/database/member/lab"
	"statefulsim/sim/internal/database/partitions/slots"
	"statefulsim/sim/internal/database/sentinel"
)

var valkeyContainer = corev1.Container{Image: "valkey/valkey:9.1"}

// valkeyBoots includes the start of the container.
const valkeyBoots = 300 * time.Millisecond

func TestValkeySentinel(t *testing.T) {
	process := lang.DefaultProcess("sentinel")
	process.Own, process.Data = lang.SentinelSettings{RedisFile: lang.KeptByVolume}, 1<<20
	hold(t, system{
		file:    "valkey-sentinel",
		setup:   lab.Setup{New: sentinel.New, Process: process, Spec: valkeyContainer, Boots: valkeyBoots},
		away:    time.Minute,
		settles: 10 * time.Second,
		own:     map[string]func(p *play){"primary killed and started at once": func(p *play) { p.away(p.primary(), 0) }},
	})
}

func TestValkeyCluster(t *testing.T) {
	process := lang.DefaultProcess("partitions")
	process.Preset, process.Own, process.Data = "redis-cluster", lang.Partitions{Elects: lang.ByPrimaries, Acknowledges: lang.AckLeader}, 1<<20
	const replica = 4 // of the first primary
	predictValkey(t, system{
		file:   "valkey-cluster",
		setup:  lab.Setup{New: slots.New, Process: process, Spec: valkeyContainer, Members: 6, Boots: valkeyBoots},
		client: lab.Client{Key: "k0", KeepsMap: time.Second},
		away:   40 * time.Second,
		own: map[string]func(p *play){
			"follower killed":                    func(p *play) { p.away(replica, p.system.away) },
			"empty data folder, old name":        func(p *play) { p.emptied(replica, 2*time.Second) },
			"primary killed and started at once": func(p *play) { p.away(0, 0) },
			"majority killed, then one comes back": func(p *play) { // of the primaries
				p.Kill(0, 1)
				p.Run(10 * time.Second)
				p.Start(1)
				p.Run(p.system.away)
				p.Start(0)
			},
		},
		rescue: func(p *play) { _ = p.Admin(replica, "redis-cli --cluster add-node db-4 db-0 --cluster-slave") }, // hold checks that it helps
	})
}

// predictValkey compares the model with what it predicts for a recording that has yet to be made on a quiet machine.
func predictValkey(t *testing.T, s system) {
	var all []fault
	for _, name := range []string{"follower killed", "leader killed", "leader stopped in order", "leader silent for 60 s",
		"majority killed, then one comes back", "all killed and started again", "empty data folder, old name", "primary killed and started at once"} {
		f, _ := s.play(t, name)
		f.Name = name
		all = append(all, f)
	}
	if *update {
		text, err := json.MarshalIndent(map[string]any{"faults": all}, "", " ")
		require.NoError(t, err)
		require.NoError(t, os.WriteFile("testdata/"+s.file+".predicted.json", slices.Concat(text, []byte("\n")), 0o644))
	}
	require.Equal(t, read[recording](t, s.file+".predicted").Faults, all)
}
