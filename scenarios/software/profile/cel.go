package profile

import (
	"cmp"
	"fmt"
	"reflect"
	"strings"
	"sync"

	"github.com/google/cel-go/cel"
	"github.com/google/cel-go/common"
	"github.com/google/cel-go/common/ast"
	"github.com/google/cel-go/common/types"
	"github.com/google/cel-go/common/types/ref"
	"github.com/google/cel-go/common/types/traits"
	"github.com/google/cel-go/ext"
	"github.com/google/cel-go/interpreter"

	"statefulsim/scenarios/software/settings"
)

// evaluation is that of expressions in one way of one pod.
type evaluation struct {
	*Server
	member *Member
	config *settings.Config
	scope  Scope
	used   []Fact
	depth  int
}

func (s *Server) in(m *Member, c *settings.Config) *evaluation {
	return &evaluation{Server: s, member: m, config: c}
}

func (s *Server) fail(err error) { s.err = cmp.Or(s.err, err) }

var stringList = cel.ListType(cel.StringType)

var celTypes = map[string]*cel.Type{
	"string": cel.StringType, "bool": cel.BoolType, "int": cel.IntType, "port": cel.IntType,
	"bytes": cel.IntType, "duration": cel.DurationType, "list": stringList,
}

// self is the variable through which functions get their evaluation. A macro adds it to each call, so that all servers can share programs.
const self = "@self"

type handle struct {
	types.Null
	*evaluation
}

var environment = sync.OnceValue(func() *cel.Env {
	options := []cel.EnvOption{ext.Strings(), ext.Lists(), ext.Bindings(), ext.Regex(), cel.Variable(self, cel.DynType)}
	options = append([]cel.EnvOption{cel.OptionalTypes()}, options...)
	for name, v := range variables {
		options = append(options, cel.Variable(name, v.result))
	}
	for name, f := range functions {
		macro := func(h cel.MacroExprFactory, _ ast.Expr, args []ast.Expr) (ast.Expr, *common.Error) {
			return h.NewCall("@"+name, h.NewIdent(self), h.NewList(args...)), nil
		}
		call := func(of, args ref.Val) ref.Val {
			words, err := args.ConvertToNative(reflect.TypeFor[[]string]())
			if err != nil || len(words.([]string)) < f.least {
				return types.NewErr("%s takes at least %d strings", name, f.least)
			}
			return types.DefaultTypeAdapter.NativeToValue(f.call(of.(handle).evaluation, words.([]string)))
		}
		overload := cel.Overload(name+"_of", []*cel.Type{cel.DynType, stringList}, f.result, cel.BinaryBinding(call))
		options = append(options, cel.Macros(cel.GlobalVarArgMacro(name, macro)), cel.Function("@"+name, overload))
	}
	env, err := cel.NewEnv(options...)
	if err != nil {
		panic(err) // the declarations are fixed
	}
	return env
})

// typeOf checks an expression, and returns its type. Programs are made without that, which takes longer than all their runs.
func (p *Profile) typeOf(expression string) (*cel.Type, error) {
	var options []cel.EnvOption
	for name, s := range p.Settings {
		options = append(options, cel.Variable(name, celTypes[s.kind()]))
	}
	env, err := environment().Extend(options...)
	if err != nil {
		return nil, err
	}
	tree, issues := env.Compile(expression)
	return tree.OutputType(), issues.Err()
}

var programs sync.Map // by their text

// mostCost bounds an expression that loops over what the manifests have.
const mostCost = 1_000_000

func program(expression string) (cel.Program, error) {
	if known, is := programs.Load(expression); is {
		return known.(cel.Program), nil
	}
	tree, issues := environment().Parse(expression)
	if issues.Err() != nil {
		return nil, issues.Err()
	}
	p, err := environment().Program(tree, cel.CostLimit(mostCost))
	if err == nil {
		programs.Store(expression, p)
	}
	return p, err
}

// value returns that of an expression; nil if it fails.
func (e *evaluation) value(expression string) any {
	p, err := program(expression)
	var out ref.Val
	if err == nil {
		out, _, err = p.Eval(activation{e})
	}
	if err != nil {
		e.fail(fmt.Errorf("%s: %w", strings.TrimSpace(expression), err))
		return nil
	}
	list, is := out.(traits.Lister)
	if !is {
		return out.Value()
	}
	items := []string{}
	for each := list.Iterator(); each.HasNext() == types.True; {
		items = append(items, format(each.Next().Value()))
	}
	return items
}

type activation struct{ e *evaluation }

func (activation) Parent() interpreter.Activation { return nil }

func (a activation) ResolveName(name string) (any, bool) {
	if v, is := variables[name]; is {
		return v.call(a.e, nil), true
	}
	if a.e.Profile.Settings[name] != nil {
		return a.e.fact(name).typed, true
	}
	return handle{evaluation: a.e}, name == self
}
