package software

import (
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
)

// Members that need an ID, an address or copies of their own are found by what all of them are told.
func TestFaultsOfBrokers(t *testing.T) {
	const copies, zoo = "\ndefault.replication.factor=3", "zookeeper:3.9"
	for _, c := range []struct {
		image, told string
		members     int
		effects     []Effect
		cure        string // of the first
	}{
		{"confluentinc/cp-kafka:7.8.0", "kafka_node_id=1" + copies, 3, []Effect{Exits}, ""},
		{"confluentinc/cp-kafka:7.8.0", "kafka_node_id=1" + copies, 1, nil, ""},
		{"confluentinc/cp-kafka:7.8.0", "export kafka_node_id=${hostname##*-}\nkafka_node_id=1" + copies, 3, nil, ""},
		{"confluentinc/cp-kafka:7.8.0", "kafka_node_id=$(kafka_node_id)" + copies, 3, nil, ""},
		{"bitnami/kafka:3.9", "kafka_cfg_broker_id=0" + copies, 3, []Effect{Exits, Single, Single}, ""},
		{"example.com/kafka:3", "--override broker.id=${hostname##*-} --override broker.id.generation.enable=true" + copies, 3, nil, ""},
		{"confluentinc/cp-kafka:7.8.0", "x\nkafka_port=tcp:", 1, []Effect{Exits}, ""},
		{"apache/kafka:4.0.0", "x\nkafka_port=tcp:", 1, nil, ""},
		{"apache/kafka:4.0.0", "kafka_advertised_listeners=plaintext://kafka:9092" + copies, 3, []Effect{Refuses}, ""},
		{"apache/kafka:4.0.0", "kafka_advertised_listeners=plaintext://$(pod_name).kafka:9092" + copies, 3, nil, ""},
		{"apache/kafka:4.0.0", "kafka_advertised_listeners=plaintext://:9092,internal://:9094" + copies, 3, nil, ""}, // each has its own name then
		{"apache/kafka:4.0.0", "kafka_advertised_listeners=internal://kafka:9094,plaintext://10.0.0.1:9092" + copies, 3, []Effect{Refuses}, ""},
		{"apache/kafka:4.0.0", "kafka_controller_quorum_voters=1@localhost:9093", 1, []Effect{Refuses}, "KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR=1"},
		{"apache/kafka:4.0.0", "kafka_controller_quorum_voters=1@localhost:9093\nkafka_offsets_topic_replication_factor=1", 1, nil, ""},
		{"apache/kafka:4.0.0", "", 1, nil, ""}, // it has a configuration of its own then
		{"apache/kafka:4.0.0", "", 3, []Effect{Single}, "KAFKA_DEFAULT_REPLICATION_FACTOR=3"},
		{"example.com/cp-kafka:3", "kafka_node_id=1", 3, nil, ""}, // its script may set more
		{"apache/kafka:4.0.0", "kafka_min_insync_replicas=2", 3, []Effect{Single, Single}, "KAFKA_DEFAULT_REPLICATION_FACTOR=3"},
		{"bitnamilegacy/kafka:3.9", "kafka_cfg_default_replication_factor=3", 3, []Effect{Single, Single}, "KAFKA_CFG_OFFSETS_TOPIC_REPLICATION_FACTOR=3"},
		{"redpandadata/redpanda:v24.3.1", "--node-id=0 default_topic_replications: 3", 3, []Effect{Exits}, ""},
		{"redpandadata/redpanda:v24.3.1", "developer_mode: true", 1, []Effect{Forgets}, ""},
		{"redpandadata/redpanda:v24.3.1", "redpanda start --mode dev-container --smp 1", 1, []Effect{Forgets}, ""},
		{"redpandadata/redpanda:v24.3.1", "redpanda start --unsafe-bypass-fsync=false", 1, nil, ""},
		{"rabbitmq:3.13-management", "rabbitmq_vm_memory_high_watermark=0.6", 1, []Effect{Exits}, ""},
		{"rabbitmq:3.8", "rabbitmq_vm_memory_high_watermark=0.6", 1, nil, ""},
		{"bitnami/rabbitmq:3.13", "rabbitmq_vm_memory_high_watermark=0.6", 1, nil, ""},
		{"rabbitmq:4", "rabbitmq_default_user=a", 1, nil, ""},
		{zoo, "zoo_my_id=1", 3, []Effect{Exits}, ""},
		{zoo, "zoo_servers=x", 3, []Effect{Exits}, ""}, // the image makes it 1
		{zoo, "zoo_my_id=$(zoo_my_id)", 3, nil, ""},
		{zoo, "echo $((n + 1)) > /data/myid", 3, nil, ""},
		{zoo, "jvmflags=-dzookeeper.forcesync=no", 1, []Effect{Forgets}, ""},
	} {
		container := &corev1.Container{Image: c.image}
		var effects []Effect
		cure := ""
		for i, f := range Of(container).Faults(container, c.told, c.members, true) {
			if effects = append(effects, f.Effect); i == 0 {
				cure = f.Env
			}
		}
		require.Equal(t, c.effects, effects, c.image+" "+c.told)
		require.Equal(t, c.cure, cure, c.image+" "+c.told)
	}
}

// ZooKeeper answers few questions unless it is told more, which only matters to a probe that looks at the answer.
func TestQuestionsToZooKeeper(t *testing.T) {
	for command, faults := range map[string]int{"echo ruok | nc localhost 2181 | grep imok": 1, "echo ruok | nc localhost 2181": 0, "zkServer.sh status": 0} {
		container := &corev1.Container{Image: "zookeeper:3.9", ReadinessProbe: &corev1.Probe{ProbeHandler: corev1.ProbeHandler{Exec: &corev1.ExecAction{Command: []string{"sh", "-c", command}}}}}
		require.Len(t, Of(container).Faults(container, "", 1, true), faults, command)
		require.Empty(t, Of(container).Faults(container, "zoo_4lw_commands_whitelist=*", 1, true), command)
	}
}
