package federation

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

// override is the spec of an OverridePolicy (pkg/apis/policy/v1alpha1/override_types.go).
type override struct {
	ResourceSelectors []resourceSelector `json:"resourceSelectors"`
	OverrideRules     []rule             `json:"overrideRules"`
	rule              `json:",inline"`   // the older form, for a single rule
}

type rule struct {
	TargetCluster affinity `json:"targetCluster"`
	Overriders    struct {
		ImageOverrider       []imageEdit `json:"imageOverrider"`
		CommandOverrider     []listEdit  `json:"commandOverrider"`
		ArgsOverrider        []listEdit  `json:"argsOverrider"`
		LabelsOverrider      []mapEdit   `json:"labelsOverrider"`
		AnnotationsOverrider []mapEdit   `json:"annotationsOverrider"`
		FieldOverrider       []any       `json:"fieldOverrider"`
		Plaintext            []struct {
			Path     string `json:"path"`
			Operator string `json:"operator"`
			Value    any    `json:"value"`
		} `json:"plaintext"`
	} `json:"overriders"`
}

type imageEdit struct {
	Predicate struct {
		Path string `json:"path"`
	} `json:"predicate"`
	Component string `json:"component"`
	Operator  string `json:"operator"`
	Value     string `json:"value"`
}

type listEdit struct {
	ContainerName string   `json:"containerName"`
	Operator      string   `json:"operator"`
	Value         []string `json:"value"`
}

type mapEdit struct {
	Operator string            `json:"operator"`
	Value    map[string]string `json:"value"`
}

// copyOf returns a template with the overrides for a cluster. Policies of the whole hub come first, and the more exact selector later
// (pkg/util/overridemanager/overridemanager.go:ApplyOverridePolicies).
func copyOf(template *Object, c Cluster, policies []policy) Copy {
	apply := slices.DeleteFunc(slices.Clone(policies), func(p policy) bool { return p.override == nil || p.match(template) == notAtAll })
	slices.SortStableFunc(apply, func(a, b policy) int { return cmp.Or(a.local()-b.local(), a.match(template)-b.match(template)) })
	o := template.DeepCopy()
	for _, p := range apply {
		if err := cmp.Or(p.err, p.change(o, c)); err != nil {
			return Copy{Cluster: c.Name, Object: template, Err: err}
		}
	}
	label(o, Karmada.Managed(), "true")
	return Copy{Cluster: c.Name, Object: o}
}

// change applies the rules of a policy that are meant for a cluster.
func (p policy) change(o *Object, c Cluster) *Error {
	rules := p.override.OverrideRules
	if len(rules) == 0 {
		return p.override.rule.change(o, c, p.Object, "spec.overriders.")
	}
	for i := range rules {
		if err := rules[i].change(o, c, p.Object, fmt.Sprintf("spec.overrideRules[%d].overriders.", i)); err != nil {
			return err
		}
	}
	return nil
}

// change applies the overriders in the order of overridemanager.go:applyPolicyOverriders. at is their path in the policy.
func (r *rule) change(o *Object, c Cluster, in *Object, at string) *Error {
	if !r.TargetCluster.has(c) {
		return nil
	}
	all := &r.Overriders
	if all.FieldOverrider != nil {
		return notModelled(in, at+"fieldOverrider", "replace the whole value with a plaintext overrider")
	}
	for i, e := range all.ImageOverrider {
		if !e.apply(o) {
			return &Error{in, fmt.Sprintf("%simageOverrider[%d]", at, i), "Karmada cannot apply this override for cluster " + c.Name,
				"use the component Registry, Repository or Tag, and a predicate that leads to the image of a container"}
		}
	}
	editLists(o, "command", all.CommandOverrider)
	editLists(o, "args", all.ArgsOverrider)
	o.SetLabels(editMap(o.GetLabels(), all.LabelsOverrider))
	o.SetAnnotations(editMap(o.GetAnnotations(), all.AnnotationsOverrider))
	for i, e := range all.Plaintext {
		after, err := patched(o, e.Operator, e.Path, e.Value)
		if err != nil {
			return &Error{in, fmt.Sprintf("%splaintext[%d].path", at, i), fmt.Sprintf("Karmada cannot apply this override for cluster %s: %v", c.Name, err),
				patchCure("operator", e.Operator, e.Path)}
		}
		o.Object = after.Object
	}
	return nil
}

// containers returns the containers or the init containers of a workload, for writing.
func containers(o *Object, field string) (all []map[string]any) {
	value, _, _ := unstructured.NestedFieldNoCopy(o.Object, "spec", "template", "spec", field)
	list, _ := value.([]any)
	for _, item := range list {
		if c, is := item.(map[string]any); is {
			all = append(all, c)
		}
	}
	return all
}

// apply changes the image at the predicate's path, or without one those of all main containers (imageoverride.go:buildPatches).
func (e imageEdit) apply(o *Object) (ok bool) {
	ok = e.Predicate.Path == ""
	for _, field := range []string{"containers", "initContainers"} {
		for i, c := range containers(o, field) {
			if image, _ := c["image"].(string); e.Predicate.Path == "" && field == "containers" || e.Predicate.Path == fmt.Sprintf("/spec/template/spec/%s/%d/image", field, i) {
				c["image"], ok = e.edited(image), true
			}
		}
	}
	return ok && slices.Contains([]string{"Registry", "Repository", "Tag"}, e.Component)
}

// edited returns an image with one of its three parts changed (imageoverride.go:overrideImage).
func (e imageEdit) edited(image string) string {
	registry, rest, found := strings.Cut(image, "/")
	if !found || !strings.ContainsAny(registry, ".:") && registry != "localhost" {
		registry, rest = "", image
	}
	repository, tag := rest, ""
	if at := strings.IndexAny(rest, ":@"); at >= 0 {
		repository, tag = rest[:at], rest[at+1:]
	}
	if part := map[string]*string{"Registry": &registry, "Repository": &repository, "Tag": &tag}[e.Component]; part != nil {
		*part = map[string]string{"add": *part + e.Value, "replace": e.Value}[e.Operator]
	}
	separator := ":"
	if strings.Contains(tag, ":") && !strings.Contains(tag, "@") {
		separator = "@" // a digest
	}
	return strings.TrimSuffix(strings.TrimPrefix(registry+"/", "/")+repository+separator+tag, ":")
}

// editLists adds words to the command or the arguments of containers, or removes them (commandargsoverride.go:overrideCommandArgs).
func editLists(o *Object, field string, edits []listEdit) {
	for _, e := range edits {
		for _, c := range containers(o, "containers") {
			if c["name"] != e.ContainerName {
				continue
			}
			list, _ := c[field].([]any)
			for _, word := range e.Value {
				if e.Operator == "add" {
					list = append(list, word)
				} else if e.Operator == "remove" {
					list = slices.DeleteFunc(list, func(has any) bool { return has == word })
				}
			}
			c[field] = list
		}
	}
}

// editMap changes labels or annotations. Only add makes a new key (labelannotationoverrider.go:buildLabelAnnotationOverriderPatches).
func editMap(all map[string]string, edits []mapEdit) map[string]string {
	for _, e := range edits {
		for key, value := range e.Value {
			switch _, has := all[key]; {
			case e.Operator == "remove":
				delete(all, key)
			case e.Operator == "add" && all == nil:
				all = map[string]string{key: value}
			case e.Operator == "add" || e.Operator == "replace" && has:
				all[key] = value
			}
		}
	}
	return all
}
