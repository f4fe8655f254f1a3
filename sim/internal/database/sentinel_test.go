package database_test

import (
	"cmp"
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"
	"testing/fstest"
	"time"

	"github.com/stretchr/testify/require"

	"statefulsim/scenarios"
	"statefulsim/sim"
	"statefulsim/sim/trace"
	"statefulsim/sim/view/limits"
)

// sentinelStory is a scenario with the manifest of the library: three pods, each with a server and a Sentinel.
type sentinelStory struct {
	length, options, client, steps string
	more                           string   // a further manifest
	runs                           string   // … and what it runs
	edits                          []string // of the manifest: old, new, …
}

func (s sentinelStory) run(t *testing.T) *sim.Recording {
	t.Helper()
	manifest, err := os.ReadFile(library + "/manifests/redis.yaml")
	require.NoError(t, err)
	text := fmt.Sprintf("for: %s\ncluster: {zones: [zone-a, zone-b, zone-c], nodesPerZone: 2}\nmanifests: [redis.yaml]\nruns: {redis: {process: sentinel, data: 1Mi, %s}, %s}\n"+
		"clients: [{name: app, writes: redis, from: 100s, %s}]\nsteps: [%s]\n", cmp.Or(s.length, "4m"), s.options, s.runs, s.client, s.steps)
	files := fstest.MapFS{"redis.yaml": {Data: []byte(strings.NewReplacer(s.edits...).Replace(string(manifest)) + s.more)}}
	scenario, err := scenarios.Parse("story.yaml", []byte(text), files)
	require.NoError(t, err)
	rec, err := sim.Run(t.Context(), scenario, sim.Options{Seed: 1})
	require.NoError(t, err)
	t.Cleanup(func() {
		for _, e := range rec.Events {
			if t.Failed() && e.Kind == trace.KindMember && e.Level <= trace.Normal {
				t.Log(trace.Seconds(e.At), e.Name, e.Verb, e.Detail)
			}
		}
	})
	require.Empty(t, rec.Violations)
	return rec
}

func sentinelMembers(rec *sim.Recording) []sim.MemberState {
	return rec.Frames[len(rec.Frames)-1].Members
}

// sentinelPrimary returns the only primary at the end, when all members must serve.
func sentinelPrimary(t *testing.T, rec *sim.Recording) string {
	t.Helper()
	all := sentinelMembers(rec)
	for _, m := range all {
		require.Nil(t, m.Trouble, m.Pod)
		require.Equal(t, all[0].Leader, m.Leader, m.Pod)
		require.Equal(t, m.Pod == m.Leader, m.Leads, m.Pod)
	}
	return all[0].Leader
}

// sentinelOutage returns the longest time without an acknowledged write, in seconds.
func sentinelOutage(rec *sim.Recording) float64 {
	last, longest := 100*time.Second, time.Duration(0)
	for _, e := range rec.Events {
		if e.Verb == trace.VerbAck {
			last, longest = e.At, max(longest, e.At-last)
		}
	}
	return max(longest, rec.Virtual-last).Seconds()
}

// remedied returns the story with the first remedy for a trouble, from an instant on.
func (s sentinelStory) remedied(trouble *trace.Trouble, from time.Duration) sentinelStory {
	for i, order := range trouble.Remedies[0].Steps {
		s.steps += fmt.Sprintf(", {at: %s, admin: {target: %s, command: %s}}", from+time.Duration(i)*time.Second, order.Pod, order.Command)
	}
	s.length = (from + time.Minute).String()
	return s
}

// The Sentinel of a pod outlives its server, and votes: with a quorum of 3 there would be no failover without it.
func TestSentinelSidecarOutlivesItsServer(t *testing.T) {
	rec := sentinelStory{options: "quorum: 3", steps: "{at: 2m, for: 50s, slowStart: {target: redis-0, container: redis, by: 1m}}, {at: 121s, kill: {target: redis-0, container: redis}}", length: "5m"}.run(t)
	require.NotEqual(t, "redis-0", sentinelPrimary(t, rec))
	require.InDelta(t, 32, sentinelOutage(rec), 3)
	require.Empty(t, rec.Lost)
	require.Len(t, rec.Failovers, 1, "the old primary returns as one, but no Sentinel names it")
	require.Len(t, rec.SplitBrains, 1)
}

func TestSentinelPrimaryIsCutOffWithAClient(t *testing.T) {
	cut := sentinelStory{client: "zone: zone-a", steps: "{at: 2m, for: 1m, partition: {from: redis-1 and redis-2, to: redis-0 and client app}}"}
	rec := cut.run(t)
	require.NotEqual(t, "redis-0", sentinelPrimary(t, rec))
	require.InDelta(t, 60, len(rec.Lost), 4, "all that it wrote during the cut")

	cut.options = "minReplicasToWrite: 1"
	require.InDelta(t, 10, len(cut.run(t).Lost), 2, "the primary stops after min-replicas-max-lag")
}

// After a forced failover the old primary takes writes until a Sentinel has seen it as a primary for 8 s.
func TestSentinelOnlyDirectClientsWriteToTheOldPrimary(t *testing.T) {
	forced := sentinelStory{length: "150s", steps: "{at: 2m, admin: {target: redis-1, command: redis-cli -p 26379 SENTINEL FAILOVER mymaster}}"}
	rec := forced.run(t)
	require.NotEqual(t, "redis-0", sentinelPrimary(t, rec))
	require.Empty(t, rec.Lost)

	forced.client = "direct: true"
	require.InDelta(t, 10, len(forced.run(t).Lost), 2)
}

func TestTwoSentinelsAreNoMajorityWithoutOne(t *testing.T) {
	two := sentinelStory{length: "10m", options: "quorum: 1", edits: []string{"replicas: 3", "replicas: 2"}, steps: "{at: 2m, crash: the node of redis-0}"}
	rec := two.run(t)
	trouble := sentinelMembers(rec)[0].Trouble
	require.Contains(t, trouble.String(), "a failover needs 2 Sentinels: only 1 of 2 answer")
	require.Greater(t, sentinelOutage(rec), 470.0)

	rec = two.remedied(trouble, 3*time.Minute).run(t)
	require.Equal(t, "redis-1", sentinelPrimary(t, rec))
	require.Less(t, sentinelOutage(rec), 65.0)
}

func TestSentinelHealthyPrimaryRefusesWritesWithoutReplicas(t *testing.T) {
	rec := sentinelStory{length: "150s", edits: []string{"--appendonly yes", "--min-replicas-to-write 1"}, steps: "{at: 2m, kubectl: scale statefulset/redis --replicas=1}"}.run(t)
	require.Len(t, sentinelMembers(rec), 1)
	require.Contains(t, sentinelMembers(rec)[0].Trouble.String(), "NOREPLICAS")
	require.Positive(t, rec.Clients[0].Failed)
}

// After SENTINEL RESET the replicas are unknown until the primary's next INFO.
func TestSentinelThePrimaryDiesAfterAReset(t *testing.T) {
	const reset = "{at: 2m, admin: {target: the pods of redis, command: SENTINEL RESET *}}, "
	late := sentinelStory{steps: reset + "{at: 135s, crash: the node of redis-0}"}.run(t)
	require.NotEqual(t, "redis-0", sentinelPrimary(t, late))

	soon := sentinelStory{steps: reset + "{at: 120100ms, crash: the node of redis-0}"}
	rec := soon.run(t)
	require.Greater(t, sentinelOutage(rec), 115.0)
	require.Contains(t, sentinelMembers(rec)[0].Trouble.String(), "no-good-slave")
	require.Equal(t, "redis-1", sentinelPrimary(t, soon.remedied(sentinelMembers(rec)[0].Trouble, 4*time.Minute).run(t)))
}

func TestSentinelAddressesChangeInABlackout(t *testing.T) {
	night := sentinelStory{length: "8m", steps: "{at: 2m, for: 2m, powerOff: every node}, {at: 7m, admin: {target: the pods of redis, command: SENTINEL RESET *}}"}
	rec := night.run(t)
	require.Len(t, sentinelMembers(rec), 3)
	for _, m := range sentinelMembers(rec) {
		require.Contains(t, m.Trouble.String(), "the addresses have changed")
	}
	require.Greater(t, sentinelOutage(rec), 350.0)

	rec = night.remedied(sentinelMembers(rec)[0].Trouble, 8*time.Minute).run(t)
	require.Equal(t, "redis-0", sentinelPrimary(t, rec))
	require.Less(t, sentinelOutage(rec), 375.0)
	require.Empty(t, rec.Lost)
}

// The primary returns at a new address: as a primary by its ordinal, or as a replica of its old address if it asks. No Sentinel finds it.
func TestSentinelPrimaryReturnsAtANewAddress(t *testing.T) {
	for _, start := range []string{"first", "ask"} {
		s := sentinelStory{length: "170s", options: "start: " + start, steps: "{at: 2m, kubectl: delete pod redis-0}"}
		trouble := sentinelMembers(s.run(t))[0].Trouble
		require.Contains(t, trouble.String(), "no Sentinel knows its address", start)
		require.NotEqual(t, "redis-0", sentinelPrimary(t, s.remedied(trouble, 170*time.Second).run(t)), start)
	}
}

// As in Bitnami's chart, each pod asks for the primary when it starts, and the primary hands over before it stops.
func TestSentinelRollingRestartWithAHook(t *testing.T) {
	restart := sentinelStory{length: "5m", options: "addresses: dns, start: ask, sentinelFile: container", steps: "{at: 2m, kubectl: rollout restart statefulset/redis}"}
	rec := restart.run(t)
	sentinelPrimary(t, rec)
	require.Greater(t, sentinelOutage(rec), 8.0)

	restart.edits = []string{"- name: sentinel\n", "- name: sentinel\n          lifecycle: {preStop: {exec: {command: [redis-cli, -p, '26379', sentinel, failover, mymaster]}}}\n"}
	rec = restart.run(t)
	require.NotEqual(t, "redis-0", sentinelPrimary(t, rec))
	require.Less(t, sentinelOutage(rec), 3.0)
	require.Empty(t, rec.Lost)
}

func TestSentinelIsAskedAtAPortThatItsServiceLacks(t *testing.T) {
	for port, doubted := range map[string]bool{"6379": true, "26379": false} {
		rec := sentinelStory{length: "150s", steps: "{at: 2m, kill: redis-1}",
			edits: []string{"exec redis-server", "redis-cli -h asked -p 26379 sentinel get-master-addr-by-name mymaster; exec redis-server"},
			more:  "---\n{apiVersion: v1, kind: Service, metadata: {name: asked}, spec: {selector: {app: redis}, ports: [{port: " + port + "}]}}"}.run(t)
		require.Equal(t, doubted, slices.ContainsFunc(limits.Find(rec), func(g limits.Gap) bool { return strings.Contains(g.What, "no port 26379") }))
	}
}

func TestSentinelsInASetOfTheirOwn(t *testing.T) {
	const watchers = `---
{apiVersion: v1, kind: Service, metadata: {name: watch}, spec: {clusterIP: None, selector: {app: watch}, ports: [{port: 26379}]}}
---
{apiVersion: apps/v1, kind: StatefulSet, metadata: {name: watch}, spec: {serviceName: watch, replicas: 3, selector: {matchLabels: {app: watch}},
  template: {metadata: {labels: {app: watch}}, spec: {containers: [{name: sentinel, image: "redis:7.4"}]}}}}
`
	rec := sentinelStory{more: watchers, runs: "watch: {process: sentinel, joins: redis, downAfter: 5s}", edits: []string{"name: sentinel\n", "name: idle\n", "redis-sentinel", "sleep"},
		steps: "{at: 2m, for: 30s, hang: redis-0}, {at: 200s, transferLeadership: redis-0}"}.run(t)
	require.Len(t, sentinelMembers(rec), 6)
	require.Equal(t, "redis-0", sentinelPrimary(t, rec))
	require.Len(t, rec.Failovers, 2)
	require.Equal(t, []string{"watch-0", "watch-1", "watch-2"}, sentinelMembers(rec)[0].Voters)
	require.InDelta(t, 7, sentinelOutage(rec), 2)
}
