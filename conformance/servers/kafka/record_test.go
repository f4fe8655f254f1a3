package kafka

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/twmb/franz-go/pkg/kadm"
	"github.com/twmb/franz-go/pkg/kmsg"

	"statefulsim/conformance/servers/standin"
)

// controller returns the id of the active one, or -1.
func (k *client) controller() int32 {
	ctx, cancel := briefly()
	defer cancel()
	request := kmsg.NewPtrDescribeQuorumRequest()
	request.Topics = []kmsg.DescribeQuorumRequestTopic{{Topic: "__cluster_metadata", Partitions: []kmsg.DescribeQuorumRequestTopicPartition{{}}}}
	answer, err := request.RequestWith(ctx, k)
	if err != nil || len(answer.Topics) == 0 || answer.Topics[0].Partitions[0].ErrorCode != 0 {
		return -1
	}
	return answer.Topics[0].Partitions[0].LeaderID
}

// The leader is the worst node to lose: the active controller, which also leads the partition of the client.
func TestRecord(t *testing.T) {
	var watcher *client
	system := standin.System{
		File: "kafka", Name: "Kafka", Version: "4.1.1", Members: brokers, Away: 15 * time.Second, Faults: standin.Usual(),
		Options: map[string]any{"process.roles": "broker,controller", "default.replication.factor": 3, "min.insync.replicas": 2},
		Client: "franz-go with acks=all, 3 s for a request and 100 ms between retries; it writes a record each 50 ms to the one of three " +
			"partitions that the active controller leads",
		Start: func(t *testing.T) *standin.Cluster {
			c := standin.Start(t, "testdata/recorded.yaml", images)
			c.Until("all are Ready", func() bool { return c.Ready() })
			watcher = connect(c)
			watcher.create(c, 3)
			return c
		},
		Leader: func(*standin.Cluster) string { return fmt.Sprint("kafka-", watcher.controller()) },
		Whole:  func(c *standin.Cluster) bool { return c.Ready(brokers...) && watcher.inSync(3) },
		Connect: func(c *standin.Cluster) standin.Client {
			k := connect(c)
			c.Until("the active controller leads a partition", func() bool {
				ctx, cancel := briefly()
				defer cancel()
				k.admin().ElectLeaders(ctx, kadm.ElectPreferredReplica, nil)
				active := k.controller()
				led := func(p kadm.PartitionDetail) bool { return p.Leader == active && p.Replicas[0] == active }
				k.partition = int32(slices.IndexFunc(k.partitions().Sorted(), led))
				return k.partition >= 0
			})
			return k
		},
	}
	system.Record(t)
}
