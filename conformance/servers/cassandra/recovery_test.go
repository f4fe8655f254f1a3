package cassandra

import (
	"strings"
	"syscall"
	"testing"

	gocql "github.com/apache/cassandra-gocql-driver/v2"
	"github.com/stretchr/testify/require"

	"statefulsim/conformance/servers/standin"
)

const orders = 100

// withOrders returns a ring that asks for passwords, and in which each member has all orders.
func withOrders(t *testing.T, scenario string) *standin.Cluster {
	quick := image("authenticator: PasswordAuthenticator\ndefault_keyspace_rf: 3\n")
	quick.Env = []string{"JVM_OPTS=-Dcassandra.ring_delay_ms=10000 -Dcassandra.broadcast_interval_ms=5000 -Dcassandra.gossip_settle_min_wait_ms=1000"}
	c := start(t, scenario, standin.Images{"cassandra:5.0": quick})
	k, err := connect(c, gocql.All, members...)
	require.NoError(t, err)
	defer k.Close()
	for n := range orders {
		until(c, "it takes an order", func() bool { return k.Write(n) == nil })
	}
	return c
}

// hasOrders waits for a whole ring, and requires that a member has all orders itself.
func hasOrders(c *standin.Cluster, pod string) {
	until(c, "the ring is whole", func() bool { return c.Ready() && whole(c) })
	c.Kubectl("exec " + pod + " -- nodetool flush shop")
	require.Regexp(c.T, `Number of partitions \(estimate\): (9\d|10\d)\n`, c.Kubectl("exec "+pod+" -- nodetool tablestats shop.orders"))
	k, err := connect(c, gocql.Quorum, pod)
	require.NoError(c.T, err)
	defer k.Close()
	there, err := k.Read()
	require.NoError(c.T, err)
	require.Len(c.T, there, orders)
}

// exits waits until a member has logged something and ended.
func exits(c *standin.Cluster, pod, says string) {
	until(c, pod+" exits with: "+says, func() bool {
		_, after, _ := strings.Cut(c.Log(pod), says)
		return strings.Contains(after, "has ended: exit status")
	})
}

func TestThreeSeeds(t *testing.T) {
	c := withOrders(t, "testdata/three-seeds.yaml")

	t.Log("At its old address, not even a seed starts without its files.")
	c.Stop(syscall.SIGKILL, "cassandra-1")
	c.Wipe("data-cassandra-1")
	c.Resume("cassandra-1")
	exits(c, "cassandra-1", "already exists, cancelling join")
	until(c, "the others miss it", func() bool { return strings.Contains(c.Kubectl("exec cassandra-0 -- nodetool status"), "\nDN ") })
	c.Follow("cassandra/replace-node", c.Kubectl("exec cassandra-0 -- nodetool version"))
	hasOrders(c, "cassandra-1")

	t.Log("The members find each other at new addresses.")
	c.Kubectl("delete pod " + strings.Join(members, " "))
	hasOrders(c, "cassandra-0")

	t.Log("A member whose disk was full keeps running, and serves again only after a restart.")
	c.Fill("data-cassandra-2")
	until(c, "it closes its port", func() bool {
		does(c, "cassandra-2", gocql.One, "INSERT INTO shop.orders (n) VALUES (1)")
		c.Sh("kubectl -n shop exec cassandra-2 -- nodetool flush shop") // it fails
		return !listens(c, "cassandra-2")
	})
	c.Kubectl(`patch pvc data-cassandra-2 -p '{"spec": {"resources": {"requests": {"storage": "3Gi"}}}}'`)
	require.Contains(t, c.Kubectl("exec cassandra-2 -- nodetool statusbinary"), "not running")
	require.Zero(t, c.Restarts("cassandra-2"))
	c.Kubectl("delete pod cassandra-2")
	hasOrders(c, "cassandra-2")

	t.Log("With all disks empty, they bootstrap a new ring, without the table.")
	c.Stop(syscall.SIGKILL, members...)
	for _, pod := range members {
		c.Wipe("data-" + pod)
	}
	c.Resume(members...)
	until(c, "they serve", func() bool { return listens(c, members...) })
	require.NotContains(t, c.Kubectl("exec cassandra-0 -- nodetool tablestats"), "shop")
}
