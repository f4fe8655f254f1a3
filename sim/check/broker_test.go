package check

import (
	"strings"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/require"

	"statefulsim/sim/check/rules"
)

// brokering is a broker of Kafka with its data in an emptyDir, and a ZooKeeper beside the sets that begins empty in each pod.
func brokering(dir string) string {
	broker := placed("1", `image: "quay.io/strimzi/kafka:0.45.0-kafka-3.9.0", ports: [{containerPort: 9092}], command: [bin/kafka-server-start.sh, config/server.properties, --override, "zookeeper.connect=keeper:2181", --override, 'log.dirs=`+dir+`'],
          livenessProbe: {exec: {command: [sh, -c, "echo dump | nc keeper 2181 | grep /brokers/ids/0"]}}`, "/tmp/data", "emptyDir: {}")
	return strings.ReplaceAll(broker, "5432", "9092") + `---
apiVersion: v1
kind: Service
metadata: {name: keeper}
spec: {selector: {app: keeper}, ports: [{port: 2181}]}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: keeper}
spec: {selector: {matchLabels: {app: keeper}}, template: {metadata: {labels: {app: keeper}}, spec: {containers: [{name: z, image: "zookeeper:3.9"}]}}}
`
}

// A new disk comes with what other rules ask of it, and with what has to be there before.
func TestDiskOfABroker(t *testing.T) {
	a := found(t, brokering("/tmp/data"), "no-data-volume")
	require.Contains(t, a.What, "is in /tmp/data, an emptyDir")
	require.Contains(t, a.YAML, "subPath: data")
	require.Contains(t, a.YAML, "securityContext: {fsGroup: 1001}")
	require.Contains(t, a.Why, "Give ZooKeeper (keeper) its disk before Kafka (db)")

	// No shell takes this quotation mark away: the volume is beside the data.
	a = found(t, brokering(`/tmp/data"`), "no-data-volume")
	require.Contains(t, a.What, `configured to keep its data in /tmp/data", which is in the container`)
	require.Contains(t, a.Why, "the quotation mark becomes part of the name")
	require.Empty(t, a.YAML)
}

// Who asks another server learns nothing about this one.
func TestProbeOfAnotherServer(t *testing.T) {
	a := found(t, brokering("/tmp/data"), "probe-asks-others")
	require.Equal(t, rules.Should, a.Severity)
	require.Contains(t, a.What, "calls the Service keeper")
	require.Contains(t, a.YAML, "livenessProbe:    # in place of the existing one\n  tcpSocket: {port: 9092}")
	require.Contains(t, a.YAML, "startupProbe:\n  tcpSocket: {port: 9092}")
	require.Nil(t, found(t, brokering("/tmp/data"), "liveness-kills-start"), "that is one advice with it")
	own := strings.Replace(brokering("/tmp/data"), "nc keeper 2181", "nc localhost 9092", 1)
	require.Nil(t, found(t, own, "probe-asks-others"))
}

// Whoever changes a set whose data go with its pods is configured to save them first, wherever the change is offered.
func TestDataThatGoWithThePods(t *testing.T) {
	const says = "StatefulSet db loses its data whenever its pods are replaced, which every template change causes: save the data and fix no-data-volume first"
	manifest := placed("1", `image: "mongo:7.0"`, "/data/db", "emptyDir: {}")
	c := card(t, fstest.MapFS{"m.yaml": {Data: []byte(manifest)}}, "m.yaml", Options{Drills: []string{"kill"}})
	require.Contains(t, string(text(t, c, 300)), "  first   "+says+"\n")

	change := func(rule string) Change {
		return Change{Rule: rule, Object: "StatefulSet db", advice: Advice{Rule: rule, Object: "StatefulSet db"}}
	}
	fix := &Fix{before: c, after: c, Changes: []Change{change("no-readiness")}}
	require.Equal(t, []string{says}, fix.first())
	fix.Changes = append(fix.Changes, change("no-data-volume")) // which says how to save them
	require.Empty(t, fix.first())
}
