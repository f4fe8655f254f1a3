package api_test

import (
	"os"
	"strings"
	"testing"
	"testing/fstest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"
	"sigs.k8s.io/yaml"

	"statefulsim/controller/api"
	"statefulsim/controller/store"
	"statefulsim/scenarios"
	"statefulsim/sim"
)

// pausedWorld returns a cluster of two nodes that runs the StatefulSet web.
func pausedWorld(t *testing.T) *sim.Live {
	s, err := scenarios.Parse("odd.yaml", []byte("for: 1m\nserved: true\ncluster: {zones: [a], nodesPerZone: 2}\n"), fstest.MapFS{})
	require.NoError(t, err)
	world, err := sim.Start(t.Context(), s, sim.LiveOptions{Paused: true, Patience: sim.NoPatience})
	require.NoError(t, err)
	t.Cleanup(func() {
		_, err := world.End()
		assert.NoError(t, err)
	})
	play(t, world, `POST /apis/apps/v1/namespaces/default/statefulsets {metadata: {name: web}, spec: {replicas: 2, serviceName: web,`+
		` selector: {matchLabels: {app: web}}, template: {metadata: {labels: {app: web}}, spec: {containers: [{name: c, image: i}]}},`+
		` volumeClaimTemplates: [{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}]}}`)
	require.NoError(t, world.Step(time.Minute))
	return world
}

// play sends a request that is written as its method, its path and a body in YAML. A path that begins with ~ is in the namespace default.
func play(t *testing.T, world *sim.Live, line string) {
	parts := strings.SplitN(line+" ", " ", 3)
	body, err := yaml.YAMLToJSON([]byte(parts[2]))
	require.NoError(t, err, line)
	req := api.Request{Method: parts[0], Path: strings.Replace(parts[1], "~/", inCore, 1), Agent: "test", Body: body}
	if req.Method == "PATCH" {
		req.Type = asMerge
	}
	assert.NoError(t, world.Request("", req).Err(), line)
}

// Clients write what no manifest may contain, and what only the cluster's own components wrote so far.
func TestOddObjectsStopNoController(t *testing.T) {
	text, err := os.ReadFile("testdata/odd.txt")
	require.NoError(t, err)
	for part := range strings.SplitSeq(strings.TrimSpace(string(text)), "\n\n") {
		lines := strings.Split(part, "\n")
		t.Run(lines[0], func(t *testing.T) {
			world := pausedWorld(t)
			for _, line := range lines[1:] {
				play(t, world, line)
				require.NoError(t, world.Step(10*time.Second), line)
			}
			require.NoError(t, world.Step(7*time.Minute))
		})
	}
}

func TestControllersManageWhatTheyWrite(t *testing.T) {
	world := pausedWorld(t)
	set, _ := store.Get[*appsv1.StatefulSet](world.Served("").View, "default", "web")
	var managers []string
	for _, entry := range set.ManagedFields {
		managers = append(managers, entry.Manager+"/"+entry.Subresource)
	}
	assert.ElementsMatch(t, []string{"test/", "kube-controller-manager/status"}, managers)
}
