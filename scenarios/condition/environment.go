package condition

import (
	"sync"

	"github.com/google/cel-go/cel"
	"github.com/google/cel-go/common/types"
)

// environment returns the CEL environment of all expressions. It is created on first use.
var environment = sync.OnceValue(func() *cel.Env {
	options := []cel.EnvOption{
		factTypes,
		cel.CrossTypeNumericComparisons(true), // so that a time in seconds can be compared with a whole number
		cel.EnableMacroCallTracking(),         // so that the parts of a failed expectation can be printed
		cel.ParserExpressionSizeLimit(10_000),
		cel.ParserRecursionLimit(60),
		cel.ASTValidators(cel.ValidateComprehensionNestingLimit(2)), // so that no expression takes forever
		cel.Variable(now, cel.DoubleType),
	}
	for _, v := range variables {
		options = append(options, cel.Variable(v.list, cel.ListType(v.kind.typ)))
		if v.named != "" {
			options = append(options, cel.Variable(v.named, cel.MapType(cel.StringType, v.kind.typ)))
		}
	}
	env, err := cel.NewEnv(append(options, alertOptions()...)...)
	if err != nil {
		panic(err) // the declarations are constant
	}
	return env
})

// factTypes adds the kinds of facts to CEL's types.
func factTypes(env *cel.Env) (*cel.Env, error) {
	p := &provider{Provider: env.CELTypeProvider(), kinds: map[string]*FactKind{}}
	for _, v := range variables {
		p.kinds[v.kind.Name] = v.kind
	}
	return cel.CustomTypeProvider(types.Provider(p))(env)
}

// provider gives CEL's checker the fields of facts.
type provider struct {
	types.Provider
	kinds map[string]*FactKind
}

func (p *provider) FindStructType(name string) (*types.Type, bool) {
	if k, known := p.kinds[name]; known {
		return types.NewTypeTypeWithParam(k.typ), true
	}
	return p.Provider.FindStructType(name)
}

func (p *provider) FindStructFieldNames(name string) ([]string, bool) {
	if k, known := p.kinds[name]; known {
		return k.fieldNames(), true
	}
	return p.Provider.FindStructFieldNames(name)
}

func (p *provider) FindStructFieldType(name, field string) (*types.FieldType, bool) {
	if k, known := p.kinds[name]; known {
		t, known := k.byName[field]
		return t, known
	}
	return p.Provider.FindStructFieldType(name, field)
}

func (k *FactKind) fieldNames() []string {
	names := make([]string, len(k.Fields))
	for i := range k.Fields {
		names[i] = k.Fields[i].Name
	}
	return names
}
