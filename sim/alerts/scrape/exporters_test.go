package scrape

import (
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
)

// Each database is calm at 4m. Then the node of one member dies, or the step of the case is taken.
func TestExporters(t *testing.T) {
	mysql, redis := sidecar("prom/mysqld-exporter", "--collect.perf_schema.replication_group_members"), sidecar("oliver006/redis_exporter:v1", "")
	for _, c := range []struct {
		runs, manifests, step string
		want                  map[string]string // by selector: the sorted values before and after
	}{
		{"replicated", database(3, "mysql:8.0", mysql), "partition: {from: a replica of db, to: the primary of db}", map[string]string{
			"mysql_up":                                 "[1 1 1] [1 1 1]",
			"mysql_slave_status_slave_io_running":      "[1 1] [0 1]",
			"mysql_slave_status_seconds_behind_master": "[0 0] [0]"}},
		{"galera", database(3, "mariadb:11.4", mysql), "partition: {from: db-1, to: the pods of db}", map[string]string{
			"mysql_global_status_wsrep_cluster_size": "[3 3 3] [1 2 2]",
			"mysql_global_status_wsrep_ready":        "[1 1 1] [0 1 1]",
			"mysql_global_status_wsrep_local_state":  "[4 4 4] [0 4 4]"}},
		{"group-replication", database(3, "mysql:8.4", mysql), "", map[string]string{
			`mysql_perf_schema_replication_group_member_info{pod="db-0",member_state="ONLINE"}`: "[1 1 1] [1 1]"}},
		{"patroni", database(3, "patroni:4", metricsPort+sidecar("postgres-exporter", "")), "crash: the node of the primary of db", map[string]string{
			"patroni_primary":            "[0 0 1] [0 1]",
			"patroni_postgres_streaming": "[0 1 1] [0 1]",
			"pg_replication_is_replica":  "[0 1 1] [0 1]",
			"pg_replication_lag_seconds": "[0 0 0] [0 0]"}},
		{"etcd", database(3, "etcd:3.6", metricsPort), "partition: {from: the primary of db, to: the pods of db}", map[string]string{
			"etcd_server_has_leader":                "[1 1 1] [0 1 1]",
			"etcd_server_leader_changes_seen_total": "[1 1 1] [1 2 2]"}},
		{"sentinel", database(3, "redis:7.4", redis), "crash: the node of the primary of db", map[string]string{
			`redis_instance_info{role="master"}`: "[1] [1]",
			"redis_connected_slaves":             "[0 0 2] [0 1]",
			"redis_master_link_up":               "[1 1] [1]"}},
		{"redis-cluster", database(3, "redis:7.4", redis), "", map[string]string{
			"redis_cluster_state":      "[1 1 1] [0 0]",
			"redis_cluster_slots_fail": "[0 0 0] [5461 5461]"}},
		{"mongodb", database(3, "mongo:8.0", sidecar("percona/mongodb_exporter:0.44", "--collect-all")), "crash: the node of the primary of db", map[string]string{
			"mongodb_rs_members_state": "[1 1 1 2 2 2 2 2 2] [1 1 2 2 8 8]"}},
		{"zookeeper", database(3, "zookeeper:3.9", metricsPort+sidecar("dabealu/zookeeper-exporter", "")), "", map[string]string{
			"zk_server_leader": "[0 0 1] [0 1]",
			"synced_followers": "[2] [1]"}},
		{"{process: cassandra, seeds: 1, ringDelay: 3s, data: 1Mi}", database(3, "cassandra:5.0", metricsPort), "", map[string]string{
			`cassandra_endpoint_active{endpoint="db-1"}`: "[1 1 1] [0 0]"}},
		{"{process: kafka, parts: 3, copies: 3}", database(3, "apache/kafka:4.1.0", metricsPort) + deployment("exporter", "image: danielqsj/kafka-exporter, args: [--kafka.server=db:9092]", "c"), "",
			map[string]string{
				"kafka_brokers":                                          "[3] [2]",
				"kafka_topic_partition_in_sync_replica":                  "[3 3 3] [2 2 2]",
				"kafka_server_replicamanager_underreplicatedpartitions":  "[0 0 0] [1 2]",
				"kafka_controller_kafkacontroller_activecontrollercount": "[0 0 1] [0 1]"}},
		{"{process: opensearch, parts: 2, copies: 3}", database(3, "opensearchproject/opensearch:3", metricsPort) + deployment("exporter", "image: elasticsearch-exporter", "c"), "", map[string]string{
			`elasticsearch_cluster_health_status{color="yellow"}`: "[0] [1]",
			"elasticsearch_cluster_health_number_of_data_nodes":   "[3] [2]",
			"elasticsearch_cluster_health_unassigned_shards":      "[0] [2]",
			"opensearch_cluster_status":                           "[0 0 0] [1 1]"}},
		{"{process: cockroachdb, parts: 4}", database(3, "cockroachdb/cockroach:v25.2.2", metricsPort), "", map[string]string{
			"liveness_livenodes":     "[3 3 3] [2 2]",
			"ranges_unavailable":     "[0 0 0] [0 0]",
			"ranges_underreplicated": "[0 0 0] [2 2]"}},
		{"rabbitmq", database(3, "rabbitmq:4.2", metricsPort), "", map[string]string{
			`rabbitmq_build_info{rabbitmq_version="4.2"}`: "[1 1 1] [1 1]",
			"rabbitmq_unreachable_cluster_peers_count":    "[0 0 0] [1 1]"}},
		{"nats", database(3, "nats:2.12", sidecar("natsio/prometheus-nats-exporter", "-healthz")), "hang: db-1", map[string]string{
			"gnatsd_healthz_status_value": "[1 1 1] [0 1 1]"}},
	} {
		t.Run(c.runs, func(t *testing.T) {
			if c.step == "" {
				c.step = "crash: the node of db-1"
			}
			s := watch(t, run(t, c.manifests+"for: 6m\nruns: {db: "+c.runs+"}\nsteps: [{at: 4m, "+c.step+"}]"), Plan{Seed: 1})
			for selector, want := range c.want {
				assert.Equal(t, want, fmt.Sprint(s.at(4*time.Minute-1, selector), s.at(6*time.Minute, selector)), selector)
			}
		})
	}
}
