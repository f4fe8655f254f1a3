package database_test

import (
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"statefulsim/scenarios"
	"statefulsim/sim"
	"statefulsim/sim/trace"
)

// kafkaManifest returns one of the library as an entry of a scenario's list, with pairs of texts replaced.
func kafkaManifest(t *testing.T, name string, changes ...string) string {
	t.Helper()
	text, err := os.ReadFile(library + "/manifests/" + name + ".yaml")
	require.NoError(t, err)
	return "\n  - |\n    " + strings.ReplaceAll(strings.NewReplacer(changes...).Replace(string(text)), "\n", "\n    ")
}

// playKafka requires that a scenario passes.
func playKafka(t *testing.T, manifests, scenario string) *sim.Recording {
	t.Helper()
	s, err := scenarios.Parse("test.yaml", []byte("title: test\nmanifests:"+manifests+"\n"+scenario), nil)
	require.NoError(t, err)
	return passes(t, s)
}

// kafkaCombined returns three brokers that are also the controllers.
func kafkaCombined(t *testing.T, changes ...string) string {
	return kafkaManifest(t, "kafka/brokers", append(changes, "value: broker}", `value: "broker,controller"}`, "@controller-", "@kafka-", "kafka-controllers", "kafka-brokers")...)
}

const (
	kafkaAlone     = "runs: {kafka: kafka}\n"
	kafkaSeparate  = "runs: {kafka: kafka, controller: {process: kafka, joins: kafka}}\n"
	kafkaProducing = "clients: [{name: p, writes: kafka, rate: 2, from: 70s}]\n"
	kafkaWhole     = "set.kafka.readyReplicas == 3 && set.kafka.parts == 12 && set.kafka.degradedParts == 0"
)

// The client port opens only when there is a quorum, which needs all pods and their names first.
func TestKafkaTheProbedPortDecidesWhetherAClusterForms(t *testing.T) {
	for _, hindrance := range [][]string{{"Parallel", "OrderedReady"}, {"Addresses: true", "Addresses: false"}} {
		playKafka(t, kafkaCombined(t, hindrance...), kafkaAlone+`for: 2m
expect: [{finally: 'set.kafka.readyReplicas == 0 && pod["kafka-0"].restarts > 0'}]`)
		playKafka(t, kafkaCombined(t, append(hindrance, "{port: client}", "{port: 9093}")...), kafkaAlone+"for: 3m\nexpect: [{finally: "+kafkaWhole+"}]")
		playKafka(t, kafkaManifest(t, "kafka/brokers", hindrance...)+kafkaManifest(t, "kafka/controllers", hindrance...), kafkaSeparate+"for: 3m\nexpect: [{finally: "+kafkaWhole+"}]")
	}
}

func TestKafkaAKilledBrokerCostsTheProducerTimeButNoRecord(t *testing.T) {
	playKafka(t, kafkaCombined(t), kafkaAlone+kafkaProducing+`for: 2m
steps: [{at: 80s, kill: kafka-1}]
expect:
  - {at: 83s, that: set.kafka.offlineParts == 4 && set.kafka.unwritableParts == 12}
  - {finally: client.p.maxOutageSeconds > 7.0 && client.p.maxOutageSeconds < 13.0 && client.p.failed + client.p.unknown + client.p.lost == 0}`)
}

func TestKafkaTooFewReplicasBecomeAnErrorAfterTwoMinutes(t *testing.T) {
	playKafka(t, kafkaManifest(t, "kafka/brokers")+kafkaManifest(t, "kafka/controllers"), kafkaSeparate+`for: 220s
clients: [{name: p, writes: kafka, rate: 0.2, from: 70s}, {name: c, reads: kafka, from: 70s}]
steps: [{at: 80s, kubectl: scale statefulset kafka --replicas=1}]
expect:
  - {at: 195s, that: set.kafka.unwritableParts == 12 && client.p.failed + client.p.unknown == 0}
  - {finally: client.p.failed > 0 && client.c.failed == 0 && client.c.maxOutageSeconds < 3.0}`)
}

func TestKafkaABrokerThatStopsWithoutControllersIsKilled(t *testing.T) {
	playKafka(t, kafkaManifest(t, "kafka/brokers")+kafkaManifest(t, "kafka/controllers"), kafkaSeparate+`for: 160s
steps:
  - {at: 60s, kubectl: scale statefulset controller --replicas=1}
  - {at: 80s, kubectl: delete pod kafka-1 --wait=false}
expect:
  - {at: 138s, that: set.kafka.degradedParts == 0}
  - {at: 150s, that: set.kafka.unwritableParts == 12}`)
}

func TestKafkaTheRemediesForAScaledQuorumWork(t *testing.T) {
	for _, steps := range []string{
		"  - {at: 60s, kubectl: scale statefulset kafka --replicas=4}\n",
		"  - {at: 60s, kubectl: scale statefulset kafka --replicas=1}\n  - {at: 130s, kill: kafka-0}\n",
	} {
		var remedies []trace.Remedy
		for _, e := range playKafka(t, kafkaCombined(t), kafkaAlone+"for: 210s\nsteps:\n"+steps+"expect: [{finally: set.kafka.readyReplicas < set.kafka.replicas}]").Events {
			if trouble, is := e.Data.(*trace.Trouble); is && trouble.Remedies != nil {
				remedies = trouble.Remedies
			}
		}
		require.Len(t, remedies, 1)
		command := strings.TrimPrefix(remedies[0].Steps[0].Command, "kubectl ")
		playKafka(t, kafkaCombined(t), kafkaAlone+"for: 5m\nsteps:\n"+steps+"  - {at: 210s, kubectl: "+command+"}\nexpect: [{finally: "+kafkaWhole+" && set.kafka.replicas == 3}]")
	}
}

func TestKafkaWithZooKeeperOnlyChangesOfTheMapNeedIt(t *testing.T) {
	playKafka(t, kafkaManifest(t, "kafka/brokers", "4.1.0", "3.9.0")+kafkaManifest(t, "zookeeper/zookeeper"), `for: 7m
runs: {kafka: {process: kafka, needs: zk}, zk: zookeeper}
clients: [{name: p, writes: kafka, rate: 0.5, from: 140s, until: 180s}]
steps:
  - {at: 150s, for: 90s, partition: {from: zk-0 and zk-1 and zk-2, to: kafka-0 and kafka-1 and kafka-2}}
  - {at: 185s, kill: kafka-1}
expect:
  - {at: 184s, that: '`+kafkaWhole+` && client.p.maxOutageSeconds < 3.0'}
  - {at: 239s, that: 'set.kafka.unwritableParts == 12 && pod["kafka-1"].restarts >= 2'}
  - {finally: `+kafkaWhole+` && client.p.lost == 0}`)
}

// As in Bitnami's chart: the controller port is open before the broker has even registered.
func TestKafkaAProbeOfTheControllerPortLetsARolloutOutrunTheReplicas(t *testing.T) {
	playKafka(t, kafkaCombined(t, "{port: client}", "{port: 9093}"), `for: 200s
runs: {kafka: {process: kafka, ingest: 100Mi}}
steps: [{name: update, at: 100s, kubectl: rollout restart statefulset/kafka}]
expect: [{at: 99s, that: `+kafkaWhole+`}, {eventually: set.kafka.unwritableParts == 12, after: update}]`)
}

func TestKafkaRacksKeepPartitionsWritableWithoutAZone(t *testing.T) {
	const outage = kafkaSeparate + `for: 110s
cluster: {zones: [a, b, c], nodesPerZone: 2}
steps: [{at: 80s, crash: zone a}]
expect: [{finally: set.kafka.degradedParts > 0 && set.kafka.unwritableParts `
	six := []string{"replicas: 3", "replicas: 6", `"12"`, `"30"`}
	controllers := kafkaManifest(t, "kafka/controllers", "kubernetes.io/hostname", "topology.kubernetes.io/zone")
	playKafka(t, kafkaManifest(t, "kafka/brokers", six...)+controllers, outage+"> 0}]")
	rack := `KAFKA_BROKER_RACK, valueFrom: {fieldRef: {fieldPath: "metadata.labels['topology.kubernetes.io/zone']"}}`
	playKafka(t, kafkaManifest(t, "kafka/brokers", append(six, "KAFKA_HEAP_OPTS, value: -Xms1g -Xmx1g", rack)...)+controllers, outage+"== 0}]")
}

func TestKafkaOnlyTheSetOfTheControllersCountsVoters(t *testing.T) {
	playKafka(t, kafkaManifest(t, "kafka/brokers")+kafkaManifest(t, "kafka/controllers"), kafkaSeparate+`for: 60s
expect: [{finally: 'members.size() == 6 && members.all(m, m.voters.size() == (m.pod.startsWith("controller") ? 3 : 0))'}]`)
}

func kafkaLastTrouble(rec *sim.Recording) (last *trace.Trouble) {
	for _, e := range rec.Events {
		if trouble, is := e.Data.(*trace.Trouble); is && trouble.Rule != "" {
			last = trouble
		}
	}
	return last
}

func TestKafkaABrokerNamesTheVotersThatItCannotReach(t *testing.T) {
	trouble := kafkaLastTrouble(playKafka(t, kafkaManifest(t, "kafka/brokers"), kafkaAlone+"for: 90s"))
	require.Contains(t, trouble.Says, "cannot reach the voters controller-0, controller-1, controller-2")
	require.Contains(t, trouble.Remedies[0].Note, "joins: kafka")
}

func TestKafkaATopicNeedsABrokerForEachReplica(t *testing.T) {
	const four = "runs: {kafka: {process: kafka, copies: 4}, controller: {process: kafka, joins: kafka}}\nfor: 2m\n"
	both := kafkaManifest(t, "kafka/brokers") + kafkaManifest(t, "kafka/controllers")
	trouble := kafkaLastTrouble(playKafka(t, both, four+"expect: [{finally: set.kafka.parts == 0 && set.kafka.readyReplicas == 3}]"))
	require.Equal(t, "INVALID_REPLICATION_FACTOR: the replication factor 4 is larger than the number of brokers, 3", trouble.Says)
	command := strings.TrimPrefix(trouble.Remedies[1].Steps[0].Command, "kubectl ")
	playKafka(t, both, four+"steps: [{at: 60s, kubectl: "+command+"}]\nexpect: [{finally: set.kafka.parts == 12 && set.kafka.degradedParts == 0}]")
}

func TestKafkaBrokersRefuseAZooKeeperThatHasLostItsData(t *testing.T) {
	const manifests = `
- {apiVersion: v1, kind: Service, metadata: {name: zk}, spec: {clusterIP: None, publishNotReadyAddresses: true, selector: {app: zk}, ports: [{port: 2181}]}}
- {apiVersion: v1, kind: Service, metadata: {name: kafka}, spec: {clusterIP: None, selector: {app: kafka}, ports: [{port: 9092}]}}
- {apiVersion: apps/v1, kind: StatefulSet, metadata: {name: zk}, spec: {replicas: 3, serviceName: zk, selector: {matchLabels: {app: zk}},
   template: {metadata: {labels: {app: zk}}, spec: {containers: [{name: zk, image: "zookeeper:3.8", volumeMounts: [{name: data, mountPath: /data}]}]}},
   volumeClaimTemplates: &disk [{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 10Gi}}}}]}}
- {apiVersion: apps/v1, kind: StatefulSet, metadata: {name: kafka}, spec: {replicas: 3, serviceName: kafka, selector: {matchLabels: {app: kafka}},
   template: {metadata: {labels: {app: kafka}}, spec: {containers: [{name: kafka, image: "kafka:3.7.0", volumeMounts: [{name: data, mountPath: /kafka}]}]}},
   volumeClaimTemplates: *disk}}
runs: {zk: zookeeper, kafka: {process: kafka, needs: zk, copies: 3}}
for: 9m`
	const restarts = "{at: 181s, kubectl: delete pod -l app=zk}, {at: 6m, kubectl: delete pod -l app=kafka}]\n"
	playKafka(t, manifests, "steps: ["+restarts+"expect: [{finally: "+kafkaWhole+"}]")
	playKafka(t, manifests, "steps: [{at: 3m, kubectl: delete pvc -l app=zk --wait=false}, "+restarts+
		"expect: [{at: 5m, that: "+kafkaWhole+`}, {finally: 'set.kafka.readyReplicas < 3 && pod["kafka-0"].restarts > 2'}]`)
}
