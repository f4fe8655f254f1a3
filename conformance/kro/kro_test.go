package kro

import (
	"flag"
	"os"
	"strings"
	"sync"
	"testing"

	"k8s.io/apimachinery/pkg/util/yaml"

	"statefulsim/controller/addon/kro/graph"
)

var instances = flag.Int("instances", 1000, "how many random instances")

var upstream = sync.OnceValues(NewUpstream)

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

func read(text string) (definition graph.Object) {
	must(0, yaml.Unmarshal([]byte(text), &definition))
	return definition
}

func file(name string) string { return string(must(os.ReadFile("../../" + name))) }

func TestRandomInstances(t *testing.T) {
	definitions := append(graph.Shipped(), read(file("scenarios/manifests/operators/database.yaml")), read(file("controller/addon/kro/graph/testdata/shards.yaml")), read(file("controller/addon/kro/graph/testdata/tenant.yaml")))
	var pairs []*Pair
	for _, definition := range definitions {
		pair, err := NewPair(must(upstream()), definition)
		if err != nil {
			t.Errorf("%s: %v", graph.Describe(definition), err)
			continue
		}
		pairs = append(pairs, pair)
	}
	seen, differences := map[string]int{}, 0
	for seed := range *instances {
		if err := pairs[seed%len(pairs)].Compare(uint64(seed), seen); err != nil {
			if differences++; differences <= 5 {
				t.Error(err)
			}
		}
	}
	t.Logf("%d instances of %d definitions, %d differences; %v", *instances, len(pairs), differences, seen)
	for _, what := range []string{"resolved", "excluded", "waiting", "failed passes"} {
		if seen[what] < *instances/50 {
			t.Errorf("the instances hardly cover %q: %d", what, seen[what])
		}
	}
}

// Both sides refuse the mistakes that the model's own test lists.
func TestMistakes(t *testing.T) {
	var mistakes []struct{ Write, Instead, Says string }
	must(0, yaml.Unmarshal([]byte(file("controller/addon/kro/graph/testdata/mistakes.yaml")), &mistakes))
	for _, m := range mistakes {
		definition := read(strings.Replace(file("controller/addon/kro/graph/testdata/shards.yaml"), m.Instead, m.Write, 1))
		_, found := graph.Compile(definition)
		if _, err := must(upstream()).Compile(definition); err == nil || found == nil {
			t.Errorf("%s: kro says %v, the model %v", m.Write, err, found)
		}
	}
}
