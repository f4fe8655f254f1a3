package recorded

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"statefulsim/scenarios/lang"
	"statefulsim/sim/internal/database/member/lab"
	"statefulsim/sim/internal/database/partitions/elastic"
)

func TestOpenSearch(t *testing.T) {
	// The primary shard begins on the first node, and its replica on the second.
	const primary, replica = 0, 1
	// In two recordings that node was also the cluster manager.
	manages := func(p *play) {
		require.NoError(t, p.Admin(primary, "POST _cluster/voting_config_exclusions?node_names=db-1,db-2"))
		p.Run(5 * time.Second)
		require.NoError(t, p.Admin(primary, "DELETE _cluster/voting_config_exclusions"))
		p.Run(5 * time.Second)
		require.True(t, strings.HasPrefix(p.State(primary).Role, "cluster manager"))
	}
	slowStart := func(s *lab.Setup) { s.Boots = 105 * time.Second }
	hold(t, system{
		file:    "opensearch",
		setup:   lab.Setup{New: elastic.New, Process: lang.DefaultProcess("opensearch"), Told: "index.number_of_shards=1\nindex.number_of_replicas=1"},
		client:  lab.Client{Waits: true},
		variant: map[string]func(*lab.Setup){"majority killed then one back": slowStart, "all killed at once": slowStart},
		own: map[string]func(*play){
			"primary killed":           func(p *play) { p.away(primary, 12*time.Second) },
			"secondary killed":         func(p *play) { p.away(replica, 12*time.Second) },
			"primary stopped in order": func(p *play) { p.Stop(primary); p.Run(12 * time.Second); p.Start(primary) },
			"elected manager killed":   func(p *play) { manages(p); p.away(primary, 12*time.Second) },
			"primary silent for 60 s":  func(p *play) { manages(p); p.silent(primary) },
			"majority killed then one back": func(p *play) {
				p.Kill(primary, replica)
				p.Run(20 * time.Second)
				p.Start(replica)
				p.writesAgain(3 * time.Minute)
				p.Start(primary)
			},
		},
	})
}
