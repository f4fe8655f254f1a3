package kubectl

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strconv"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	"k8s.io/apimachinery/pkg/fields"
	"k8s.io/apimachinery/pkg/labels"

	"statefulsim/controller/internal/jsonpath"
	"statefulsim/controller/kinds"
	"statefulsim/controller/kubectl/cmdline"
	"statefulsim/controller/store"
)

// kindNamed returns the kind that a command names. It exists: commands with unknown kinds cannot be parsed.
func kindNamed(name string) store.Kind {
	kind, _ := kinds.Named(name)
	return kind
}

// get prints objects once.
// Source: k8s.io/kubectl pkg/cmd/get/get.go:Run.
func get(api *store.Client, t Terminal, g cmdline.Get) error {
	q, err := queryOf(g, t.Namespace)
	if err != nil {
		return err
	}
	view, _ := t.viewFor(api, g)
	found, missing := q.find(view)
	if g.IgnoreNotFound {
		missing = nil
	}
	if g.Output == "" || g.Output == "wide" {
		var printed int
		if g.Describe {
			printed = printDescriptions(api, t, found)
		} else {
			printed = printTables(api, t, g, found)
		}
		if printed == 0 && len(missing) == 0 && !g.IgnoreNotFound {
			t.Print(nothing(api.View(), g, q.namespace))
		}
		return errors.Join(missing...)
	}
	if len(g.Names) == 1 && len(missing) == 1 {
		return missing[0]
	}
	return errors.Join(printDocument(t, g, found), errors.Join(missing...))
}

// viewFor returns a view that has all kinds of a command, and whether any of them had to be derived.
func (t Terminal) viewFor(api *store.Client, g cmdline.Get) (view *store.View, derived bool) {
	view = api.View()
	if t.Derive == nil {
		return view, false
	}
	for _, kind := range slices.Compact(g.Named()) {
		if with := t.Derive(view, kindNamed(kind)); with != nil {
			view, derived = with, true
		}
	}
	return view, derived
}

// nothing returns what kubectl prints to standard error instead of an empty table.
func nothing(view *store.View, g cmdline.Get, namespace string) string {
	outside := func(kind string) bool { return !view.Namespaced(kindNamed(kind)) }
	if g.AllNamespaces || len(g.Kinds) == 0 || slices.ContainsFunc(g.Kinds, outside) {
		return "No resources found"
	}
	return "No resources found in " + namespace + " namespace."
}

// query asks the API server for objects.
type query struct {
	cmdline.Objects
	namespace string // "" for all namespaces
	labels    labels.Selector
	fields    fields.Selector
	sortBy    []string
}

func queryOf(g cmdline.Get, namespace string) (query, error) {
	byLabel, err := labels.Parse(g.Selector)
	if err != nil {
		return query{}, err
	}
	byField, err := fields.ParseSelector(g.FieldSelector)
	q := query{g.Objects, cmp.Or(g.Namespace, namespace), byLabel, byField, g.SortBy}
	if g.AllNamespaces {
		q.namespace = ""
	}
	return q, err
}

// find returns the objects that exist, and an error for each missing name.
func (q *query) find(view *store.View) (found []batch, missing []error) {
	for _, kind := range q.Kinds {
		found = append(found, batch{kind, q.list(view, kindNamed(kind)), true})
	}
	for _, name := range q.Names {
		key := keyOf(view, name, q.namespace)
		obj, ok := view.Object(key)
		if !ok {
			missing = append(missing, notFound(view, key))
			continue
		}
		found = append(found, batch{name.Kind, []store.Object{obj}, false})
	}
	return found, missing
}

// list returns all matching objects of a kind. Those of several namespaces are in the order of the server's keys, in which the
// slash after a namespace counts.
func (q *query) list(view *store.View, kind store.Kind) (objects []store.Object) {
	for obj := range view.Objects(kind) {
		if q.takes(obj) {
			objects = append(objects, obj)
		}
	}
	if q.namespace == "" && kind.Namespaced() {
		slices.SortStableFunc(objects, func(a, b store.Object) int {
			return cmp.Compare(a.GetNamespace()+"/"+a.GetName(), b.GetNamespace()+"/"+b.GetName())
		})
	}
	if q.sortBy != nil {
		sortBy(objects, q.sortBy)
	}
	return objects
}

// sortBy sorts objects by the number or the text at a path. Objects without that field come first.
func sortBy(objects []store.Object, path []string) {
	values := map[store.Object]string{}
	for _, obj := range objects {
		document, _ := store.Document(obj) // it came from JSON
		if found := jsonpath.All(document, path...); len(found) > 0 {
			values[obj] = fmt.Sprint(found[0])
		}
	}
	slices.SortStableFunc(objects, func(a, b store.Object) int {
		x, errX := resource.ParseQuantity(values[a])
		y, errY := resource.ParseQuantity(values[b])
		if errX == nil && errY == nil {
			return x.Cmp(y)
		}
		return cmp.Compare(values[a], values[b])
	})
}

// takes reports whether an object is in the requested namespace and matches the selectors.
func (q *query) takes(obj store.Object) bool {
	if q.namespace != "" && obj.GetNamespace() != "" && obj.GetNamespace() != q.namespace {
		return false
	}
	if !q.labels.Empty() && !q.labels.Matches(labels.Set(obj.GetLabels())) {
		return false
	}
	return q.fields.Empty() || q.fields.Matches(q.fieldsOf(obj))
}

// fieldsOf returns the fields by which an object can be selected.
// Source: pkg/registry/core/pod/strategy.go:ToSelectableFields, pkg/registry/core/node/strategy.go:NodeToSelectableFields.
func (q *query) fieldsOf(obj store.Object) fields.Set {
	set := fields.Set{"metadata.name": obj.GetName(), "metadata.namespace": obj.GetNamespace()}
	switch o := obj.(type) {
	case *corev1.Pod:
		set["spec.nodeName"], set["status.phase"] = o.Spec.NodeName, string(o.Status.Phase)
		set["status.nominatedNodeName"], set["status.podIP"] = o.Status.NominatedNodeName, ""
		if len(o.Status.PodIPs) > 0 {
			set["status.podIP"] = o.Status.PodIPs[0].IP
		}
	case *corev1.Node:
		set["spec.unschedulable"] = strconv.FormatBool(o.Spec.Unschedulable)
	case *kinds.Other:
		for _, r := range q.fields.Requirements() {
			if text, has := jsonpath.First(o.Body, "."+r.Field).(string); has {
				set[r.Field] = text
			}
		}
	}
	return set
}

// printTables prints a table for each kind, separated by blank lines, and returns the number of lines.
func printTables(api *store.Client, t Terminal, g cmdline.Get, found []batch) (printed int) {
	several := slices.ContainsFunc(found, func(b batch) bool { return b.kind != found[0].kind })
	for len(found) > 0 {
		next := batch{kind: found[0].kind, list: found[0].list}
		for len(found) > 0 && found[0].kind == next.kind {
			next.objects, found = append(next.objects, found[0].objects...), found[1:]
		}
		namespace := g.AllNamespaces && api.View().Namespaced(kindNamed(next.kind))
		lines := newTable(api.View(), kindNamed(next.kind), g, namespace, g.ShowKind || several).print(next, api.Now)
		if len(lines) > 0 && printed > 0 && !g.NoHeaders {
			t.Print("")
		}
		header := len(lines) - len(next.objects)
		for i, line := range lines {
			t.Print(line)
			if t.Row != nil && i >= header {
				t.Row(next.objects[i-header])
			}
		}
		printed += len(lines)
	}
	return printed
}

// printDocument prints formats other than tables: the one object that the command names, or a List.
// Source: k8s.io/kubectl pkg/cmd/get/get.go:printGeneric.
func printDocument(t Terminal, g cmdline.Get, found []batch) error {
	var objects []store.Object
	for _, b := range found {
		objects = append(objects, b.objects...)
	}
	if g.IgnoreNotFound && len(found) == 0 {
		return nil
	}
	if g.Output == "name" {
		for _, obj := range objects {
			t.Print(resourceName(obj))
		}
		return nil
	}
	write, err := formatOf(g)
	if err != nil {
		return err
	}
	content, err := list(objects)
	if len(g.Names) == 1 {
		content, err = store.Document(objects[0])
	}
	if err != nil {
		return err
	}
	text, err := write(shown(t, content))
	printText(t, text)
	return err
}
