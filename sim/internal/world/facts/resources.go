package facts

import (
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"statefulsim/scenarios"
	"statefulsim/sim/internal/cluster"
)

// keptResources are the facts about custom resources. They are dropped when one of those changes, or a definition.
type keptResources struct {
	all   []*scenarios.ResourceFact
	valid bool
}

// Resources returns the custom resources of every kind.
func (f *Cluster) Resources() []*scenarios.ResourceFact {
	kept, view := &f.kept.resources, f.in.Store.View()
	if !kept.valid {
		*kept = keptResources{valid: true}
		for d := range view.Definitions() {
			for u := range view.Resources(d.Of()) {
				kept.all = append(kept.all, resourceFact(u))
			}
		}
	}
	return kept.all
}

func resourceFact(u *unstructured.Unstructured) *scenarios.ResourceFact {
	part := func(name string) map[string]any {
		fields, _ := u.Object[name].(map[string]any)
		return fields
	}
	fact := &scenarios.ResourceFact{
		ID: u.GetKind() + "/" + u.GetName(), Kind: u.GetKind(), Name: u.GetName(), Namespace: u.GetNamespace(),
		Generation: u.GetGeneration(), Terminating: u.GetDeletionTimestamp() != nil, Finalizers: u.GetFinalizers(),
		Conditions: map[string]any{}, Metadata: part("metadata"), Spec: part("spec"), Status: part("status"),
	}
	for _, c := range cluster.ConditionsOf(u) {
		fact.Conditions[c.Type] = string(c.Status)
	}
	return fact
}
