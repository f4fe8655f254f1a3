// Package managed keeps the managedFields of objects, and merges the configurations of server-side apply.
//
// It does the work of k8s.io/apimachinery pkg/util/managedfields with the same library, structured-merge-diff. That package cannot serve a
// run that must repeat: it reads the clock, draws from the global math/rand, and lists conflicts in the order of a map. Versions of a kind
// are assumed to have the same fields.
package managed

import (
	"cmp"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"
)

// manager is an entry of managedFields. Its FieldsV1 is nil if the set has changed since it was decoded.
type manager struct {
	metav1.ManagedFieldsEntry
	set *fieldpath.Set // shared: never write into it
}

// id identifies a manager. An applier stays the same in every version.
func (m *manager) id() string {
	version := m.APIVersion
	if m.applies() {
		version = ""
	}
	return m.Manager + "\x00" + string(m.Operation) + "\x00" + version + "\x00" + m.Subresource
}

func (m *manager) applies() bool { return m.Operation == metav1.ManagedFieldsOperationApply }

// own replaces the manager's fields.
func (m *manager) own(set *fieldpath.Set) {
	if !set.Equals(m.set) {
		m.set, m.FieldsV1 = set, nil
	}
}

func (m *manager) seconds() int64 {
	if m.Time == nil {
		return 0
	}
	return m.Time.Unix()
}

type managers []*manager

// find returns the manager with the identity of an entry. It adds one without fields if there is none.
func (all *managers) find(entry metav1.ManagedFieldsEntry) *manager {
	entry.FieldsType = "FieldsV1"
	m := &manager{entry, fieldpath.NewSet()}
	id := m.id()
	if at := slices.IndexFunc(*all, func(other *manager) bool { return other.Manager == m.Manager && other.id() == id }); at >= 0 {
		return (*all)[at]
	}
	*all = append(*all, m)
	return m
}

// sets has decoded fields: most writes change one manager of an object, and leave the others as they were.
var sets memo[string, *fieldpath.Set]

// decode returns the managers in managedFields, or nil if any entry is malformed.
func decode(entries []metav1.ManagedFieldsEntry) (all managers) {
	for _, entry := range entries {
		text := cmp.Or(entry.FieldsV1.GetRawString(), "{}")
		set := sets.get(text, func() *fieldpath.Set {
			if set := fieldpath.NewSet(); set.FromJSON(strings.NewReader(text)) == nil {
				return set
			}
			return nil
		})
		known := entry.Operation == metav1.ManagedFieldsOperationApply || entry.Operation == metav1.ManagedFieldsOperationUpdate
		if set == nil || !known || entry.APIVersion == "" || entry.FieldsType != "FieldsV1" {
			return nil
		}
		*all.find(entry) = manager{entry, set}
	}
	return all
}

// encode returns the managedFields: appliers first, then by time and name. Managers without fields are left out.
func (all managers) encode() (entries []metav1.ManagedFieldsEntry) {
	slices.SortFunc(all, func(a, b *manager) int {
		return cmp.Or(cmp.Compare(a.Operation, b.Operation), cmp.Compare(a.seconds(), b.seconds()), cmp.Compare(a.Manager, b.Manager),
			cmp.Compare(a.APIVersion, b.APIVersion), cmp.Compare(a.Subresource, b.Subresource))
	})
	for _, m := range all {
		if m.set.Empty() {
			continue
		}
		if m.FieldsV1 == nil {
			text, _ := m.set.ToJSON() // its keys came from JSON
			m.FieldsV1 = metav1.NewFieldsV1(string(text))
		}
		entries = append(entries, m.ManagedFieldsEntry)
	}
	return entries
}

// maxUpdaters is how many managers of an object may have the operation Update.
const maxUpdaters = 10

// limit merges the oldest updaters of each version into one, until few enough are left.
// Source: k8s.io/apimachinery pkg/util/managedfields/internal/capmanagers.go.
func (all *managers) limit() {
	if len(*all) <= maxUpdaters {
		return
	}
	updaters := slices.DeleteFunc(slices.Clone(*all), func(m *manager) bool { return m.applies() || m.set.Empty() })
	slices.SortFunc(updaters, func(a, b *manager) int {
		return cmp.Or(cmp.Compare(a.seconds(), b.seconds()), cmp.Compare(a.id(), b.id()))
	})
	oldest, excess := map[string]*manager{}, len(updaters)-maxUpdaters
	for _, m := range updaters {
		first, has := oldest[m.APIVersion]
		if !has {
			oldest[m.APIVersion] = m
		} else if excess > 0 {
			ancient := all.find(metav1.ManagedFieldsEntry{Manager: "ancient-changes", Operation: m.Operation, APIVersion: m.APIVersion})
			union := ancient.set.Union(first.set).Union(m.set)
			first.own(fieldpath.NewSet())
			m.own(fieldpath.NewSet())
			ancient.own(union)
			ancient.Time = m.Time
			excess--
		}
	}
}

// unowned are the fields that nobody manages.
var unowned = Fields("apiVersion", "kind", "metadata", "metadata.name", "metadata.namespace", "metadata.creationTimestamp", "metadata.selfLink",
	"metadata.uid", "metadata.generation", "metadata.managedFields", "metadata.resourceVersion")

// Fields returns the set of some fields, which are given like "metadata.labels".
func Fields(paths ...string) *fieldpath.Set {
	set := fieldpath.NewSet()
	for _, text := range paths {
		var path fieldpath.Path
		for name := range strings.SplitSeq(text, ".") {
			path = append(path, fieldpath.PathElement{FieldName: &name})
		}
		set.Insert(path)
	}
	return set
}
