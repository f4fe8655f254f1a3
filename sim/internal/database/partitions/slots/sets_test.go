package slots

import (
	"testing"

	"github.com/stretchr/testify/require"

	"statefulsim/sim/internal/workload"
)

func TestRolesFollowTheNamesOfSets(t *testing.T) {
	for want, sets := range map[int][]workload.Roster{
		0: {{Set: "zone-a", Replicas: 2}, {Set: "zone-b", Replicas: 2}, {Set: "zone-c", Replicas: 2}},
		3: {{Set: "shard-0", Replicas: 2}, {Set: "shard-1", Replicas: 2}, {Set: "shard-2", Replicas: 2}},
		4: {{Set: "followers", Replicas: 8}, {Set: "leaders", Replicas: 4}},
	} {
		require.Equal(t, want, PrimariesOf(sets))
	}
}
