package check

import (
	"strings"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/require"
)

const oneServer = `{apiVersion: v1, kind: Service, metadata: {name: db}, spec: {selector: {app: db}, ports: [{port: 7000}]}}
---
{apiVersion: apps/v1, kind: StatefulSet, metadata: {name: db}, spec: {replicas: 1, serviceName: db, selector: {matchLabels: {app: db}},
 template: {metadata: {labels: {app: db}}, spec: {containers: [{name: db, image: "db:1", volumeMounts: [{name: data, mountPath: /data}]}]}},
 volumeClaimTemplates: [{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}]}}
`

func region(t *testing.T, manifests, runs string) (*Region, string) {
	t.Helper()
	b, err := New(t.Context(), fstest.MapFS{"db.yaml": {Data: []byte(manifests)}}, ".", []string{"db.yaml"}, Options{Seed: 1, Zones: 1, Drills: []string{}, Runs: []string{"db=" + runs}})
	require.NoError(t, err)
	r, err := b.Region(t.Context())
	require.NoError(t, err)
	var text strings.Builder
	require.NoError(t, r.Text(&text, 200))
	return r, text.String()
}

func TestWhatASecondClusterBuys(t *testing.T) {
	r, text := region(t, oneServer+`---
{apiVersion: velero.io/v1, kind: Schedule, metadata: {name: nightly, namespace: velero}, spec: {schedule: "0 3 * * *", template: {includedNamespaces: [default]}}}`, "replicated")
	require.Len(t, r.Plans, 5, text)
	for _, p := range r.Plans {
		require.True(t, p.Recovers, text)
	}
	require.Zero(t, r.plan("wait").Lost)
	require.Greater(t, r.plan("wait").Down, regionOutage.Seconds())
	require.InDelta(t, sinceBackup.Seconds(), r.plan("restore").LostSpan, 60, text)
	require.LessOrEqual(t, r.plan("stream").Lost, 1)
	require.InDelta(t, deciding.Seconds(), r.plan("stream").Down, 5)
	require.InDelta(t, 1.5, float64(r.plan("stream").Monthly)/(pace*1024*30*24*3600), 0.5, "the writes, and what the protocol adds")
	require.InDelta(t, 295, r.plan("files").LostSpan, 10, text)
	require.InDelta(t, 295, r.plan("snapshots").LostSpan, 10, text)
}

func TestSoftwareThatCannotFollow(t *testing.T) {
	r, text := region(t, oneServer, "etcd")
	require.Len(t, r.Plans, 1)
	require.Contains(t, text, "sim has no model of how etcd replicates between clusters")
	require.Contains(t, text, "all its data is lost if the region does not come back")
}
