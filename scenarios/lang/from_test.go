package lang_test

import (
	"strings"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"

	"statefulsim/scenarios"
)

const setWithPassword = `apiVersion: apps/v1
kind: StatefulSet
metadata: {name: db}
spec:
  selector: {matchLabels: {app: db}}
  template:
    metadata: {labels: {app: db}}
    spec: {containers: [{name: db, image: db, env: [{name: PASSWORD, value: hunter2hunter2}]}]}
`

var besideDump = fstest.MapFS{
	"db.yaml":         {Data: []byte(setWithPassword)},
	"dump/nodes.yaml": {Data: []byte("apiVersion: v1\nkind: Node\nmetadata: {name: real, creationTimestamp: '2026-03-01T00:00:00Z'}\n")},
	"dump/a.yaml":     {Data: []byte("apiVersion: v1\nkind: Secret\nmetadata: {name: a}\nstringData: {password: something-else}\n")},
	"dump/sets.yaml":  {Data: []byte(setWithPassword)},
}

func TestAWrittenScenarioHoldsItsRealCluster(t *testing.T) {
	s, err := scenarios.Parse("s.yaml", []byte("for: 1m\nfrom: dump\nmanifests: [db.yaml]\nsteps: [{at: 1s, crash: node real}]\n"), besideDump)
	require.NoError(t, err)
	assert.ErrorContains(t, scenarios.Problems(s.Warnings), "the dump has no")
	password := func(obj any) string { return obj.(*appsv1.StatefulSet).Spec.Template.Spec.Containers[0].Env[0].Value }
	assert.Equal(t, password(s.From.Objects[2]), password(s.Objects[0].Object), "one password has one stand-in")
	assert.NotContains(t, password(s.Objects[0].Object), "hunter2")

	var text strings.Builder
	require.NoError(t, scenarios.Write(&text, s))
	again, err := scenarios.Parse("s.yaml", []byte(text.String()), nil)
	require.NoError(t, err)
	assert.Equal(t, s.From.Objects, again.From.Objects)
	assert.Equal(t, []any{s.Begins, s.Cluster, s.From.Gaps}, []any{again.Begins, again.Cluster, again.From.Gaps})
}

func TestMistakesWithFrom(t *testing.T) {
	for text, want := range map[string]string{
		"from: dump\ncluster: {nodesPerZone: 2}":   "the nodes are those of the cluster in from",
		"from: dump\nclusters: {east: , west: }":   "has one cluster",
		"from: dump\nbegins: 2026-01-01T00:00:00Z": "remove begins",
		"from: ../dump":    "directory",
		"from: other.yaml": `there is no file "other.yaml"`,
		"from:\n- {apiVersion: v1, kind: Node, metadata: {name: a}}\n- {apiVersion: v1, kind: Pod, metadata: {name: a}, spec: 1}": "s.yaml:4:3: Pod default/a cannot",
		"from: db.yaml":     "db.yaml: this is not a dump",
		"from: packed:H4sI": "damaged",
	} {
		_, err := scenarios.Parse("s.yaml", []byte("for: 1m\n"+text), besideDump)
		assert.ErrorContains(t, err, want)
	}
}
