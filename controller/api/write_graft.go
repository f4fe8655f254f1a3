package api

import (
	"maps"
	"reflect"
	"strings"

	"k8s.io/apimachinery/pkg/types"
	kjson "sigs.k8s.io/json"

	"statefulsim/controller/api/managed"
	"statefulsim/controller/store"
)

// jsonOperation is an item of a JSON patch.
type jsonOperation struct {
	Op    string `json:"op"`
	Path  string `json:"path"`
	From  string `json:"from"`
	Value any    `json:"value"`
}

// touchedBy returns the fields that a patch reads or writes, as nested maps. Any other value stands for a whole field. It returns nil if it
// cannot tell.
func touchedBy(patch []byte, kind types.PatchType) (touched map[string]any) {
	if kind != types.JSONPatchType {
		_ = kjson.UnmarshalCaseSensitivePreserveInts(patch, &touched) // the patch itself reports the error
		return touched
	}
	var operations []jsonOperation
	_ = kjson.UnmarshalCaseSensitivePreserveInts(patch, &operations)
	touched = map[string]any{}
	for _, o := range operations {
		if !strings.HasPrefix(o.Path, "/") || o.Op == "copy" || o.Op == "move" {
			return nil
		}
		touch(touched, strings.Split(o.Path[1:], "/"))
	}
	return touched
}

func touch(touched map[string]any, path []string) {
	if len(path) == 1 {
		touched[path[0]] = true
		return
	}
	if touched[path[0]] == nil {
		touched[path[0]] = map[string]any{}
	}
	if below, partly := touched[path[0]].(map[string]any); partly {
		touch(below, path[1:])
	}
}

// graft copies the touched fields from one Go struct to another. It follows no pointer, so that it writes only into the struct itself.
func graft(to, from store.Object, touched map[string]any) {
	graftFields(reflect.ValueOf(to).Elem(), reflect.ValueOf(from).Elem(), touched)
}

func graftFields(to, from reflect.Value, touched map[string]any) {
	for name, value := range touched {
		i := fieldInJSON(to.Type(), name)
		if i < 0 { // a directive, or a field of an embedded struct
			to.Set(from)
			return
		}
		below, partly := value.(map[string]any)
		texts, isMap := to.Field(i).Addr().Interface().(*map[string]string)
		switch {
		case partly && managed.HasFields(to.Field(i)):
			graftFields(to.Field(i), from.Field(i), below)
		case partly && isMap && plainKeys(below):
			*texts = graftKeys(*texts, from.Field(i).Interface().(map[string]string), below)
		default:
			to.Field(i).Set(from.Field(i))
		}
	}
}

// graftKeys returns a copy of a map with the touched keys of another. Annotations often hold a whole manifest, which few patches touch.
func graftKeys(to, from map[string]string, touched map[string]any) map[string]string {
	grafted := map[string]string{}
	maps.Copy(grafted, to)
	for key := range touched {
		if text, has := from[key]; has {
			grafted[key] = text
		} else {
			delete(grafted, key)
		}
	}
	if len(grafted) == 0 {
		return nil
	}
	return grafted
}

// plainKeys reports whether no key is a directive of a strategic patch, or has an escape of a JSON pointer.
func plainKeys(touched map[string]any) bool {
	for key := range touched {
		if strings.ContainsAny(key, "$~") {
			return false
		}
	}
	return true
}

// fieldInJSON returns the index of the field with a name in JSON, or -1.
func fieldInJSON(t reflect.Type, name string) int {
	for i := range t.NumField() {
		if has, _, _ := strings.Cut(t.Field(i).Tag.Get("json"), ","); has == name && name != "" {
			return i
		}
	}
	return -1
}
