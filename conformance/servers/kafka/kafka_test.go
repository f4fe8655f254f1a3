package kafka

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strconv"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"github.com/twmb/franz-go/pkg/kadm"
	"github.com/twmb/franz-go/pkg/kgo"

	"statefulsim/conformance/servers/standin"
)

func TestMain(m *testing.M) { standin.Main(m) }

// run takes the two steps of the official image (apache/kafka: docker/jvm/launch): Kafka's own class makes server.properties of the
// variables and formats an empty disk, and then the server starts.
const run = `#!/bin/sh
export CLUSTER_ID=${CLUSTER_ID:-bm8tY2x1c3Rlci1pZC1zZQ}
mkdir -p /mnt/shared/config /opt/kafka/config
out=$(/opt/kafka/bin/kafka-run-class.sh kafka.docker.KafkaDockerWrapper setup --default-configs-dir /etc/kafka/docker \
	--mounted-configs-dir /mnt/shared/config --final-configs-dir /opt/kafka/config 2>&1) ||
	echo "$out" | grep -qiE 'already formatted|legacy cluster' || { echo "$out"; exit 1; }
exec /opt/kafka/bin/kafka-server-start.sh /opt/kafka/config/server.properties
`

// image has the launchers of a recipe where the official image has its scripts.
func image(server string) standin.Image {
	files := map[string]string{"/etc/kafka/docker/run": run}
	for _, name := range []string{"server.properties", "log4j.properties", "tools-log4j.properties", "log4j2.yaml", "tools-log4j2.yaml"} {
		files["/etc/kafka/docker/"+name] = ""
	}
	launchers, _ := filepath.Glob(standin.Installed(server) + "/launchers/*") // Start skips the test if there are none
	for _, name := range launchers {
		text, _ := os.ReadFile(name)
		files["/opt/kafka/bin/"+filepath.Base(name)] = string(text)
	}
	return standin.Image{Servers: []string{server}, Args: []string{"/etc/kafka/docker/run"}, Files: files, User: 1000}
}

var images = standin.Images{"apache/kafka:4.1.1": image("kafka"), "apache/kafka:3.9.1": image("kafka3"),
	"zookeeper:3.9.4": {Servers: []string{"zookeeper"}, Args: []string{"zookeeper"}}}

var brokers = []string{"kafka-0", "kafka-1", "kafka-2"}

const topic = "events"

// client uses one partition of the topic.
type client struct {
	*kgo.Client
	options   []kgo.Opt
	partition int32
}

// connect returns a producer that gives a broker 3 s, and looks for another leader as soon as Kafka's own producer would.
func connect(c *standin.Cluster, more ...kgo.Opt) *client {
	var seeds []string
	for _, pod := range brokers {
		seeds = append(seeds, pod+".kafka.shop.svc.cluster.local:9092")
	}
	options := append(more, kgo.SeedBrokers(seeds...), kgo.RecordPartitioner(kgo.ManualPartitioner()), kgo.RequiredAcks(kgo.AllISRAcks()),
		kgo.DisableIdempotentWrite(), kgo.ProducerLinger(0), kgo.RecordDeliveryTimeout(5*time.Second), kgo.DialTimeout(time.Second),
		kgo.ProduceRequestTimeout(2*time.Second), kgo.RequestTimeoutOverhead(time.Second), kgo.MetadataMinAge(100*time.Millisecond),
		kgo.RetryBackoffFn(func(int) time.Duration { return 100 * time.Millisecond }))
	k, err := kgo.NewClient(options...)
	require.NoError(c.T, err)
	c.T.Cleanup(k.Close)
	return &client{Client: k, options: options}
}

func (k *client) admin() *kadm.Client { return kadm.NewClient(k.Client) }

func briefly() (context.Context, context.CancelFunc) {
	return context.WithTimeout(context.Background(), 5*time.Second)
}

// create makes the topic, with the default number of replicas.
func (k *client) create(c *standin.Cluster, partitions int32) {
	c.Until("the topic exists", func() bool {
		ctx, cancel := briefly()
		defer cancel()
		k.admin().CreateTopic(ctx, partitions, -1, nil, topic) // whether an earlier try has made it or this one
		return len(k.partitions()) > 0
	})
}

// partitions returns none if no broker answers.
func (k *client) partitions() kadm.PartitionDetails {
	ctx, cancel := briefly()
	defer cancel()
	topics, _ := k.admin().ListTopics(ctx, topic)
	return topics[topic].Partitions
}

// inSync reports whether all partitions have a leader, and so many replicas in sync.
func (k *client) inSync(replicas int) bool {
	all := k.partitions()
	for _, p := range all {
		if p.Leader < 0 || len(p.ISR) != replicas {
			return false
		}
	}
	return len(all) > 0
}

func (k *client) Write(n int) error {
	ctx, cancel := briefly()
	defer cancel()
	return k.ProduceSync(ctx, &kgo.Record{Topic: topic, Partition: k.partition, Value: fmt.Append(nil, n)}).FirstErr()
}

func (k *client) Read() (map[int]bool, error) {
	ctx, cancel := briefly()
	defer cancel()
	ends, err := k.admin().ListEndOffsets(ctx, topic)
	end, found := ends.Lookup(topic, k.partition)
	if err != nil || !found || end.Err != nil {
		return nil, errors.Join(errors.New("the partition has no end"), err, end.Err)
	}
	from := map[string]map[int32]kgo.Offset{topic: {k.partition: kgo.NewOffset().AtStart()}}
	consumer, err := kgo.NewClient(append(k.options, kgo.ConsumePartitions(from))...)
	if err != nil {
		return nil, err
	}
	defer consumer.Close()
	there := map[int]bool{}
	for next := int64(0); next < end.Offset; {
		fetched := consumer.PollFetches(ctx)
		if err := fetched.Err(); err != nil {
			return nil, err
		}
		fetched.EachRecord(func(r *kgo.Record) {
			n, _ := strconv.Atoi(string(r.Value))
			there[n], next = true, r.Offset+1
		})
	}
	return there, nil
}
