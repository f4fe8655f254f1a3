package api

import (
	"cmp"
	"fmt"
	"net/http"
	"slices"
	"strconv"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	metavalidation "k8s.io/apimachinery/pkg/apis/meta/v1/validation"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	kjson "sigs.k8s.io/json"

	"statefulsim/controller/store"
)

func (w *writing) delete() (Answer, error) {
	asked, err := w.deleteOptions()
	if err != nil {
		return Answer{}, err
	}
	if w.is("Job") && asked.PropagationPolicy == nil && orphans(asked) == nil { // pkg/registry/batch/job/storage/storage.go:Delete
		w.warn("child pods are preserved by default when jobs are deleted; " +
			"set propagationPolicy=Background to remove them or set propagationPolicy=Orphan to suppress this warning")
	}
	before, _ := w.client.View().Object(w.Key())
	last, gone, err := w.remove(w.Key(), asked)
	switch {
	case err != nil:
		return Answer{}, err
	case gone && !w.returnsDeleted():
		details := &metav1.StatusDetails{Name: w.Name, Group: w.GVK.Group, Kind: w.Plural, UID: last.GetUID()}
		return succeeded(http.StatusOK, metav1.Status{Details: details}), nil
	}
	obj := w.Present(last)
	if w.dryRun() {
		obj.SetResourceVersion(before.GetResourceVersion())
	} else if gone {
		obj.SetResourceVersion(strconv.FormatInt(w.client.Revision(), 10))
	}
	if orphan := orphans(asked); !gone && orphan != nil && !*orphan {
		return Answer{Code: http.StatusAccepted, Object: obj}, nil
	}
	return Answer{Code: http.StatusOK, Object: obj}, nil
}

// deleteCollection deletes the selected objects, and returns them as they were before.
func (w *writing) deleteCollection() (Answer, error) {
	selection, err := w.Selection()
	if err != nil {
		return Answer{}, err
	}
	asked, err := w.deleteOptions()
	if err != nil {
		return Answer{}, err
	}
	list := &List{Items: slices.Collect(selection.Objects(w.client.View()))}
	list.ResourceVersion = strconv.FormatInt(w.client.Revision(), 10)
	for _, obj := range list.Items {
		if _, _, err := w.remove(store.KeyOf(obj), asked); err != nil && !apierrors.IsNotFound(err) {
			return Answer{}, err
		}
	}
	return Answer{Code: http.StatusOK, Object: list}, nil
}

func (w *writing) remove(key store.Key, asked *metav1.DeleteOptions) (last store.Object, gone bool, err error) {
	options, err := w.deletion(key, asked)
	if err != nil {
		return nil, false, err
	}
	return w.writer().Remove(key, options)
}

// deleteOptions returns the options in the body or, without one, in the query.
func (w *writing) deleteOptions() (*metav1.DeleteOptions, error) {
	asked := &metav1.DeleteOptions{}
	var err error
	if len(w.req.Body) == 0 {
		err = metav1.Convert_url_Values_To_v1_DeleteOptions(&w.Query, asked, nil)
	} else {
		var text []byte
		if text, _, err = w.bodyAsJSON(w.Custom && w.req.contentType() != runtime.ContentTypeProtobuf); err == nil { // the options are a built-in kind
			err = kjson.UnmarshalCaseSensitivePreserveInts(text, asked)
		}
	}
	switch {
	case apierrors.IsUnsupportedMediaType(err):
		return nil, err
	case err != nil:
		return nil, apierrors.NewBadRequest(err.Error())
	case asked.Kind != "" && asked.Kind != "DeleteOptions":
		return nil, apierrors.NewBadRequest("decoded object cannot be converted to DeleteOptions")
	}
	w.options.DryRun = asked.DryRun
	return asked, invalidOptions("DeleteOptions", metavalidation.ValidateDeleteOptions(asked))
}

// deletion returns the store's options for the deletion of an object, if their preconditions hold.
// Source: k8s.io/apiserver pkg/registry/rest/delete.go:BeforeDelete.
func (w *writing) deletion(key store.Key, asked *metav1.DeleteOptions) (store.DeleteOptions, error) {
	options := store.DeleteOptions{GracePeriodSeconds: asked.GracePeriodSeconds}
	obj, exists := w.client.View().Object(key)
	if !exists {
		return options, apierrors.NewNotFound(w.GroupResource(), key.Name)
	}
	switch orphan := orphans(asked); {
	case w.is("Event"): // the garbage collector ignores them, so it would never remove its finalizer
	case asked.PropagationPolicy != nil:
		options.Propagation = string(*asked.PropagationPolicy)
	case orphan != nil && !*orphan:
		options.Propagation = string(metav1.DeletePropagationBackground)
	case orphan != nil, w.is("Job", "ReplicationController") && obj.GetDeletionTimestamp() == nil: // by their DefaultGarbageCollectionPolicy
		options.Propagation = string(metav1.DeletePropagationOrphan)
	}
	return options, w.checkPreconditions(obj, cmp.Or(asked.Preconditions, &metav1.Preconditions{}))
}

func (w *writing) checkPreconditions(obj store.Object, asked *metav1.Preconditions) (err error) {
	if w.is("Namespace") {
		return w.checkNamespacePreconditions(obj, asked)
	}
	if uid := asked.UID; uid != nil && *uid != obj.GetUID() {
		err = fmt.Errorf("the UID in the precondition (%s) does not match the UID in record (%s). The object might have been deleted and then recreated",
			*uid, obj.GetUID())
	} else if version := asked.ResourceVersion; version != nil && *version != obj.GetResourceVersion() {
		err = fmt.Errorf("the ResourceVersion in the precondition (%s) does not match the ResourceVersion in record (%s). The object might have been modified",
			*version, obj.GetResourceVersion())
	} else {
		return nil
	}
	return apierrors.NewConflict(schema.GroupResource{Group: w.GVK.Group, Resource: w.GVK.Kind}, obj.GetName(), err)
}

// Source: pkg/registry/core/namespace/storage/storage.go:Delete.
func (w *writing) checkNamespacePreconditions(obj store.Object, asked *metav1.Preconditions) error {
	failed := func(what string, asked, has any) error {
		return apierrors.NewConflict(w.GroupResource(), obj.GetName(),
			fmt.Errorf("%s: %s in precondition: %v, %[2]s in object meta: %[4]v", "Precondition failed", what, asked, has))
	}
	if uid := asked.UID; uid != nil && *uid != obj.GetUID() {
		return failed("UID", *uid, obj.GetUID())
	}
	if version := asked.ResourceVersion; version != nil && *version != obj.GetResourceVersion() {
		return failed("ResourceVersion", *version, obj.GetResourceVersion())
	}
	return nil
}

// orphans returns the option that propagationPolicy has replaced.
func orphans(asked *metav1.DeleteOptions) *bool {
	//lint:ignore SA1019 old clients still send it
	return asked.OrphanDependents
}
