package recorded

import (
	"slices"
	"testing"
	"time"

	"statefulsim/scenarios/lang"
	"statefulsim/sim/internal/database/group"
	"statefulsim/sim/internal/database/member/lab"
)

func TestGroupReplication(t *testing.T) {
	hold(t, system{
		file:   "mysql-group-replication",
		setup:  lab.Setup{New: group.New, Process: lang.DefaultProcess("group-replication"), Boots: 5 * time.Second},
		client: lab.Client{Waits: true},
		rescue: regroup,
		differs: map[string]string{
			"all killed at once": "The real servers lost 0 writes in one run and 220 in the other. Writes that a server took alone survive if the person " +
				"begins the group there. The model's one client writes to one server, which then has the most transactions and is chosen.",
		},
	})
}

// regroup forces a survivor to go on alone, or else begins a group on the server with the most transactions. It empties those that cannot join.
func regroup(p *play) {
	if survivor := slices.IndexFunc(p.All(), func(i int) bool { return p.State(i).Voters != nil }); survivor >= 0 {
		_ = p.Admin(survivor, "SET GLOBAL group_replication_force_members='"+lab.Name(survivor)+"'")
	} else {
		best := slices.MaxFunc(p.All(), func(a, b int) int { return int(p.State(a).Applied) - int(p.State(b).Applied) })
		_ = p.Admin(best, "SET GLOBAL group_replication_bootstrap_group=ON; START GROUP_REPLICATION")
	}
	for _, i := range p.All() {
		if p.Admin(i, "START GROUP_REPLICATION") != nil {
			continue // it is in the group
		}
		if p.Run(10 * time.Second); p.State(i).Role == "ERROR" {
			p.emptied(i, 0)
		}
	}
}
