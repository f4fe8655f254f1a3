package api

import (
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"net/http"
	"slices"

	jsonpatch "gopkg.in/evanphx/json-patch.v4"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/mergepatch"
	"k8s.io/apimachinery/pkg/util/strategicpatch"
	"k8s.io/apimachinery/pkg/util/validation/field"
	kjson "sigs.k8s.io/json"

	"statefulsim/controller/api/managed"
	"statefulsim/controller/store"
)

// The limits of a JSON patch. Source: k8s.io/apiserver pkg/endpoints/handlers/patch.go, pkg/server/config.go:JSONPatchMaxCopyBytes.
const (
	maxPatchOperations = 10000
	maxPatchCopyBytes  = 3 << 20
)

func init() { jsonpatch.AccumulatedCopySizeLimit = maxPatchCopyBytes }

func (t Target) patchTypes() []string {
	all := []string{string(types.JSONPatchType), string(types.MergePatchType), string(types.ApplyYAMLPatchType)}
	if t.Custom {
		return all
	}
	return append(all, string(types.StrategicMergePatchType))
}

func (w *writing) patch() (Answer, error) {
	kind := types.PatchType(w.req.contentType())
	if kind == types.ApplyYAMLPatchType {
		return w.apply()
	}
	if !json.Valid(w.req.Body) {
		return Answer{}, apierrors.NewBadRequest("invalid JSON patch")
	}
	live, err := w.live()
	if err != nil {
		return Answer{}, err
	}
	obj := live
	if w.Subresource == "scale" {
		asScale, err := w.Scale(live)
		if obj = asScale; asScale == nil { // a custom resource without replicas has a Scale and an error
			return Answer{}, err
		}
	}
	if obj, err = w.patched(obj, kind); err == nil {
		err = w.checkIdentity(obj)
	}
	if err != nil {
		return Answer{}, err
	}
	return w.update(live, obj)
}

// patched returns a copy of an object that the body has changed. It patches only the fields that the body names, if it can: to encode and
// decode a whole StatefulSet takes ten times as long as all the rest. The whole object decides any doubt, since errors quote it.
func (w *writing) patched(live store.Object, kind types.PatchType) (store.Object, error) {
	gvk, t := w.takes()
	if touched := touchedBy(w.req.Body, kind); t != nil && touched != nil {
		part := newOf(t).(store.Object)
		graft(part, live, touched)
		if text, strict, err := w.patchedJSON(part, kind); err == nil && len(strict) == 0 {
			if part, strict, err = unmarshalAs(text, gvk, t); err == nil && len(strict) == 0 && keepsKind(touched) {
				obj := managed.Copy(live)
				graft(obj, part, touched)
				w.setDefaults(obj)
				return obj, nil
			}
		}
	}
	text, strict, err := w.patchedJSON(live, kind)
	if err != nil {
		return nil, err
	}
	obj, more, err := w.unmarshal(text, gvk, t)
	if err == nil && kind != types.StrategicMergePatchType { // whose result always has the object's own kind
		if err = w.checkKind(text); apierrors.IsInvalid(err) {
			return nil, err
		}
	}
	if err == nil {
		err = w.validateFields(append(strict, more...))
	}
	if err != nil {
		return nil, apierrors.NewInvalid(schema.GroupKind{}, "", field.ErrorList{field.Invalid(field.NewPath("patch"), w.quoted(text, kind), err.Error())})
	}
	return obj, nil
}

func keepsKind(touched map[string]any) bool {
	return touched["kind"] == nil && touched["apiVersion"] == nil
}

// quoted returns what the error about the result of a patch shows: the result, or a strategic patch itself.
func (w *writing) quoted(result []byte, kind types.PatchType) string {
	if kind == types.StrategicMergePatchType {
		return fmt.Sprintf("%+v", touchedBy(w.req.Body, kind))
	}
	return string(result)
}

// patchedJSON returns an object after the patch, and the duplicate and unknown fields of the patch itself.
func (w *writing) patchedJSON(obj store.Object, kind types.PatchType) (text []byte, strict []error, err error) {
	defer refusePanic(&err)
	if text, err = json.Marshal(obj); err != nil {
		return nil, nil, err
	}
	if kind == types.JSONPatchType {
		return applyOperations(text, w.req.Body)
	}
	var change map[string]any
	strict, err = kjson.UnmarshalStrict(w.req.Body, &change)
	_, t := w.takes()
	if kind == types.MergePatchType && w.options.FieldValidation == metav1.FieldValidationIgnore {
		err = nil // upstream then looks only at the result
	}
	switch {
	case err != nil && kind == types.MergePatchType:
		err = apierrors.NewBadRequest("error decoding patch: " + err.Error())
	case err != nil:
		err = apierrors.NewBadRequest(err.Error())
	case kind == types.StrategicMergePatchType && t != nil:
		before := text
		if text, err = mergeStrategically(before, change, obj); err != nil {
			err = w.firstFault(before, obj)
		}
	default:
		if text, err = jsonpatch.MergePatch(text, w.req.Body); err != nil {
			err = apierrors.NewBadRequest(err.Error())
		}
	}
	return text, strict, err
}

// refusePanic turns the panic of a library on a malformed patch into an error. An API server survives those, too.
func refusePanic(err *error) {
	if why := recover(); why != nil {
		*err = apierrors.NewBadRequest(fmt.Sprintf("the patch cannot be applied: %v", why))
	}
}

func applyOperations(text, patch []byte) ([]byte, []error, error) {
	var known []jsonOperation
	strict, err := kjson.UnmarshalStrict(patch, &known)
	if err != nil {
		return nil, nil, apierrors.NewBadRequest("error decoding patch: " + err.Error())
	}
	for i := range strict {
		strict[i] = fmt.Errorf("json patch %w", strict[i])
	}
	if len(known) > maxPatchOperations {
		return nil, nil, apierrors.NewRequestEntityTooLargeError(
			fmt.Sprintf("The allowed maximum operations in a JSON patch is %d, got %d", maxPatchOperations, len(known)))
	}
	operations, err := jsonpatch.DecodePatch(patch)
	if err != nil {
		return nil, nil, apierrors.NewBadRequest(err.Error())
	}
	if text, err = operations.Apply(text); err != nil {
		return nil, nil, unprocessablePatch(err)
	}
	return text, strict, nil
}

func mergeStrategically(text []byte, change map[string]any, like runtime.Object) ([]byte, error) {
	var document map[string]any
	if err := kjson.UnmarshalCaseSensitivePreserveInts(text, &document); err != nil {
		return nil, err
	}
	merged, err := strategicpatch.StrategicMergeMapPatch(document, change, like)
	switch {
	case err == nil:
		return json.Marshal(merged)
	case errors.Is(err, mergepatch.ErrNoListOfLists), errors.Is(err, mergepatch.ErrPatchContentNotMatchRetainKeys):
		return nil, unprocessablePatch(err)
	case errors.Is(err, mergepatch.ErrBadJSONDoc), errors.Is(err, mergepatch.ErrBadPatchFormatForPrimitiveList),
		errors.Is(err, mergepatch.ErrBadPatchFormatForRetainKeys), errors.Is(err, mergepatch.ErrBadPatchFormatForSetElementOrderList),
		errors.Is(err, mergepatch.ErrUnsupportedStrategicMergePatchFormat):
		return nil, apierrors.NewBadRequest(err.Error())
	}
	return nil, err
}

// firstFault returns the error of a strategic patch that fails. The library meets its faults in the order of a map, and the error becomes part
// of the trace. So this drops fields from the patch, from the last to the first, for as long as it still fails.
func (w *writing) firstFault(text []byte, like runtime.Object) error {
	patch := touchedBy(w.req.Body, types.StrategicMergePatchType)
	try := func() (err error) {
		defer refusePanic(&err)
		_, err = mergeStrategically(text, runtime.DeepCopyJSON(patch), like)
		return err
	}
	const maxTries = 100
	tries := 0
	var shrink func(fields map[string]any)
	shrink = func(fields map[string]any) {
		for _, name := range slices.Backward(slices.Sorted(maps.Keys(fields))) {
			value := fields[name]
			if tries++; tries > maxTries {
				return
			}
			if delete(fields, name); try() == nil {
				fields[name] = value
				below, _ := value.(map[string]any)
				shrink(below)
			}
		}
	}
	shrink(patch)
	return try()
}

func unprocessablePatch(err error) error {
	return apierrors.NewGenericServerResponse(http.StatusUnprocessableEntity, "", schema.GroupResource{}, "", err.Error(), 0, false)
}
