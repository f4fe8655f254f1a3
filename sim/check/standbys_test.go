package check

import (
	"strings"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/require"

	"statefulsim/sim/simtest/heavy"
)

// twoSets are a primary and its standbys; NAME is that of the Service, and HOST from where they copy.
const twoSets = `apiVersion: v1
kind: Service
metadata: {name: NAME}
spec: {selector: {app: db}, ports: [{port: 5432}]}
---
apiVersion: v1
kind: Service
metadata: {name: first}
spec: {clusterIP: None, selector: {app: db, part: first}, ports: [{port: 5432}]}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: copy}
spec:
  replicas: 2
  selector: {matchLabels: {app: db, part: copy}}
  template:
    metadata: {labels: {app: db, part: copy}}
    spec:
      initContainers: [{name: fill, image: "postgres:16", command: [pg_basebackup, -h, HOST, -D, /data, -R], volumeMounts: [{name: data, mountPath: /var/lib/postgresql/data}]}]
      containers: [{name: db, image: "postgres:16", volumeMounts: [{name: data, mountPath: /var/lib/postgresql/data}]}]
  volumeClaimTemplates: [{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 10Gi}}}}]
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: main}
spec:
  serviceName: first
  selector: {matchLabels: {app: db, part: first}}
  template:
    metadata: {labels: {app: db, part: first}}
    spec: {containers: [{name: db, image: "postgres:16", volumeMounts: [{name: data, mountPath: /var/lib/postgresql/data}]}]}
  volumeClaimTemplates: [{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 10Gi}}}}]
`

// Standbys in a set of their own have no primary there, and a Service that leads to both sends them writes.
func TestStandbysApart(t *testing.T) {
	for _, host := range []string{"main-0.first", "first"} {
		tip := tipsOf(t, strings.NewReplacer("NAME", "db", "HOST", host).Replace(twoSets))["standbys-serve"]
		require.Equal(t, "Service db", tip.Object, host)
		require.Contains(t, tip.YAML, "statefulset.kubernetes.io/pod-name: main-0")
	}
	require.NotContains(t, tipsOf(t, strings.NewReplacer("NAME", "db-read", "HOST", "first").Replace(twoSets)), "standbys-serve")
	require.NotContains(t, tipsOf(t, strings.NewReplacer("NAME", "db", "HOST", "elsewhere.example.com").Replace(twoSets)), "standbys-serve")

	c := card(t, fstest.MapFS{"m.yaml": {Data: []byte(strings.NewReplacer("NAME", "db", "HOST", "first").Replace(twoSets))}}, "m.yaml", Options{Drills: []string{"kill", "all-killed"}})
	for _, r := range c.Results {
		require.Equal(t, Yes, r.Verdict, "%s %s: %s", r.Drill, r.Target, r.Reason)
	}
	require.Len(t, c.Copies, 1, "the standbys get their data from the primary")
}

// Where members have a part of the data each, nobody knows what is served while one is away, whatever keeps it away.
func TestPartsWithoutMember(t *testing.T) {
	heavy.Test(t)
	manifest := strings.NewReplacer("REPLICAS", "2", "MAIN", "image: 'solr:9', env: [{name: ZK_HOST, value: zk}]", "{port: 1000}", "{port: 8983}").Replace(keeping)
	c := card(t, fstest.MapFS{"m.yaml": {Data: []byte(manifest)}}, "m.yaml", Options{Drills: []string{"bad-update"}})
	for _, r := range c.rows() {
		if r.drill.ID == "bad-update" {
			require.Equal(t, NotSimulated, r.worst.Verdict, r.worst.Reason)
			require.Contains(t, r.worst.Reason, "no model that fits Solr")
			require.Equal(t, "ImagePullBackOff", r.worst.Stuck[0].State)
		}
	}
}
