package opensearch

import (
	"syscall"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestShardsWithTheSecurityPlugin(t *testing.T) {
	c := start(t, "testdata/too-many-replicas.yaml")
	c.index("orders", `"number_of_replicas": 3`)
	c.index("plain", `"number_of_replicas": 1`)
	c.Until("db-0 is not Ready", func() bool { return !c.Ready("db-0") })
	c.follow("testdata/too-many-replicas.yaml", "fewer-replicas")
	c.Until("all are Ready", func() bool { return c.Ready() })
	c.keeps("orders")
	require.Contains(t, c.ask("db-0", "GET plain/_settings"), `"number_of_replicas":"1"`)

	t.Log("db-2 goes with the only copy of one index, and with the only current copy of another.")
	c.index("lost", `"number_of_replicas": 0, "routing.allocation.include._name": "db-2"`)
	c.index("stale", `"number_of_replicas": 1, "routing.allocation.include._name": "db-1,db-2"`)
	c.turns("green", 3)
	c.Stop(syscall.SIGKILL, "db-1")
	c.answers("db-0", "PUT stale/_doc/2 {}", `"result"`)
	c.answers("db-0", `PUT lost/_settings {"routing.allocation.include._name": null}`, `"acknowledged":true`)
	c.Stop(syscall.SIGKILL, "db-2")
	c.Kubectl("scale sts db --replicas=2")
	c.Resume("db-1")
	c.turns("red", 2)
	for _, index := range []string{"lost", "stale"} {
		c.answers("db-0", `GET _cluster/allocation/explain {"index": "`+index+`", "shard": 0, "primary": true}`, `"can_allocate":"no_valid_shard_copy"`)
	}
	c.follow("testdata/only-copy-lost.yaml", "force-primaries")
	c.turns("yellow", 2)
	c.keeps("orders")
	c.keeps("stale")
	require.Contains(t, c.ask("db-0", "GET stale/_doc/2"), `"found":false`)
	c.answers("db-0", "GET lost/_doc/1", `"found":false`)
}
