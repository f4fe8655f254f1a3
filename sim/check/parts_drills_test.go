package check

import (
	"context"
	"fmt"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/require"

	"statefulsim/sim/internal/workload"
	"statefulsim/sim/record"
	"statefulsim/sim/simtest/heavy"
	"statefulsim/sim/why"
)

// drilled returns the card of one drill, without trials of advice or fixes.
func drilled(t *testing.T, manifest, drill string, seed uint64) *Card {
	t.Helper()
	o := usual(Options{Drills: []string{drill}})
	o.Seed = seed
	b, err := New(context.Background(), fstest.MapFS{"m.yaml": {Data: []byte(manifest)}}, "", []string{"m.yaml"}, o)
	require.NoError(t, err)
	results := make([]Result, b.Len())
	require.NotEmpty(t, results, b.baseline.Reason)
	for i := range results {
		results[i], err = b.Run(context.Background(), i)
		require.NoError(t, err)
	}
	return b.Part(results)
}

func longestOutage(c *Card) (longest float64) {
	for i := range c.Results {
		seconds, _ := c.Results[i].down()
		longest = max(longest, seconds)
	}
	return longest
}

var (
	slots  = partOf("db", "6", "/data", "image: 'redis:7.4.1', args: [--cluster-enabled, 'yes', --appendonly, 'yes']")
	ranges = partOf("db", "3", "/cockroach/cockroach-data", "image: 'cockroachdb/cockroach:v24.1.0', args: [start, --join=db-0.db]")
)

func TestADrillBeginsWhenThePodsAreAvailable(t *testing.T) {
	manifest := strings.Replace(combined(threeCopies, twoInSync), "  serviceName", "  minReadySeconds: 60\n  serviceName", 1)
	require.Less(t, longestOutage(drilled(t, manifest, "bad-update", 1)), 10.0)
}

func TestAnUpdateIsTheNextPatchRelease(t *testing.T) {
	for image, next := range map[string]string{"8.15.0": "8.15.1-", "8.15.9-debian-12-r1@sha256:01": "8.15.10-", "8.15": "8.15-", "latest": ""} {
		require.Equal(t, next+"sim-check-next", nextTag(&baseOf(t, strings.Replace(searchNodes("master", "3", "master,data", ""), "8.15.0", image, 1)).Sets[0]))
	}
	const green = "readinessProbe: {httpGet: {port: 9200, path: '/_cluster/health?wait_for_status=green'}}, "
	is := drilled(t, searchNodes("master", "3", "master,data", green), "update", 1).Results[1]
	require.Equal(t, Yes, is.Verdict, is.Reason)
}

func TestAStalledRolloutFails(t *testing.T) {
	e := evidence{r: &run{drill: &Drill{ID: "update"}}, facts: &Result{Parts: []Parts{{}}}, findings: []why.Finding{{Object: "Pod db-1", Probe: "the cluster is yellow"}}}
	is := Result{}.concluded(e.stalled(Claim{Verdict: ByHand}))
	require.Equal(t, No, is.Verdict)
	require.Equal(t, "the rollout stops because db-1 never gets Ready: the cluster is yellow", is.Reason)
}

// The Service names a pod for a moment after it has gone. Only the requests of that moment wait for their timeout.
func TestAGracefulRestartCostsNoTimeout(t *testing.T) {
	heavy.Test(t)
	for seed := range uint64(4) {
		c := drilled(t, ranges, "restart", seed+1)
		require.Less(t, longestOutage(c), 10.0)
		require.Empty(t, c.Results[1].Stuck)
	}
}

func TestTheCardExplainsWhyClientsNeedLonger(t *testing.T) {
	require.Regexp(t, `^db: after the loss of one node, all \d+ ranges take writes again within \d s, but clients keep trying the lost pod and need 30 s$`,
		drilled(t, ranges, "node-lost", 1).afterLoss()[0])
}

// With any seed, the card says that placement decides what the loss of a zone costs.
func TestLuckOfPlacementIsTold(t *testing.T) {
	heavy.Test(t)
	for seed := range uint64(2) {
		c := drilled(t, slots, "zone-outage", seed+1)
		lucky := longestOutage(c) < blip.Seconds()
		require.Regexp(t, map[bool]string{true: `lucky placement: nothing keeps db-0 and db-4 from sharing a zone, whose loss then stops writes to all slot ranges`,
			false: `placement decides this: db-\d and db-\d share zone-. here, and its loss stops writes to all slot ranges`}[lucky], string(text(t, c, 300)))
	}
	require.Equal(t, []string{"lucky placement: nothing keeps db-0 and db-1 from sharing a zone, whose loss then stops writes to all ranges"},
		drilled(t, ranges, "zone-outage", 1).Results[1].Luck)

	apart := strings.Replace(ranges, "      containers:", "      affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: "+
		"[{topologyKey: topology.kubernetes.io/zone, labelSelector: {matchLabels: {app: db}}}]}}\n      containers:", 1)
	require.Empty(t, drilled(t, apart, "zone-outage", 1).Results[1].Luck)
}

// Of six pods, drills hit the first, the middle and the last. Two others share a node here, and the only copies of a part.
func TestTheWorstNodeIsHit(t *testing.T) {
	b := &Suite{base: baseOf(t, slots), places: map[string]place{}}
	l := layout{holders: map[string]place{}, parts: []record.PartHealth{{PartState: workload.PartState{Copies: []string{"db-1", "db-2"}}}}}
	for i, node := range []string{"a", "b", "b", "c", "d", "e"} {
		pod := fmt.Sprint("db-", i)
		b.places["default/"+pod], l.holders[pod] = place{node: node}, place{node: node}
	}
	require.Len(t, eachNode(b), 3)
	b.layouts = []layout{l}
	require.Equal(t, target{name: "b (db-1, db-2)", what: "b", pods: []string{"db-1", "db-2"}}, eachNode(b)[3])
}

func TestLuckWithUnsyncedWritesIsTold(t *testing.T) {
	heavy.Test(t)
	nats := func(store string) string {
		return strings.NewReplacer("  serviceName", "  podManagementPolicy: Parallel\n  serviceName",
			"StatefulSet\nmetadata: {", "StatefulSet\nmetadata: {annotations: {statefulsim/copies: '1'}, ",
		).Replace(streaming("3", "server_name: $POD_NAME\n    "+store+routes))
	}
	is := drilled(t, nats(streams), "two-nodes", 1).Results[1]
	require.True(t, is.Verdict == Lost || strings.Contains(is.Exposed, "sync_interval"), "%+v", is)
	is = drilled(t, nats("jetstream { store_dir: /data, sync_interval: always }\n    "), "two-nodes", 1).Results[1]
	require.Equal(t, Yes, is.Verdict)
	require.Empty(t, is.Exposed)
}

func TestALossForLackOfCopiesIsNotByDesign(t *testing.T) {
	single := combined("{name: KAFKA_DEFAULT_REPLICATION_FACTOR, value: '1'}")
	is := drilled(t, single, "node-power", 1).rows()[0].worst
	require.True(t, is.fails(), "%+v", is)
	require.Contains(t, is.Reason, "there is no second copy")
	require.Contains(t, drilled(t, single, "blackout", 1).Results[1].Accepted, "by design")
}

func TestAWaitForTheForceDetachEndsByItself(t *testing.T) {
	heavy.Test(t)
	manifest := strings.Replace(searchNodes("master", "3", "master,data", ""), "      containers:", "      terminationGracePeriodSeconds: 0\n      containers:", 1)
	raced := false
	for seed := range uint64(3) {
		c := drilled(t, manifest, "node-upgrade", seed+1)
		require.Equal(t, Yes, c.Results[1].Verdict, c.Results[1].Reason)
		raced = raced || strings.Contains(strings.Join(c.Results[1].Luck, ""), "waited 6 minutes for the force detach")
	}
	require.True(t, raced)
}

func TestRedisMeetsAddresses(t *testing.T) {
	require.Contains(t, drilled(t, slots, "all-deleted", 1).Results[1].Stuck[0].Cure[0],
		`IP=$(kubectl get pod db-1 -o jsonpath='{.status.podIP}') && cli db-0 cluster meet "${IP:?}" 6379`)
}

func TestAClaimInsideAnEmptyDirKeepsTheData(t *testing.T) {
	manifest := strings.NewReplacer("volumeMounts: [", "volumeMounts: [{name: home, mountPath: /var/lib}, ", "      containers:", "      volumes: [{name: home, emptyDir: {}}]\n      containers:").
		Replace(partOf("db", "3", "/var/lib/rabbitmq", "image: 'rabbitmq:4.2'"))
	base := baseOf(t, manifest)
	require.Empty(t, base.movedPod(base.setOf("Pod db-0")))
}

func TestADatabaseOfSeveralSetsGoesByItsSoftware(t *testing.T) {
	base := baseOf(t, searchNodes("master", "3", "master", "")+searchNodes("hot", "2", "data", ""))
	require.Equal(t, "Elasticsearch", base.called(base.databases()[0]))
}

func TestCountsAddUp(t *testing.T) {
	c := &Card{Advice: []Advice{{Rule: "a", Severity: "must"}, {Rule: "b", Severity: "must"}, {Rule: "b", Severity: "must"}}}
	_, says := c.mustChange()
	require.Equal(t, "3 things must change (a, b in 2 places)", says)
}

func TestAShortOutageHasNoExactShare(t *testing.T) {
	for seconds, says := range map[float64]string{5: "a few seconds", 20: "20 s (some data)", 30: "30 s (17%)"} {
		r := row{drill: &starting, runs: []*Result{{Services: []Service{{Outage: seconds, Share: 17}}}}}
		require.Equal(t, says, r.down())
	}
}
