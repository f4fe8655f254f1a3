package against

import (
	"encoding/json"
	"fmt"
	"reflect"
	"slices"

	appsv1 "k8s.io/api/apps/v1"

	"statefulsim/controller/identity"
	"statefulsim/controller/store"
	"statefulsim/scenarios"
	"statefulsim/sim/check"
	"statefulsim/sim/check/internal/reach"
	"statefulsim/sim/trace"
	"statefulsim/sim/view/inventory"
)

// version is the manifests before the change, or after it.
type version struct {
	*check.Reading
	files   *scenarios.Given
	objects []*object

	inventory inventory.List
	outside   []*object // the workloads that hold data and are no StatefulSets
}

// object is one of a version.
type object struct {
	scenarios.Manifest
	kind, name string         // the name has the namespace
	tree       map[string]any // as the file has it
	simulated  bool
}

func (o *object) String() string { return o.kind + " " + o.name }

// same tells whether two objects are one in the cluster. Kinds of different groups may have one name.
func (o *object) same(other *object) bool {
	return o.kind == other.kind && o.name == other.name && o.simulated == other.simulated
}

func read(files *scenarios.Given, o check.Options) (*version, error) {
	reading, err := check.Read(files, o)
	if err != nil {
		return nil, err
	}
	v := &version{Reading: reading, files: files, inventory: reading.Inventory()}
	outside := v.inventory.With(inventory.DataOutsideSet)
	simulated, others := reading.Objects()
	for i, m := range slices.Concat(simulated, others) {
		is := &object{Manifest: m, kind: m.Object.GetObjectKind().GroupVersionKind().Kind, name: trace.Name(m.Object.GetNamespace(), m.Object.GetName()), simulated: i < len(simulated)}
		if err := json.Unmarshal(is.text(), &is.tree); err != nil {
			return nil, fmt.Errorf("%v: %s cannot be compared: %w", m.Pos, is, err)
		}
		v.objects = append(slices.DeleteFunc(v.objects, is.same), is)
		if m.Source() != nil && outside.Has(inventory.ObjectOf(m.Source())) {
			v.outside = append(v.outside, is)
		}
	}
	return v, nil
}

// find returns the version's object of the same kind and name, or nil.
func (v *version) find(o *object) *object {
	if at := slices.IndexFunc(v.objects, o.same); at >= 0 {
		return v.objects[at]
	}
	return nil
}

// equals tells whether two versions have the same objects with the same fields, so that not even the rules can tell them apart.
func (v *version) equals(other *version) bool {
	return len(v.objects) == len(other.objects) && !slices.ContainsFunc(v.objects, func(o *object) bool {
		twin := other.find(o)
		return twin == nil || !reflect.DeepEqual(o.tree, twin.tree) || o.RemovedVersion() != twin.RemovedVersion()
	})
}

// set returns the StatefulSet with a name, or nil.
func (v *version) set(name string) *object {
	return v.find(&object{kind: statefulSet, name: name, simulated: true})
}

// pods returns how many a set has; 0 if there is no such set.
func (v *version) pods(name string) int {
	if set := v.set(name); set != nil {
		return identity.Replicas(set.Object.(*appsv1.StatefulSet))
	}
	return 0
}

const statefulSet = "StatefulSet"

// sets returns the names of all StatefulSets.
func (v *version) sets() (names []string) {
	for _, o := range v.objects {
		if o.kind == statefulSet && o.simulated {
			names = append(names, o.name)
		}
	}
	return names
}

// runs tells whether one of some sets has pods.
func (v *version) runs(sets []string) bool {
	return slices.ContainsFunc(v.Groups(), func(group []string) bool { return overlap(group, sets) })
}

func overlap(a, b []string) bool {
	return slices.ContainsFunc(a, func(name string) bool { return slices.Contains(b, name) })
}

// withRunning returns the version with the former objects in the place of those that kubectl apply refuses: they stay in the cluster.
func (v *version) withRunning(before *version, o check.Options) (*version, error) {
	refused, _ := v.Refused()
	var kept []any
	for _, r := range refused {
		was := before.find(&object{kind: r.Kind, name: trace.Name(r.Namespace, r.Name), simulated: true})
		if was != nil && v.find(was) == nil {
			kept = append(kept, was.tree)
		}
	}
	if kept == nil {
		return v, nil
	}
	return read(v.files.With(fileOf("before", kept)), o)
}

// fileOf writes objects into a file that exists only in memory.
func fileOf(name string, trees []any) scenarios.GivenFile {
	return scenarios.GivenFile{Name: "(" + name + ")", Piped: true, Data: encode(map[string]any{"apiVersion": "v1", "kind": "List", "items": trees})}
}

// stored returns a state of the object as the API server keeps it, with all defaults; nil if it has no such form.
func (o *object) stored(tree any) store.Object {
	into := reflect.New(reflect.TypeOf(o.Object).Elem()).Interface().(store.Object)
	if !o.simulated || json.Unmarshal(encode(tree), into) != nil {
		return nil
	}
	into.SetNamespace(o.Object.GetNamespace())
	into.SetResourceVersion("1") // an update needs one
	store.New().Gates.Default(into)
	return into
}

// reach knows which of the version's objects bear on a set.
func (v *version) reach() *reach.Reach {
	var simulated []scenarios.Manifest
	for _, o := range v.objects {
		if o.simulated {
			simulated = append(simulated, o.Manifest)
		}
	}
	return reach.Of(simulated)
}

// unused tells whether an object is a ConfigMap or a Secret that no simulated object names.
func (v *version) unused(o *object) bool {
	return (o.kind == "ConfigMap" || o.kind == "Secret") &&
		slices.ContainsFunc(v.reach().Unused(), func(m scenarios.Manifest) bool { return m.Object == o.Object })
}

// touches tells whether an edit can change the drills of sets to which its object has a tie.
func (v *version) touches(e *edit, t reach.Tie) bool {
	o := e.object()
	plain := slices.Contains([]string{statefulSet, "Deployment", "DaemonSet", "ConfigMap", "Secret", "ServiceAccount", "PodDisruptionBudget"}, o.kind)
	described := e.below("metadata", "labels") && (plain || o.kind == "Service") || e.below("metadata", "annotations") && plain
	switch {
	case described && !slices.ContainsFunc(v.objects, func(o *object) bool { return o.simulated && o.kind == "Schedule" }): // Velero selects by these
		return false
	case t == reach.Neighbour:
		return !e.in("image", "imagePullPolicy", "env", "envFrom", "command", "args", "annotations", "securityContext", "volumeMounts")
	}
	return t == reach.Needed
}
