package kubectl

import (
	"errors"
	"fmt"
	"net/http"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/api/validation"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/validation/field"

	"statefulsim/controller/kubectl/cmdline"
	"statefulsim/controller/store"
)

// ApplyResource applies a custom resource like kubectl apply, but prints nothing.
func ApplyResource(api *store.Client, m Manifest) error {
	verb, trial := "apply", Manifest{copyOf(m.Object), m.Text}
	if Applied(trial); validation.ValidateAnnotationsSize(trial.Object.GetAnnotations()) != nil {
		verb = "create" // as a server-side apply, which needs no annotation
	}
	return bring(api, Terminal{Print: func(string, ...any) {}}, verb, Manifest{copyOf(m.Object), m.Text}, "")
}

// unknownFields returns the API server's words for each field that the schema of a custom resource does not have.
func unknownFields(api *store.Client, obj store.Object) (all []string) {
	for _, path := range api.UnknownFields(obj) {
		all = append(all, fmt.Sprintf("unknown field %q", path))
	}
	return all
}

// strictError returns the error of kubectl's strict validation, or nil.
// Source: k8s.io/apimachinery pkg/runtime/error.go:strictDecodingError.
func strictError(api *store.Client, obj store.Object) error {
	if all := unknownFields(api, obj); all != nil {
		return errors.New("strict decoding error: " + strings.Join(all, ", "))
	}
	return nil
}

// strictly sends an object unless it has unknown fields.
func strictly(api *store.Client, send func(store.Object) (store.Object, error), obj store.Object) (store.Object, error) {
	if err := strictError(api, obj); err != nil {
		return nil, store.Undecodable(obj, err)
	}
	return send(obj)
}

// patchStrictly sends a patch of kubectl apply unless it adds unknown fields. The API server's error quotes the patched object, which is long.
// Source: k8s.io/apiserver pkg/endpoints/handlers/patch.go:applyPatchToCurrentObject.
func patchStrictly(api *store.Client, live store.Object, kind types.PatchType, patch []byte) error {
	patched, err := store.Patched(live, kind, patch)
	if err != nil {
		return err
	}
	if err := strictError(api, patched); err != nil {
		return apierrors.NewInvalid(schema.GroupKind{}, "", field.ErrorList{field.Invalid(field.NewPath("patch"), field.OmitValueType{}, err.Error())})
	}
	_, err = api.Update(patched)
	return err
}

// patchLeniently sends a patch of kubectl patch. That is not strict: the API server prunes unknown fields, and warns of them.
func patchLeniently(api *store.Client, t Terminal, live store.Object, c cmdline.Patch) (store.Object, error) {
	patched, err := store.Patched(live, patchTypes[c.Type], c.Document)
	if err != nil {
		return nil, err
	}
	for _, warning := range unknownFields(api, patched) {
		t.Print("Warning: " + warning)
	}
	if c.Status {
		return api.UpdateStatus(patched)
	}
	return api.Update(patched)
}

// unmapped returns kubectl's error for an object in a file whose kind is not served, or nil if err is another one.
// Source: k8s.io/cli-runtime pkg/resource/mapper.go:infoForData.
func unmapped(obj store.Object, file string, err error) error {
	if !meta.IsNoMatchError(err) {
		return nil
	}
	return fmt.Errorf("resource mapping not found for name: %q namespace: %q from %q: %w\nensure CRDs are installed first", obj.GetName(), obj.GetNamespace(), file, err)
}

// scaleResource scales a custom resource by its scale subresource, which writes the field that the definition names.
// Source: k8s.io/apiextensions-apiserver pkg/registry/customresource/etcd.go:ScaleREST.
func scaleResource(api *store.Client, obj store.Object, c cmdline.Scale) error {
	d, _ := api.View().Definition(store.KindOf(obj))
	version, _ := d.Version(obj.GetObjectKind().GroupVersionKind().Version)
	next, is := copyOf(obj).(*unstructured.Unstructured)
	if !is || version.Scale.Spec == "" {
		return apierrors.NewGenericServerResponse(http.StatusNotFound, "patch", schema.GroupResource{}, "", "", 0, true)
	}
	path := store.FieldsOf(version.Scale.Spec)
	switch have, found, _ := unstructured.NestedInt64(next.Object, path...); {
	case c.Current >= 0 && !found:
		return apierrors.NewInternalError(fmt.Errorf("the spec replicas field %q does not exist", version.Scale.Spec))
	case c.Current >= 0 && c.Current != have:
		return otherReplicas(c.Current, have)
	}
	if err := unstructured.SetNestedField(next.Object, int64(c.Replicas), path...); err != nil {
		return err
	}
	_, err := api.Update(next)
	return err
}

// printDescriptions describes the objects, with two blank lines between them. It returns their number.
// Source: k8s.io/kubectl pkg/cmd/describe/describe.go:Run.
func printDescriptions(api *store.Client, t Terminal, found []batch) (n int) {
	for _, b := range found {
		for _, obj := range b.objects {
			lines := Describe(api.View(), shownObject(t, obj), t.Events(obj), api.Now)
			if n++; n > 1 {
				lines = append([]string{"", ""}, lines...)
			}
			for _, line := range lines {
				t.Print(line)
			}
		}
	}
	return n
}
