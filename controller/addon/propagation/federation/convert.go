package federation

import (
	"encoding/json"
	"strings"

	kjson "k8s.io/apimachinery/pkg/util/json"

	"statefulsim/controller/kinds"
)

// From converts a typed object. It panics if the object has no JSON form, which every API object has.
func From(typed kinds.Object) *Object {
	o := &Object{}
	text, err := json.Marshal(typed)
	if err == nil {
		err = kjson.Unmarshal(text, &o.Object) // it keeps whole numbers whole
	}
	if err != nil {
		panic(err)
	}
	if kind := kinds.Of(typed); kind.Registered() {
		o.SetGroupVersionKind(kind.GroupVersionKind())
	}
	return o
}

// Typed returns a copy of an object as a client sends it: in its Go type if it has one. It fails if a field has the wrong type.
func Typed(o *Object) (kinds.Object, error) {
	kind := kinds.Of(o)
	if kinds.BuiltIn().Has(kind) {
		return o.DeepCopy(), nil
	}
	typed := kind.New()
	text, err := json.Marshal(o.Object)
	if err == nil {
		err = json.Unmarshal(text, typed)
	}
	return typed, err
}

// Name returns an object with the kind, the namespace and the name that the copies have.
func (p *Plan) Name() *Object {
	if p.By != KubeFed {
		return p.Source
	}
	o := &Object{}
	o.SetAPIVersion(Target(p.Source.GetKind()))
	o.SetKind(strings.TrimPrefix(p.Source.GetKind(), federatedPrefix))
	o.SetName(p.Source.GetName())
	if kinds.Of(o).Namespaced() {
		o.SetNamespace(p.Source.GetNamespace())
	}
	return o
}
