package condition

import (
	"github.com/google/cel-go/cel"
	"github.com/google/cel-go/common/types"
	"github.com/google/cel-go/common/types/ref"
)

// Extended is Facts in a cluster that can have custom resources.
type Extended interface {
	Resources() []*ResourceFact // by the name of their definition, namespace and name
}

// ResourceFact is a custom resource as expressions see it.
type ResourceFact struct {
	ID                    string // kind and name: "Shop/books"
	Kind, Name, Namespace string
	Generation            int64
	Terminating           bool
	Finalizers            []string
	Conditions            map[string]any // the status of each, by type
	Metadata              map[string]any
	Spec, Status          map[string]any // shared with the object; nil if it has none
}

var resourceKind = kindOf[ResourceFact]("resource",
	textField("id", func(r *ResourceFact) string { return r.ID }),
	textField("kind", func(r *ResourceFact) string { return r.Kind }),
	textField("name", func(r *ResourceFact) string { return r.Name }),
	textField("namespace", func(r *ResourceFact) string { return r.Namespace }),
	intField("generation", func(r *ResourceFact) int64 { return r.Generation }),
	boolField("ready", func(r *ResourceFact) bool { return r.Conditions["Ready"] == "True" }),
	boolField("terminating", func(r *ResourceFact) bool { return r.Terminating }),
	textsField("finalizers", func(r *ResourceFact) []string { return r.Finalizers }),
	mapField("conditions", cel.StringType, func(r *ResourceFact) map[string]any { return r.Conditions }),
	mapField("metadata", cel.DynType, func(r *ResourceFact) map[string]any { return r.Metadata }),
	mapField("spec", cel.DynType, func(r *ResourceFact) map[string]any { return r.Spec }),
	mapField("status", cel.DynType, func(r *ResourceFact) map[string]any { return r.Status }),
)

func mapField[T any](name string, values *cel.Type, get func(*T) map[string]any) factField {
	return factField{name, cel.MapType(cel.StringType, values), func(of any) ref.Val {
		return types.NewStringInterfaceMap(types.DefaultTypeAdapter, get(of.(*T)))
	}}
}

func resourcesOf(f Facts) []*ResourceFact {
	if e, is := f.(Extended); is {
		return e.Resources()
	}
	return nil
}
