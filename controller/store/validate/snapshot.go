package validate

import (
	"reflect"
	"strings"

	volumesnapshotv1 "github.com/kubernetes-csi/external-snapshotter/client/v8/apis/volumesnapshot/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/util/validation/field"

	"statefulsim/controller/kinds"
)

// definition is what the CustomResourceDefinition of a snapshot's kind demands, by the paths of fields.
// Source: the markers +kubebuilder:validation in kubernetes-csi/external-snapshotter client/apis.
type definition struct {
	source   []string // the two fields of which exactly one is set; neither can be changed or removed
	class    string   // may be missing, but not empty
	ref      string   // needs a name and a namespace
	kept     string   // cannot be changed or removed either
	fixed    []string // cannot be changed once set
	policies string   // "" if the kind has no deletion policy
	driver   string   // required
}

var definitions = map[kinds.Kind]definition{
	kinds.VolumeSnapshot: {source: []string{"spec.source.volumeSnapshotContentName", "spec.source.persistentVolumeClaimName"}, class: "spec.volumeSnapshotClassName"},
	kinds.VolumeSnapshotContent: {source: []string{"spec.source.volumeHandle", "spec.source.snapshotHandle"}, ref: "spec.volumeSnapshotRef",
		kept: "spec.sourceVolumeMode", policies: "spec.deletionPolicy", driver: "spec.driver"},
	kinds.VolumeSnapshotClass: {policies: "deletionPolicy", driver: "driver"},
	kinds.VolumeGroupSnapshot: {source: []string{"spec.source.selector", "spec.source.volumeGroupSnapshotContentName"}, class: "spec.volumeGroupSnapshotClassName"},
	kinds.VolumeGroupSnapshotContent: {source: []string{"spec.source.volumeHandles", "spec.source.groupSnapshotHandles"}, ref: "spec.volumeGroupSnapshotRef",
		fixed:    []string{"spec.driver", "spec.volumeGroupSnapshotClassName", "spec.volumeGroupSnapshotRef.name", "spec.volumeGroupSnapshotRef.namespace", "spec.volumeGroupSnapshotRef.uid"},
		policies: "spec.deletionPolicy", driver: "spec.driver"},
	kinds.VolumeGroupSnapshotClass: {fixed: []string{"driver", "parameters", "deletionPolicy"}, policies: "deletionPolicy", driver: "driver"},
}

// Snapshot checks an object of one of the six kinds for snapshots by itself. Other kinds have no errors.
func Snapshot(obj kinds.Object) (errs field.ErrorList) {
	d, known := definitions[kinds.Of(obj)]
	if !known {
		return nil
	}
	document := fieldsOf(obj)
	if len(d.source) > 0 && (document.at(d.source[0]) == nil) == (document.at(d.source[1]) == nil) {
		errs = append(errs, field.Invalid(pathTo(parent(d.source[0])), "object",
			"exactly one of "+last(d.source[0])+" and "+last(d.source[1])+" must be set"))
	}
	if d.class != "" && document.at(d.class) == "" {
		errs = append(errs, field.Invalid(pathTo(d.class), "string", last(d.class)+" must not be the empty string when set"))
	}
	if d.ref != "" && (document.at(d.ref+".name") == nil || document.at(d.ref+".namespace") == nil) {
		errs = append(errs, field.Invalid(pathTo(d.ref), "object", "both "+d.ref+".name and "+d.ref+".namespace must be set"))
	}
	if d.driver != "" && document.at(d.driver) == "" {
		errs = append(errs, field.Required(pathTo(d.driver), ""))
	}
	if d.policies != "" {
		policy, _ := document.at(d.policies).(string)
		errs = append(errs, OneOf(volumesnapshotv1.DeletionPolicy(policy), pathTo(d.policies),
			[]volumesnapshotv1.DeletionPolicy{volumesnapshotv1.VolumeSnapshotContentDelete, volumesnapshotv1.VolumeSnapshotContentRetain})...)
	}
	return errs
}

// SnapshotUpdate checks what cannot be changed.
func SnapshotUpdate(obj, old kinds.Object) (errs field.ErrorList) {
	d := definitions[kinds.Of(obj)]
	if len(d.source)+len(d.fixed) == 0 {
		return nil
	}
	is, was := fieldsOf(obj), fieldsOf(old)
	for _, path := range append([]string{d.kept}, d.source...) {
		switch before, after := was.at(path), is.at(path); {
		case before == nil || reflect.DeepEqual(before, after):
		case after == nil:
			errs = append(errs, field.Invalid(pathTo(parent(path)), "object", last(path)+" is required once set"))
		default:
			errs = append(errs, field.Invalid(pathTo(path), "string", last(path)+" is immutable"))
		}
	}
	for _, path := range d.fixed {
		if before := was.at(path); before != nil && !reflect.DeepEqual(before, is.at(path)) {
			errs = append(errs, field.Invalid(pathTo(path), "string", last(path)+" is immutable once set"))
		}
	}
	return errs
}

// fields are an object as the API server reads it.
type fields map[string]any

func fieldsOf(obj kinds.Object) fields {
	document, err := runtime.DefaultUnstructuredConverter.ToUnstructured(obj)
	if err != nil {
		panic(err) // all registered types can be converted
	}
	return document
}

// at returns the value at a path, or nil if it is missing.
func (f fields) at(path string) any {
	value, _, _ := unstructured.NestedFieldNoCopy(f, strings.Split(path, ".")...)
	return value
}

func parent(path string) string { return path[:max(0, strings.LastIndexByte(path, '.'))] }
func last(path string) string   { return path[strings.LastIndexByte(path, '.')+1:] }

func pathTo(path string) *field.Path {
	if path == "" {
		return nil
	}
	names := strings.Split(path, ".")
	return field.NewPath(names[0], names[1:]...)
}
