package why

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	autoscalingv2 "k8s.io/api/autoscaling/v2"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/labels"

	"statefulsim/controller/condition"
	"statefulsim/controller/kinds"
	"statefulsim/controller/store"
	"statefulsim/controller/words"
	"statefulsim/sim/internal/snapshot"
	"statefulsim/sim/record"
	"statefulsim/sim/trace"
	"statefulsim/sim/why/internal/backups"
	"statefulsim/sim/why/internal/network"
	"statefulsim/sim/why/internal/pods"
	"statefulsim/sim/why/internal/stuck"
)

// nameable are the kinds of what can be asked about by its name alone, in the order in which they are listed. Any other object needs its kind.
var nameable = []store.Kind{store.StatefulSet, store.Deployment, store.DaemonSet, store.ReplicaSet, store.CronJob, store.Job, store.Service, store.PodDisruptionBudget,
	store.Pod, store.PersistentVolumeClaim, store.Node, store.PersistentVolume, store.VolumeSnapshot, store.VolumeSnapshotContent, store.VolumeGroupSnapshot,
	kinds.Backup, kinds.Restore}

// About are the things that a name stands for.
type About struct {
	cluster string // where they are
	objects []store.Object
	parts   map[string]bool // the objects of findings about them, and about the pods that belong to them
	pods    bool            // there are such pods
	state   string          // of a pod that was named itself
	result  string          // of a backup or a restore that was named
	absent  string          // the pod that was named, if its set has not created it
	hasty   *corev1.Service // the Service that was named, if it leads clients to pods that are not Ready yet
	unready string          // the Service that was named, if it leads to no pod because none of its pods is Ready
	empty   string          // says that the Service which was named selects no pod, if so
}

// Named finds what a name stands for at an instant of a run: "web" alone, with its namespace as in "prod/web", or with its kind as in "sts/web" or "Node node-a".
// A set and its Service may share a name, and are then taken together. The error says what there is. It looks at one cluster.
func Named(rec *record.Recording, at time.Duration, name string) (*About, error) {
	s := stuck.At(rec.Of(""), at)
	if s == nil {
		return nil, fmt.Errorf("there is nothing at %v yet", at.Round(time.Millisecond))
	}
	kind, rest := kindIn(name)
	if inOwnNamespace(s, name) {
		kind, rest = "", name
	}
	a := &About{cluster: s.Here(), parts: map[string]bool{}}
	var known, elsewhere, listed []string
	for _, k := range kindsOf(kind) {
		var names []string
		for obj := range s.View.Objects(k) {
			is := snapshot.NameOf(obj)
			names = append(names, is)
			switch {
			case is == rest, obj.GetNamespace()+"/"+obj.GetName() == rest, obj.GetName() == rest && kind != "" && (k == kinds.Backup || k == kinds.Restore): // Velero has one namespace
				a.objects = append(a.objects, obj)
			case obj.GetName() == rest:
				elsewhere = append(elsewhere, stuck.ObjectOf(obj))
			}
		}
		known = append(known, names...)
		if len(names) > 0 {
			listed = append(listed, k.String()+" "+words.OneOf(names))
		}
	}
	if set := wants(s, rest); len(a.objects) == 0 && set != nil && (kind == "" || kind == store.Pod.String()) {
		a.objects, a.absent = []store.Object{set}, rest
	}
	if only := alternatives(elsewhere); len(a.objects) == 0 && len(only) == 1 && rec.Scenario.From != nil { // a real cluster has little in "default"
		return Named(rec, at, strings.TrimSpace(kind+" "+only[0]))
	}
	if homes := alternatives(elsewhere); len(a.objects) == 0 && len(homes) > 1 {
		return nil, fmt.Errorf("%d namespaces have an object named %s: which one do you mean? %s", len(homes), words.Quoted(rest), words.OneOf(homes))
	}
	if len(a.objects) == 0 && len(elsewhere) > 0 {
		return nil, fmt.Errorf("%s is in another namespace: use %s", words.Quoted(name), words.OneOf(alternatives(elsewhere)))
	}
	if gone := lastDeleted(s, kind, rest); len(a.objects) == 0 && gone != nil {
		return nil, fmt.Errorf("there is no %s %s at %v: it was deleted at %s", gone.Kind, words.Quoted(rest), at.Round(time.Millisecond), words.Instant(gone.At))
	}
	if len(a.objects) == 0 {
		cure := "there are " + cmp.Or(strings.Join(listed, "; "), "none")
		if words.Nearest(rest, known) != "" {
			cure = words.DidYouMean(rest, known)
		}
		if _, dated := rec.Clock.Date(0); dated {
			return nil, fmt.Errorf("%s has no %s %s: %s", rec.Scenario.From.Name, cmp.Or(kind, "object"), words.Quoted(rest), words.DidYouMean(rest, known))
		}
		return nil, fmt.Errorf("there is no %s %s at %v: %s", cmp.Or(kind, "object"), words.Quoted(rest), at.Round(time.Millisecond), cure)
	}
	for _, obj := range a.objects {
		gather(s, a, obj)
	}
	return a, nil
}

// kindsOf is the kind with this name, or the nameable ones for "".
func kindsOf(kind string) []store.Kind {
	if kind == "" {
		return nameable
	}
	return slices.DeleteFunc(slices.Clone(store.Kinds()), func(k store.Kind) bool { return k.String() != kind })
}

// inOwnNamespace reports whether a name such as "secrets/vault" is that of an object with its namespace, although the namespace is named like a kind.
func inOwnNamespace(s *stuck.Snapshot, name string) bool {
	namespace, short, _ := strings.Cut(name, "/")
	return slices.ContainsFunc(nameable, func(k store.Kind) bool {
		_, there := s.View.Object(store.Key{Kind: k, Namespace: namespace, Name: short})
		return there
	})
}

// wants returns the set that lacks a pod of this name, or nil.
func wants(s *stuck.Snapshot, pod string) *appsv1.StatefulSet {
	for set := range store.All[*appsv1.StatefulSet](s.View) {
		if slices.ContainsFunc(s.Absent(set), func(name string) bool { return trace.Name(set.Namespace, name) == pod }) {
			return set
		}
	}
	return nil
}

// lastDeleted returns the deletion of something with this name, of a kind or of any if that is "", or nil.
func lastDeleted(s *stuck.Snapshot, kind, name string) *record.Event {
	for _, k := range kindsOf(kind) {
		if gone := s.Last(k.String(), name, func(e *record.Event) bool { return e.Verb == trace.VerbDelete || e.Verb == trace.VerbRemove }); gone != nil {
			return gone
		}
	}
	return nil
}

// alternatives are the names behind the kinds of some objects, each once.
func alternatives(objects []string) (names []string) {
	for _, object := range objects {
		if _, name, _ := strings.Cut(object, " "); !slices.Contains(names, name) {
			names = append(names, name)
		}
	}
	return names
}

// kindIn cuts the kind off "sts/web" and "StatefulSet web"; it is "" if there is none.
func kindIn(name string) (kind, rest string) {
	for _, separator := range []string{"/", " "} {
		if word, rest, found := strings.Cut(name, separator); found {
			for _, k := range store.Kinds() {
				if strings.EqualFold(word, k.String()) || strings.EqualFold(word, k.String()+"s") || k.Short() != "" && strings.EqualFold(word, k.Short()) {
					return k.String(), rest
				}
			}
		}
	}
	return "", name
}

// gather adds an object and the pods that belong to it: those of a workload, of a Service, or of a claim.
func gather(s *stuck.Snapshot, a *About, obj store.Object) {
	a.parts[stuck.ObjectOf(obj)] = true
	add := func(pod *corev1.Pod) { a.parts[stuck.ObjectOf(pod)], a.pods = true, true }
	if phase, errors := backups.ResultOf(s, obj); phase != "" {
		a.result = strings.TrimSuffix(stuck.ObjectOf(obj)+" is "+phase+": "+errors, ": ") + backups.Skipped(s, obj)
	}
	switch o := obj.(type) {
	case *corev1.Pod:
		a.state = describe(s, o)
		if twice := twice(s, o); twice != "" {
			a.state += ", but " + twice
		}
	case *appsv1.StatefulSet:
		for _, pod := range s.PodsOf(o) {
			add(pod)
		}
		for claim := range store.In[*corev1.PersistentVolumeClaim](s.View, o.Namespace) {
			if stuck.OwnsClaim(o, claim.Name) {
				a.parts[stuck.ObjectOf(claim)] = true
			}
		}
	case *autoscalingv2.HorizontalPodAutoscaler:
		if set := pods.ScaledBy(s, o); set != nil {
			gather(s, a, set)
		}
	case *corev1.PersistentVolumeClaim:
		for _, pod := range s.Users(o) {
			add(pod)
		}
	case *corev1.Service:
		ready := o.Spec.PublishNotReadyAddresses
		if set := s.SetBehind(o); ready && o.Spec.ClusterIP != corev1.ClusterIPNone && set != nil && set.Spec.ServiceName != o.Name {
			a.hasty = o
		}
		for pod := range store.In[*corev1.Pod](s.View, o.Namespace) {
			if stuck.LeadsTo(o, pod) {
				add(pod)
				ready = ready || condition.PodReady(pod)
			}
		}
		if a.pods && !ready {
			a.unready = stuck.ObjectOf(o)
		}
		if !a.pods {
			gatherMeant(s, a, o)
		}
	default:
		for owned := range store.Dependents(s.View, obj.GetUID()) {
			if pod, is := owned.(*corev1.Pod); is {
				add(pod)
			} else {
				gather(s, a, owned)
			}
		}
	}
}

// gatherMeant adds the sets that a Service without pods is meant for. They may have no primary, or other labels.
func gatherMeant(s *stuck.Snapshot, a *About, service *corev1.Service) {
	behind := s.SetBehind(service)
	for set := range store.In[*appsv1.StatefulSet](s.View, service.Namespace) {
		if set == behind || set.Spec.ServiceName == service.Name {
			gather(s, a, set)
		}
	}
	if len(service.Spec.Selector) > 0 {
		a.empty = "the selector of " + stuck.ObjectOf(service) + ", " + labels.Set(service.Spec.Selector).String() + ", matches no pod"
	}
}

// Has reports whether a finding is about one of the things.
func (a *About) Has(f *Finding) bool {
	return f.Object == network.KindCluster+" "+a.cluster || a.parts[f.Object] || slices.ContainsFunc(f.Like, func(object string) bool { return a.parts[object] }) ||
		slices.ContainsFunc(f.Related, func(object string) bool { return a.parts[object] })
}

// explained reports whether findings are about each pod itself that was named and is not Ready.
func (a *About) explained(found []Finding) bool {
	return !slices.ContainsFunc(a.objects, func(obj store.Object) bool {
		pod, is := obj.(*corev1.Pod)
		return is && !condition.PodReady(pod) && !condition.PodTerminal(pod) &&
			!slices.ContainsFunc(found, func(f Finding) bool {
				return f.Object == stuck.ObjectOf(pod) || slices.Contains(f.Like, stuck.ObjectOf(pod))
			})
	})
}

// asked are the things themselves, as findings name them.
func (a *About) asked() []string {
	all := make([]string, len(a.objects))
	for i, obj := range a.objects {
		all[i] = stuck.ObjectOf(obj)
	}
	return all
}

// Fine says that none of it is stuck.
func (a *About) Fine() string {
	if len(a.objects) == 1 && a.result != "" {
		return a.result
	}
	if a.absent != "" {
		return stuck.ObjectOf(a.objects[0]) + " has not created pod " + a.absent + " yet but is not stuck"
	}
	if cron, is := a.objects[0].(*batchv1.CronJob); is && cron.Spec.Suspend != nil && *cron.Spec.Suspend {
		return stuck.ObjectOf(cron) + " is suspended: it creates no Jobs while spec.suspend is true"
	}
	if len(a.objects) == 1 && a.state != "" {
		return "pod " + snapshot.NameOf(a.objects[0]) + " is not stuck: it is " + a.state
	}
	all := make([]string, len(a.objects))
	for i, obj := range a.objects {
		all[i] = stuck.ObjectOf(obj)
	}
	told := words.And(all) + words.Plural(len(all), " is", " are") + " not stuck"
	if a.empty != "" {
		return told + ", but " + a.empty
	}
	if a.pods {
		told += ", nor are any of " + words.Plural(len(all), "its", "their") + " pods"
	}
	return told
}

// covers reports whether an object is among what was asked about. Who names nothing asks about everything.
func (a *About) covers(object string) bool { return a == nil || a.parts[object] }
