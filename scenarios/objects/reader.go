// Package objects reads manifests into API objects as kubectl does, from any source, and changes manifests in place.
package objects

import (
	"cmp"
	"encoding/json"
	"fmt"
	"io/fs"
	"reflect"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/labels"

	"statefulsim/controller/kinds"
	"statefulsim/controller/kubectl/cmdline"
	"statefulsim/controller/words"
	"statefulsim/scenarios/internal/variants"
	"statefulsim/scenarios/lang"
	"statefulsim/scenarios/operated"
	"statefulsim/scenarios/redact"
	"statefulsim/scenarios/source"
)

// Reader reads the manifests of one run of a scenario.
type Reader struct {
	source.Decoder
	*variants.Run
	ScenarioFile string        // paths are relative to it
	FS           fs.FS         // the scenario's directory; nil if it cannot be read
	Files        *source.Node  // the scenario's key files: contents of files that commands name; may be nil
	Secrets      *redact.Table // replaces the secrets of all that is read; nil if real clients need the values
	Several      bool          // the scenario has the key clusters
	Real         bool          // it begins from a real cluster, whose names must stay
	AddsStep     bool          // it reads a step for a scenario that exists
	Adapted      *lang.Adapted // Scenario.Adapted

	Objects    []lang.Manifest
	Others     []lang.Manifest // objects of kinds that are not simulated, kept unchanged
	Mistaken   []lang.Manifest // the readable parts of objects with mistakes
	Partial    bool            // some manifests could not be read, so their objects are unknown
	Autoscaled []string        // Scenario.Autoscaled
	Warnings   []source.Problem

	Databases []*operated.Database // what the resources of real operators stand for, also in the files of commands
	Custom

	unread          []*source.Node // the outlines of definitions that are read only if needed
	definitionBytes int            // the size of those that were read
	aliased         int            // by how many values aliases have made all documents larger than their texts
	kro             foresight
	objectsAt       map[string]int  // the index of each object, by kind, namespace and name
	alike           map[string]int  // how many more objects have a warning, by its text
	kustomization   *source.Node    // one found among the manifests, or nil
	empty           *source.Problem // the first manifest without objects, which is valid if others have some
	skipping        bool            // skip content that is not an object, since a directory may have other files
	commanded       bool            // a command names what is read now
}

// Read reads the objects that exist from the beginning: those of the file, changed by the run's variant.
func (r *Reader) Read(n *source.Node) {
	before := len(r.Problems)
	objects := r.some(r.gather(r.List(n, "manifests")))
	all := redacted(r.Secrets, slices.Concat(objects, r.gather(r.Patches)))
	objects, patches := all[:len(objects):len(objects)], all[len(objects):]
	r.Partial = len(r.Problems) > before
	objects = r.withMade(objects, patches)
	r.take(r.inOneCluster(objects))
	r.markMade()
	r.judgeKustomization()
	for _, m := range r.Objects {
		r.warnOfMissingService(m)
		r.warnOfRefusal(m)
		r.warnOfMetrics(m)
		r.warnOfTarget(m)
		r.warnOfDataSource(m)
	}
	r.Autoscaled = autoscaledBy(objects)
	r.countAlike()
}

// ReadFile reads a manifest file that a command names: its objects do not exist before.
func (r *Reader) ReadFile(n *source.Node, name string) []lang.Manifest {
	objects, others, at := r.Objects, r.Others, r.objectsAt
	r.Objects, r.Others, r.objectsAt, r.commanded = nil, nil, nil, true
	r.take(r.inOneCluster(r.adapted(redacted(r.Secrets, r.some(r.manifestFile(n, name))))))
	for _, m := range r.Objects {
		r.warnOfDataSource(m)
	}
	r.countAlike()
	read := append(r.Objects, r.Others...)
	r.Objects, r.Others, r.objectsAt, r.commanded = objects, others, at, false
	return read
}

// gather returns the objects in the entries of a list of manifests.
func (r *Reader) gather(items []*source.Node) (objects []*source.Node) {
	for _, item := range items {
		switch {
		case item.Get("apply") != nil && item.Get("kind") == nil:
			objects = append(objects, r.applied(item)...)
		case item.Kind == source.Mapping:
			objects = r.flatten(objects, source.AsKubectlReads(item))
		case item.Style == source.Block:
			at := *item.In
			at.Line, at.Column = item.In.Line+item.Line, source.Indentation(item.In.Lines, item.In.Line+item.Line)
			objects = append(objects, r.objectsIn(&at, item.Text)...)
		default:
			objects = append(objects, r.manifestFile(item, r.Text(item))...)
		}
	}
	return objects
}

// applied returns the objects of an entry that stands for kubectl apply -n.
func (r *Reader) applied(entry *source.Node) (objects []*source.Node) {
	const of = "an entry with apply"
	r.Mapping(entry, of, "apply", "namespace")
	given := r.Required(entry, of, "namespace", "namespace: prod")
	if given == nil {
		return nil
	}
	namespace := r.Name(given, "a namespace")
	for _, n := range r.gather([]*source.Node{entry.Get("apply")}) {
		objects = append(objects, InNamespace(n, namespace))
	}
	return objects
}

// warnOfMissingService warns of a set whose serviceName is missing or names no Service. Kubernetes accepts it, but its pods cannot find each
// other.
func (r *Reader) warnOfMissingService(m lang.Manifest) {
	set, is := m.Object.(*appsv1.StatefulSet)
	if !is || r.Real { // the cluster may have it
		return
	}
	what := "the manifests have no Service " + words.Quoted(set.Spec.ServiceName) + ", so the pods have no names in DNS"
	if set.Spec.ServiceName == "" {
		what = "the StatefulSet has no serviceName, so the pods have no names in DNS"
	}
	if _, found := r.objectsAt["Service "+set.Namespace+"/"+set.Spec.ServiceName]; !found {
		cure, missing := "add a headless Service", "Service "+set.Spec.ServiceName
		if other := r.namesake(set); other != nil {
			what, cure = fmt.Sprintf("the manifests have the Service %s in the namespace %s, and not in %s, so the pods have no names in DNS", words.Quoted(other.Name), other.Namespace, set.Namespace), ""
			if missing = ""; labels.SelectorFromSet(other.Spec.Selector).Matches(labels.Set(set.Spec.Template.Labels)) {
				cure = "put both into one namespace"
			}
		} else if r.named(set) {
			cure = "add a headless Service " + set.Spec.ServiceName + ": the pods are told names that end with it"
		} else if service := r.headlessFor(set); service != "" {
			cure = "say serviceName: " + service + ", the headless Service that selects its pods"
		} else if n := set.Spec.Replicas; n != nil && *n == 1 {
			cure = "a single pod needs none, unless something calls it by its name: then add a headless Service"
		}
		p := m.Problem("spec.serviceName", what, cure)
		p.Missing = missing
		r.Warnings = append(r.Warnings, p)
	}
}

// headlessFor is the first headless Service that selects all of a set's pods; "" if there is none.
func (r *Reader) headlessFor(set *appsv1.StatefulSet) string {
	for _, m := range r.Objects {
		service, is := m.Object.(*corev1.Service)
		if is && service.Namespace == set.Namespace && service.Spec.ClusterIP == corev1.ClusterIPNone && len(service.Spec.Selector) > 0 &&
			labels.SelectorFromSet(service.Spec.Selector).Matches(labels.Set(set.Spec.Template.Labels)) {
			return service.Name
		}
	}
	return ""
}

// objectsIn returns the objects of a text, with its variables filled in.
func (r *Reader) objectsIn(t *source.Text, content string) (objects []*source.Node) {
	content, has := released(content)
	if !has {
		r.Report(t.Problem(1, 1, "this is helm's output about a release, without its manifests", helmCure("CHART")))
		return nil
	}
	before := len(r.Problems)
	for _, part := range source.SplitManifest(content) {
		at := *t
		at.Line += part.Line
		if doc := source.ParseThinned(&at, part.Text, r.Report, thinned); doc != nil {
			if r.aliased += max(doc.Size-len(part.Text), 0); r.aliased > source.MaxNodes {
				r.Wrong(doc, fmt.Sprintf("the manifests have more than %d values when their aliases are expanded", source.MaxNodes), source.UsualSize)
				return nil
			}
			objects = r.flatten(objects, r.Vars.FillObject(doc, r.Report))
		}
		r.Warnings = append(r.Warnings, at.Warnings[len(t.Warnings):]...)
		if len(r.Problems)-before >= source.MaxProblems {
			r.Report(at.Problem(strings.Count(strings.TrimRight(part.Text, "\n"), "\n")+1, 1,
				fmt.Sprintf("the file has %d mistakes or more, so the rest of it is not read", source.MaxProblems), "").Refusal())
			break
		}
	}
	braces := strings.Contains(content, "{{") || strings.Contains(content, "{%")
	broken := len(r.Problems) > before && anAction.MatchString(content)
	if len(r.Problems) == before && len(objects) == 0 {
		r.isEmpty(t.Problem(1, 1, "the manifest has no objects", ""))
	}
	if braces && (broken || slices.ContainsFunc(objects, unrendered)) {
		r.Problems = append(r.Problems[:before], notRendered(t, content))
		return nil
	}
	return objects
}

// some reports an error if none of the manifests has an object.
func (r *Reader) some(objects []*source.Node) []*source.Node {
	if len(objects) == 0 && r.empty != nil && r.kustomization == nil {
		r.Report(*r.empty)
	}
	r.empty = nil
	return objects
}

const encryptedWhole = "sops has encrypted the whole object, so it is skipped"

// flatten appends the objects of a document: one object, or the items of a list.
func (r *Reader) flatten(objects []*source.Node, n *source.Node) []*source.Node {
	if n.Kind != source.Mapping && !r.skipping {
		r.refuse(n, "a manifest must be a mapping, not "+string(n.Kind), "apiVersion: …, kind: …, metadata: …")
		return objects
	}
	if isKustomization(n) {
		r.kustomize(n)
		return objects
	}
	if r.skipping && n.Get("apiVersion") == nil && n.Get("kind") == nil {
		p := n.Problem("this is not a Kubernetes object, so it is skipped", "")
		if p.Excerpt = ""; len(r.Warnings) < source.MaxProblems {
			r.Warnings = append(r.Warnings, p)
		}
		return objects
	}
	if r.skipping && n.Get("sops") != nil && strings.HasPrefix(n.TextAt("kind"), "ENC[") {
		p := n.Problem(encryptedWhole, "sops --decrypt")
		p.Excerpt = ""
		r.warnOnce(p)
		return objects
	}
	for _, field := range []string{"apiVersion", "kind"} {
		if v := n.Get(field); v == nil || v.Kind != source.String || v.Text == "" {
			p := n.Problem("the manifest has no "+field, "kind: List").Refusal()
			if field != "kind" || n.Get("items") == nil {
				p.Cure, p.Example = "for example: apiVersion: apps/v1, kind: StatefulSet", true
			}
			r.Report(p)
			return objects
		}
	}
	items, is := listed(n)
	if !is {
		return append(objects, thinned(n))
	}
	for before := len(r.Problems); len(items) > 0 && len(r.Problems)-before < source.MaxProblems; items = items[1:] {
		objects = r.flatten(objects, items[0])
	}
	return objects
}

// take reads objects into the scenario. Objects without effect get one warning per kind.
func (r *Reader) take(objects []*source.Node) {
	var volumes []string
	for _, n := range objects {
		if n.TextAt("kind") == "PersistentVolume" && !r.controlled(n) {
			volumes = append(volumes, n.TextAt("metadata", "name"))
		}
	}
	var idle tally
	var resources []*source.Node
	before := len(r.Problems)
	first := len(r.Objects)
	for _, n := range r.wanted(r.renameNamesakes(objects)) {
		if len(r.Problems)-before >= source.MaxProblems {
			r.refuse(n, fmt.Sprintf("the manifests have %d mistakes or more, so the rest of them is not read", source.MaxProblems), "")
			r.Partial = true
			break
		}
		if r.controlled(n) || operated.Recreates(n, objects) {
			idle.add(n, "a controller creates them during the run")
			continue
		}
		if isPastEvent(n) {
			idle.add(n, "")
			continue
		}
		if n = r.expanded(n); n == nil || r.warnOfRemoved(n) {
			continue
		}
		n = withoutSealed(withoutServerFields(inServedVersion(n), volumes))
		if set := r.ApplySettings(n); set != n {
			n = r.Secrets.Object(set)
		}
		if operated.Knows(n) {
			resources = append(resources, n)
			continue
		}
		r.object(n, &idle)
	}
	r.operate(resources, objects, &idle)
	if slices.ContainsFunc(objects, isDumped) {
		for i := first; i < len(r.Objects); i++ {
			r.Objects[i].Dumped = true
		}
	}
	r.Warnings = append(append(r.Warnings, idle.warnings()...), owned(objects)...)
}

// controlled reports whether an object is left out because a controller creates it during the run. A volume in the file of a command is one that somebody saved, and
// creates again: no controller does that.
func (r *Reader) controlled(n *source.Node) bool {
	if !r.commanded || n.TextAt("kind") != "PersistentVolume" {
		return isControlled(n)
	}
	if ref := n.Get("spec").Get("claimRef"); ref.Get("uid") != nil {
		p := ref.Get("uid").Problem("left out here: a claim that was created again has another uid, and the volume is not bound to it (pkg/controller/volume/persistentvolume/pv_controller.go:syncVolume)",
			"delete uid and resourceVersion of the claimRef in the file")
		p.Excerpt = ""
		r.warnOnce(p)
	}
	return false
}

// object reads an object. It keeps and counts those whose kind has no effect.
func (r *Reader) object(n *source.Node, idle *tally) {
	apiVersion, kind := n.Get("apiVersion").Text, n.Get("kind").Text
	if into := simulated(apiVersion, kind); into != nil {
		r.decode(n, into, kind)
		return
	}
	if problem, cure := unknownKind(apiVersion, kind); problem != "" {
		r.refuse(n.Get("kind"), problem, cure)
		return
	}
	other := &kinds.Other{}
	if _, registered := kinds.For(apiVersion, kind); registered || json.Unmarshal(n.AppendJSON(nil), other) != nil || other.Name == "" {
		idle.add(n, "")
		return
	}
	if !r.learn(n, other) && !lang.ForPrometheus(apiVersion, kind) {
		idle.add(n, "")
		r.idle = append(r.idle, n)
	}
	if other.Namespace == "" && namespaced(n) {
		other.Namespace = "default"
	}
	r.Others = append(r.Others, lang.NewManifest(other, n))
}

// decode converts a document to the typed object, or reports why it cannot.
func (r *Reader) decode(n *source.Node, into lang.Object, kind string) {
	before := len(r.Problems)
	if isPatch(into, n) {
		r.Wrong(n, "this is only a part of a "+kind+", such as a kustomize patch: it has no selector and no pod "+
			"labels", "kubectl kustomize DIR | sim check -")
		return
	}
	c := &checker{of: "the " + kind, report: func(p source.Problem) { r.Report(p.Refusal()) }}
	c.check(n, reflect.TypeOf(into), "")
	if len(r.Problems) > before {
		r.glimpse(n, into, kind)
		return
	}
	if err := json.Unmarshal(n.AppendJSON(nil), into); err != nil {
		r.refuse(n, "the object cannot be decoded: "+err.Error(), "")
		return
	}
	r.place(into, n)
	r.admit(lang.NewManifest(into, n), kind)
}

// place puts an object into its namespace. The API server clears that of an object which has none, before it validates it
// (k8s.io/apiserver pkg/registry/rest/meta.go:EnsureObjectNamespaceMatchesRequestNamespace).
func (r *Reader) place(object lang.Object, n *source.Node) {
	switch {
	case !namespaced(n):
		if object.GetNamespace() != "" {
			p := lang.NewManifest(object, n).Problem("metadata.namespace", "a "+words.Printable(n.TextAt("kind"))+" belongs to no namespace, so this line has no effect", "")
			r.warnOnce(p)
			object.SetNamespace("")
		}
	case object.GetNamespace() == "":
		object.SetNamespace("default")
	}
}

// glimpse keeps the readable parts of an object with mistakes, so that references to it are not reported as errors.
func (r *Reader) glimpse(n *source.Node, into lang.Object, kind string) {
	_ = json.Unmarshal(n.AppendJSON(nil), into) // it continues after a value of the wrong type
	into.SetName(n.TextAt("metadata", "name"))
	if into.GetNamespace() == "" && namespaced(n) {
		into.SetNamespace("default")
	}
	if set, is := into.(*appsv1.StatefulSet); is {
		set.Spec.Replicas = new(int32(cmdline.MostReplicas)) // so that any of its pods may exist
	}
	r.Mistaken = append(r.Mistaken, lang.NewManifest(into, n))
}

// admit checks the object as a whole, and adds it to the scenario.
func (r *Reader) admit(m lang.Manifest, kind string) {
	name := m.Object.GetName()
	if name == "" {
		r.Report(m.Problem("metadata.name", "the "+kind+" has no name", "metadata: {name: …}").Refusal())
		return
	}
	r.checkReplicas(m)
	full := fullName(m)
	if at, taken := r.objectsAt[full]; taken {
		r.again(m, at)
		return
	}
	if r.objectsAt == nil {
		r.objectsAt = map[string]int{}
	}
	r.objectsAt[full] = len(r.Objects)
	r.Objects = append(r.Objects, m)
}

// fullName returns what no two objects have in common. A scenario refers to a set without its namespace.
func fullName(m lang.Manifest) string {
	if _, is := m.Object.(*appsv1.StatefulSet); is {
		return kindOf(m) + " " + m.Object.GetName()
	}
	return kindOf(m) + " " + m.Object.GetNamespace() + "/" + m.Object.GetName()
}

func kindOf(m lang.Manifest) string { return m.Object.GetObjectKind().GroupVersionKind().Kind }

func (r *Reader) checkReplicas(m lang.Manifest) {
	if n, _ := replicasOf(m.Object); n != nil && *n > cmdline.MostReplicas {
		r.Report(m.Problem("spec.replicas", fmt.Sprintf("%d replicas are more than the %d that can be "+
			"simulated", *n, cmdline.MostReplicas), fmt.Sprintf("use 0 to %d", cmdline.MostReplicas)))
	}
}

// autoscaledBy returns the StatefulSets that HorizontalPodAutoscalers in the manifests scale, as namespace/name.
func autoscaledBy(objects []*source.Node) (names []string) {
	for _, n := range objects {
		if n.TextAt("kind") == "HorizontalPodAutoscaler" && n.TextAt("spec", "scaleTargetRef", "kind") == "StatefulSet" {
			names = append(names, cmp.Or(n.TextAt("metadata", "namespace"), "default")+"/"+n.TextAt("spec", "scaleTargetRef", "name"))
		}
	}
	return names
}
