package managed

import (
	_ "embed" // the schema
	"fmt"
	"strings"
	"sync"

	"go.yaml.in/yaml/v2"
	"k8s.io/apimachinery/pkg/runtime/schema"
	smd "sigs.k8s.io/structured-merge-diff/v6/schema"
	"sigs.k8s.io/structured-merge-diff/v6/typed"

	"statefulsim/controller/kinds"
	"statefulsim/controller/store"
)

// builtInTypes has a line for each type of the served kinds: its name, a tab, and its definition. A kind parses only the lines that it needs,
// when it is first written. TestSchemaIsCurrent generates the file from k8s.io/client-go.
//
//go:embed schema.txt
var builtInTypes string

// The names of the types that custom kinds need.
const (
	metadataType = "io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta"
	deducedType  = "__untyped_deduced_" // maps are merged by key, and lists are atomic
	atomicType   = "__untyped_atomic_"
)

var definitions = sync.OnceValue(func() map[string]string {
	all := map[string]string{}
	for line := range strings.Lines(builtInTypes) {
		name, text, _ := strings.Cut(line, "\t")
		all[name] = text
	}
	return all
})

var (
	parsed  memo[string, smd.TypeDef]
	schemas memo[string, *smd.Schema]
)

// typeName returns the name that Kubernetes' OpenAPI has for a built-in kind.
func typeName(gvk schema.GroupVersionKind) string {
	group, _, _ := strings.Cut(gvk.Group, ".")
	if group == "" {
		group = "core"
	}
	return "io.k8s.api." + group + "." + gvk.Version + "." + gvk.Kind
}

// TypeOf returns how the fields of a kind are merged. The view supplies the definitions of custom kinds.
func TypeOf(view *store.View, kind store.Kind, gvk schema.GroupVersionKind) typed.ParseableType {
	if !kind.Custom() {
		if name := typeName(gvk); definitions()[name] != "" {
			return typed.ParseableType{Schema: schemaOf(name), TypeRef: named(name)}
		}
	}
	if kind == kinds.Definitions {
		return customType(definitionSchema())
	}
	d, _ := view.Definition(kind)
	version, _ := d.Version(gvk.Version)
	return customType(version.Schema)
}

func named(name string) smd.TypeRef { return smd.TypeRef{NamedType: &name} }

// schemaOf returns a schema with a type and all that it refers to.
func schemaOf(root string) *smd.Schema {
	return schemas.get(root, func() *smd.Schema {
		s := &smd.Schema{}
		for _, name := range reachable(definitions(), root, deducedType) {
			s.Types = append(s.Types, parsed.get(name, func() smd.TypeDef { return parse(name) }))
		}
		return s
	})
}

func parse(name string) smd.TypeDef {
	def := smd.TypeDef{Name: name}
	if err := yaml.Unmarshal([]byte(definitions()[name]), &def); err != nil {
		panic(fmt.Sprintf("schema.txt: %s: %v", name, err))
	}
	return def
}

// reachable returns the names of some types and of all that their definitions refer to.
func reachable(definitions map[string]string, todo ...string) (names []string) {
	seen := map[string]bool{}
	for ; len(todo) > 0; todo = todo[1:] {
		if seen[todo[0]] {
			continue
		}
		seen[todo[0]], names = true, append(names, todo[0])
		for _, rest := range strings.Split(definitions[todo[0]], `"namedType":"`)[1:] {
			name, _, _ := strings.Cut(rest, `"`)
			todo = append(todo, name)
		}
	}
	return names
}

// memo remembers the results of a pure function, for all goroutines. It forgets all when it is full.
type memo[K comparable, V any] struct {
	mutex  sync.Mutex
	values map[K]V
}

const memoSize = 1024

func (m *memo[K, V]) get(key K, compute func() V) V {
	m.mutex.Lock()
	value, known := m.values[key]
	m.mutex.Unlock()
	if known {
		return value
	}
	value = compute()
	m.mutex.Lock()
	defer m.mutex.Unlock()
	if m.values == nil || len(m.values) >= memoSize {
		m.values = map[K]V{}
	}
	m.values[key] = value
	return value
}
