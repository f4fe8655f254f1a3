package software

import (
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
)

// How soon a silent member is missed is read from what its manifests say, or else it is the program's default.
func TestTimers(t *testing.T) {
	for _, c := range []struct{ image, said, settings, says string }{
		{"consul:1", `{"performance": {"raft_multiplier": 1}}`, "heartbeatTimeout=1s,electionTimeout=1s,leaderLeaseTimeout=500ms", "1s, as raft_multiplier says"},
		{"nats-streaming:0.25", "cluster {node_id: a}", "heartbeatTimeout=2s,electionTimeout=2s", "2s, the default of raft_heartbeat_timeout"},
		{"cp-kafka:7", "kafka_zookeeper_connect zookeeper_session_timeout_ms 6000", "", "6s, as zookeeper.session.timeout.ms says"},
		{"apache/kafka:4", "", "", "9s, the default of broker.session.timeout.ms"},
	} {
		program := Of(&corev1.Container{Image: c.image})
		kind := program.Kind
		if setup := program.SetUp(&corev1.Container{Image: c.image}, c.said, 3, true); setup != nil {
			kind = setup.Kind
		}
		timers := program.Timers(kind, c.said)
		require.NotNil(t, timers, c.image)
		require.Equal(t, []string{c.settings, c.says}, []string{timers.Settings, timers.Says}, c.image)
	}
}

// An image of another maker has the data elsewhere, and one that is not known may have them anywhere.
func TestHome(t *testing.T) {
	for image, dir := range map[string]string{
		"mysql:8": "/var/lib/mysql", "registry.example.com/bitnami/mariadb-galera:11": "/bitnami/mariadb", "bitnamilegacy/valkey:8": "/bitnami/valkey", "confluentinc/cp-kafka:7": "/var/lib/kafka/data",
		"apache/kafka:4": "/tmp/kafka-logs", "influxdb:1.8": "/var/lib/influxdb", "influxdb:2.7": "/var/lib/influxdb2", "postgis/postgis:17-3.5": "/var/lib/postgresql", "example.com/mysql:8": "",
	} {
		require.Equal(t, dir, Of(&corev1.Container{Image: image}).Home(image), image)
	}
}

// Where the simulated process does not decide as the program does, its documentation says how a trouble ends, or nothing does.
func TestOutcomes(t *testing.T) {
	kafka := Of(&corev1.Container{Image: "apache/kafka:4"}).Kind
	require.Equal(t, []Ends{AsSimulated, NotSimulated, NotSimulated}, []Ends{kafka.Outcome(AllKilled).Ends, kafka.Outcome(AllDark).Ends, kafka.Outcome(Gone).Ends})
	require.Equal(t, AsSimulated, Of(&corev1.Container{Image: "etcd:3"}).Kind.Outcome(Emptied).Ends, "its model decides")
}

// How many nodes elect the first master is told by a list in any of the ways in which people write it.
func TestFirstMasters(t *testing.T) {
	for said, n := range map[string]int{
		"cluster.initial_master_nodes: [a-0, a-1, a-2]\nx: y":        2,
		"cluster.initial_master_nodes\na-0,a-1,a-2,a-3,a-4\nother":   3,
		"cluster.initial_master_nodes:\n  - a-0\n  - a-1\n  - a-2\n": 2,
		"cluster.initial_master_nodes: a-0\n":                        0,
		"cluster.initial_master_nodes=${masters}":                    0,
		"discovery.seed_hosts: a":                                    0,
	} {
		require.Equal(t, n, firstMasters(said, 3), said)
	}
}
