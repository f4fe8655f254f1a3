package workloads_test

import (
	"fmt"
	"strings"
	"testing"
	"testing/fstest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"statefulsim/scenarios/objects/dumpfile"
	"statefulsim/scenarios/software/profile"
	"statefulsim/sim/whatif/workloads"
)

const node = `{apiVersion: v1, kind: Node, metadata: {name: n1}, status: {conditions: [{type: Ready, status: "True", lastTransitionTime: "2026-01-01T00:00:00Z"}]}}`

func known(t *testing.T, objects ...string) *workloads.Known {
	t.Helper()
	d, err := dumpfile.Parse("dump.yaml", []byte("apiVersion: v1\nkind: List\nitems:\n- "+strings.Join(append(objects, node), "\n- ")+"\n"))
	require.NoError(t, err)
	require.Empty(t, d.Skipped)
	return workloads.Of(d)
}

func set(namespace, name string, replicas int, container string) string {
	return fmt.Sprintf(`{apiVersion: apps/v1, kind: StatefulSet, metadata: {namespace: %s, name: %s}, spec: {replicas: %d, serviceName: %[2]s, `+
		`selector: {matchLabels: {app: %[2]s}}, template: {metadata: {labels: {app: %[2]s}}, spec: {containers: [{name: c, %[4]s}]}}}}`, namespace, name, replicas, container)
}

func pod(owner, name, labels, status string) string {
	kind, of, _ := strings.Cut(owner, "/")
	return fmt.Sprintf(`{apiVersion: v1, kind: Pod, metadata: {namespace: shop, name: %s, uid: %[1]s, labels: {%s}, ownerReferences: `+
		`[{apiVersion: example.com/v1, kind: %s, name: %s, uid: u, controller: true}]}, spec: {nodeName: n1, containers: [{name: c, image: "db:1"}]}, status: {%s}}`,
		name, labels, kind, of, status)
}

// started is the status of a pod that was scheduled, ran and was Ready at so many seconds.
func started(scheduled, ran, ready, restarts int) string {
	at := func(s int) string { return time.Date(2026, 2, 1, 0, 0, s, 0, time.UTC).Format(time.RFC3339) }
	return fmt.Sprintf(`phase: Running, conditions: [{type: PodScheduled, status: "True", lastTransitionTime: %q}, {type: Ready, status: "True", lastTransitionTime: %q}], `+
		`containerStatuses: [{name: c, ready: true, restartCount: %d, state: {running: {startedAt: %q}}}]`, at(scheduled), at(ready), restarts, at(ran))
}

// described returns a line for each database.
func described(t *testing.T, k *workloads.Known, o workloads.Options) (lines []string) {
	t.Helper()
	all, err := k.Databases(o)
	require.NoError(t, err)
	for _, d := range all {
		var members []string
		for _, m := range d.Members {
			members = append(members, m.Name)
		}
		lines = append(lines, fmt.Sprintf("%s/%s: %s as %q needs %q of %d, primary %q", d.Namespace, strings.Join(members, "+"), d.Software, d.Model, d.Needs, d.Voters, d.Primary.Pod))
	}
	return lines
}

func TestStartTimesLeaveOutRestartsAndLaterChanges(t *testing.T) {
	const web = "ReplicaSet/web-abc"
	k := known(t,
		pod(web, "web-a", "pod-template-hash: abc", started(0, 5, 35, 0)),
		pod(web, "web-b", "pod-template-hash: abc", started(0, 600, 610, 2)),
		pod(web, "web-c", "pod-template-hash: abc", started(0, 5, 7200, 0)),
		pod("DaemonSet/agent", "agent-a", "", started(0, 5, 7200, 0)))
	assert.Equal(t, workloads.Start{Pods: 1, Total: 35 * time.Second, Setup: 5 * time.Second, Warming: 30 * time.Second},
		k.Get(workloads.Key{Kind: "Deployment", Namespace: "shop", Name: "web"}).Start)
	assert.False(t, k.Get(workloads.Key{Kind: "DaemonSet", Namespace: "shop", Name: "agent"}).Start.Measured())
	assert.False(t, k.Attach.Measured())
}

func TestProfilesRecogniseDatabases(t *testing.T) {
	const etcd = `image: "quay.io/coreos/etcd:v3.5.17", command: [etcd, "--initial-cluster=kv-0=http://kv-0.kv:2380,kv-1=http://kv-1.kv:2380,kv-2=http://kv-2.kv:2380"]`
	elastic := func(roles string) string {
		return `image: "docker.elastic.co/elasticsearch/elasticsearch:8.15.0", env: [{name: node.roles, value: "` + roles + `"}, {name: cluster.name, value: logs}, ` +
			`{name: discovery.seed_hosts, value: masters}, {name: cluster.initial_master_nodes, value: "masters-0,masters-1,masters-2"}]`
	}
	k := known(t, set("a", "kv", 3, etcd), set("b", "kv", 3, `image: "nginx:1"`), set("b", "other", 3, `image: "example.com/own:1"`),
		set("logs", "data", 4, elastic("data")), set("logs", "masters", 3, elastic("master")),
		`{apiVersion: v1, kind: Service, metadata: {namespace: logs, name: masters}, spec: {clusterIP: None, selector: {app: masters}}}`)
	lines := []string{
		`a/kv: etcd as "etcd" needs "majority" of 3, primary ""`,
		`logs/masters+data: Elasticsearch as "elasticsearch" needs "majority" of 3, primary ""`,
	}
	assert.Equal(t, lines, described(t, k, workloads.Options{}))
	assert.Contains(t, described(t, k, workloads.Options{Runs: []string{"b/other=patroni"}}), `b/other: Patroni as "patroni" needs "primary" of 0, primary ""`)

	own, err := profile.Builtin().With(fstest.MapFS{"etcd.yaml": {Data: []byte("recognise: {images: [own]}")}}, "profiles")
	require.NoError(t, err)
	assert.Len(t, described(t, k, workloads.Options{Software: own}), 3)

	for runs, says := range map[string]string{"oter=etcd": `"other"`, "other=etdc": "unknown process", "other": "say what", "other=etcd,speed=1": "speed"} {
		_, err := k.Databases(workloads.Options{Runs: []string{runs}})
		assert.ErrorContains(t, err, says)
	}
}

func TestOperatorsPodsAreDatabases(t *testing.T) {
	const kafka = `strimzi.io/cluster: bus, strimzi.io/name: bus-kafka, strimzi.io/controller-role: "%t"`
	k := known(t, pod("Cluster/pg", "pg-1", "cnpg.io/cluster: pg", ""), pod("Cluster/pg", "pg-2", "cnpg.io/cluster: pg", ""),
		`{apiVersion: postgresql.cnpg.io/v1, kind: Cluster, metadata: {namespace: shop, name: pg}, status: {currentPrimary: pg-2}}`,
		pod("StrimziPodSet/bus-brokers", "bus-brokers-0", fmt.Sprintf(kafka, false), ""),
		pod("StrimziPodSet/bus-voters", "bus-voters-1", fmt.Sprintf(kafka, true), ""))
	assert.Equal(t, []string{
		`shop/bus-brokers+bus-voters: Kafka as "" needs "majority" of 1, primary ""`,
		`shop/pg: PostgreSQL as "" needs "primary" of 0, primary "pg-2"`,
	}, described(t, k, workloads.Options{}))
}

func TestWhatShowsThePrimary(t *testing.T) {
	const owner, lease = "StatefulSet/db", `{apiVersion: coordination.k8s.io/v1, kind: Lease, metadata: {namespace: shop, name: %s}, spec: {holderIdentity: %s}}`
	ready := started(0, 1, 2, 0)
	plain := []string{pod(owner, "db-0", "app: db", ready), pod(owner, "db-1", "app: db", ready)}
	for want, objects := range map[workloads.Leader][]string{
		{}:                                    append(plain[:2:2], fmt.Sprintf(lease, "a", "db-0"), fmt.Sprintf(lease, "b", "db-1")),
		{Pod: "db-1", By: "the Lease lock"}:   append(plain[:2:2], fmt.Sprintf(lease, "lock", "db-1_4f2a")),
		{Pod: "db-0", By: "the Endpoints db"}: append(plain[:2:2], `{apiVersion: v1, kind: Endpoints, metadata: {namespace: shop, name: db, annotations: {leader: db-0}}}`),
		{Pod: "db-1", By: "the label spilo-role=master"}: {pod(owner, "db-0", "spilo-role: master", ""), pod(owner, "db-1", "spilo-role: master", ready)},
	} {
		k := known(t, append(objects, set("shop", "db", 2, `image: "db:1"`))...)
		assert.Equal(t, want, k.Get(workloads.Key{Kind: "StatefulSet", Namespace: "shop", Name: "db"}).Primary)
	}
}

func TestNoModelInventsAnOperatorOrPeers(t *testing.T) {
	const toPrimary = `{apiVersion: v1, kind: Service, metadata: {namespace: shop, name: writes}, ` +
		`spec: {selector: {app: db, role: primary}, ports: [{port: 3306}]}}`
	for _, c := range []struct{ container, labels, model string }{
		{`image: "mysql:8.4"`, "app: db", `as ""`},
		{`image: "mysql:8.4"`, "app: db, role: primary", `as "replicated"`},
		{`image: "hashicorp/consul:1.20", args: [agent, -server]`, "app: db", `as ""`},
		{`image: "hashicorp/consul:1.20", args: [agent, -server, -retry-join=db]`, "app: db", `as "consul"`},
	} {
		first := pod("StatefulSet/db", "db-0", c.labels, started(0, 1, 2, 0))
		k := known(t, set("shop", "db", 3, c.container), toPrimary, first)
		assert.Contains(t, described(t, k, workloads.Options{})[0], c.model, c)
	}
}
