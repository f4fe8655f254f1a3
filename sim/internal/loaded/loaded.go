// Package loaded turns a dump into the state in which a run begins. A dump is partial and not of one instant, so the package supplies what its
// objects prove to exist, and reads from their statuses what is wrong with nodes and pods.
package loaded

import (
	"crypto/sha256"
	"fmt"
	"runtime"
	"slices"
	"sync"
	"time"
	"weak"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"statefulsim/controller/kinds"
	"statefulsim/controller/store"
	"statefulsim/scenarios/lang"
	"statefulsim/sim/record"
)

// Cluster is a real cluster as runs begin with it. They share it, and never modify it. The zero value is no cluster.
type Cluster struct {
	View  *store.View
	Taken time.Time

	Objects  int                // how many of the dump's objects are of simulated kinds
	Supplied map[store.Key]bool // those in the view that the dump lacks
	Unseen   map[types.UID]bool // owners that objects refer to, and that the view lacks

	Nodes     map[string]Node
	Addresses map[string]bool // all that are in use
	IPv6      bool            // the first address of pods is of that family

	Ailments    Ailments
	Owners      Owners
	Unsimulated []record.Unsimulated // but for the version

	labelled map[label][]*corev1.Pod
	surveys  *sync.Map // see Survey
}

// known has the results of Of by their dumps, for as long as these are in use.
var known sync.Map

// Of returns the cluster of a dump. The work is done once for each.
func Of(d *lang.Dump) Cluster {
	key := weak.Make(d)
	found, was := known.LoadOrStore(key, &once[Cluster]{})
	if !was {
		runtime.AddCleanup(d, known.Delete, any(key))
	}
	return found.(*once[Cluster]).get(func() Cluster { return load(d) })
}

// once is a value that is made when it is first needed. Unlike sync.OnceValue it does not hold on to the function, and so to a dump.
type once[T any] struct {
	sync.Once
	value T
}

func (o *once[T]) get(make func() T) T {
	o.Do(func() { o.value = make() })
	return o.value
}

// loader has the objects while they are completed. They are its own copies.
type loader struct {
	*lang.Dump
	Cluster
	all      []store.Object
	byKey    map[store.Key]store.Object
	pods     []*corev1.Pod
	warnings map[store.Key][]warning // the dump's Events, by their objects
}

func load(d *lang.Dump) Cluster {
	l := &loader{Dump: d, byKey: make(map[store.Key]store.Object, len(d.Objects)), warnings: map[store.Key][]warning{}}
	l.Cluster = Cluster{Taken: d.Taken, Supplied: map[store.Key]bool{}, surveys: &sync.Map{}}
	for _, obj := range d.Objects {
		l.take(obj)
	}
	l.pods = every[*corev1.Pod](l)
	l.supplyNodes()
	l.readAddresses()
	l.supplyOwners()
	l.alignRevisions()
	l.supplyVolumes()
	l.supplyReferences()
	l.sortEndpoints()
	l.View = store.Load(l.all)
	l.indexLabels()
	l.settle()
	l.readNodes()
	l.Ailments = l.readAilments()
	l.readOwners()
	l.Unsimulated = l.outsiders()
	return l.Cluster
}

// take adds a copy of an object of the dump, unless nothing can be done with it.
func (l *loader) take(obj store.Object) {
	key := store.KeyOf(obj)
	other, isOther := obj.(*kinds.Other)
	switch {
	case isOther && other.Kind == "Event":
		l.readEvent(other)
	case isOther && key.Kind.Registered(), key.Kind == kinds.Definitions, key.Name == "", l.byKey[key] != nil, !usable(obj):
	default:
		if key.Kind.Registered() {
			l.Cluster.Objects++
		}
		l.add(store.Loaded(obj))
	}
}

// usable reports whether an object has the fields that every API server demands, and that the controllers rely on.
func usable(obj store.Object) bool {
	if spec := podSpecOf(obj); spec != nil && len(spec.Containers) == 0 {
		return false
	}
	switch o := obj.(type) {
	case *appsv1.Deployment:
		return o.Spec.Selector != nil
	case *appsv1.ReplicaSet:
		return o.Spec.Selector != nil
	case *appsv1.DaemonSet:
		return o.Spec.Selector != nil
	case *corev1.PersistentVolume:
		return o.Spec.Capacity != nil
	}
	return true
}

// add adds an object, with a UID and a date if it lacks them.
func (l *loader) add(obj store.Object) {
	key := store.KeyOf(obj)
	if obj.GetUID() == "" {
		sum := sha256.Sum256([]byte(key.String()))
		obj.SetUID(types.UID(fmt.Sprintf("%x-%x-%x-%x-%x", sum[:4], sum[4:6], sum[6:8], sum[8:10], sum[10:16])))
	}
	if obj.GetCreationTimestamp().Time.IsZero() {
		obj.SetCreationTimestamp(metav1.NewTime(l.Dump.Taken))
	}
	l.all, l.byKey[key] = append(l.all, obj), obj
}

// supply adds an object that the dump lacks, unless it has one of that name. It returns the one that is there now.
func supply[T store.Object](l *loader, obj T) T {
	key := store.KeyOf(obj)
	if there, is := l.byKey[key].(T); is {
		return there
	}
	obj = store.Loaded(obj)
	l.add(obj)
	l.Supplied[key] = true
	return obj
}

// drop removes the objects that pass a test.
func (l *loader) drop(test func(store.Object) bool) {
	l.all = slices.DeleteFunc(l.all, func(obj store.Object) bool {
		if !test(obj) {
			return false
		}
		delete(l.byKey, store.KeyOf(obj))
		return true
	})
}

// get returns the object of type T with a name, or nil.
func get[T store.Object](l *loader, namespace, name string) T {
	var zero T
	obj, _ := l.byKey[store.Key{Kind: store.KindOf(zero), Namespace: namespace, Name: name}].(T)
	return obj
}

// every returns the present objects of type T.
func every[T store.Object](l *loader) (all []T) {
	for _, obj := range l.all {
		if typed, is := obj.(T); is {
			all = append(all, typed)
		}
	}
	return all
}

// warning is an Event of the type Warning.
type warning struct{ reason, message string }

func (l *loader) readEvent(e *kinds.Other) {
	text := func(in map[string]any, field string) string { s, _ := in[field].(string); return s }
	about, _ := e.Body["involvedObject"].(map[string]any)
	if kind, is := store.KindFor("v1", text(about, "kind")); is && text(e.Body, "type") != corev1.EventTypeNormal {
		key := store.Key{Kind: kind, Namespace: text(about, "namespace"), Name: text(about, "name")}
		l.warnings[key] = append(l.warnings[key], warning{text(e.Body, "reason"), text(e.Body, "message")})
	}
}
