package kubectl

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/types"

	"statefulsim/controller/kubectl/cmdline"
	"statefulsim/controller/store"
)

// deletion is `delete`: it deletes the objects, and waits until one after the other is gone.
// Source: k8s.io/kubectl pkg/cmd/delete/delete.go:DeleteResult, pkg/cmd/wait/delete.go:IsDeleted.
type deletion struct {
	terminal Terminal
	command  cmdline.Delete
	asked    bool
	watch    objectWatch
	uids     map[store.Key]types.UID // of the deleted objects: kubectl does not wait for a new object with the same name
	deadline deadline
}

// weekLong is how long kubectl waits by default.
const weekLong = 168 * time.Hour

// Hear receives changes from the watch on the first object that still exists.
func (d *deletion) Hear(change store.Change) { d.watch.hear(change) }

// Proceed deletes the objects, and then checks whether they are gone.
func (d *deletion) Proceed(api *store.Client) (again time.Duration, done bool, err error) {
	if !d.asked {
		d.asked, d.uids = true, map[store.Key]types.UID{}
		if err := d.ask(api); err != nil || !d.command.Wait {
			return 0, true, worded(err)
		}
		d.deadline = within(api.Now, cmp.Or(d.command.Timeout, weekLong))
	}
	for len(d.watch.left) > 0 && d.gone(api) {
		d.watch.next()
	}
	switch {
	case len(d.watch.left) == 0:
		return 0, true, nil
	case d.deadline.over(api.Now):
		return 0, true, worded(timeoutOn(api.View(), d.watch.left[0]))
	}
	return d.deadline.left(api.Now), false, nil
}

// gone reports whether the first object is gone, even if there is a new one with its name.
func (d *deletion) gone(api *store.Client) bool {
	states, absent := d.watch.news(api.View())
	return absent || slices.ContainsFunc(states, func(state store.Object) bool {
		return state == nil || state.GetUID() != d.uids[d.watch.left[0]]
	})
}

// propagation maps kubectl's names for a cascade to those of the API.
var propagation = map[string]string{"background": "Background", "foreground": "Foreground", "orphan": "Orphan"}

// deletable is an object to delete, and the file that names it, if any.
type deletable struct {
	key  store.Key
	file string
}

func (d *deletion) ask(api *store.Client) error {
	if d.command.Force {
		d.terminal.Print("Warning: Immediate deletion does not wait for confirmation that the running resource has been terminated. " +
			"The resource may continue to run on the cluster indefinitely.")
	}
	named, err := d.named(api)
	if err != nil {
		return err
	}
	if outside := slices.ContainsFunc(named, func(n deletable) bool { return n.key.Namespace == "" }); outside && d.command.Namespace != "" {
		d.terminal.Print("Warning: deleting cluster-scoped resources, not scoped to the provided namespace")
	}
	var all []error
	for _, n := range named {
		live, _ := api.View().Object(n.key)
		err := api.Delete(n.key, store.DeleteOptions{GracePeriodSeconds: d.command.GracePeriod, Propagation: propagation[d.command.Cascade]})
		switch {
		case err == nil:
			d.tell(n.key)
			d.watch.left, d.uids[n.key] = append(d.watch.left, n.key), live.GetUID()
		case !d.command.IgnoreNotFound || !apierrors.IsNotFound(err):
			all = append(all, whileDoing("deleting", n.file, err))
		}
	}
	if len(named) == 0 {
		d.terminal.Print("No resources found")
	}
	return errors.Join(all...)
}

// named returns the objects to delete. It does not look up objects given by name: the API server will report those that do not
// exist.
func (d *deletion) named(api *store.Client) (all []deletable, err error) {
	for _, file := range d.command.Files {
		for _, m := range d.terminal.Files(file) {
			key := store.KeyOf(m.Object)
			if d.command.Namespace != "" && key.Namespace != "" {
				key.Namespace = d.command.Namespace
			}
			all = append(all, deletable{key, file})
		}
	}
	for _, name := range d.command.Names {
		all = append(all, deletable{key: keyOf(api.View(), name, cmp.Or(d.command.Namespace, d.terminal.Namespace))})
	}
	if len(d.command.Kinds) > 0 {
		found, err := objects(api, d.terminal, d.command.Objects)
		if err != nil {
			return nil, err
		}
		for _, obj := range found {
			all = append(all, deletable{key: store.KeyOf(obj)})
		}
	}
	return all, nil
}

// tell prints that an object is deleted.
// Source: k8s.io/kubectl pkg/cmd/delete/delete.go:PrintObj.
func (d *deletion) tell(key store.Key) {
	kind := strings.ToLower(key.Kind.GroupVersionKind().GroupKind().String())
	done := "deleted"
	if d.command.GracePeriod != nil && *d.command.GracePeriod == 0 {
		done = "force deleted"
	}
	if key.Namespace != "" {
		done += " from " + key.Namespace + " namespace"
	}
	d.terminal.Print(fmt.Sprintf("%s %q %s", kind, key.Name, done))
}

// keyOf returns the key of an object that a command names.
func keyOf(view *store.View, name cmdline.Name, namespace string) store.Key {
	kind := kindNamed(name.Kind)
	if !view.Namespaced(kind) {
		namespace = ""
	}
	return store.Key{Kind: kind, Namespace: namespace, Name: name.Name}
}

// timeoutOn returns the error for a timeout while waiting for an object.
// Source: k8s.io/kubectl pkg/cmd/wait/condition.go:extendErrWaitTimeout.
func timeoutOn(view *store.View, key store.Key) error {
	return fmt.Errorf("%w on %s/%s", errTimeout, view.GroupResource(key.Kind).Resource, key.Name)
}
