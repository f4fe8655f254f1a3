package consistency

import (
	"errors"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	"sigs.k8s.io/yaml"
)

// This file edits manifests as the reader of a finding would. It shares no code with sim check --write, so that it
// notices when the printed fix is not the one that sim tried.

var errInWords = errors.New("the fix is described in words")

// removable has the fields that a finding names as in "with no nodeSelector".
var removable = map[string]string{
	"minReadySeconds":    "spec.minReadySeconds",
	"nodeSelector":       podSpec + ".nodeSelector",
	"tolerations":        podSpec + ".tolerations",
	"affinity":           podSpec + ".affinity",
	"spread constraints": podSpec + ".topologySpreadConstraints",
	"startupProbe":       mainContainer + ".startupProbe",
	"livenessProbe":      mainContainer + ".livenessProbe",
	"readinessProbe":     mainContainer + ".readinessProbe",
	"preStop hook":       mainContainer + ".lifecycle.preStop",
}

// applyFix returns the manifests with the fix of a finding. change is the fix in short, if the finding has no YAML.
func applyFix(base objects, r report, f finding, change string) (all objects, err error) {
	all = base.clone()
	for _, edit := range f.Remedy.Edits {
		id, path := locate(base, r, f.Rule, edit.Where)
		if all, err = paste(all, all.withID(id), path, edit.YAML); err != nil {
			return nil, err
		}
	}
	if len(f.Remedy.Edits) > 0 {
		return all, nil
	}
	id, path := locate(base, r, f.Rule, f.Where)
	removed, isRemoval := strings.CutPrefix(change, "no ")
	switch {
	case !isRemoval:
		return paste(all, all.withID(id), path, change)
	case all.withID(removed) != nil:
		return slices.DeleteFunc(all, func(o object) bool { return o.id() == removed }), nil
	case all.withID(id).remove(removable[removed]):
		return all, nil
	}
	return nil, errInWords
}

// locate returns the object at a place such as "base.yaml:12", and the field that a rule's advice names in it.
func locate(base objects, r report, rule, where string) (id, path string) {
	line, _ := strconv.Atoi(strings.TrimPrefix(where, baseFile+":"))
	for _, o := range base {
		if line > 0 {
			id = o.id()
		}
		line -= strings.Count(o.String(), "\n") + 1
	}
	for _, a := range r.Advice {
		if a.Rule == rule && a.Object == id {
			return id, strings.NewReplacer("[", ".", "]", "").Replace(a.Path)
		}
	}
	return id, ""
}

// Some comments in printed YAML are a part of the fix.
var (
	addedLine = regexp.MustCompile(`^# add this line to (\S+): (.*)$`)
	elsewhere = regexp.MustCompile(`\n# and in the (?:container ([\w-]+)|pod spec).*:((?:\n#   .*)+)`)
)

// paste adds printed YAML to manifests: whole objects, or fields of the target near a path.
func paste(all objects, target object, path, text string) (objects, error) {
	if add := addedLine.FindStringSubmatch(text); add != nil && target.at("data")[add[1]] != nil {
		target.at("data")[add[1]] = fmt.Sprintf("%s\n%s\n", target.at("data")[add[1]], add[2])
		return all, nil
	}
	for _, more := range elsewhere.FindAllStringSubmatch(text, -1) {
		place := target.at(podSpec)
		if container := more[1]; container != "" {
			place = place.items("containers").find(func(c object) bool { return c["name"] == container })
		}
		fields, err := parseMapping(strings.ReplaceAll(more[2], "\n#   ", "\n"))
		if err != nil || place == nil {
			return nil, errInWords
		}
		merge(place, fields)
	}
	text = elsewhere.ReplaceAllString(text, "")
	for _, document := range documentStart.Split(text, -1) {
		fields, err := parseMapping(document)
		isPartial := strings.Contains(document, "…") || strings.Contains(document, "\n# and ")
		if err != nil || len(fields) == 0 || isPartial {
			return nil, errInWords
		}
		if fields.kind() != "" {
			all = append(slices.DeleteFunc(all, func(o object) bool { return o.id() == fields.id() }), fields)
			continue
		}
		for _, key := range slices.Sorted(maps.Keys(fields)) {
			place, found := placeOf(target, path, key)
			if !found {
				return nil, fmt.Errorf("the fix does not say where %s belongs", key)
			}
			if target.at(place) == nil {
				target.set(place, object{})
			}
			if strings.Contains(unwrapped(document), key+": # in place of") {
				delete(target.at(place), key)
			}
			merge(target.at(place), object{key: fields[key]})
		}
	}
	return all, nil
}

// placeOf returns the mapping nearest to a path that can have a key.
func placeOf(target object, path, key string) (place string, found bool) {
	for _, place := range []string{path, mainContainer} {
		for place != "" && target != nil {
			parent, last := splitPath(place)
			if last == key {
				return parent, true
			}
			if target.at(place)[key] != nil || hasField(target.kind(), place, key) {
				return place, true
			}
			place = parent
		}
	}
	return "", false
}

// hasField reports whether the API of Kubernetes has a field at some place.
func hasField(kind, place, key string) bool {
	accepts := func(key string) bool {
		var value any = object{key: nil}
		for _, step := range slices.Backward(strings.Split(place, ".")) {
			if _, err := strconv.Atoi(step); err == nil {
				value = []any{value}
			} else {
				value = object{step: value}
			}
		}
		typed := map[string]any{
			"StatefulSet":         &appsv1.StatefulSet{},
			"Deployment":          &appsv1.Deployment{},
			"Service":             &corev1.Service{},
			"PodDisruptionBudget": &policyv1.PodDisruptionBudget{},
		}[kind]
		return typed != nil && yaml.UnmarshalStrict(must(yaml.Marshal(value)), typed) == nil
	}
	return accepts(key) && !accepts("noSuchField") // labels accept every key
}

// alternatives are fields of which Kubernetes allows only one.
var alternatives = [][]string{
	{"minAvailable", "maxUnavailable"},
	{"exec", "httpGet", "tcpSocket", "grpc"},
	{"value", "valueFrom"},
	{"emptyDir", "hostPath", "persistentVolumeClaim"},
}

// merge writes fields into a mapping. Items of lists are matched by name, and lists without names are replaced.
func merge(into, fields object) {
	for key, value := range fields {
		for _, group := range alternatives {
			if slices.Contains(group, key) {
				maps.DeleteFunc(into, func(other string, _ any) bool {
					return other != key && slices.Contains(group, other)
				})
			}
		}
		switch {
		case asObject(value) != nil && asObject(into[key]) != nil:
			merge(asObject(into[key]), asObject(value))
		case fields.text(key+".0.name") != "":
			for _, item := range fields.items(key) {
				mergeItem(into, key, item)
			}
		default:
			into[key] = value
		}
	}
}

func mergeItem(into object, list string, item object) {
	old := into.items(list).find(func(old object) bool {
		if item["mountPath"] != nil { // a volume may be mounted several times
			return old["mountPath"] == item["mountPath"]
		}
		return old["name"] == item["name"]
	})
	if old == nil {
		into.add(list, item)
	} else {
		merge(old, item)
	}
}
