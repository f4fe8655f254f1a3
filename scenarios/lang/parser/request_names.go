package parser

import (
	"cmp"
	"encoding/json"
	"errors"
	"maps"
	"math"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	"sigs.k8s.io/yaml"

	"statefulsim/controller/kinds"
	"statefulsim/scenarios/lang"
	"statefulsim/scenarios/source"
)

// namedKinds are the kinds whose objects other parts of a scenario can name, by their resources.
var namedKinds = map[string]string{
	"statefulsets": "StatefulSet", "deployments": "Deployment", "replicasets": "ReplicaSet", "daemonsets": "DaemonSet", "pods": "Pod",
	"services": "Service", "persistentvolumeclaims": "PersistentVolumeClaim", "cronjobs": "CronJob", "jobs": "Job",
}

// request records the object that a request may create, and returns it, or nil. Any set that it writes to may grow.
func (k *names) request(a lang.Request) lang.Object {
	to := a.To()
	name, named := namedKinds[to.Resource]
	if !named || a.Verb == "DELETE" {
		return nil
	}
	if name == "StatefulSet" && k.sets[to.Name] != nil {
		k.reaches(cmp.Or(to.Namespace, "default"), to.Name, math.MaxInt)
	}
	if to.Subresource != "" || a.Verb != "POST" && !a.Applies() {
		return nil
	}
	kind, _ := kinds.Named(name)
	obj := kind.New()
	if json.Unmarshal([]byte(a.Body), obj) != nil && yaml.Unmarshal([]byte(a.Body), obj) != nil || obj.GetName() == "" {
		return nil
	}
	if set, is := obj.(*appsv1.StatefulSet); is {
		if k.reaches(cmp.Or(to.Namespace, "default"), set.Name, math.MaxInt); k.sets[set.Name] != nil && len(set.Spec.Template.Spec.Containers) == 0 {
			return obj // a partial apply
		}
	}
	k.manifest(lang.Manifest{Object: obj}, cmp.Or(to.Namespace, "default"))
	return obj
}

// foreseeRequest records what the request of a step creates, and what its annotation says that it runs.
func (r *reader) foreseeRequest(n *source.Node) {
	a := requestAt(n)
	set, _ := r.known.request(a).(*appsv1.StatefulSet)
	if to := a.To(); set == nil && to.Resource == "statefulsets" && r.known.sets[to.Name] != nil {
		if text := patchedRuns(a.Body); text != "" {
			set = r.known.sets[to.Name].DeepCopy()
			set.Annotations = map[string]string{lang.RunsAnnotation: text}
		}
	}
	if set == nil || set.Annotations[lang.RunsAnnotation] == "" {
		return
	}
	if !slices.ContainsFunc(r.known.annotated, func(s *appsv1.StatefulSet) bool { // a wrong annotation may be followed by a right one
		return s.Name == set.Name && s.Annotations[lang.RunsAnnotation] == set.Annotations[lang.RunsAnnotation]
	}) {
		r.known.annotated = append(r.known.annotated, set)
	}
}

// patchedRuns returns the annotation about what a set runs that an update or a patch gives it, or "".
func patchedRuns(body string) string {
	var merged struct {
		Metadata struct{ Annotations map[string]string }
	}
	if json.Unmarshal([]byte(body), &merged) == nil {
		return merged.Metadata.Annotations[lang.RunsAnnotation]
	}
	var operations []struct {
		Path  string
		Value any
	}
	_ = json.Unmarshal([]byte(body), &operations) // the API server refuses any other body
	for _, o := range operations {
		if all, is := o.Value.(map[string]any); is && o.Path == "/metadata/annotations" {
			o.Value = all[lang.RunsAnnotation]
		} else if o.Path != "/metadata/annotations/"+strings.ReplaceAll(lang.RunsAnnotation, "/", "~1") {
			continue
		}
		if text, is := o.Value.(string); is {
			return text
		}
	}
	return ""
}

// annotatedRuns adds what sets run by their annotations: those of the manifests, of the files that commands name, and of requests.
func (r *reader) annotatedRuns() {
	all := r.scenario.Objects
	for _, file := range slices.Sorted(maps.Keys(r.named)) {
		all = slices.Concat(all, r.named[file])
	}
	for _, m := range all {
		if set, is := m.Object.(*appsv1.StatefulSet); is && r.known.sets[set.Name] != nil {
			if err := r.addRuns(set, false); err != nil {
				r.Warnings = append(r.Warnings, m.Problem("metadata.annotations", err.Error(), ""))
			}
		}
	}
	for _, set := range r.known.annotated {
		_ = r.addRuns(set, true) // the client gets the warning
	}
}

// addRuns adds what the annotation of a set says, if it has one and the key runs does not name it.
func (r *reader) addRuns(set *appsv1.StatefulSet, requested bool) error {
	if _, has := r.scenario.Runs[r.scenario.Runs.Key(set.Namespace, set.Name)]; has || set.Annotations[lang.RunsAnnotation] == "" {
		return nil
	}
	p, err := Runs(set)
	if err != nil {
		return err
	}
	if r.scenario.Runs == nil {
		r.scenario.Runs = map[string]lang.Process{}
	}
	p.Annotated = requested
	r.scenario.Runs[r.known.runsKey(set)] = p
	return nil
}

// Runs parses the annotation that says what the pods of a set run. The error is a warning for the user.
func Runs(set *appsv1.StatefulSet) (lang.Process, error) {
	text := set.Annotations[lang.RunsAnnotation]
	in := source.NewText(lang.RunsAnnotation, []byte(text))
	r := readerOfStep(in, &lang.Scenario{Served: true})
	docs := source.ParseDocuments(in, text, r.Report)
	if len(r.Problems) == 0 && len(docs) != 1 {
		r.Report(in.Problem(1, 1, "this is not one process", "use a value of the key runs, such as raft"))
	}
	var p lang.Process
	if len(r.Problems) == 0 {
		p = r.process(docs[0], set.Name, containers(set))
	}
	if len(r.Problems) == 0 && (p.Operator.Exists() || p.Joins != "" || p.Replication.Follows != (lang.Follows{})) {
		r.Wrong(docs[0], "an annotation cannot have operator, joins or follows", "use the key runs of a scenario")
	}
	if len(r.Problems) > 0 {
		first := r.Problems[0]
		return p, errors.New("the annotation " + lang.RunsAnnotation + " is ignored: " + strings.TrimSuffix(first.What+"; "+first.Cure, "; "))
	}
	p.Annotated = true
	return p, nil
}

// openIfServed accepts the names of all objects if programs outside may create them.
func (r *reader) openIfServed(root *source.Node) {
	if !r.scenario.Served {
		return
	}
	r.eachCluster(root, func(*source.Node) {
		r.known.partial = true
		for set := range r.known.last {
			r.known.last[set] = math.MaxInt
		}
	})
}
