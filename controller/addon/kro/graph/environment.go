package graph

import (
	"cmp"
	"fmt"
	"slices"
	"sync"

	"github.com/google/cel-go/cel"
	"github.com/google/cel-go/common/ast"
	"github.com/google/cel-go/common/types"
	"github.com/google/cel-go/common/types/ref"
	"github.com/google/cel-go/common/types/traits"
	"github.com/google/cel-go/ext"
)

// functions returns CEL with the extensions that kro has, except for those in unsimulated.
// Each version of cel-go adds functions to them, so go.mod has the version that kro has. Source: cel/environment.go:BaseDeclarations.
var functions = sync.OnceValue(func() *cel.Env {
	anything := cel.TypeParamType("T")
	mapping := cel.MapType(cel.TypeParamType("K"), cel.TypeParamType("V"))
	env, err := cel.NewEnv(ext.TwoVarComprehensions(), ext.Lists(), ext.Strings(), ext.Bindings(), cel.OptionalTypes(), ext.Encoders(),
		cel.Function("merge", cel.MemberOverload("map_merge", []*cel.Type{mapping, mapping}, mapping, cel.BinaryBinding(merge))),
		cel.Function(inOrder, cel.Overload(inOrder, []*cel.Type{anything}, anything, cel.UnaryBinding(sorted))))
	if err != nil {
		panic(err) // the declarations are constant
	}
	return env
})

// unsimulated are the names by which expressions use the other libraries of kro and of Kubernetes.
var unsimulated = []string{"hash", "json", "random", "lists", "runtime", "omit", "deepMerge", "quantity", "isQuantity", "url", "isURL", "ip", "isIP",
	"cidr", "isCIDR", "semver", "isSemver", "find", "findAll", "isSorted", "sum", "min", "max"}

// environment declares the instance and the resources of a definition.
func (c *compiler) environment(g *Graph) (*cel.Env, error) {
	c.types = &typeNames{Provider: functions().CELTypeProvider(), objects: map[string]*Schema{}}
	options := []cel.EnvOption{cel.CustomTypeProvider(c.types), cel.Variable(self, c.types.of(g.instance))}
	for _, r := range g.Resources {
		t := c.types.of(r.schema)
		if r.Collection {
			t = cel.ListType(t)
		}
		options = append(options, cel.Variable(r.ID, t))
	}
	return functions().Extend(options...)
}

// merge returns the entries of two maps. The second one wins. Source: cel/library/maps.go.
func merge(first, second ref.Val) ref.Val {
	all := map[ref.Val]ref.Val{}
	for _, v := range []ref.Val{first, second} {
		m, is := v.(traits.Mapper)
		if !is {
			return types.MaybeNoSuchOverloadErr(v)
		}
		for _, key := range each(m) {
			all[key] = m.Get(key)
		}
	}
	return types.NewRefValMap(types.DefaultTypeAdapter, all)
}

func each(of traits.Iterable) (all []ref.Val) {
	for i := of.Iterator(); i.HasNext() == types.True; {
		all = append(all, i.Next())
	}
	return all
}

// inOrder is the function that sorts the keys of a map. CEL leaves their order to chance, but a run has to repeat.
const inOrder = "@inOrder"

// sortLoops lets each loop of an expression go through inOrder.
func sortLoops(tree *ast.AST) {
	build, id := ast.NewExprFactory(), ast.MaxID(tree)
	ast.PostOrderVisit(tree.Expr(), ast.NewExprVisitor(func(e ast.Expr) {
		if e.Kind() != ast.ComprehensionKind || e.AsComprehension().IterRange().Kind() == ast.ListKind {
			return
		}
		loop := e.AsComprehension()
		id++
		e.SetKindCase(build.NewComprehensionTwoVar(e.ID(), build.NewCall(id, inOrder, loop.IterRange()), loop.IterVar(), loop.IterVar2(),
			loop.AccuVar(), loop.AccuInit(), loop.LoopCondition(), loop.LoopStep(), loop.Result()))
	}))
}

func sorted(v ref.Val) ref.Val {
	if m, is := v.(traits.Mapper); is {
		return sortedMap{m}
	}
	return v
}

type sortedMap struct{ traits.Mapper }

func (m sortedMap) Iterator() traits.Iterator {
	all := each(m.Mapper)
	slices.SortFunc(all, func(a, b ref.Val) int { return cmp.Compare(fmt.Sprint(a.Value()), fmt.Sprint(b.Value())) })
	return types.NewRefValList(types.DefaultTypeAdapter, all).Iterator()
}
