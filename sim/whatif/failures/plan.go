// Package failures is the table of single failures of a real cluster: it drains and loses every node and loses every zone of the copy, and
// groups what hurts by its cause.
package failures

import (
	"crypto/sha256"
	"fmt"
	"maps"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/condition"
	"statefulsim/controller/store"
	"statefulsim/scenarios"
	"statefulsim/scenarios/lang"
	"statefulsim/sim/internal/loaded"
	"statefulsim/sim/whatif"
	"statefulsim/sim/whatif/workloads"
)

// Kind is the kind of a failure.
type Kind string

// The kinds, in the order of a plan.
const (
	Nothing  Kind = "nothing" // the cluster goes on as it is
	LoseZone Kind = "lose-zone"
	LoseNode Kind = "lose-node"
	Drain    Kind = "drain"
	Restart  Kind = "restart" // of a pod that may not come back
)

// Failure is one question of the table.
type Failure struct {
	Kind   Kind   `json:"failure"`
	Target string `json:"target"` // a zone, a node, or namespace/pod
}

// Options are the options of a plan.
type Options struct {
	Seed uint64
	workloads.Options

	full bool // no shortcuts
}

// Plan is the failures of one cluster. The same dump and options give the same plan, so processes can divide it by numbers.
type Plan struct {
	Failures []Failure

	options   Options
	base      *scenarios.Scenario
	view      *store.View
	databases []*workloads.Database
	zones     map[string][]string // the nodes that are Ready
	calm      []string            // see whatif.CalmNodes
	id        string
}

// NewPlan returns the plan for a cluster. An error is in the options, or says that the dump has nothing to ask about.
func NewPlan(d *lang.Dump, o Options) (*Plan, error) {
	p := &Plan{options: o, base: scenarios.From(d, time.Minute), view: loaded.Of(d).View, zones: map[string][]string{}}
	if p.view.Len(store.Pod) == 0 {
		return nil, fmt.Errorf("%s has no pods, so no failure can be played; take the whole cluster with sim snapshot, "+
			"or check manifests without --from", d.Name)
	}
	var err error
	if p.databases, err = workloads.Of(d).Databases(o.Options); err != nil {
		return nil, err
	}
	var ofNodes []Failure
	for node := range store.All[*corev1.Node](p.view) {
		if !condition.NodeReady(node) {
			continue
		}
		ofNodes = append(ofNodes, Failure{LoseNode, node.Name}, Failure{Drain, node.Name})
		if zone := zoneOf(node); zone != "" {
			p.zones[zone] = append(p.zones[zone], node.Name)
		}
	}
	p.Failures = []Failure{{Kind: Nothing}}
	for _, zone := range slices.Sorted(maps.Keys(p.zones)) {
		if len(p.zones) > 1 { // else it is the whole cluster
			p.Failures = append(p.Failures, Failure{LoseZone, zone})
		}
	}
	p.Failures = slices.Concat(p.Failures, ofNodes, doubtfulPods(p.view))
	p.calm, p.id = whatif.CalmNodes(p.view), p.identity()
	return p, nil
}

func zoneOf(node *corev1.Node) string { return node.Labels[corev1.LabelTopologyZone] }

// identity tells the rows of this plan from those of another dump, or of other options.
func (p *Plan) identity() string {
	sum := sha256.New()
	fmt.Fprintln(sum, p.base.From.Taken.Unix(), p.options.Seed, p.options.Runs, p.Failures)
	for _, obj := range p.base.From.Objects {
		fmt.Fprintln(sum, obj.GetName(), obj.GetUID(), obj.GetResourceVersion())
	}
	return fmt.Sprintf("%.6x", sum.Sum(nil))
}
