// Package reach knows which objects of some manifests can change how the drills of a set end. In doubt an object can: that costs only time.
package reach

import (
	"encoding/base64"
	"encoding/json"
	"maps"
	"regexp"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"

	"statefulsim/scenarios"
	"statefulsim/scenarios/surroundings"
	"statefulsim/sim/trace"
)

// Reach has the objects of some manifests.
type Reach struct{ objects []*object }

type object struct {
	scenarios.Manifest
	kind, name string            // the name has the namespace
	key        string            // both
	said       string            // its texts, with those of its ConfigMaps and Secrets
	minded     []labels.Selector // of its affinities and spread rules
	counts     labels.Selector   // of a budget
	isDefault  bool              // it is a class that is, or may become, that of objects which name none
	used       bool              // it is a ConfigMap or a Secret that another object names
	everywhere bool              // it bears on all sets
}

// Tie is how an object bears on some sets.
type Tie int

// The ties.
const (
	Untied    Tie = iota
	Neighbour     // only by the room that its pods take
	Needed
)

const statefulSet = "StatefulSet"

// The kinds that bear on a set only in a certain way. Any other that is simulated bears on all sets.
var (
	named      = []string{"ConfigMap", "Secret", "Service", "PersistentVolumeClaim", "ServiceAccount", "StorageClass", "PriorityClass", statefulSet}
	naming     = []string{"Job", "CronJob", "VolumeSnapshot", "HorizontalPodAutoscaler", "PersistentVolumeClaim"}
	namespaced = []string{"ResourceQuota", "LimitRange", "NetworkPolicy"}
	selected   = []string{"PodDisruptionBudget", "Deployment", "ReplicaSet", "DaemonSet", "Pod", "Namespace"}
	particular = slices.Concat(named, naming, selected)
)

// Of reads the objects of kinds that are simulated.
func Of(objects []scenarios.Manifest) *Reach {
	r := &Reach{}
	for _, m := range objects {
		r.objects = append(r.objects, objectOf(m))
	}
	configs := slices.DeleteFunc(slices.Clone(r.objects), func(o *object) bool { return !isConfig(o) })
	for _, o := range r.objects {
		if isConfig(o) {
			continue
		}
		for _, config := range configs {
			if names(o, config) {
				o.said, config.used = o.said+"\n"+config.said, true
			}
		}
		o.everywhere = r.holdsDrains(o)
	}
	return r
}

func objectOf(m scenarios.Manifest) *object {
	o := &object{Manifest: m, kind: m.Object.GetObjectKind().GroupVersionKind().Kind, name: trace.Name(m.Object.GetNamespace(), m.Object.GetName())}
	data := m.JSON()
	if data == nil { // an operator makes it
		data = encode(m.Object)
	}
	var tree map[string]any
	_ = json.Unmarshal(data, &tree) // the object was decoded from it
	delete(tree, "metadata")
	o.key, o.said, o.minded = o.kind+" "+o.name, textOf(o.kind, tree), mindedIn(tree)
	o.isDefault = tree["globalDefault"] == true ||
		o.kind == "StorageClass" && (o.name == "standard" || strings.Contains(string(encode(m.Object.GetAnnotations())), "is-default-class"))
	if budget, is := m.Object.(*policyv1.PodDisruptionBudget); is {
		o.counts = selectorOf(budget.Spec.Selector)
	}
	return o
}

func encode(value any) []byte {
	data, err := json.Marshal(value)
	if err != nil {
		panic(err) // it was read from JSON
	}
	return data
}

// Walk calls visit for each value below a tree, with the key under which it stands. If visit returns false, Walk skips what is below the value.
func Walk(tree any, key string, visit func(key string, value any) bool) {
	if !visit(key, tree) {
		return
	}
	switch v := tree.(type) {
	case map[string]any:
		for _, key := range slices.Sorted(maps.Keys(v)) {
			Walk(v[key], key, visit)
		}
	case []any:
		for _, entry := range v {
			Walk(entry, key, visit)
		}
	}
}

func isConfig(o *object) bool { return o.kind == "ConfigMap" || o.kind == "Secret" }

// textOf returns the texts of an object that may name another one.
func textOf(kind string, tree any) string {
	var text strings.Builder
	Walk(tree, "", func(key string, value any) bool {
		if s, is := value.(string); is && key != "image" {
			if plain, err := base64.StdEncoding.DecodeString(s); err == nil && kind == "Secret" {
				s += "\n" + string(plain)
			}
			text.WriteString(s + "\n")
		}
		return key != "labels" && key != "selector" && key != "labelSelector"
	})
	return text.String()
}

// names tells whether an object names another one, or one of its pods or claims.
func names(o, other *object) bool {
	name, home := other.Object.GetName(), other.Object.GetNamespace()
	if !strings.Contains(o.said, name) {
		return false
	}
	pattern := `(^|[^\w-]|\W-)` + regexp.QuoteMeta(name) + `($|[^\w-]|-[^a-z])`
	if other.kind == statefulSet {
		pattern += `|-` + regexp.QuoteMeta(name) + `-[0-9]`
	}
	near := home == "" || home == o.Object.GetNamespace() || strings.Contains(o.said, "."+home)
	return near && regexp.MustCompile(pattern).MatchString(o.said)
}

// Ties returns how each object bears on some sets, by its kind and name.
func (r *Reach) Ties(sets []string) map[string]Tie {
	needed := r.closure(func(o *object) bool { return o.isAmong(sets) }, needs)
	ties := map[string]Tie{}
	for _, other := range r.objects {
		if slices.ContainsFunc(needed, func(o *object) bool { return crowds(o, other) }) {
			ties[other.key] = Neighbour
		}
	}
	for _, o := range needed {
		ties[o.key] = Needed
	}
	return ties
}

// Workloads returns the kinds and names of the objects whose pods stay.
func (r *Reach) Workloads() (keys []string) {
	for _, o := range r.objects {
		if templateOf(o) != nil {
			keys = append(keys, o.key)
		}
	}
	return keys
}

// Unused returns the ConfigMaps and Secrets that nothing names.
func (r *Reach) Unused() (all []scenarios.Manifest) {
	for _, o := range r.objects {
		if isConfig(o) && !o.used {
			all = append(all, o.Manifest)
		}
	}
	return all
}

// Beside returns what a cluster can do without in the drills of some sets: all that bears neither on them, nor on the objects that a
// patch names, nor on what has to run for these in turn.
func (r *Reach) Beside(sets []string, patch string) (left []scenarios.Manifest) {
	var by []*object
	for _, o := range r.objects {
		if o.isAmong(sets) {
			by = append(by, &object{Manifest: o.Manifest, said: patch})
		}
	}
	kept := map[*object]bool{}
	for _, o := range r.closure(func(o *object) bool {
		return o.isAmong(sets) || slices.ContainsFunc(by, func(patch *object) bool { return names(patch, o) })
	}, runsWith) {
		kept[o] = true
	}
	for _, o := range r.objects {
		if !kept[o] {
			left = append(left, o.Manifest)
		}
	}
	return left
}

func (o *object) isAmong(sets []string) bool {
	return o.kind == statefulSet && slices.Contains(sets, o.name)
}

// closure returns some first objects, and all to which a relation leads from them.
func (r *Reach) closure(first func(*object) bool, leads func(o, other *object) bool) (found []*object) {
	rest := slices.Clone(r.objects)
	take := func(wanted func(*object) bool) {
		rest = slices.DeleteFunc(rest, func(o *object) bool {
			is := wanted(o)
			if is {
				found = append(found, o)
			}
			return is
		})
	}
	take(first)
	for i := 0; i < len(found); i++ {
		take(func(other *object) bool { return other.everywhere || leads(found[i], other) })
	}
	return found
}

// runsWith tells whether an object works as it does among all only if another one is there, too.
func runsWith(o, other *object) bool {
	job := o.kind == "Job" || o.kind == "CronJob"
	return needs(o, other) || crowds(o, other) || job && slices.Contains(named, other.kind) && names(o, other) ||
		o.MadeFor != nil && o.MadeFor == other.MadeFor || o.MadeBy != "" && o.MadeBy == other.MadeBy ||
		other.kind == "Namespace" && other.name == o.Object.GetNamespace() ||
		other.kind == "ServiceAccount" && other.Object.GetName() == "default" && other.Object.GetNamespace() == o.Object.GetNamespace()
}

// needs tells whether an object bears on all that another one bears on.
func needs(o, other *object) bool {
	home := o.Object.GetNamespace()
	switch {
	case isConfig(o): // its text counts as that of its users
		return false
	case o.kind == "Job" || o.kind == "CronJob": // one backup of several databases does not tie them together
		return other.kind != statefulSet && other.kind != "Service" && slices.Contains(named, other.kind) && names(o, other)
	case o.kind == "PodDisruptionBudget": // it counts pods, whatever they run
		return other.kind == statefulSet && selects(o, other)
	case slices.Contains(namespaced, other.kind):
		return other.Object.GetNamespace() == home
	case other.kind == "Namespace":
		return other.name == home
	case !slices.Contains(particular, other.kind), other.isDefault:
		return true
	case slices.Contains(naming, other.kind) && slices.Contains([]string{statefulSet, "Service", "PersistentVolumeClaim"}, o.kind) && names(other, o):
		return true
	case other.kind == "PersistentVolumeClaim" && o.kind == statefulSet && strings.Contains(other.name, "-"+o.Object.GetName()+"-"):
		return true
	case templateOf(o) == nil && o.kind != "PersistentVolumeClaim":
		return selects(o, other)
	}
	return selects(other, o) || slices.Contains(named, other.kind) && names(o, other)
}

// holdsDrains tells whether a budget is that of pods beside the sets: it can stop the drain of any node.
func (r *Reach) holdsDrains(o *object) bool {
	return o.kind == "PodDisruptionBudget" && slices.ContainsFunc(r.objects, func(other *object) bool { return other.kind != statefulSet && selects(o, other) })
}

// crowds tells whether the pods of another object can keep those of an object from a node, from a quota, from a claim or from a drain.
func crowds(o, other *object) bool {
	own, others := templateOf(o), templateOf(other)
	switch {
	case others == nil:
		return false
	case o.kind == "ResourceQuota":
		return o.Object.GetNamespace() == other.Object.GetNamespace()
	case o.kind == "PersistentVolumeClaim":
		return names(other, o)
	case own == nil:
		return selects(o, other)
	}
	return minds(o, others) || minds(other, own) || len(surroundings.HostPorts(&own.Spec)) > 0 && len(surroundings.HostPorts(&others.Spec)) > 0
}

// minds tells whether an affinity or a spread rule of an object selects some pods.
func minds(o *object, pods *corev1.PodTemplateSpec) bool {
	return slices.ContainsFunc(o.minded, func(s labels.Selector) bool { return s.Matches(labels.Set(pods.Labels)) })
}

func mindedIn(tree any) (all []labels.Selector) {
	Walk(tree, "", func(key string, value any) bool {
		var selector metav1.LabelSelector
		if key == "labelSelector" && json.Unmarshal(encode(value), &selector) == nil {
			all = append(all, selectorOf(&selector))
		}
		return true
	})
	return all
}

// selects tells whether a Service or a budget selects the pods of an object.
func selects(o, other *object) bool {
	pods := templateOf(other)
	if pods == nil || o.Object.GetNamespace() != other.Object.GetNamespace() {
		return false
	}
	switch by := o.Object.(type) {
	case *corev1.Service:
		return mayHave(pods.Labels, by.Spec.Selector) || strings.HasPrefix(by.Spec.Selector[appsv1.StatefulSetPodNameLabel], other.Object.GetName()+"-")
	case *policyv1.PodDisruptionBudget:
		return by.Spec.Selector != nil && (o.counts.Matches(labels.Set(pods.Labels)) || mayHave(pods.Labels, by.Spec.Selector.MatchLabels))
	}
	return false
}

// selectorOf selects everything if the selector is not valid.
func selectorOf(selector *metav1.LabelSelector) labels.Selector {
	s, err := metav1.LabelSelectorAsSelector(selector)
	if err != nil {
		return labels.Everything()
	}
	return s
}

// mayHave tells whether pods have some of the wanted labels, and none that contradicts them: they may get the others as they run, such as a role.
func mayHave(has, wanted map[string]string) bool {
	return !labels.Conflicts(has, wanted) && len(labels.Merge(has, wanted)) < len(has)+len(wanted)
}

// templateOf returns what the pods of an object are made from; nil if it has none that stay.
func templateOf(o *object) *corev1.PodTemplateSpec {
	switch w := o.Object.(type) {
	case *appsv1.StatefulSet:
		return &w.Spec.Template
	case *appsv1.Deployment:
		return &w.Spec.Template
	case *appsv1.ReplicaSet:
		return &w.Spec.Template
	case *appsv1.DaemonSet:
		return &w.Spec.Template
	case *corev1.Pod:
		return &corev1.PodTemplateSpec{ObjectMeta: w.ObjectMeta, Spec: w.Spec}
	}
	return nil
}
