package ksm

import (
	"flag"
	"maps"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"k8s.io/client-go/kubernetes/scheme"
	"k8s.io/kube-state-metrics/v2/pkg/options"

	"statefulsim/controller/store"
	"statefulsim/scenarios"
	"statefulsim/sim"
	model "statefulsim/sim/alerts/ksm"
)

var library = flag.Bool("library", false, "compare on every scenario of the library")

// chosen are scenarios of the library that bring most kinds and states between them. testdata/kinds.yaml brings the rest.
var chosen = []string{
	"autoscaled-database", "backup-silently-dead", "crash-loop-back-off", "dead-node-terminating-forever", "default-deny-bites-later",
	"init-waits-for-its-own-set", "namespace-deleted-with-its-snapshots", "node-pressure-eviction", "pdb-blocks-drain",
	"volume-expansion", "volume-pinned-pending",
}

// comparison holds the two sides against each other, view after view.
type comparison struct {
	*testing.T
	upstream                    upstream
	ours                        *model.Exporter // one for all views, so that what it remembers is checked, too
	compared                    map[string]int  // how many samples each metric had
	views, samples, differences int
}

// fromSlices says whether the model derives a metric from other objects than kube-state-metrics does: the store has no Endpoints.
func fromSlices(name string) bool { return strings.HasPrefix(name, "kube_endpoint_") }

func TestSeries(t *testing.T) {
	u, err := build(options.DefaultResources.AsSlice())
	if err != nil {
		t.Fatal(err)
	}
	c := comparison{T: t, upstream: u, compared: map[string]int{}, ours: model.New(func(name string) bool { return !fromSlices(name) })}
	names := chosen
	if *library {
		names = nil
		for _, s := range scenarios.All() {
			names = append(names, s.Name)
		}
	}
	for _, name := range names {
		c.run(scenarios.Find(name))
	}
	c.run(scenarios.Load("testdata/kinds.yaml", scenarios.Choice{}))
	c.view("testdata/rare.yaml", c.read("testdata/rare.yaml"))

	for _, name := range model.Names() {
		if c.compared[name] == 0 && !fromSlices(name) {
			t.Errorf("%s never had a sample", name)
		}
	}
	t.Logf("%d runs, %d states, %d samples of %d metrics, %d differences", len(names)+1, c.views, c.samples, len(c.compared), c.differences)
}

// run runs the first variant of a scenario, and compares the last state of each second in which something changed.
func (c *comparison) run(variants []*scenarios.Scenario, err error) {
	if err != nil {
		c.Fatal(err)
	}
	rec, err := sim.Run(c.Context(), variants[0], sim.Options{Seed: 1})
	if err != nil {
		c.Fatal(err)
	}
	for i, f := range rec.Frames {
		if last := i+1 == len(rec.Frames) || rec.Frames[i+1].At/time.Second != f.At/time.Second; last && !c.ours.Same(f.Store) {
			c.view(variants[0].Name+" at "+f.At.String(), f.Store)
		}
	}
}

func (c *comparison) view(where string, view *store.View) {
	surplus := map[string]int{}
	c.ours.Project(view, func(name string, value float64, labels ...string) {
		surplus[line(name, value, labels...)]++
		c.compared[name]++
		c.samples++
	})
	for _, kind := range store.Kinds() {
		for obj := range view.Objects(kind) {
			c.upstream.samples(obj, func(name string, value float64, labels ...string) {
				// Only what the model admits to withhold is excused. A metric that it takes to be off must have no samples.
				if why, _ := model.Absent(name); why != model.Withheld {
					surplus[line(name, value, labels...)]--
				}
			})
		}
	}
	c.views++
	maps.DeleteFunc(surplus, func(_ string, n int) bool { return n == 0 })
	for _, sample := range slices.Sorted(maps.Keys(surplus)) {
		if c.differences++; c.differences <= 20 {
			c.Errorf("%s: the model has %+d of %s", where, surplus[sample], sample)
		}
	}
}

// read returns a view with the objects of a file as they are written, status included.
func (c *comparison) read(file string) *store.View {
	data, err := os.ReadFile(file)
	if err != nil {
		c.Fatal(err)
	}
	view := &store.View{}
	for document := range strings.SplitSeq(string(data), "\n---\n") {
		obj, _, err := scheme.Codecs.UniversalDeserializer().Decode([]byte(document), nil, nil)
		if err != nil {
			c.Fatal(err)
		}
		view = view.With(obj.(store.Object))
	}
	return view
}

// TestNames checks that the model knows each metric of kube-state-metrics, so that it never calls a real one a mistake, and invents none.
func TestNames(t *testing.T) {
	u, err := build(append(options.DefaultResources.AsSlice(), "clusterrolebindings", "clusterroles", "endpoints", "ingressclasses", "rolebindings", "roles", "serviceaccounts"))
	if err != nil {
		t.Fatal(err)
	}
	fed, real := model.Names(), map[string]bool{}
	for _, families := range u {
		for _, f := range families {
			real[f.Name] = true
			why, says := model.Absent(f.Name)
			if !slices.Contains(fed, f.Name) && why != model.Withheld && why != model.Off || f.OptIn && why != model.Off {
				t.Errorf("kube-state-metrics has %s (opt-in: %v), but the model says %q", f.Name, f.OptIn, says)
			}
		}
	}
	for _, name := range fed {
		if !real[name] {
			t.Errorf("kube-state-metrics has no %s", name)
		}
	}
	t.Logf("%d metrics, %d of them fed", len(real), len(fed))
}
