package graph

import (
	"github.com/google/cel-go/cel"

	"statefulsim/controller/words"
)

// template returns a value with an *expression in place of each string that has one, and adds these to found. It checks the value against a schema.
// Source: graph/parser/parser.go, graph/builder.go:validateAndCompileTemplates.
func (c *compiler) template(env *cel.Env, v any, s *Schema, path string, found *[]*expression) any {
	if text, is := v.(string); is {
		if source, _ := asCEL(text); source != "" {
			return c.field(env, text, s, path, found)
		}
	}
	if !s.holds(v) {
		c.wrong(path, "the value must be "+typeWords[s.Type], "")
		return nil
	}
	switch v := v.(type) {
	case Object:
		out := make(Object, len(v))
		for _, name := range keys(v) {
			if s != nil && s.Properties != nil {
				if _, has := s.Properties[name]; !has {
					c.wrong(child(path, name), "a "+s.name+" has no field "+words.Quoted(name), words.DidYouMean(name, keys(s.Properties)))
				}
			}
			out[name] = c.template(env, v[name], s.at(name), child(path, name), found)
		}
		return out
	case []any:
		out := make([]any, len(v))
		for i := range v {
			out[i] = c.template(env, v[i], s.at(""), item(path, i), found)
		}
		return out
	}
	return v
}

// field compiles the expression that gives a field its value.
func (c *compiler) field(env *cel.Env, text string, s *Schema, path string, found *[]*expression) *expression {
	e := c.expression(env, text, path)
	if e == nil {
		return nil
	}
	if !c.types.fits(e.typ, s) {
		fix := map[string]string{"string": "convert it with string(…)", "integer": "convert it with int(…)"}[s.Type]
		c.wrong(path, "the expression has the type "+e.typ.String()+", but the field has the type "+c.types.of(s).String(), fix)
	}
	*found = append(*found, e)
	return e
}

// filled returns a template with the values of its expressions.
func (p *Pass) filled(template any, variables Object) (_ any, err error) {
	switch t := template.(type) {
	case *expression:
		return p.value(t, variables)
	case Object:
		out := make(Object, len(t))
		for _, name := range keys(t) {
			if out[name], err = p.filled(t[name], variables); err != nil {
				return nil, err
			}
		}
		return out, nil
	case []any:
		out := make([]any, len(t))
		for i := range t {
			if out[i], err = p.filled(t[i], variables); err != nil {
				return nil, err
			}
		}
		return out, nil
	}
	return template, nil
}

// partly is filled for a status: it leaves out what cannot be told yet. told is false if that is everything.
// Source: runtime/node_resolve.go:softResolve.
func partly(template any, variables Object) (v any, told bool, err error) {
	switch t := template.(type) {
	case *expression:
		if v, err = t.eval(variables); isAbsent(err) {
			return nil, false, nil
		}
		return v, err == nil, err
	case Object:
		out := Object{}
		for _, name := range keys(t) {
			if v, told, err = partly(t[name], variables); err != nil {
				return nil, false, err
			} else if told {
				out[name] = v
			}
		}
		return out, len(out) > 0, nil
	case []any:
		out, length := make([]any, len(t)), 0
		for i := range t {
			if out[i], told, err = partly(t[i], variables); err != nil {
				return nil, false, err
			} else if told {
				length = i + 1
			}
		}
		return out[:length], length > 0, nil
	}
	return nil, false, nil
}

// status compiles the status of the instances. Each of its fields must come from the instance or a resource.
// Source: graph/builder.go:inferStatusSchema, buildInstanceNode.
func (c *compiler) status(env *cel.Env, v any) any {
	const at = "spec.schema.status"
	fields := c.mapping(v, at)
	if fields["conditions"] != nil {
		c.wrong(at+".conditions", "conditions of your own are not simulated", "remove them: the instance gets those of kro")
		return nil
	}
	var found []*expression
	template := c.template(env, fields, nil, at, &found)
	c.noConstants(template, at)
	return template
}

func (c *compiler) noConstants(template any, path string) {
	switch t := template.(type) {
	case Object:
		for _, name := range keys(t) {
			c.noConstants(t[name], child(path, name))
		}
	case []any:
		for i := range t {
			c.noConstants(t[i], item(path, i))
		}
	default:
		if e, is := t.(*expression); !is || e != nil && e.uses == nil {
			c.wrong(path, "a field of the status must refer to a resource or to schema", "for example: ${database.status.readyReplicas}")
		}
	}
}
