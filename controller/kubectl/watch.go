package kubectl

import (
	"errors"
	"reflect"
	"strconv"
	"time"

	"statefulsim/controller/kubectl/cmdline"
	"statefulsim/controller/store"
)

// watching is `get --watch`: it prints the present objects, and then each object after every change. It does not end by itself.
// Source: k8s.io/kubectl pkg/cmd/get/get.go:watch.
type watching struct {
	terminal Terminal
	get      cmdline.Get
	query    query
	print    func(b batch, now time.Time) error // nil until the first call
	heard    []store.Object                     // changed, but not printed yet
	derived  map[store.Key]store.Object         // the last listing of a derived kind; nil for a stored kind
}

// derivedPoll is how often a watch lists a derived kind again, since the store reports no changes of it.
const derivedPoll = time.Second

func watch(g cmdline.Get, t Terminal) *watching { return &watching{terminal: t, get: g} }

// Proceed prints the present objects, and in later calls those that have changed. Ages are calculated at the time of the call.
func (w *watching) Proceed(api *store.Client) (again time.Duration, done bool, err error) {
	if w.print == nil {
		err = w.begin(api)
	} else {
		if w.derived != nil {
			view, _ := w.terminal.viewFor(api, w.get)
			w.heard = w.relist(view)
		}
		err = w.print(batch{objects: w.heard}, api.Now)
		w.heard = nil
	}
	if w.derived != nil {
		again = derivedPoll
	}
	return again, err != nil || w.print == nil, worded(err)
}

// relist returns the objects of a derived kind that are new or have changed since the last call.
func (w *watching) relist(view *store.View) (changed []store.Object) {
	before := w.derived
	w.derived = map[store.Key]store.Object{}
	found, _ := w.query.find(view)
	for _, b := range found {
		for _, obj := range b.objects {
			key := store.KeyOf(obj)
			w.derived[key] = obj
			if !reflect.DeepEqual(before[key], obj) {
				changed = append(changed, obj)
			}
		}
	}
	return changed
}

// begin prints the present objects. If the object to watch does not exist, kubectl ends.
func (w *watching) begin(api *store.Client) (err error) {
	if w.query, err = queryOf(w.get, w.terminal.Namespace); err != nil {
		return err
	}
	view, derived := w.terminal.viewFor(api, w.get)
	if derived {
		w.relist(view)
	}
	found, missing := w.query.find(view)
	if len(missing) > 0 {
		if w.get.IgnoreNotFound {
			return nil
		}
		return errors.Join(missing...)
	}
	if w.print, err = w.printer(api.View(), found[0].kind); err != nil || w.get.WatchOnly {
		return err
	}
	return w.print(found[0], api.Now)
}

// printer returns the function that prints objects of a kind. A watched table has the column NAMESPACE whenever all namespaces
// are requested, even for a kind without namespaces.
func (w *watching) printer(view *store.View, kind string) (func(batch, time.Time) error, error) {
	switch w.get.Output {
	case "", "wide":
		table := newTable(view, kindNamed(kind), w.get, w.get.AllNamespaces, w.get.ShowKind)
		return func(b batch, now time.Time) error {
			for _, line := range table.print(b, now) {
				w.terminal.Print(line)
			}
			return nil
		}, nil
	case "name":
		return func(b batch, _ time.Time) error {
			for _, obj := range b.objects {
				w.terminal.Print(resourceName(obj))
			}
			return nil
		}, nil
	}
	return w.documents()
}

// documents returns a function that prints each object as a document; YAML documents are separated by a line.
func (w *watching) documents() (func(batch, time.Time) error, error) {
	write, err := formatOf(w.get)
	if err != nil {
		return nil, err
	}
	first := true
	return func(b batch, _ time.Time) error {
		for _, obj := range b.objects {
			content, err := store.Document(obj)
			if err != nil {
				return err
			}
			text, err := write(shown(w.terminal, content))
			if err != nil {
				return err
			}
			if !first && w.get.Output == "yaml" {
				w.terminal.Print("---")
			}
			first = false
			printText(w.terminal, text)
		}
		return nil
	}, nil
}

// Hear records what a change means for the watch: the object as it is now or, if it was deleted or is no longer selected, its
// last state with the resource version of that change.
// Source: k8s.io/apiserver pkg/storage/cacher/cache_watcher.go:convertToWatchEvent.
func (w *watching) Hear(change store.Change) {
	switch {
	case w.print == nil:
	case change.New != nil && w.watches(change.New):
		w.heard = append(w.heard, change.New)
	case change.Old != nil && w.watches(change.Old):
		gone := change.Old.DeepCopyObject().(store.Object)
		gone.SetResourceVersion(strconv.FormatInt(change.Revision, 10))
		w.heard = append(w.heard, gone)
	}
}

func (w *watching) watches(obj store.Object) bool {
	kind := store.KindOf(obj).FullName()
	for _, name := range w.query.Names {
		if name.Kind != kind || name.Name != obj.GetName() {
			return false
		}
	}
	for _, watched := range w.query.Kinds {
		if watched != kind {
			return false
		}
	}
	return w.query.takes(obj)
}
