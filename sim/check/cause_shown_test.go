package check

import (
	"strings"
	"testing"
	"testing/fstest"
	"time"

	"github.com/stretchr/testify/require"

	"statefulsim/sim/check/rules"
	"statefulsim/sim/record"
	"statefulsim/sim/simtest/heavy"
)

// No command runs in a container that keeps exiting, so the card gives the documented way.
func TestColdStartIsDocumented(t *testing.T) {
	heavy.Test(t)
	const galera = `apiVersion: v1
kind: Service
metadata: {name: db}
spec: {clusterIP: None, publishNotReadyAddresses: true, selector: {app: db}, ports: [{port: 3306}]}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: db}
spec:
  serviceName: db
  replicas: 3
  selector: {matchLabels: {app: db}}
  volumeClaimTemplates: [{metadata: {name: disk}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}]
  template:
    metadata: {labels: {app: db}}
    spec:
      securityContext: {fsGroup: 1001}
      containers:
        - name: db
          image: bitnamilegacy/mariadb-galera:11.4
          env: [{name: MARIADB_GALERA_CLUSTER_ADDRESS, value: "gcomm://db-0.db,db-1.db,db-2.db"}]
          readinessProbe: {exec: {command: [mariadb-admin, status]}}
          volumeMounts: [{name: disk, mountPath: /bitnami/mariadb}]
`
	files := fstest.MapFS{"m.yaml": {Data: []byte(galera)}}
	options := usual(Options{Drills: []string{"all-deleted"}})
	options.Seed = 2 // with it, the first pod is not the last to leave
	b, err := New(t.Context(), files, ".", []string{"m.yaml"}, options)
	require.NoError(t, err)
	card, f := firstFinding(t, b)
	require.NotNil(t, f.Remedy, f)
	require.Empty(t, f.Remedy.Command)
	require.Contains(t, f.Remedy.Heed, "the full card has the steps")
	var full strings.Builder
	card.Detailed = true
	require.NoError(t, card.Text(&full, 1000))
	require.Contains(t, full.String(), "Read the position of each member", "the real cluster's most advanced member may be another")
}

// A zone that has all copies of a part explains an outage that lasts as long as its fault, and no shorter one.
func TestSharedZoneExplainsOutage(t *testing.T) {
	l := layout{head: &rules.Set{}, parts: make([]record.PartHealth, 1),
		holders: map[string]place{"a": {"n1", "z1"}, "b": {"n2", "z1"}, "c": {"n3", "z2"}}}
	l.parts[0].Copies = []string{"a", "b"}
	for seconds, want := range map[float64]bool{121: true, 30: false} {
		result := Result{Verdict: Yes, Services: []Service{{Outage: seconds}}}
		l.explainOutage(&run{drill: &Drill{ID: "zone-cut"}, what: "z1", length: 2 * time.Minute}, &result)
		require.Equal(t, want, strings.HasPrefix(result.Reason, "a and b share z1"), result.Reason)
	}
}

// An upgrade changes the label of the chart, and the selector has to find old and new pods.
func TestSelectorsHoldNoVersion(t *testing.T) {
	const shared = ", part-of: zk, chart: zk-1.2.3}"
	manifest := strings.NewReplacer("PEERS", "one-0.one one-1.one one-2.one two-0.two two-1.two",
		"labels: {app: one}", "labels: {app: one"+shared, "labels: {app: two}", "labels: {app: two"+shared).Replace(ensemble)
	require.Contains(t, found(t, manifest, "no-spread").YAML, "labelSelector: {matchLabels: {part-of: zk}}")
}
