package cluster

import (
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"statefulsim/controller/addon/kro"
	"statefulsim/controller/addon/kro/graph"
	"statefulsim/controller/kinds"
	"statefulsim/controller/store"
	"statefulsim/scenarios/lang"
	"statefulsim/sim/trace"
)

// kroAddon brings ResourceGraphDefinitions, and the kinds of the shipped ones.
func kroAddon() addon {
	return addon{
		groups: []string{kro.Definitions.GroupVersion().Group, graph.ShippedGroup},
		define: func(names kinds.Names) *unstructured.Unstructured {
			if names.Group == graph.ShippedGroup {
				return &unstructured.Unstructured{Object: graph.ShippedGraph(names.Kind).CRD()}
			}
			return &unstructured.Unstructured{Object: graph.OwnCRD()}
		},
		start: (*Cluster).startKro,
		derives: func(definition *unstructured.Unstructured) *unstructured.Unstructured {
			if store.KindOf(definition) == kro.Definitions {
				if g, _ := graph.Compile(kro.Document(definition)); g != nil { // the reader has reported its mistakes
					return &unstructured.Unstructured{Object: g.CRD()}
				}
			}
			return nil
		},
	}
}

// startKro starts the controller. A shipped kind gets its definition, which people can read and delete like any other.
func (c *Cluster) startKro(kind store.Kind) {
	if kind == kro.Definitions {
		records := kro.NewRecords()
		c.StartOperator(lang.Kro, func() Reconciler { return kro.New(records, forceApply, c.kroLog) })
		return
	}
	c.Install(kro.Definitions)
	for _, definition := range graph.Shipped() {
		if graph.Text(definition, "spec", "schema", "kind") == kind.String() {
			c.Because(0, "cluster", func() { c.Create(&unstructured.Unstructured{Object: definition}) })
		}
	}
}

func (c *Cluster) kroLog(about store.Object, reason, text string, facts ...any) {
	e := trace.Event{Verb: trace.VerbLog, Kind: store.KindOf(about).String(), Name: trace.Name(about.GetNamespace(), about.GetName()), Reason: reason, Detail: text, Level: trace.Headline}
	if len(facts) > 0 {
		e.Data = facts[0]
	}
	c.Because(c.Cause, lang.Kro, func() { c.Tell(e) })
}
