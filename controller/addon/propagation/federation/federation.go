// Package federation computes which objects KubeFed and Karmada put into which cluster. Its functions are pure. The scenario reader uses them
// to know the sets of each cluster, and the hub of a run uses them whenever one of its objects changes.
package federation

import (
	"encoding/json"
	"errors"
	"reflect"
	"slices"
	"strings"

	jsonpatch "gopkg.in/evanphx/json-patch.v4"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"statefulsim/controller/kinds"
)

// Object is an API object of any kind. No function changes one that it is given.
type Object = unstructured.Unstructured

// What a scenario says about a hub.
type (
	Tool    = kinds.HubTool
	Cluster = kinds.MemberCluster
)

// The tools.
const (
	KubeFed = kinds.KubeFed
	Karmada = kinds.Karmada
)

// ToolOf returns the tool that acts on objects of a kind, or "".
func ToolOf(apiVersion, kind string) Tool {
	switch group, _, _ := strings.Cut(apiVersion, "/"); {
	case group == kinds.KubeFedGroup && Target(kind) != "":
		return KubeFed
	case group == kinds.KarmadaGroup && slices.Contains(Policies, kind):
		return Karmada
	}
	return ""
}

// SpecOf returns the type of the spec of a kind that a tool acts on.
func SpecOf(kind string) reflect.Type {
	switch {
	case strings.HasSuffix(kind, propagationPolicy):
		return reflect.TypeFor[propagation]()
	case strings.HasSuffix(kind, overridePolicy):
		return reflect.TypeFor[override]()
	}
	return reflect.TypeFor[federated]()
}

// Hub is the API server at which people describe what the clusters get.
type Hub struct {
	Objects  []*Object
	Clusters []Cluster
	Before   []Plan // the previous result of Plans, if there is one
}

// Plan says what becomes of one object of the hub.
type Plan struct {
	By     Tool
	Source *Object // a Federated object, or one that a policy selects
	Policy *Object // Karmada's PropagationPolicy, or nil
	Copies []Copy  // in the order of the hub's clusters
	Err    *Error  // why the plan cannot be made; the clusters then keep what they have

	Divided       bool // the replicas of the copies add up to those of the source
	Adopts        bool // an object that a cluster already has is taken over
	Orphans       bool // the copies stay when the source is deleted
	KeepsReplicas bool // a copy keeps the replicas that it has in its cluster

	inFederatedNamespace bool
}

// Copy is an object as one cluster gets it.
type Copy struct {
	Cluster string
	Object  *Object // before the overrides if they fail
	Err     *Error  // why the overrides fail; the cluster then keeps what it has
	Held    bool    // a policy suspends its dispatch
}

// Error is a mistake in an object of the hub.
type Error struct {
	In               *Object
	Path, What, Cure string // the path is like "spec.overrides[0].clusterName"
}

func (e *Error) Error() string { return e.Path + ": " + e.What }

// Plans returns a plan for each object of the hub that a tool acts on, in the order of the objects.
func (h Hub) Plans() (all []Plan) {
	policies := h.policies()
	for _, o := range h.Objects {
		switch ToolOf(o.GetAPIVersion(), o.GetKind()) {
		case KubeFed:
			all = append(all, h.federate(o))
		case "":
			if p, selected := h.propagate(o, policies); selected {
				all = append(all, p)
			}
		}
	}
	return h.withDependencies(all, policies)
}

// Same reports whether two objects have the same kind, namespace and name.
func Same(a, b *Object) bool {
	return a.GetName() == b.GetName() && a.GetKind() == b.GetKind() && a.GetNamespace() == b.GetNamespace()
}

// before returns the previous plan for an object, or an empty one.
func (h Hub) before(o *Object) Plan {
	if at := slices.IndexFunc(h.Before, func(p Plan) bool { return Same(p.Source, o) && p.Source.GetUID() == o.GetUID() }); at >= 0 {
		return h.Before[at]
	}
	return Plan{}
}

// find returns an object of the hub, or nil.
func (h Hub) find(kind, namespace, name string) *Object {
	for _, o := range h.Objects {
		if o.GetName() == name && o.GetKind() == kind && o.GetNamespace() == namespace {
			return o
		}
	}
	return nil
}

// readSpec decodes the spec of an object.
func readSpec(o *Object, into any) *Error {
	text, err := json.Marshal(o.Object["spec"])
	if err == nil {
		err = json.Unmarshal(text, into)
	}
	if wrong, is := errors.AsType[*json.UnmarshalTypeError](err); is {
		return &Error{In: o, Path: strings.TrimSuffix("spec."+wrong.Field, "."), What: "this field cannot be of type " + wrong.Value}
	} else if err != nil {
		return &Error{In: o, Path: "spec", What: err.Error()}
	}
	return nil
}

// patched returns an object after one operation of a JSON patch. Both tools use this library.
func patched(o *Object, op, path string, value any) (*Object, error) {
	if !slices.Contains([]string{"add", "remove", "replace"}, op) {
		return nil, errors.New("the operation is not add, remove or replace")
	}
	if !strings.HasPrefix(path, "/") {
		return nil, errors.New("the path does not begin with /")
	}
	text, err := json.Marshal([]map[string]any{{"op": op, "path": path, "value": value}})
	if err != nil {
		return nil, err
	}
	patch, err := jsonpatch.DecodePatch(text)
	if err == nil {
		text, err = json.Marshal(o.Object)
	}
	if err == nil {
		text, err = patch.Apply(text)
	}
	if err != nil {
		return nil, err
	}
	after := &Object{}
	if after.UnmarshalJSON(text) != nil || !Same(after, o) || after.GetAPIVersion() != o.GetAPIVersion() {
		return nil, errors.New("it changes the kind, the namespace or the name")
	}
	return after, nil
}

// label sets a label of a copy.
func label(o *Object, key, value string) {
	labels := o.GetLabels()
	if labels == nil {
		labels = map[string]string{}
	}
	labels[key] = value
	o.SetLabels(labels)
}

// Replicas returns the replicas of a workload, and false for an object of another kind.
func Replicas(o *Object) (int64, bool) {
	if !slices.Contains([]string{"StatefulSet", "Deployment", "ReplicaSet"}, o.GetKind()) {
		return 0, false
	}
	if n, found, _ := unstructured.NestedInt64(o.Object, "spec", "replicas"); found {
		return n, true
	}
	return 1, true
}
