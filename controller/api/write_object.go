package api

import (
	"errors"
	"fmt"
	"net/http"
	"reflect"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	apivalidation "k8s.io/apimachinery/pkg/api/validation"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/validation/field"

	"statefulsim/controller/store"
)

var errModified = errors.New("the object has been modified; please apply your changes to the latest version and try again")

func (w *writing) post() (Answer, error) {
	obj, err := w.body()
	if err == nil {
		err = w.checkNamespace(obj)
	}
	if err != nil {
		return Answer{}, err
	}
	return w.posted(obj)
}

// posted carries out a POST whose body is decoded.
func (w *writing) posted(obj store.Object) (Answer, error) {
	binds := w.Subresource == "binding" || w.GVK == corev1.SchemeGroupVersion.WithKind("Binding")
	switch {
	case w.proposes() && (binds || w.Subresource != ""):
		return w.proposal(http.StatusCreated, obj)
	case w.reviews():
		return answered(http.StatusCreated, obj, w.review(obj))
	case w.Subresource == "eviction":
		return w.evict(obj)
	case binds:
		return w.bind(obj.(*corev1.Binding))
	}
	w.dropDuplicateOwners(obj)
	obj.SetUID("")
	obj.SetDeletionTimestamp(nil)
	obj.SetDeletionGracePeriodSeconds(nil)
	if !w.req.isAdmitted() {
		obj.SetManagedFields(w.fields().Update(w.empty(), obj))
	}
	return w.create(obj)
}

// create stores a new object that has its managedFields.
func (w *writing) create(obj store.Object) (Answer, error) {
	if _, exists := store.Get[*corev1.Namespace](w.client.View(), "", w.Namespace); !exists && w.Namespaced && w.Kind.FullName() != "Event" {
		return Answer{}, apierrors.NewNotFound(store.Namespace.GroupResource(), w.Namespace) // Events may have a store of their own
	}
	obj.SetSelfLink("")
	if w.proposes() {
		return w.proposal(http.StatusCreated, obj)
	}
	asked := obj.GetResourceVersion()
	if w.dryRun() {
		obj.SetResourceVersion("") // only the storage refuses one
	}
	next, err := w.storable(obj, nil)
	if err == nil {
		next, err = w.insert(next)
	}
	if err != nil {
		return Answer{}, err
	}
	w.warnOfFinalizers(next, w.empty())
	created := w.Present(next)
	if w.dryRun() {
		created.SetResourceVersion(asked)
	}
	return Answer{Code: http.StatusCreated, Object: created}, nil
}

// insert stores a new object. Admission and validation come before the storage, so their errors win over a name that is taken.
func (w *writing) insert(obj store.Object) (store.Object, error) {
	key := store.Key{Kind: w.Kind, Namespace: w.Namespace, Name: obj.GetName()}
	old, taken := w.client.View().Object(key)
	if !taken {
		return w.writer().Create(obj)
	}
	trial := w.client.DryRun().Outside()
	trial.Forget(key)
	if _, err := trial.Create(obj); err != nil {
		return nil, err
	}
	err := apierrors.NewAlreadyExists(w.GroupResource(), key.Name)
	if old.GetDeletionTimestamp() != nil {
		err.ErrStatus.Message = "object is being deleted: " + err.ErrStatus.Message
	}
	return nil, err
}

// createInstead stores the object of a PUT or an apply that has found none to change.
func (w *writing) createInstead(obj store.Object) (Answer, error) {
	if obj.GetUID() != "" {
		return Answer{}, apierrors.NewConflict(w.GroupResource(), w.Name,
			fmt.Errorf("uid mismatch: the provided object specified uid %s, and no existing object was found", obj.GetUID()))
	}
	obj.SetResourceVersion("")
	return w.create(obj)
}

func (w *writing) put() (Answer, error) {
	obj, err := w.body()
	if err == nil {
		err = w.checkIdentity(obj)
	}
	if err != nil {
		return Answer{}, err
	}
	live, err := w.live()
	if apierrors.IsNotFound(err) && w.createsOnUpdate() {
		obj.SetManagedFields(w.fields().Update(w.empty(), obj))
		return w.createInstead(obj)
	}
	if err != nil {
		return Answer{}, err
	}
	return w.update(live, obj)
}

// live returns the object that the path names.
func (w *writing) live() (store.Object, error) {
	stored, exists := w.client.View().Object(w.Key())
	if !exists {
		return nil, apierrors.NewNotFound(w.GroupResource(), w.Name)
	}
	return w.Present(stored), nil
}

// update stores the result of a PUT, or of a patch that is not an apply.
func (w *writing) update(live, obj store.Object) (_ Answer, err error) {
	if w.Subresource == "scale" {
		if obj, err = w.scaled(live, obj); err != nil {
			return Answer{}, err
		}
	}
	obj.SetManagedFields(w.fields().Update(live, obj))
	return w.replace(live, obj)
}

// replace stores an object that has its managedFields.
func (w *writing) replace(live, obj store.Object) (Answer, error) {
	if w.proposes() {
		return w.proposal(http.StatusOK, obj)
	}
	if err := w.checkUpdate(live, obj); err != nil {
		return Answer{}, err
	}
	if w.writesStatus() && w.statusKeepsMetadata() {
		metav1.ResetObjectMetaForStatus(obj, live)
	}
	next, err := w.storable(obj, live)
	if err == nil {
		next, err = w.save(next)
	}
	if err != nil {
		return Answer{}, err
	}
	w.warnOfFinalizers(next, live)
	if next = w.Present(next); w.dryRun() {
		next.SetResourceVersion(live.GetResourceVersion())
	}
	if w.Subresource == "scale" {
		next, err = w.Scale(next)
	}
	return answered(http.StatusOK, next, err)
}

func (w *writing) save(obj store.Object) (store.Object, error) {
	switch {
	case w.Subresource == "resize":
		return w.saveResources(obj.(*corev1.Pod))
	case w.Subresource == "finalize":
		return w.saveFinalizers(obj.(*corev1.Namespace))
	case w.writesStatus() && !w.storedWhole():
		return w.saveStatus(obj)
	}
	return w.writer().Update(obj)
}

// saveStatus stores a status. Like any update, it completes a deletion that waited only for the finalizers that it removes.
func (w *writing) saveStatus(obj store.Object) (store.Object, error) {
	client := w.writer()
	old, _ := client.View().Object(w.Key())
	saved, err := client.UpdateStatus(obj)
	if err == nil && saved.GetDeletionTimestamp() != nil && len(saved.GetFinalizers()) == 0 && len(old.GetFinalizers()) > 0 {
		err = client.Delete(w.Key(), store.DeleteOptions{})
	}
	return saved, err
}

// checkUpdate checks the metadata that the store would silently correct.
// Source: k8s.io/apiserver pkg/registry/rest/update.go:BeforeUpdate.
func (w *writing) checkUpdate(live, obj store.Object) error {
	if obj.GetResourceVersion() == "0" && live.GetResourceVersion() != "0" {
		obj.SetResourceVersion("")
	}
	at := field.NewPath("metadata")
	if obj.GetResourceVersion() == "" && w.needsVersion() {
		return apierrors.NewInvalid(schema.GroupKind{Group: w.GVK.Group, Kind: w.Plural}, w.Name,
			field.ErrorList{field.Invalid(at.Child("resourceVersion"), uint64(0), "must be specified for an update")})
	}
	if version := obj.GetResourceVersion(); version != "" && version != live.GetResourceVersion() {
		if uid := obj.GetUID(); uid != "" && uid != live.GetUID() && w.req.Method == http.MethodPut {
			return nil // the store reports that first
		}
		return apierrors.NewConflict(w.GroupResource(), w.Name, errModified)
	}
	var errs field.ErrorList
	if w.req.Method == http.MethodPatch && obj.GetUID() != "" { // in a PUT it is a precondition
		errs = apivalidation.ValidateImmutableField(obj.GetUID(), live.GetUID(), at.Child("uid"))
	}
	if live.GetDeletionTimestamp() == nil && obj.GetDeletionTimestamp() != nil && w.Subresource == "" {
		errs = append(errs, field.Invalid(at.Child("deletionTimestamp"), obj.GetDeletionTimestamp(), apivalidation.FieldImmutableErrorMsg))
	}
	if len(errs) > 0 {
		return apierrors.NewInvalid(w.GVK.GroupKind(), w.Name, errs)
	}
	return nil
}

// checkIdentity checks that an object is the one that the path names, and drops its duplicate owners.
func (w *writing) checkIdentity(obj store.Object) error {
	if err := w.checkNamespace(obj); err != nil {
		return err
	}
	switch name := obj.GetName(); name {
	case w.Name:
		w.dropDuplicateOwners(obj)
		return nil
	case "":
		return apierrors.NewBadRequest(fmt.Sprintf("the name of the object (%s based on URL) was undeterminable: name must be provided", w.Name))
	default:
		return apierrors.NewBadRequest(fmt.Sprintf("the name of the object (%s) does not match the name on the URL (%s)", name, w.Name))
	}
}

// checkNamespace gives an object the namespace of the path, unless it has another.
func (w *writing) checkNamespace(obj store.Object) error {
	if has := obj.GetNamespace(); has != "" && w.Namespace != "" && has != w.Namespace {
		return apierrors.NewBadRequest("the namespace of the provided object does not match the namespace sent on the request")
	}
	obj.SetNamespace(w.Namespace)
	return nil
}

func (w *writing) dropDuplicateOwners(obj store.Object) {
	var kept []metav1.OwnerReference
	var dropped []string
	for _, ref := range obj.GetOwnerReferences() {
		if slices.ContainsFunc(kept, func(other metav1.OwnerReference) bool { return other.UID == ref.UID && reflect.DeepEqual(other, ref) }) {
			dropped = append(dropped, string(ref.UID))
		} else {
			kept = append(kept, ref)
		}
	}
	if len(dropped) > 0 {
		obj.SetOwnerReferences(kept)
		w.warn(".metadata.ownerReferences contains duplicate entries; API server dedups owner references in 1.20+, and may reject such requests " +
			"as early as 1.24; please fix your requests; duplicate UID(s) observed: " + strings.Join(dropped, ", "))
	}
}

// empty returns an object of the target's kind that has no fields.
func (w *writing) empty() store.Object {
	obj, _ := w.New().(store.Object)
	if obj == nil {
		obj = &unstructured.Unstructured{}
	}
	obj.GetObjectKind().SetGroupVersionKind(w.GVK)
	return obj
}
