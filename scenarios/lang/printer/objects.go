package printer

import (
	"bytes"
	"encoding/json"
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strings"

	"statefulsim/controller/kinds"
	"statefulsim/scenarios/lang"
	"statefulsim/scenarios/source"
)

// manifests writes the objects that exist from the beginning, and the contents of files that commands name.
func (p *page) manifests(s *lang.Scenario) {
	if all := effective(s); len(all) > 0 {
		p.Line(0, "manifests:")
		p.objects(1, all)
	}
	p.files(s)
}

// effective returns the manifests to write. Objects of every kind can have an effect: commands get them, Velero saves them, operators and network
// plugins read them.
func effective(s *lang.Scenario) []lang.Manifest {
	objects := lang.Applied(s.Objects)
	if s.Served || derivable(objects) {
		objects = underived(objects)
	}
	return slices.Concat(objects, s.Others)
}

// derivable reports whether the reader would make the same objects for operators' resources, in the same order: nobody has changed one, and they
// come last. Otherwise they are written, and stand in place of the operator's.
func derivable(all []lang.Manifest) bool {
	first := slices.IndexFunc(all, func(m lang.Manifest) bool { return m.MadeFor != nil })
	for _, m := range all[max(first, 0):] {
		if first >= 0 && (m.MadeFor == nil || !madeAs(m)) {
			return false
		}
	}
	return true
}

// madeAs reports whether an object is the very one that was derived. Whoever changes a scenario replaces objects by copies.
func madeAs(m lang.Manifest) bool {
	for _, made := range m.MadeFor.Objects {
		if made == m.Object {
			return true
		}
	}
	return false
}

// underived leaves out the objects that stand for an operator's resource. The reader makes them again, and only then do they follow its changes.
func underived(all []lang.Manifest) []lang.Manifest {
	return slices.DeleteFunc(slices.Clone(all), func(m lang.Manifest) bool { return m.MadeFor != nil })
}

func (p *page) files(s *lang.Scenario) {
	files := map[string][]lang.Manifest{}
	for _, step := range s.Steps {
		if k, is := step.Do.(lang.Kubectl); is {
			for name, objects := range k.Files {
				files[name] = underived(objects)
			}
		}
	}
	if len(files) == 0 {
		return
	}
	p.Line(0, "files:")
	for _, name := range slices.Sorted(maps.Keys(files)) {
		p.Line(1, source.Scalar(name)+":")
		p.objects(2, files[name])
	}
}

func (p *page) objects(depth int, all []lang.Manifest) {
	for _, m := range all {
		if m.MadeBy == "" {
			p.Value(depth, "-", p.written(m))
		}
	}
}

// written returns an object as in its manifest, without fields that the API server would set.
func (p *page) written(m lang.Manifest) any {
	data, err := json.Marshal(m.Object)
	if err != nil {
		panic(fmt.Sprintf("scenarios: an object cannot be marshalled: %v", err))
	}
	asRead := p.exact && isAsRead(m, data)
	if asRead {
		data = m.JSON()
	}
	var object map[string]any
	numbers := json.NewDecoder(strings.NewReader(p.secrets.Document(string(data), false)))
	numbers.UseNumber()
	if err := numbers.Decode(&object); err != nil {
		panic(fmt.Sprintf("scenarios: the JSON of an object cannot be parsed: %v", err))
	}
	if meta, is := object["metadata"].(map[string]any); is && meta["namespace"] == "default" && m.ExplicitNamespace() == "" {
		delete(meta, "namespace") // so that a command can set another one
	}
	if _, is := m.Object.(*kinds.Other); is || asRead { // it has only what its manifest has, and an empty field may mean something
		return object
	}
	return plainly(object)
}

// isAsRead reports whether an object, whose JSON is data, still is what its manifest says.
func isAsRead(m lang.Manifest, data []byte) bool {
	read := reflect.New(reflect.TypeOf(m.Object).Elem()).Interface().(lang.Object)
	strict := json.NewDecoder(bytes.NewReader(m.JSON()))
	strict.DisallowUnknownFields() // the file must load again
	if strict.Decode(read) != nil {
		return false
	}
	if home := m.Object.GetNamespace(); home == "" || home == "default" && read.GetNamespace() == "" {
		read.SetNamespace(home)
	}
	again, err := json.Marshal(read)
	return err == nil && bytes.Equal(again, data)
}

// unsaid lists the fields that Kubernetes' types marshal even if they are not set.
var unsaid = []string{"status", "resources", "updateStrategy", "targetPort"}

// empty reports whether a value is empty.
func empty(v any) bool {
	switch v := v.(type) {
	case map[string]any:
		for _, item := range v {
			if !empty(item) {
				return false
			}
		}
		return true
	case json.Number:
		return v == "0"
	}
	return v == nil
}

// plainly removes fields that are not set. A ${…} needs no escape: in a file without variables, the reader leaves those of manifests alone.
func plainly(v any) any {
	switch v := v.(type) {
	case map[string]any:
		for k, item := range v {
			if item == nil || slices.Contains(unsaid, k) && empty(item) {
				delete(v, k)
			} else {
				v[k] = plainly(item)
			}
		}
	case []any:
		for i := range v {
			v[i] = plainly(v[i])
		}
	}
	return v
}
