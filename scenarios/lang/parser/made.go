package parser

import (
	"fmt"

	"statefulsim/controller/addon/kro/graph"
	"statefulsim/controller/kinds"
	"statefulsim/controller/kubectl/cmdline"
	"statefulsim/scenarios/lang"
	"statefulsim/scenarios/source"
)

// foreseeMade records the objects that kro will make because of a command.
func (r *reader) foreseeMade(n *source.Node, do cmdline.Command) {
	var made []lang.Manifest
	switch do := do.(type) {
	case cmdline.Apply:
		var applied []*source.Node
		for _, file := range do.Files {
			for _, m := range r.named[file] {
				applied = append(applied, m.Source())
			}
		}
		made = r.Made(applied, do.Namespace)
	case cmdline.Patch:
		made = r.Made(r.Patched(n, do.Objects, do.Document), "")
	case cmdline.Scale: // the real CustomResourceDefinition of MysqlCluster allows it
		made = r.Made(r.Patched(n, do.Objects, fmt.Appendf(nil, `{"spec": {"replicas": %d}}`, do.Replicas)), "")
	}
	for _, m := range made {
		r.known.manifest(m, m.Object.GetNamespace())
	}
	r.known.partial = r.known.partial || r.Partial
}

// shippedRuns lets the sets of MysqlClusters run a primary with replicas, unless the scenario says what they run.
func (r *reader) shippedRuns() {
	if kind := kinds.InGroup(graph.ShippedGroup, "MysqlCluster"); !r.scenario.Defined.Has(kind) || r.scenario.Derived.Has(kind) {
		return
	}
	for name, set := range r.known.sets {
		if _, said := r.scenario.Runs[name]; said || set.Labels[graph.ShippedGroup+"/cluster"] == "" {
			continue
		}
		if r.scenario.Runs == nil {
			r.scenario.Runs = map[string]lang.Process{}
		}
		r.scenario.Runs[name] = lang.DefaultProcess(lang.Replicated)
	}
}
