package launch

import (
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"statefulsim/controller/api"
	"statefulsim/scenarios"
	"statefulsim/sim"
	"statefulsim/sim/simtest/heavy"
)

// described returns the objects of a scenario in their order, with what the reader has made of them.
func described(t *testing.T, s *scenarios.Scenario) (all []string) {
	add := func(place string, objects []scenarios.Manifest) {
		for _, m := range objects {
			if m.MadeBy == "" { // kro makes it during the run
				text, err := json.Marshal(m.Object)
				require.NoError(t, err)
				all = append(all, fmt.Sprint(place, m.MadeFor != nil, m.Propagated, string(text)))
			}
		}
	}
	for _, step := range s.Steps {
		if k, is := step.Do.(scenarios.Kubectl); is {
			for _, name := range slices.Sorted(maps.Keys(k.Files)) {
				add(name, k.Files[name])
			}
		}
	}
	add("", slices.Concat(s.Objects, s.Others))
	for _, name := range s.ClusterNames() {
		add(name, slices.Concat(s.In(name).Objects, s.In(name).Others))
	}
	return append(all, fmt.Sprint(s.Defined, s.Derived, s.Hub, s.Autoscaled))
}

func savedAndLoaded(t *testing.T, rec *sim.Recording) *scenarios.Scenario {
	file, err := Save(rec, filepath.Join(t.TempDir(), "session.yaml"))
	require.NoError(t, err)
	again, err := Saved(file)
	require.NoError(t, err)
	return again
}

func piped(t *testing.T, text string) *scenarios.Scenario {
	s, err := Source{Names: []string{"-"}, Stdin: strings.NewReader(text)}.Load()
	require.NoError(t, err)
	return s
}

const postgres = "apiVersion: postgresql.cnpg.io/v1\nkind: Cluster\nmetadata: {name: pg}\nspec: {instances: 2, storage: {size: 1Gi}}\n"

func definition(group, kind string) string {
	return fmt.Sprintf("apiVersion: apiextensions.k8s.io/v1\nkind: CustomResourceDefinition\nmetadata: {name: %[3]ss.%[1]s}\nspec:\n  group: %[1]s\n"+
		"  scope: Namespaced\n  names: {kind: %[2]s, plural: %[3]ss}\n  versions:\n  - {name: v1, served: true, storage: true, "+
		"schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}\n", group, kind, strings.ToLower(kind))
}

// mixed has objects that are defined, only stored, derived and assumed.
var mixed = strings.Join([]string{postgres, definition("example.com", "Widget"),
	"apiVersion: example.com/v1\nkind: Widget\nmetadata: {name: w}\nspec: {size: '${SIZE}', more: 'a ${B}', none: {}}\n",
	"apiVersion: rbac.authorization.k8s.io/v1\nkind: Role\nmetadata: {name: r}\nrules: []\n",
	"apiVersion: monitoring.coreos.com/v1\nkind: PodMonitor\nmetadata: {name: m}\nspec: {selector: {}}\n",
	"apiVersion: chaos-mesh.org/v1alpha1\nkind: PodChaos\nmetadata: {name: c}\nspec: {action: pod-kill, mode: one}\n",
	"apiVersion: v1\nkind: ConfigMap\nmetadata: {name: c}\ndata: {a: '${HOME}'}\n",
	"apiVersion: v1\nkind: Pod\nmetadata: {name: p}\nspec: {containers: [{name: c, image: i, envFrom: [{secretRef: {name: absent}}]}]}\n",
}, "---\n")

func TestSavedFileHasAllObjectsOfManifests(t *testing.T) {
	s := piped(t, mixed)
	require.Len(t, s.Defined, 1)
	assert.Equal(t, described(t, s), described(t, savedAndLoaded(t, &sim.Recording{Scenario: s})))

	for _, dir := range []string{"scenarios/manifests/operators", "scenarios/lang/chaosmesh/testdata", "controller/addon/kro/graph/shipped"} {
		files, _ := filepath.Glob(filepath.Join("../../..", dir, "*.yaml"))
		require.NotEmpty(t, files, dir)
		for _, file := range files {
			t.Run(file, func(t *testing.T) {
				text, err := os.ReadFile(file)
				require.NoError(t, err)
				s := piped(t, string(text))
				assert.Equal(t, described(t, s), described(t, savedAndLoaded(t, &sim.Recording{Scenario: s})))
			})
		}
	}
}

func TestSavedFileHasResourcesOfOperators(t *testing.T) {
	runs, err := scenarios.Load("../../internal/database/testdata/resource.yaml", scenarios.Choice{Set: []string{"served=true"}})
	require.NoError(t, err)
	for _, s := range runs {
		assert.Equal(t, described(t, s), described(t, savedAndLoaded(t, &sim.Recording{Scenario: s})), s.Variant)
	}
}

func TestSavedFileHasAllObjectsOfScenarios(t *testing.T) {
	for i, listed := range scenarios.All() {
		if !heavy.Sample(i) {
			continue
		}
		t.Run(listed.Name, func(t *testing.T) {
			runs, err := scenarios.Load(listed.Name, scenarios.Choice{Set: []string{"served=true"}})
			require.NoError(t, err)
			assert.Equal(t, described(t, runs[0]), described(t, savedAndLoaded(t, &sim.Recording{Scenario: runs[0]})))
		})
	}
}

// session holds a paused world. Its end requires the saved file to replay, and returns the news.
func session(t *testing.T, s *scenarios.Scenario) (live *sim.Live, end func() string) {
	live, err := sim.Start(context.Background(), s, sim.LiveOptions{Seed: 1, Paused: true, Patience: sim.NoPatience})
	require.NoError(t, err)
	t.Cleanup(func() { _, err := live.End(); assert.NoError(t, err) })
	said := make(chan string, 1)
	go func() {
		var lines []string
		news(live, func(line string) { lines = append(lines, line) })
		said <- strings.Join(lines, "\n")
	}()
	return live, func() string {
		rec, err := live.End()
		require.NoError(t, err)
		again, err := sim.Run(context.Background(), savedAndLoaded(t, rec), sim.Options{Seed: rec.Seed})
		require.NoError(t, err)
		assert.Equal(t, rec.Hash, again.Hash)
		return <-said
	}
}

// applied applies an object, lets time pass, and returns the warnings.
func applied(t *testing.T, live *sim.Live, path, manifest string) string {
	answer := live.Request("", api.Request{Method: http.MethodPatch, Path: path + "?fieldManager=test&force=true", Type: "application/apply-patch+yaml", Body: []byte(manifest)})
	require.NoError(t, answer.Err())
	require.NoError(t, live.Step(40*time.Second))
	return strings.Join(answer.Warnings, "\n")
}

func TestChangedResourceOfAnOperatorReplays(t *testing.T) {
	const clusters = "/apis/postgresql.cnpg.io/v1/namespaces/default/clusters/"
	live, end := session(t, piped(t, mixed+"---\n"+definition("postgresql.cnpg.io", "Cluster")))
	require.NoError(t, live.Step(time.Minute))
	assert.Empty(t, applied(t, live, clusters+"pg", strings.Replace(postgres, "instances: 2", "instances: 3", 1)))
	warning := applied(t, live, clusters+"late", strings.Replace(postgres, "name: pg", "name: late", 1))
	assert.Contains(t, warning, "the Cluster late gets no pods")
	assert.Contains(t, end(), warning)
}

func TestWarnsOfJobsAndLateAnnotations(t *testing.T) {
	live, end := session(t, piped(t, "for: 1m\n"))
	job := func(name, command string) string {
		return applied(t, live, "/apis/batch/v1/namespaces/default/jobs/"+name, "apiVersion: batch/v1\nkind: Job\nmetadata: {name: "+name+"}\n"+
			"spec: {template: {spec: {restartPolicy: Never, containers: [{name: c, image: i, command: "+command+"}]}}}\n")
	}
	assert.Empty(t, job("nap", "[sleep, '1']"))
	assert.Empty(t, job("shell", `[sh, -c, 'echo $HOME; sleep 1']`))
	assert.Contains(t, job("signer", "[/sign]"), "no real container runs for the Job signer")

	set := func(runs string) string {
		return applied(t, live, "/apis/apps/v1/namespaces/default/statefulsets/db", "apiVersion: apps/v1\nkind: StatefulSet\n"+
			"metadata: {name: db, annotations: {statefulsim/runs: '"+runs+"'}}\n"+
			"spec: {selector: {matchLabels: {a: b}}, template: {metadata: {labels: {a: b}}, spec: {containers: [{name: c, image: i}]}}}\n")
	}
	assert.Empty(t, set(""))
	assert.Contains(t, set("raft"), "comes late")
	assert.Empty(t, set("raft"))
	assert.Contains(t, set("etcd"), "sets named db run raft")

	said := end()
	assert.Contains(t, said, "/sign is not in the manifests")
	assert.Contains(t, said, "comes late")
}
