package database_test

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"statefulsim/scenarios"
)

// inThreeSets is a database with one member in each of three sets. The set that the others join is scaled away.
func inThreeSets(process, expect string) []byte {
	text := "title: test\nfor: 6m\nmanifests:\n- {apiVersion: v1, kind: Service, metadata: {name: db}, spec: " +
		"{clusterIP: None, publishNotReadyAddresses: true, selector: {app: db}, ports: [{port: 80}]}}\n"
	for _, set := range []string{"a", "b", "c"} {
		text += fmt.Sprintf(`- {apiVersion: apps/v1, kind: StatefulSet, metadata: {name: %[1]s}, spec: {replicas: 1, serviceName: db,
    selector: {matchLabels: {app: db, set: %[1]s}},
    template: {metadata: {labels: {app: db, set: %[1]s}}, spec: {containers: [{name: db, image: db, volumeMounts: [{name: data, mountPath: /data}]}]}},
    volumeClaimTemplates: [{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 10Gi}}}}]}}
`, set)
	}
	return fmt.Appendf(nil, `%sruns: {a: %[2]s, b: {process: %[2]s, joins: a}, c: {process: %[2]s, joins: a}}
clients: [{name: w, writes: db, rate: 1, from: 3m}]
steps: [{at: 4m, kubectl: scale sts a --replicas=0}]
expect: [{finally: 'client.w.lost == 0 && client.w.acknowledged > 100 && client.w.maxOutageSeconds < 60.0%s'}]
`, text, process, expect)
}

func TestOneDatabaseInSeveralSets(t *testing.T) {
	const led = ` && set.a.primary != "" && set.a.primary == set.c.primary && failovers.all(f, f.set == "a" && f.recovered)`
	for process, expect := range map[string]string{"etcd": led, "zookeeper": led, "paxos": led, "mongodb": led, "cassandra": ""} {
		t.Run(process, func(t *testing.T) {
			s, err := scenarios.Parse("test.yaml", inThreeSets(process, expect), nil)
			require.NoError(t, err)
			passes(t, s)
		})
	}
	for _, process := range []string{"raft", "replicated", "patroni", "galera", "group-replication", "single", "gossip"} {
		_, err := scenarios.Parse("test.yaml", inThreeSets(process, ""), nil)
		require.ErrorContains(t, err, "joins applies only to", process)
	}
}
