package kubectl

import (
	"cmp"
	"errors"
	"maps"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/json"
	"k8s.io/apimachinery/pkg/util/jsonmergepatch"
	"k8s.io/apimachinery/pkg/util/strategicpatch"

	"statefulsim/controller/kinds"
	"statefulsim/controller/kubectl/cmdline"
	"statefulsim/controller/store"
)

// applyFiles sends the objects in files to the API server: it creates new ones, and changes others to what the file says. It
// continues after an error.
// Source: k8s.io/kubectl pkg/cmd/apply/apply.go:Run, pkg/cmd/create/create.go:RunCreate, pkg/cmd/replace/replace.go:Run.
func applyFiles(api *store.Client, t Terminal, c cmdline.Apply) error {
	var all []error
	for _, file := range c.Files {
		for _, m := range t.Files(file) {
			m.Object = copyOf(m.Object)
			if c.Namespace != "" && m.Object.GetNamespace() != "" {
				m.Object.SetNamespace(c.Namespace)
			}
			all = append(all, bring(api, t, c.Verb, m, file))
		}
	}
	return errors.Join(all...)
}

func bring(api *store.Client, t Terminal, verb string, m Manifest, file string) error {
	obj := m.Object
	live, exists := api.View().Object(store.KeyOf(obj))
	switch {
	case verb == "apply" && exists:
		return reapply(api, t, live, m, file)
	case verb == "replace":
		obj.SetResourceVersion("")
		replaced, err := strictly(api, api.Update, obj)
		if err == nil {
			t.done(replaced, "replaced")
		}
		return cmp.Or(unmapped(obj, file, err), whileDoing("replacing", file, err))
	case verb == "apply":
		Applied(m)
	}
	created, err := strictly(api, api.Create, obj)
	if err == nil {
		t.done(created, "created")
	}
	return cmp.Or(unmapped(obj, file, err), whileDoing("creating", file, err))
}

// reapply changes an object to match its manifest. Fields that somebody else set and the manifest never had are kept.
// Source: k8s.io/kubectl pkg/cmd/apply/apply.go:applyOneObject, pkg/cmd/apply/patcher.go:patchSimple.
func reapply(api *store.Client, t Terminal, live store.Object, m Manifest, file string) error {
	if _, applied := live.GetAnnotations()[corev1.LastAppliedConfigAnnotation]; !applied {
		t.Print("Warning: resource " + resourcePath(live) + " is missing the " + corev1.LastAppliedConfigAnnotation + " annotation which is " +
			"required by kubectl apply. kubectl apply should only be used on resources created declaratively by either kubectl create " +
			"--save-config or kubectl apply. The missing annotation will be patched automatically.")
	}
	patch, err := difference(live, m)
	if err != nil {
		return err
	}
	done := "unchanged"
	if string(patch) != "{}" { // it can repeat what the API server has, such as a value that is omitted when it is 0
		if err = patchStrictly(api, live, mergeType(live), patch); err != nil {
			return whileDoing("patching", file, err)
		}
		done = "configured"
	}
	if live.GetDeletionTimestamp() != nil {
		t.Print("Warning: Detected changes to resource " + live.GetName() + " which is currently being deleted.")
	}
	t.done(live, done)
	return nil
}

// Reapplied returns a live object after its manifest was applied.
func Reapplied(live store.Object, m Manifest) (store.Object, error) {
	patch, err := difference(live, m)
	if err != nil {
		return nil, err
	}
	return store.Patched(live, mergeType(live), patch)
}

// mergeType returns the type of the patches that apply sends. A strategic merge needs a Go type, which custom
// resources and kinds that are not simulated lack.
func mergeType(obj store.Object) types.PatchType {
	_, untyped := obj.(*kinds.Other)
	if kind := store.KindOf(obj); untyped || kind.Custom() || kind == kinds.Definitions {
		return types.MergePatchType
	}
	return types.StrategicMergePatchType
}

// difference returns the patch that makes a live object match its manifest. The patch removes what the manifest had when it was
// last applied and no longer has.
// Source: k8s.io/kubectl pkg/cmd/apply/patcher.go:buildStrategicMergeFromBuiltins.
func difference(live store.Object, m Manifest) ([]byte, error) {
	Applied(m)
	fields, err := m.fields()
	if err != nil {
		return nil, err
	}
	wanted, err := json.Marshal(fields)
	if err != nil {
		return nil, err
	}
	document, err := store.Document(live)
	if err != nil {
		return nil, err
	}
	current, err := json.Marshal(document)
	if err != nil {
		return nil, err
	}
	last := []byte(live.GetAnnotations()[corev1.LastAppliedConfigAnnotation])
	if mergeType(live) == types.MergePatchType {
		return jsonmergepatch.CreateThreeWayJSONMergePatch(last, wanted, current)
	}
	meta, err := strategicpatch.NewPatchMetaFromStruct(live)
	if err != nil {
		return nil, err
	}
	return strategicpatch.CreateThreeWayMergePatch(last, wanted, current, meta, true)
}

// Applied records a new object's manifest in its annotations, as `kubectl apply` does, so that a later apply knows what to
// remove.
// Source: k8s.io/kubectl pkg/util/apply.go:CreateApplyAnnotation.
func Applied(m Manifest) {
	annotations := maps.Clone(m.Object.GetAnnotations())
	if annotations == nil {
		annotations = map[string]string{}
	}
	delete(annotations, corev1.LastAppliedConfigAnnotation)
	m.Object.SetAnnotations(annotations)
	tree, err := m.fields()
	if err != nil {
		return // an object decoded from a manifest can be encoded
	}
	text, _ := json.Marshal(tree)
	annotations[corev1.LastAppliedConfigAnnotation] = string(text) + "\n"
	m.Object.SetAnnotations(annotations)
}

// fields returns the content of the manifest, with the object's present annotations.
func (m Manifest) fields() (fields map[string]any, err error) {
	if m.Text == nil {
		fields, err = written(m.Object)
	} else {
		err = json.Unmarshal(m.Text, &fields)
	}
	if err != nil {
		return nil, err
	}
	meta, annotations := fields["metadata"].(map[string]any), map[string]any{}
	for key, value := range m.Object.GetAnnotations() {
		annotations[key] = value
	}
	meta["annotations"] = annotations
	if namespace := m.Object.GetNamespace(); namespace != "" {
		meta["namespace"] = namespace
	}
	return fields, nil
}

// written returns an object as a manifest: without its status, and without fields that Go writes although they are empty.
func written(obj store.Object) (map[string]any, error) {
	fields, err := store.Document(obj)
	delete(fields, "status")
	dropNulls(fields)
	return fields, err
}

func dropNulls(tree any) {
	switch tree := tree.(type) {
	case map[string]any:
		maps.DeleteFunc(tree, func(_ string, value any) bool { return value == nil })
		for _, value := range tree {
			dropNulls(value)
		}
	case []any:
		for _, item := range tree {
			dropNulls(item)
		}
	}
}
