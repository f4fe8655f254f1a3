package cluster

import (
	"cmp"
	"fmt"
	"maps"
	"slices"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"statefulsim/controller/store"
)

// ConditionsOf returns the type and the status of each condition of a custom resource.
func ConditionsOf(u *unstructured.Unstructured) (all []metav1.Condition) {
	list, _, _ := unstructured.NestedFieldNoCopy(u.Object, "status", "conditions")
	items, _ := list.([]any)
	for _, item := range items {
		fields, _ := item.(map[string]any)
		if name, is := fields["type"].(string); is {
			all = append(all, metav1.Condition{Type: name, Status: metav1.ConditionStatus(fmt.Sprint(fields["status"]))})
		}
	}
	return all
}

// resource adds the plain fields of a custom resource's spec and status that have changed, and its conditions.
func (d *differences) resource(old store.Object, is *unstructured.Unstructured) {
	was, ok := old.(*unstructured.Unstructured)
	if !ok {
		return
	}
	if d.plainFields(was.Object["spec"], is.Object["spec"]); len(d.words) == 0 {
		d.changed("generation", was.GetGeneration(), is.GetGeneration())
	}
	d.plainFields(was.Object["status"], is.Object["status"])
	before := ConditionsOf(was)
	for _, c := range ConditionsOf(is) {
		if !meta.IsStatusConditionPresentAndEqual(before, c.Type, c.Status) {
			d.add("%s %s", c.Type, c.Status)
		}
	}
}

// plainFields adds the texts, numbers and booleans of a map that have changed.
func (d *differences) plainFields(was, is any) {
	before, _ := was.(map[string]any)
	now, _ := is.(map[string]any)
	for _, name := range slices.Sorted(maps.Keys(now)) {
		if plainText(now[name]) != "" {
			d.changed(name, plainText(before[name]), plainText(now[name]))
		}
	}
}

func plainText(value any) string {
	switch value.(type) {
	case string, int64, float64, bool:
		return cmp.Or(fmt.Sprint(value), `""`)
	}
	return ""
}
