package parser

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/kubectl/cmdline"
	"statefulsim/controller/words"
	"statefulsim/scenarios/lang"
	"statefulsim/scenarios/objects"
)

// kubectl checks a well-formed command against this scenario. problem is "" if it is valid.
func (k *names) kubectl(do cmdline.Command) (problem string, cure words.Cure) {
	if about, is := do.(interface{ Custom() string }); is {
		if kind := about.Custom(); kind != "" && !k.custom[kind] && !k.partial {
			return "unknown kind " + words.Quoted(kind), "add an object of this kind to the manifests"
		}
	}
	switch do := do.(type) {
	case cmdline.Scale:
		return k.named(do.Objects)
	case cmdline.SetImage:
		if problem, cure = k.named(do.Objects); problem != "" {
			return problem, cure
		}
		return k.images(do)
	case cmdline.Patch:
		if problem, cure = k.named(do.Objects); problem != "" || do.Type == "json" {
			return problem, cure
		}
		return k.patch(do)
	case cmdline.Delete:
		return k.named(do.Objects)
	case cmdline.Rollout:
		sets := slices.ContainsFunc(do.Names, func(n cmdline.Name) bool { return n.Kind == "StatefulSet" }) || slices.Contains(do.Kinds, "StatefulSet")
		if problem, cure = k.named(do.Objects); problem == "" && sets && (do.Verb == "pause" || do.Verb == "resume") {
			return pausing(do)
		}
		return problem, cure
	case cmdline.Label:
		return k.named(do.Objects)
	case cmdline.Taint:
		return k.named(do.Objects)
	case cmdline.Cordon:
		return k.named(do.Objects)
	case cmdline.Drain:
		return k.named(do.Objects)
	case cmdline.Evict:
		return k.named(do.Objects)
	case cmdline.Wait:
		if forCreation(do) {
			return "", ""
		}
		return k.named(do.Objects)
	}
	return "", ""
}

// pausing returns why a rollout cannot be paused, and what to do instead.
// Source: k8s.io/kubectl pkg/cmd/rollout/rollout_pause.go:RunPause, rollout_resume.go:RunResume.
func pausing(do cmdline.Rollout) (problem string, cure words.Cure) {
	set := "SET"
	if len(do.Names) > 0 {
		set = do.Names[0].Name
	}
	partition := "set the partition back to 0"
	if do.Verb == "pause" {
		partition = `a partition pauses it: patch statefulset ` + set + ` -p '{"spec": {"updateStrategy": {"rollingUpdate": {"partition": 3}}}}'`
	}
	return fmt.Sprintf("statefulsets.apps %q %s is not supported", set, map[string]string{"pause": "pausing", "resume": "resuming"}[do.Verb]), partition
}

func forCreation(do cmdline.Wait) bool {
	return slices.ContainsFunc(do.For, func(c cmdline.Condition) bool { return c.Kind == "create" || c.Kind == "delete" })
}

// named checks that objects exist in the namespace, for kinds whose names are known before the run.
func (k *names) named(o cmdline.Objects) (problem string, cure words.Cure) {
	for _, name := range o.Names {
		switch name.Kind {
		case "Pod":
			problem, cure = k.pod(name.Name)
		case "StatefulSet":
			problem, cure = k.set(name.Name)
		case "Deployment", "DaemonSet":
			problem, cure = k.absent(name.Kind, name.Name, slices.Sorted(maps.Keys(k.others[name.Kind])))
		case "PersistentVolumeClaim":
			if set, _, _ := objects.CutOrdinal(name.Name); slices.Contains(k.bareClaims, set) {
				problem, cure = k.pod(name.Name)
			} else {
				problem, cure = k.claim(name.Name)
			}
		case "Node":
			problem, cure = k.node(name.Name)
		}
		if problem == "" {
			problem, cure = k.within(name, cmp.Or(o.Namespace, "default"))
		}
		if problem != "" {
			return problem, cure
		}
	}
	return "", ""
}

// within checks that an object is in the namespace. It accepts an object whose namespace is unknown.
func (k *names) within(name cmdline.Name, namespace string) (problem string, cure words.Cure) {
	homes := k.homes[name]
	if name.Kind == "Pod" || name.Kind == "PersistentVolumeClaim" {
		homes = slices.Concat(homes, k.homes[cmdline.Name{Kind: "StatefulSet", Name: k.ownerOf(name)}])
	}
	if len(homes) == 0 || slices.Contains(homes, namespace) {
		return "", ""
	}
	if problem, called := k.renamed(name, namespace); problem != "" {
		return problem, called
	}
	return fmt.Sprintf("the namespace %s has no %s named %s", words.Quoted(namespace), name.Kind, words.Quoted(name.Name)), "-n " + homes[0]
}

// renamed returns a problem if an object has another name here, because its set has a namesake in the manifests, and that name.
func (k *names) renamed(name cmdline.Name, namespace string) (problem, called string) {
	set := name.Name
	if name.Kind != "StatefulSet" {
		set = k.ownerOf(name)
	}
	called = objects.Namesake(set, namespace)
	if set == "" || k.homed[namespace+"/"+called] == nil {
		return "", ""
	}
	at := strings.LastIndex(name.Name, set)
	return fmt.Sprintf("the StatefulSet of the namespace %s is called %s here, and its pods and claims after that", words.Quoted(namespace), words.Quoted(called)),
		name.Name[:at] + called + name.Name[at+len(set):]
}

// ownerOf returns the set that a pod or a claim belongs to, judging by its name, or "".
func (k *names) ownerOf(name cmdline.Name) string {
	set, _, _ := objects.CutOrdinal(name.Name)
	if name.Kind == "Pod" {
		return set
	}
	for of, more := set, true; more; {
		_, of, more = strings.Cut(of, "-")
		for _, home := range k.homes[cmdline.Name{Kind: "StatefulSet", Name: of}] {
			makes := func(template corev1.PersistentVolumeClaim) bool { return set == template.Name+"-"+of }
			if slices.ContainsFunc(k.setNamed(home+"/"+of).Spec.VolumeClaimTemplates, makes) {
				return of
			}
		}
	}
	return ""
}

func (k *names) images(do cmdline.SetImage) (problem string, cure words.Cure) {
	for _, name := range do.Names {
		for _, image := range do.Images {
			if image.Key == "*" {
				continue
			}
			if problem, cure = k.container(cmp.Or(do.Namespace, "default"), name, image.Key); problem != "" {
				return problem, cure
			}
		}
	}
	return "", ""
}

// container checks the name of a container of a set's pods. Those of other pods are unknown.
func (k *names) container(namespace string, of cmdline.Name, container string) (problem string, cure words.Cure) {
	if template := k.templateOf(of.Kind, namespace+"/"+of.Name); template != nil {
		return k.missing("container of "+of.Name, container, withInits(template))
	}
	set := of.Name
	if of.Kind == "Pod" {
		set = k.ownerOf(of)
	}
	if k.sets[set] == nil {
		return "", ""
	}
	return k.missing("container of "+of.Name, container, withInits(&k.setNamed(namespace+"/"+set).Spec.Template))
}

// patch checks the fields of a merge patch against the kind of its first object.
func (k *names) patch(do cmdline.Patch) (problem string, cure words.Cure) {
	if len(do.Names) == 0 {
		return "", ""
	}
	return objects.PatchProblem(do.Document, do.Names[0].Kind)
}

// define records the custom kinds of a scenario.
func (k *names) define(s *lang.Scenario) {
	k.defined = nil
	for _, names := range s.Kinds() {
		k.custom[names.Of().FullName()], k.defined = true, append(k.defined, names.Kind)
	}
	k.defined = slices.Compact(slices.Sorted(slices.Values(k.defined)))
}

// resource checks the key of a custom resource in a condition. Only its kind is known: a controller may create the object.
func (k *names) resource(id string) (problem string, cure words.Cure) {
	kind, _, found := strings.Cut(id, "/")
	if !found {
		return words.Quoted(id) + " does not name a custom resource", `write its kind and its name: resource["MysqlCluster/shop"]`
	}
	if len(k.defined) == 0 {
		return "no custom kind is named " + words.Quoted(kind) + k.here(), "add its CustomResourceDefinition to the manifests"
	}
	return k.missing("custom kind", kind, k.defined)
}
