package parser

import (
	"cmp"
	"fmt"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/kubectl/cmdline"
	"statefulsim/controller/words"
	"statefulsim/scenarios/lang"
	"statefulsim/scenarios/objects"
	"statefulsim/scenarios/source"
)

// setNamed returns the set of a name that may have a namespace, or nil. A copy that Velero makes is like its original.
func (k *names) setNamed(written string) *appsv1.StatefulSet {
	if set := k.homed[written]; set != nil {
		return set
	}
	_, name := lang.CutNamespace(written)
	return k.sets[name]
}

// templateOf is setNamed for the pod template of a Deployment or the like.
func (k *names) templateOf(kind, written string) *corev1.PodTemplateSpec {
	_, name := lang.CutNamespace(written)
	return cmp.Or(k.homedOthers[cmdline.Name{Kind: kind, Name: written}], k.others[kind][name])
}

// runsOf returns what the set of a name runs that may have a namespace.
func (k *names) runsOf(written string) lang.Process { return k.runs[k.runs.Find(written)] }

// lastOf returns the highest ordinal that the set of a namespace ever has.
func (k *names) lastOf(namespace, set string) int {
	if last, known := k.last[namespace+"/"+set]; known {
		return last
	}
	return k.last[set]
}

// reaches records that the set of a namespace has an ordinal at some time.
func (k *names) reaches(namespace, set string, ordinal int) {
	for _, key := range []string{set, namespace + "/" + set} {
		if was, known := k.last[key]; !known || ordinal > was {
			k.last[key] = ordinal
		}
	}
}

// homesOf returns the namespaces in which an object of this name exists at some time, sorted.
func (k *names) homesOf(kind, name string) []string {
	object := cmdline.Name{Kind: kind, Name: name}
	homes := slices.Clone(k.homes[object])
	if _, ordinal, is := objects.CutOrdinal(name); is && (kind == "Pod" || kind == "PersistentVolumeClaim") {
		set := k.ownerOf(object)
		for _, home := range k.homes[cmdline.Name{Kind: "StatefulSet", Name: set}] {
			if ordinal <= k.lastOf(home, set) {
				homes = append(homes, home)
			}
		}
	}
	slices.Sort(homes)
	return slices.Compact(homes)
}

// located checks a name that may have a namespace. exists checks the name alone.
func (k *names) located(kind, written string, exists func(name string) (string, words.Cure)) (problem string, cure words.Cure) {
	namespace, name := lang.CutNamespace(written)
	if problem, cure = exists(name); problem != "" || namespace == "" || k.partial {
		return problem, cure
	}
	homes := k.homesOf(kind, name)
	if len(homes) == 0 || slices.Contains(homes, namespace) {
		return "", ""
	}
	if problem, called := k.renamed(cmdline.Name{Kind: kind, Name: name}, namespace); problem != "" {
		return problem, namespace + "/" + called
	}
	return fmt.Sprintf("the namespace %s has no %s named %s", words.Quoted(namespace), kind, words.Quoted(name)), choices(homes, name)
}

// choices is the cure for a name that needs one of some namespaces.
func choices(homes []string, name string) string {
	all := make([]string, len(homes))
	for i, home := range homes {
		all[i] = words.Printable(home + "/" + name)
	}
	return words.Plural(len(all), "write ", "write one of: ") + words.OneOf(all)
}

// warnIfAmbiguous warns of a name without a namespace that several namespaces have. means says what it is taken for.
func (r *reader) warnIfAmbiguous(n *source.Node, kind, name, means string) {
	r.warnOfHomes(n, kind, name, r.known.homesOf(kind, name), means)
}

func (r *reader) warnOfHomes(n *source.Node, kind, name string, homes []string, means string) {
	if len(homes) > 1 {
		warning := n.Problem(fmt.Sprintf("%d namespaces have a %s named %s; this means %s", len(homes), kind, words.Quoted(name), means),
			choices(homes, name))
		if !slices.Contains(r.Warnings, warning) {
			r.Warnings = append(r.Warnings, warning)
		}
	}
}

// What an ambiguous name means.
const (
	meansAll   = "all of them"
	meansFirst = "the first of them that exists"
	meansLast  = "the one whose database has started a member last"
)

// warnOfTarget warns of the ambiguous names in a target.
func (r *reader) warnOfTarget(n *source.Node, t lang.Target) {
	switch t.Kind {
	case lang.TargetPod:
		r.warnIfAmbiguous(n, "Pod", t.Name, meansAll)
	case lang.TargetPodsOf, lang.TargetNodesOf:
		r.warnIfAmbiguous(n, "StatefulSet", t.Set, meansAll)
	case lang.TargetPrimary, lang.TargetReplica, lang.TargetMajority, lang.TargetMinority:
		r.warnIfAmbiguous(n, "StatefulSet", t.Set, meansLast)
	case lang.TargetNodeOf, lang.TargetZoneOf:
		r.warnOfTarget(n, *t.Of)
	}
	for _, of := range t.Among {
		r.warnOfTarget(n, of)
	}
}

// factKinds has the kinds of objects behind the maps of conditions.
var factKinds = map[string]string{
	"set": "StatefulSet", "pod": "Pod", "peer": "Pod", "member": "Pod", "claim": "PersistentVolumeClaim", "service": "Service", "cronjob": "CronJob",
}

// hasNamesake reports whether other namespaces have a set of this name, and this one has none.
func (k *names) hasNamesake(namespace, set string) bool {
	return k.sets[set] != nil && k.homed[namespace+"/"+set] == nil
}

// runsKey returns the key under runs for one set: its name, with the namespace if another one has a set of that name.
func (k *names) runsKey(set *appsv1.StatefulSet) string {
	for _, home := range k.homes[cmdline.Name{Kind: "StatefulSet", Name: set.Name}] {
		if k.homed[home+"/"+set.Name] != nil && k.homed[set.Namespace+"/"+set.Name] != nil && home != set.Namespace {
			return set.Namespace + "/" + set.Name
		}
	}
	return set.Name
}
