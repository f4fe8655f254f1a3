// Package workloads reads what a dump tells about the programs in a real cluster: how long their pods take to start, which software they
// run, which of them form one database, and who is its primary.
package workloads

import (
	"cmp"
	"runtime"
	"slices"
	"strings"
	"sync"
	"weak"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/identity"
	"statefulsim/controller/kinds"
	"statefulsim/controller/slim"
	"statefulsim/scenarios/lang"
	"statefulsim/scenarios/software/profile"
	"statefulsim/sim/internal/measure"
)

// Key names a workload: the controller of some pods, or a pod that has none.
type Key struct{ Kind, Namespace, Name string }

// KeyOf returns the workload of a pod, also of one that a run has created.
func KeyOf(pod *corev1.Pod) Key {
	owner := measure.ApparentOwner(pod)
	return Key{owner.Kind, owner.Namespace, owner.Name}
}

// Workload is some pods with one owner.
type Workload struct {
	Key
	Set      *appsv1.StatefulSet // nil if it is none, or the dump lacks it
	Replicas int                 // those that a set asks for; otherwise as many as it has pods
	Pods     []*corev1.Pod       // in the order of their ordinals or names
	Start    Start
	Primary  Leader
	Labels   []RoleLabel // by which its pods show their roles
}

// Known is what a dump tells about its workloads. Nobody may change it.
type Known struct {
	All    []*Workload // by namespace, name and kind
	Attach Attach

	byKey   map[Key]*Workload
	objects map[string][]kinds.Object // by namespace, without pods and events

	mu        sync.Mutex
	databases map[*profile.Catalogue][]*Database // without Options.Runs
}

// read has the results of Of for the dumps that are still in use: hundreds of runs begin from each.
var read sync.Map

// Of reads a dump. It does not recognise any software yet, which costs more: see Databases.
func Of(d *lang.Dump) *Known {
	if slim.Build {
		panic(slim.Leave())
	}
	key := weak.Make(d)
	if known, is := read.Load(key); is {
		return known.(*Known)
	}
	known, was := read.LoadOrStore(key, newKnown(d))
	if !was {
		runtime.AddCleanup(d, func(key weak.Pointer[lang.Dump]) { read.Delete(key) }, key)
	}
	return known.(*Known)
}

func newKnown(d *lang.Dump) *Known {
	k := &Known{byKey: map[Key]*Workload{}, objects: map[string][]kinds.Object{}, databases: map[*profile.Catalogue][]*Database{}}
	for _, obj := range d.Objects {
		switch o := obj.(type) {
		case *corev1.Pod:
			w := k.workload(KeyOf(o))
			w.Pods = append(w.Pods, o)
			continue
		case *appsv1.StatefulSet:
			if o.APIVersion == "" || o.APIVersion == appsv1.SchemeGroupVersion.String() {
				k.workload(Key{"StatefulSet", o.Namespace, o.Name}).Set = o
			}
		case *kinds.Other:
			if o.Kind == "Event" {
				continue
			}
		}
		k.objects[obj.GetNamespace()] = append(k.objects[obj.GetNamespace()], obj)
	}
	slices.SortFunc(k.All, func(a, b *Workload) int {
		return cmp.Or(strings.Compare(a.Namespace, b.Namespace), strings.Compare(a.Name, b.Name), strings.Compare(a.Kind, b.Kind))
	})
	clock := newStopwatch(d)
	for _, w := range k.All {
		slices.SortFunc(w.Pods, func(a, b *corev1.Pod) int { return cmp.Or(len(a.Name)-len(b.Name), strings.Compare(a.Name, b.Name)) })
		if w.Replicas = len(w.Pods); w.Set != nil {
			w.Replicas = identity.Replicas(w.Set)
		}
		if w.Start = clock.start(w.Pods); w.mayStore() {
			w.Labels = k.roleLabels(w)
			w.Primary = k.primary(w)
		}
	}
	k.Attach = clock.attach()
	return k
}

func (k *Known) workload(key Key) *Workload {
	if k.byKey[key] == nil {
		k.byKey[key] = &Workload{Key: key}
		k.All = append(k.All, k.byKey[key])
	}
	return k.byKey[key]
}

// Get returns a workload, or nil.
func (k *Known) Get(key Key) *Workload { return k.byKey[key] }

// OfPod returns the workload of a pod, or nil.
func (k *Known) OfPod(pod *corev1.Pod) *Workload { return k.byKey[KeyOf(pod)] }

// mayStore reports whether its pods may be the members of a database: they belong to a set, or to an operator.
func (w *Workload) mayStore() bool {
	interchangeable := []string{"Pod", "Node", "Deployment", "Rollout", "ReplicaSet", "ReplicationController", "DaemonSet", "Job"}
	return !slices.Contains(interchangeable, w.Kind)
}

// pod returns its pod of that name, or nil.
func (w *Workload) pod(name string) *corev1.Pod {
	if at := slices.IndexFunc(w.Pods, func(pod *corev1.Pod) bool { return pod.Name == name }); at >= 0 {
		return w.Pods[at]
	}
	return nil
}
