package graph_test

import (
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/util/yaml"

	"statefulsim/controller/addon/kro/graph"
)

// The module conformance compares passes with kro's own. These tests are about what it cannot compare.

func read[T any](t *testing.T, text string) (v T) {
	require.NoError(t, yaml.Unmarshal([]byte(text), &v))
	return v
}

func file(t *testing.T, name string) string {
	text, err := os.ReadFile("testdata/" + name)
	require.NoError(t, err)
	return string(text)
}

func shards(t *testing.T, instead, write string) (*graph.Graph, []graph.Mistake) {
	text := file(t, "shards.yaml")
	require.Contains(t, text, instead)
	return graph.Compile(read[graph.Object](t, strings.Replace(text, instead, write, 1)))
}

func TestMistakes(t *testing.T) {
	type mistake struct{ Instead, Write, Says string }
	for _, m := range append(read[[]mistake](t, file(t, "mistakes.yaml")),
		mistake{"apiVersion: v1\n    kind: Sh", "apiVersion: example.com/v1\n    kind: Sh", "must be a version without a group"},
		mistake{"group: example.com", "scope: Cluster", "only instances in a namespace are simulated"},
		mistake{"first: ${sets[0].metadata.name}", "conditions: []", "conditions of your own are not simulated"},
		mistake{"${schema.spec.owner}", "${hash.md5(schema.spec.owner)}", `uses "hash", which is not simulated`},
		mistake{"${schema.spec.owner}", "${string([1].hasAll([1]))}", `unknown name "hasAll"`}, // a later CEL than kro's has it
		mistake{"readyWhen:", "readywhen:", `spec.resources[2] has no field "readywhen"`},
		mistake{"    - id: report", "    - 7\n    - id: report", "spec.resources[0] must be a mapping"},
	) {
		_, found := shards(t, m.Instead, m.Write)
		require.NotEmpty(t, found, m.Write)
		assert.Contains(t, found[0].Error(), m.Says)
	}
}

func foresee(t *testing.T, g *graph.Graph, spec string) (map[string]*graph.Node, error) {
	instance := read[graph.Object](t, "{metadata: {name: shop, namespace: default}, spec: "+spec+"}")
	nodes, err := g.Foresee(instance, func(*graph.Resource, graph.Object) graph.Object { return nil })
	byID := map[string]*graph.Node{}
	for _, n := range nodes {
		byID[n.ID] = n
	}
	return byID, err
}

func TestForeseeTakesEverythingAsReady(t *testing.T) {
	g, _ := shards(t, "", "")
	nodes, err := foresee(t, g, "{shards: [{name: a}, {name: b}]}")
	require.NoError(t, err)
	var names []string
	for _, o := range nodes["sets"].Desired {
		names = append(names, graph.Text(o, "metadata", "name"))
	}
	assert.Equal(t, []string{"shop-a-x", "shop-a-y", "shop-b-x", "shop-b-y"}, names)
	assert.Equal(t, graph.Resolved, nodes["front"].State, "it needs a Deployment that is not ready")
	assert.Equal(t, graph.Excluded, nodes["report"].State)
	nodes, err = foresee(t, g, "{tier: large}")
	require.NoError(t, err)
	assert.ErrorContains(t, nodes["report"].Lacks, "no such key: owner")
}

func TestLoopsOverMapsRepeat(t *testing.T) {
	g, _ := shards(t, `'${{"tier": schema.spec.tier}.merge(schema.spec.settings)}'`, `{all: '${schema.spec.settings.transformList(k, v, k + v).join("")}'}`)
	for range 5 {
		nodes, err := foresee(t, g, "{settings: {e: '5', a: '1', d: '4', b: '2', c: '3'}}")
		require.NoError(t, err)
		assert.Equal(t, "a1b2c3d4e5", graph.Text(nodes["settings"].Desired[0], "data", "all"))
	}
}

func TestLimits(t *testing.T) {
	g, _ := shards(t, "${schema.spec.zones}", "${lists.range(1001).map(i, string(i))}")
	_, err := foresee(t, g, "{}")
	assert.ErrorContains(t, err, "forEach makes more than 1000 objects")
}
