package consistency

import (
	"encoding/json"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"sigs.k8s.io/yaml"
)

// object is a YAML mapping. It is untyped so that fields and kinds that the test does not know survive an edit.
// Its methods take paths such as "spec.containers.0.name".
type object map[string]any

const (
	podSpec       = "spec.template.spec"
	podLabels     = "spec.template.metadata.labels"
	mainContainer = podSpec + ".containers.0"
	pvcTemplates  = "spec.volumeClaimTemplates"
)

func parseMapping(text string) (o object, err error) {
	err = yaml.Unmarshal([]byte(text), &o)
	return o, err
}

// parse is for YAML that is known to be valid.
func parse(text string) object { return must(parseMapping(text)) }

func asObject(value any) object {
	if o, is := value.(object); is {
		return o
	}
	o, _ := value.(map[string]any)
	return o
}

func (o object) String() string { return string(must(yaml.Marshal(o))) }
func (o object) clone() object  { return deepCopy(o) }
func (o object) kind() string   { return o.text("kind") }
func (o object) name() string   { return o.text("metadata.name") }

// id names an object as sim does: "StatefulSet shop/db".
func (o object) id() string {
	return o.kind() + " " + qualified(o.text("metadata.namespace"), o.name())
}

func qualified(namespace, name string) string {
	if namespace == "" || namespace == "default" {
		return name
	}
	return namespace + "/" + name
}

func (o object) get(path string) any {
	var value any = o
	for key := range strings.SplitSeq(path, ".") {
		list, _ := value.([]any)
		if i, err := strconv.Atoi(key); err == nil && i < len(list) {
			value = list[i]
		} else if key != "" {
			value = asObject(value)[key]
		}
	}
	return value
}

func (o object) at(path string) object { return asObject(o.get(path)) }

func (o object) text(path string) string {
	text, _ := o.get(path).(string)
	return text
}

func (o object) list(path string) []any {
	list, _ := o.get(path).([]any)
	return list
}

func (o object) items(path string) (items objects) {
	for _, item := range o.list(path) {
		items = append(items, asObject(item))
	}
	return items
}

func (o object) replicas() int {
	if n, isSet := o.get("spec.replicas").(float64); isSet {
		return int(n)
	}
	return 1
}

func splitPath(path string) (parent, key string) {
	dot := strings.LastIndex(path, ".")
	return path[:max(dot, 0)], path[dot+1:]
}

// set sets a field, and creates the mappings above it.
func (o object) set(path string, value any) {
	parent, key := splitPath(path)
	if o.at(parent) == nil {
		o.set(parent, object{})
	}
	o.at(parent)[key] = value
}

func (o object) add(path string, items ...any) { o.set(path, append(o.list(path), items...)) }

// remove reports whether the field was there.
func (o object) remove(path string) bool {
	parent, key := splitPath(path)
	_, had := o.at(parent)[key]
	delete(o.at(parent), key)
	return had
}

// rewrite replaces each string in a value. The function also gets the nearest key above the string.
func rewrite(key string, value any, change func(key, text string) string) any {
	switch value := value.(type) {
	case string:
		return change(key, value)
	case []any:
		for i := range value {
			value[i] = rewrite(key, value[i], change)
		}
	}
	for key, field := range asObject(value) {
		asObject(value)[key] = rewrite(key, field, change)
	}
	return value
}

// objects are the documents of a manifest.
type objects []object

var documentStart = regexp.MustCompile(`(?m)^---.*$`)

func parseObjects(text string) (all objects, err error) {
	for _, document := range documentStart.Split(text, -1) {
		switch o, err := parseMapping(document); {
		case err != nil:
			return nil, err
		case strings.HasSuffix(o.kind(), "List"):
			all = append(all, o.items("items")...)
		case o.kind() != "":
			all = append(all, o)
		}
	}
	return all, nil
}

func (all objects) String() string {
	var documents []string
	for _, o := range all {
		documents = append(documents, o.String())
	}
	return strings.Join(documents, "---\n")
}

func (all objects) clone() objects { return deepCopy(all) }

func deepCopy[T any](value T) (copied T) {
	if err := json.Unmarshal(must(json.Marshal(value)), &copied); err != nil {
		panic(err)
	}
	return copied
}

func (all objects) find(matches func(object) bool) object {
	if i := slices.IndexFunc(all, matches); i >= 0 {
		return all[i]
	}
	return nil
}

func (all objects) first(kind string) object {
	return all.find(func(o object) bool { return o.kind() == kind })
}

func (all objects) withID(id string) object {
	return all.find(func(o object) bool { return o.id() == id })
}

func (all objects) statefulSet() object { return all.first("StatefulSet") }

// workload returns the first StatefulSet, or else the first other object that holds data.
func (all objects) workload() object {
	if set := all.statefulSet(); set != nil {
		return set
	}
	return all.find(holdsData)
}

// holdsData reports whether an object has volumes, or asks an operator for storage or for members.
func holdsData(o object) bool {
	switch o.kind() {
	case "StatefulSet":
		return true
	case "Deployment":
		return o.items(podSpec+".volumes").find(func(v object) bool { return v["persistentVolumeClaim"] != nil }) != nil
	}
	return o.get("spec.storage") != nil || o.get("spec.members") != nil || o.get("spec.retention") != nil
}

// beside puts an object into the namespace of another.
func (o object) beside(other object) object {
	if namespace := other.text("metadata.namespace"); namespace != "" {
		o.set("metadata.namespace", namespace)
	}
	return o
}
