// Package definitions is the API server's controller of CustomResourceDefinitions. It makes a new one Established unless its names are taken,
// and deletes the objects of one that is being deleted.
//
// Source: k8s.io/apiextensions-apiserver pkg/controller: status/naming_controller.go, establish and finalizer.
package definitions

import (
	"errors"
	"fmt"
	"slices"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"statefulsim/controller/kinds"
	"statefulsim/controller/store"
)

// recheck is how often the finalizer looks whether the objects are gone (crd_finalizer.go:deleteInstances).
const recheck = 5 * time.Second

// Controller keeps no state between calls.
type Controller struct{}

// New returns the controller.
func New() Controller { return Controller{} }

// Keys returns a definition that has changed. When one is gone, it returns those that wait for their names.
func (Controller) Keys(change store.Change, cache *store.View) (keys []store.Key) {
	if change.Kind != kinds.Definitions {
		return nil
	}
	if change.New != nil {
		return []store.Key{change.Key()}
	}
	for u := range cache.Resources(kinds.Definitions) {
		if !store.DefinitionOf(u).Holds("NamesAccepted") {
			keys = append(keys, store.KeyOf(u))
		}
	}
	return keys
}

// Reconcile takes the next step for a definition.
func (Controller) Reconcile(key store.Key, _ *store.View, api *store.Client) (again time.Duration, err error) {
	u, ok := api.View().Resource(key)
	if !ok {
		return 0, nil
	}
	d := store.DefinitionOf(u)
	if u.GetDeletionTimestamp() != nil {
		return finalize(d, api)
	}
	if reason, name := conflict(d, api.View()); reason == "" {
		d = d.Established(api.Now)
	} else if d = d.With(api.Now, "NamesAccepted", metav1.ConditionFalse, reason, fmt.Sprintf("%q is already in use", name)); !d.Holds("Established") {
		d = d.With(api.Now, "Established", metav1.ConditionFalse, "NotAccepted", "not all names are accepted")
	}
	_, err = api.UpdateStatus(d.Object)
	return 0, err
}

// conflict returns a name that another definition of the group has, and the reason for the condition; "" if there is none.
func conflict(d store.Definition, view *store.View) (reason, name string) {
	for other := range view.Definitions() {
		if other.Group != d.Group || other.Plural == d.Plural {
			continue
		}
		taken := func(word string) bool { return slices.Contains(other.Words(), word) }
		switch short := slices.IndexFunc(d.Short, taken); {
		case other.Kind == d.Kind:
			return "KindConflict", d.Kind
		case short >= 0:
			return "ShortNamesConflict", d.Short[short]
		case taken(d.Singular):
			return "SingularConflict", d.Singular
		case taken(d.Plural):
			return "PluralConflict", d.Plural
		}
	}
	return "", ""
}

// finalize deletes the objects of a definition, and lets it go when they are gone.
func finalize(d store.Definition, api *store.Client) (again time.Duration, err error) {
	if !slices.Contains(d.Object.GetFinalizers(), store.CleanupFinalizer) {
		return 0, nil
	}
	if d.Holds("Established") { // otherwise the kind may be that of another definition
		if _, err := api.UpdateStatus(d.With(api.Now, "Terminating", metav1.ConditionTrue, "InstanceDeletionInProgress", "CustomResource deletion is in progress").Object); err != nil {
			return 0, err
		}
		if err := deleteAll(d.Of(), api); err != nil || api.View().Len(d.Of()) > 0 {
			return recheck, err
		}
	}
	u, _ := api.View().Resource(store.KeyOf(d.Object))
	u = u.DeepCopy()
	u.SetFinalizers(slices.DeleteFunc(u.GetFinalizers(), func(f string) bool { return f == store.CleanupFinalizer }))
	_, err = api.Update(u)
	return 0, err
}

func deleteAll(kind store.Kind, api *store.Client) error {
	var errs []error
	for obj := range api.View().Objects(kind) {
		if err := api.Delete(store.KeyOf(obj), store.DeleteOptions{}); !apierrors.IsNotFound(err) {
			errs = append(errs, err)
		}
	}
	return errors.Join(errs...)
}
