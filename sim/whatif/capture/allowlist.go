package capture

import (
	"cmp"
	_ "embed"
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync"

	"go.yaml.in/yaml/v3"

	"statefulsim/controller/kinds"
)

//go:embed allowlist.yaml
var allowlistText []byte

// class says what a value is, and so how it is scrubbed and anonymized. allowlist.yaml describes each.
type class string

const (
	asPlain    class = "plain"
	asName     class = "name"
	asKey      class = "key"
	asConstant class = "constant"
	asResource class = "resource"
	asTerm     class = "term"
	asVariable class = "variable"
	asText     class = "text"
	asRequest  class = "request"
	asPath     class = "path"
	asImage    class = "image"
	asMessage  class = "message"
	asSchedule class = "schedule"
	asProvider class = "provider"
	asHidden   class = "hidden"
)

var classes = []class{asPlain, asName, asKey, asConstant, asResource, asTerm, asVariable, asText, asRequest, asPath,
	asImage, asMessage, asSchedule, asProvider, asHidden}

// rule says what stays of a value.
type rule struct {
	class class // of a single value; "" for a mapping

	shape   string // its name in allowlist.yaml, if it has one
	fields  map[string]*rule
	entries []entries
}

// entries are those of a map whose keys have a prefix, which may be empty.
type entries struct {
	prefix string
	key    class
	value  *rule
}

// field returns the rule of a field, or nil. The class is that of its key, or "" if the allowlist spells the key out.
func (r *rule) field(key string) (*rule, class) {
	if exact := r.fields[key]; exact != nil {
		return exact, ""
	}
	for _, e := range r.entries {
		if strings.HasPrefix(key, e.prefix) {
			return e.value, e.key
		}
	}
	return nil, ""
}

func ruleOf(kind kinds.Kind) *rule {
	return cmp.Or(allowlist()[kind.FullName()], allowlist()[otherKind])
}

const otherKind = "OtherKind"

// allowlist has the rules by the full names of their kinds. It panics at a mistake in the embedded file.
var allowlist = sync.OnceValue(func() map[string]*rule {
	var file struct{ Kinds, Shapes tree }
	if err := yaml.Unmarshal(allowlistText, &file); err != nil {
		panic(err)
	}
	file.Kinds[otherKind] = otherKind
	p, all := ruleParser{file.Shapes, map[string]*rule{}}, map[string]*rule{}
	for names, written := range file.Kinds {
		r := p.parse(tree{"+": "Object"})
		maps.Copy(r.fields, p.parse(written).fields)
		for name := range strings.FieldsSeq(names) {
			all[name] = r
		}
	}
	return all
})

type ruleParser struct {
	shapes tree
	parsed map[string]*rule
}

func (p ruleParser) parse(written any) *rule {
	if name := text(written); p.shapes[name] != nil {
		if p.parsed[name] == nil {
			p.parsed[name] = p.parse(p.shapes[name])
			p.parsed[name].shape = name
		}
		return p.parsed[name]
	} else if at(written) == nil {
		return &rule{class: classNamed(name)}
	}
	r := &rule{fields: map[string]*rule{}}
	for _, names := range keys(at(written)) {
		value := p.parse(at(written)[names])
		for name := range strings.FieldsSeq(names) {
			switch prefix, isPrefix := strings.CutSuffix(name, "*"); {
			case name == "+":
				maps.Copy(r.fields, value.fields)
			case isPrefix:
				r.entries = append(r.entries, entries{prefix, asConstant, value})
			case strings.HasPrefix(name, "("):
				r.entries = append(r.entries, entries{"", classNamed(strings.Trim(name, "()")), value})
			default:
				r.fields[name] = value
			}
		}
	}
	return r
}

func classNamed(name string) class {
	if !slices.Contains(classes, class(name)) {
		panic(fmt.Sprintf("allowlist.yaml: %q is neither a class nor a shape", name))
	}
	return class(name)
}
