package lang

import (
	"reflect"
	"slices"
	"strings"
	"time"
)

// ActionKind describes the actions of one type.
type ActionKind struct {
	Key       string // of a step
	Lasts     bool   // its effect lasts until the step's time is over, or until a heal
	ChaosMesh string // the Chaos Mesh kind and actions that it is exported as; "" if there is no equivalent
	Models    string // what it does, in full sentences
	Not       string // what it leaves out, in full sentences
	Example   string // a value of the key
	Fields    []Field

	Type  reflect.Type
	check func(Action) (problem, cure string) // checks the fields together; may be nil
}

// Field is a field of an action.
type Field struct {
	Key, Doc string
	Type     string   // "pods", "machines", "places", "container", "set", "statefulset", "step", "component", "client", "cluster", "claim", "duration", "probability", "bytes", "number", "boolean" or "text"
	OneOf    []string // the words that a text may be; if empty, any text
	Required bool
	Default  string // the default value; "" if there is none

	Index int // of the struct field
}

// Actions describes all actions except kubectl and request, which have their own grammars.
func Actions() []ActionKind { return actionKinds }

// SnapshotController is the component that makes and binds the contents of snapshots. It does nothing in a cluster without snapshots.
const SnapshotController = "snapshot-controller"

// Components returns the control plane components that stop, slow and stale can name.
func Components() []string {
	return []string{"kube-apiserver", "kube-controller-manager", "kube-scheduler", "csi-driver", "coredns", SnapshotController}
}

// fieldsOf reads the tags of an action's type.
func fieldsOf(t reflect.Type) (fields []Field) {
	for i := range t.NumField() {
		tag := t.Field(i).Tag
		f := Field{Key: tag.Get("key"), Doc: tag.Get("doc"), Type: tag.Get("is"), OneOf: strings.Fields(tag.Get("one")), Index: i}
		byDefault, optional := tag.Lookup("default")
		f.Required = !optional
		if byDefault != "-" {
			f.Default = byDefault
		}
		if f.Type == "" {
			f.Type = typeNames[t.Field(i).Type]
		}
		fields = append(fields, f)
	}
	return fields
}

// typeNames gives the type of a field whose tag has none.
var typeNames = map[reflect.Type]string{
	reflect.TypeFor[time.Duration](): "duration", reflect.TypeFor[float64](): "probability", reflect.TypeFor[bool](): "boolean",
	reflect.TypeFor[string](): "text",
}

// HasShortForm reports whether an action can be written as a text: its first field is required, and no other is. An action with two sides
// always names both.
func (k *ActionKind) HasShortForm() bool {
	return k.Fields[0].Required && k.Fields[0].Type != "places" && !slices.ContainsFunc(k.Fields[1:], func(f Field) bool { return f.Required })
}

// Validate checks the fields of an action together, once each is valid by itself. problem is "" if they are valid.
func (k *ActionKind) Validate(a Action) (problem, cure string) {
	if k.check == nil {
		return "", ""
	}
	return k.check(a)
}

// KindOf returns the kind of an action, or nil for a kubectl command and a request.
func KindOf(a Action) *ActionKind {
	t := reflect.TypeOf(a)
	for i := range actionKinds {
		if actionKinds[i].Type == t {
			return &actionKinds[i]
		}
	}
	return nil
}
