package why_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"statefulsim/sim"
	"statefulsim/sim/why"
	"statefulsim/sim/why/cure"
)

// pair is a database of REPLICAS instances that is written to through its primary's Service, with what it RUNS and STEPS.
const pair = `
for: 8m
manifests:
- {apiVersion: v1, kind: Service, metadata: {name: kv}, spec: {clusterIP: None, publishNotReadyAddresses: true, selector: {app: kv}, ports: [{port: 6379}]}}
- {apiVersion: v1, kind: Service, metadata: {name: first}, spec: {selector: {app: kv, role: primary}, ports: [{port: 6379}]}}
- apiVersion: apps/v1
  kind: StatefulSet
  metadata: {name: kv}
  spec:
    serviceName: kv
    replicas: REPLICAS
    podManagementPolicy: Parallel
    selector: {matchLabels: {app: kv}}
    template:
      metadata: {labels: {app: kv}}
      spec: {containers: [{name: kv, image: "valkey:8", readinessProbe: {exec: {command: [valkey-cli, ping]}}, volumeMounts: [{name: data, mountPath: /data}]}]}
    volumeClaimTemplates: [{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}]
runs: {kv: {process: replicated, RUNS}}
clients: [{name: app, writes: first, rate: RATE, from: 1m, until: 6m}]
steps: [STEPS]
`

func playPair(t *testing.T, replicas, runs, rate, steps string) *sim.Recording {
	t.Helper()
	return playWith(t, strings.NewReplacer("REPLICAS", replicas, "RUNS", runs, "RATE", rate, "STEPS", steps).Replace(pair), nil)
}

const emptied = `{at: 3m, name: tidy, kubectl: delete pvc data-kv-0 --wait=false}, {at: 181s, kubectl: delete pod kv-0}`

// An empty primary is about to serve, and its replica to follow it. To wait is no cure, although the Service serves soon: what is to be saved comes first.
func TestWaitingThatLosesData(t *testing.T) {
	rec := playPair(t, "2", "failover: never", "2", emptied)
	require.NotEmpty(t, rec.Lost)
	at := seconds(0)
	for i := range rec.Events { // the replica drops its data then
		if e := &rec.Events[i]; e.Kind == "Instance" && e.Name == "kv-1" && e.Verb == "rewind" {
			at = e.At - seconds(1)
		}
	}
	require.NotZero(t, at)
	about, err := why.Named(rec, at, "first")
	require.NoError(t, err)
	found := cure.Prove(t.Context(), rec, at, why.Of(rec, at, about))
	require.Len(t, found, 1, said(found))
	require.Contains(t, found[0].Rule, "Its claim data-kv-0 was deleted: it will come back with an empty database")
	require.Contains(t, found[0].Because, "the step tidy")
	require.Contains(t, found[0].Cure[0].Line(), "# promote kv-1 by hand right away   # tried: first serves its clients")
	require.Contains(t, found[0].Cure[0].Line(), "nothing lost")
	require.Contains(t, found[0].Cure[1].Line(), "kubectl scale statefulset kv --replicas=0   # right away: ")
	require.Contains(t, found[0].Cure[1].Line(), "acknowledged writes are lost if you just wait, but kv-1 still has them; tried: this stops kv and keeps the data on the claim data-kv-1")
	require.NotContains(t, strings.Join(why.Lines(found[0].Cure), "\n"), "# wait")
}

// Whoever still has what is missing is named, also the volume of a pod that was scaled away.
func TestWhoStillHasTheData(t *testing.T) {
	rec := playPair(t, "2", "failover: never", "2", emptied+`, {at: 183s, kubectl: scale sts/kv --replicas=1}`)
	require.NotEmpty(t, rec.Lost)
	notes := strings.Join(why.Missing(rec, nil), "\n")
	require.Contains(t, notes, "the claim data-kv-1 of kv-1, which was scaled away, still has all of them. Do not scale kv up before you have copied the data")

	rec = playPair(t, "2", "failover: never", "2", emptied)
	require.NotContains(t, strings.Join(why.Missing(rec, nil), "\n"), "still has", "the replica has followed the empty primary")
}

// What the operator said last is why a Service has no primary, and comes before the troubles of pods.
func TestNoReplicaToPromote(t *testing.T) {
	rec := playPair(t, "3", "maxLag: 20", "10", `{at: 3m, for: 20s, partition: {from: the primary of kv, to: kv-1 and kv-2}}, {at: 190s, name: dies, crash: the node of the primary of kv}`)
	found := cure.Prove(t.Context(), rec, rec.Virtual, why.At(rec, rec.Virtual))
	require.Equal(t, "Service first", found[0].Object, said(found))
	requireFinding(t, found, expected{"Service first", "has no primary", "entries behind, and maxLag is 20", "", "the step dies", "promote kv-1 by hand   # "})
	require.True(t, found[0].Cure[0].Tried, why.Lines(found[0].Cure))
	require.Contains(t, found[0].Cure[0].Line(), "kv has a primary")
	about, err := why.Named(rec, rec.Virtual, "first")
	require.NoError(t, err)
	require.Equal(t, "Service first", why.Of(rec, rec.Virtual, about)[0].Object)
}
