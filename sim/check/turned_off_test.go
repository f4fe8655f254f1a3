package check

import (
	"strings"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/require"
)

// An option that is turned off is none: it counts what it says, and not that it is there.
func TestOptionsThatAreOff(t *testing.T) {
	for _, c := range []struct{ main, runs string }{
		{`image: "redis:7", args: [--cluster-enabled, "no"]`, "each pod has its own separate data"},
		{`image: "redis:7", args: ["--cluster-enabled no"]`, "each pod has its own separate data"},
		{`image: "redis:7", command: [sh, -c, "exec redis-server --cluster-enabled no"]`, "each pod has its own separate data"},
		{`image: "redis:7", ports: [{containerPort: 16379}], args: [--cluster-enabled, "no"]`, "each pod has its own separate data"},
		{`image: "redis:7", args: [--cluster-enabled, "yes"]`, "Redis Cluster"},
		{`image: "redis:7", args: [--cluster-enabled, $(CLUSTERED)]`, "Redis Cluster"},
		{`image: "mariadb:11", args: [--wsrep-on=OFF]`, "each pod has its own separate data"},
		{`image: "mariadb:11", env: [{name: WSREP_ON, value: "OFF"}]`, "each pod has its own separate data"},
		{`image: "mariadb:11", args: [--wsrep-on=ON, "--wsrep-cluster-address=gcomm://db-0.db"]`, "need a majority"},
		{`image: "qdrant/qdrant:v1.12.0"`, "each pod has its own separate data"},
		{`image: "qdrant/qdrant:v1.12.0", env: [{name: QDRANT__CLUSTER__ENABLED, value: "false"}]`, "each pod has its own separate data"},
		{`image: "qdrant/qdrant:v1.12.0", env: [{name: QDRANT__CLUSTER__ENABLED, value: "true"}]`, "shard the data"},
	} {
		b, err := newBaseScenario(fstest.MapFS{"m.yaml": {Data: []byte(strings.NewReplacer("REPLICAS", "3", "MAIN", c.main).Replace(keeping))}}, "check", []string{"m.yaml"}, usual(Options{}))
		require.NoError(t, err)
		require.Contains(t, strings.Join(b.assumed, "\n"), c.runs, c.main)
	}
}
