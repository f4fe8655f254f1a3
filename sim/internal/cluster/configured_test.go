package cluster

import (
	"cmp"
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"

	"statefulsim/scenarios/software/profile"
	"statefulsim/scenarios/software/waits"
)

func TestModelsHaveTheirProfiles(t *testing.T) {
	for name, id := range profiles {
		require.NotNil(t, profile.Builtin().Get(id), name)
	}
}

// A model gets a setting under its own name from the variables of each image, and from no other variable.
func TestVariablesReachTheModels(t *testing.T) {
	for _, c := range []struct{ software, image, variable, value, key, want string }{
		{"etcd", "quay.io/coreos/etcd:v3.6.0", "ETCD_ELECTION_TIMEOUT", "5000", "election-timeout", ""},
		{"zookeeper", "zookeeper:3.9", "ZOO_TICK_TIME", "500", "tick_time", ""},
		{"zookeeper", "zookeeper:3.9", "JVMFLAGS", "-Dzookeeper.db.autocreate=false", "zookeeper.db.autocreate", "false"},
		{"redis", "bitnami/redis:8", "REDIS_AOF_ENABLED", "no", "appendonly", ""},
		{"redis-sentinel", "bitnami/redis-sentinel:8", "REDIS_SENTINEL_QUORUM", "1", "sentinel.quorum", ""},
		{"patroni", "ghcr.io/zalando/spilo-17:4.0", "ETCD3_HOSTS", "etcd:2379", "etcd3.hosts", ""},
		{"patroni", "ghcr.io/zalando/spilo-17:4.0", "SPILO_CONFIGURATION", `{"bootstrap":{"dcs":{"ttl":60}}}`, "bootstrap.dcs.ttl", "60"},
		{"cassandra", "cassandra:5", "CASSANDRA_SEEDS", "db-0.db", "seeds", ""},
		{"cassandra", "cassandra:5", "JVM_EXTRA_OPTS", "-Dcassandra.ring_delay_ms=9", "cassandra.ring_delay_ms", "9"},
		{"minio", "minio/minio", "MINIO_STORAGE_CLASS_STANDARD", "EC:0", "storage_class.standard", ""},
		{"kafka", "apache/kafka:4.0.0", "KAFKA_MIN_INSYNC_REPLICAS", "2", "min.insync.replicas", ""},
		{"elasticsearch", "bitnami/elasticsearch:8", "ELASTICSEARCH_CLUSTER_MASTER_HOSTS", "db-0", "cluster.initial_master_nodes", ""},
	} {
		for name, want := range map[string]string{c.variable: cmp.Or(c.want, c.value), "OLD_" + c.variable: ""} {
			pod := &corev1.PodSpec{Containers: []corev1.Container{{Name: "db", Image: c.image, Env: []corev1.EnvVar{{Name: name, Value: c.value}}}}}
			config := templateOf(workloadOf("db", pod, waits.Surroundings{})).read(0, "db", c.software)
			require.Equal(t, want, config.Text(c.key), name)
		}
	}
}
