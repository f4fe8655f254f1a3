package parser

import (
	"maps"
	"reflect"
	"slices"
	"time"

	"statefulsim/scenarios/lang"
	"statefulsim/scenarios/source"
)

// action reads the action of a step: the value of its action key.
func (r *reader) action(name string, step *source.Node) lang.Action {
	n := step.Get(name)
	if name == "kubectl" {
		return r.kubectl(n, step.Get("fails") != nil)
	}
	if name == "request" {
		return r.request(n)
	}
	kind := lang.ActionKindOfKey(name)
	value := reflect.New(kind.Type).Elem()
	if before := len(r.Problems); !r.fields(kind, n, value) || len(r.Problems) > before {
		return value.Interface().(lang.Action)
	}
	a := value.Interface().(lang.Action)
	if problem, cure := kind.Validate(a); problem != "" {
		r.Wrong(n, problem, cure)
	}
	if move, is := a.(lang.MoveClient); is {
		r.movable(n, move)
	}
	if step.TextAt("optional") != "true" && step.Get("fails") == nil {
		r.checkSide(n, a)
	}
	return a
}

// fields reads the fields of an action into a value of its type, and reports whether n is an action at all. If one field is enough, its value
// can be written without its key.
func (r *reader) fields(kind *lang.ActionKind, n *source.Node, into reflect.Value) bool {
	if n.Kind != source.Mapping && kind.HasShortForm() {
		r.field(kind.Fields[0], n, into)
		for _, f := range kind.Fields[1:] {
			f.SetDefault(into, n.Pos())
		}
		return true
	}
	var keys []string
	for _, f := range kind.Fields {
		keys = append(keys, f.Key)
	}
	if !r.Mapping(n, "the action "+kind.Key, keys...) {
		return false
	}
	for _, f := range kind.Fields {
		switch v := n.Get(f.Key); {
		case v != nil:
			r.field(f, v, into)
		case f.Required:
			r.Wrong(n, kind.Key+" has no "+f.Key, kind.Key+": "+kind.Example)
		default:
			f.SetDefault(into, n.Pos())
		}
	}
	return true
}

// field reads one field.
func (r *reader) field(f lang.Field, n *source.Node, into reflect.Value) {
	switch field := into.Field(f.Index).Addr().Interface().(type) {
	case *lang.Target:
		allowed := targetKinds(f.Type)
		if into.Type() == reflect.TypeFor[lang.Crash]() {
			allowed = slices.Concat(allowed, wholeClusters)
		}
		*field = r.target(n, allowed...)
	case *time.Duration:
		if *field = r.Duration(n); f.Required && *field == 0 {
			*field = r.PositiveDuration(n)
		}
	case *float64:
		*field = r.Float(n, 0, 1)
	case *int64:
		if f.Type == "number" {
			*field = r.Int(n, 0, lang.MaxClusterNodes)
		} else {
			*field = r.Bytes(n)
		}
	case *bool:
		*field = r.Bool(n)
	case *string:
		*field = r.word(f, n)
	}
}

// word reads a text that must be one of the field's words.
func (r *reader) word(f lang.Field, n *source.Node) string {
	text := r.Text(n)
	what, known := f.Key, f.OneOf
	switch f.Type {
	case "container":
		if r.known.partial || r.known.hasContainer(text) {
			return text
		}
		what, known = "container", nil
		for _, set := range slices.Sorted(maps.Keys(r.known.sets)) {
			known = append(known, withInits(&r.known.sets[set].Spec.Template)...)
		}
	case "set":
		if problem, cure := r.known.raftSet(text); problem != "" {
			r.Wrong(n, problem, cure)
		}
		r.warnIfAmbiguous(n, "StatefulSet", text, meansLast)
		return text
	case "cluster":
		return r.clusterNamed(n)
	case "claim":
		if problem, cure := r.known.claim(text); problem != "" {
			r.Wrong(n, problem, cure)
		}
		r.warnIfAmbiguous(n, "PersistentVolumeClaim", text, "that the step fails while more than one exists")
		return text
	case "client":
		what, known = "client", r.known.clients
	case "statefulset":
		if problem, cure := r.known.set(text); problem != "" {
			r.Wrong(n, problem, cure)
		}
		r.warnIfAmbiguous(n, "StatefulSet", text, "the first of them under runs")
		return text
	case "component":
		what, known = "component", r.known.components()
	case "step":
		if text == lang.AllSteps {
			return ""
		}
		if r.known.plans[text] != nil { // also by its default name, which errors do not suggest
			return text
		}
		if r.scenario.From != nil && slices.Contains(r.known.nodes, text) { // the outage of a node that is silent in the dump
			return text
		}
		what, known = "step", append([]string{lang.AllSteps}, r.known.steps...)
	}
	if len(known) == 0 && f.Type == "text" {
		return text
	}
	if problem, cure := missing(what, text, known); problem != "" {
		r.Wrong(n, problem, cure)
	}
	return text
}
