package kubectl

import (
	"fmt"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/types"

	"statefulsim/controller/kubectl/cmdline"
	"statefulsim/controller/store"
)

// patchTypes maps kubectl's names for patch types to those of the API.
var patchTypes = map[string]types.PatchType{
	"strategic": types.StrategicMergePatchType, "merge": types.MergePatchType, "json": types.JSONPatchType,
}

// patch changes objects by a patch, which the API server applies.
// Source: k8s.io/kubectl pkg/cmd/patch/patch.go:RunPatch.
func patch(api *store.Client, t Terminal, c cmdline.Patch) error {
	return each(api, t, c.Objects, func(obj store.Object) error {
		var updated store.Object
		var err error
		if c.Resize {
			updated, err = api.Resize(store.KeyOf(obj), patchTypes[c.Type], c.Document)
		} else {
			updated, err = patchLeniently(api, t, obj, c)
		}
		switch {
		case apierrors.IsUnsupportedMediaType(err):
			return fmt.Errorf("%s is not supported by %s: %w", patchTypes[c.Type], versionOf(obj), err)
		case err != nil:
			return err
		case updated == obj:
			t.done(obj, "patched (no change)")
		default:
			t.done(obj, "patched")
		}
		return nil
	})
}

// versionOf returns the full name of an object's kind: "apps/v1, Kind=StatefulSet".
func versionOf(obj store.Object) string {
	if named := obj.GetObjectKind().GroupVersionKind(); !named.Empty() {
		return named.String()
	}
	return store.KindOf(obj).GroupVersionKind().String()
}
