package facts

import (
	"cmp"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	storagev1 "k8s.io/api/storage/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"statefulsim/controller/store"
	"statefulsim/scenarios"
)

// keptFacts caches the facts of kinds that can have thousands of objects. Expressions read them after each change, so
// only the affected facts are recomputed.
type keptFacts struct {
	pods   kept[scenarios.PodFact]
	claims kept[scenarios.ClaimFact]

	resources keptResources

	users    links // the pods that mount a claim
	claimed  links // the claims that refer to a volume
	attached links // the nodes to which a volume is attached
}

func newKeptFacts() keptFacts { return keptFacts{users: links{}, claimed: links{}, attached: links{}} }

// changed marks the facts that a change in the API server affects.
func (k *keptFacts) changed(c store.Change) {
	switch obj := c.Object().(type) {
	case *unstructured.Unstructured:
		k.resources.valid = false
	case *corev1.Pod:
		k.pods.touch(c.Key())
		if c.Old == nil || c.New == nil {
			k.mounts(obj, c.New != nil)
		}
	case *corev1.PersistentVolumeClaim:
		k.claims.touch(c.Key())
		k.pods.touch(k.users[c.Key()]...)
		if old, is := c.Old.(*corev1.PersistentVolumeClaim); is && old.Spec.VolumeName != "" {
			k.claimed.set(volumeKey(old.Spec.VolumeName), c.Key(), false)
		}
		if obj.Spec.VolumeName != "" {
			k.claimed.set(volumeKey(obj.Spec.VolumeName), c.Key(), c.New != nil)
		}
	case *storagev1.VolumeAttachment:
		if name := obj.Spec.Source.PersistentVolumeName; name != nil {
			node := store.Key{Kind: store.Node, Name: obj.Spec.NodeName}
			k.attached.set(volumeKey(*name), node, c.New != nil && obj.Status.Attached)
			k.claims.touch(k.claimed[volumeKey(*name)]...)
		}
	case *corev1.Node:
		if c.Old == nil || c.New == nil ||
			c.Old.GetLabels()[corev1.LabelTopologyZone] != obj.Labels[corev1.LabelTopologyZone] {
			for pod := range store.PodsOn(c.After, obj.Name) {
				k.pods.touch(store.KeyOf(pod))
			}
		}
	}
}

// mounts records that a pod with its claims was created or deleted.
func (k *keptFacts) mounts(pod *corev1.Pod, came bool) {
	for i := range pod.Spec.Volumes {
		if source := pod.Spec.Volumes[i].PersistentVolumeClaim; source != nil {
			claim := store.Key{Kind: store.PersistentVolumeClaim, Namespace: pod.Namespace, Name: source.ClaimName}
			k.users.set(claim, store.KeyOf(pod), came)
			k.claims.touch(claim)
		}
	}
}

func volumeKey(name string) store.Key { return store.Key{Kind: store.PersistentVolume, Name: name} }

// links maps objects to their related objects, sorted by namespace and name.
type links map[store.Key][]store.Key

func (l links) set(of, to store.Key, there bool) {
	switch i, known := slices.BinarySearchFunc(l[of], to, inOrder); {
	case there && !known:
		l[of] = slices.Insert(l[of], i, to)
	case known && !there:
		l[of] = slices.Delete(l[of], i, i+1)
	}
}

func inOrder(a, b store.Key) int {
	return cmp.Or(strings.Compare(a.Namespace, b.Namespace), strings.Compare(a.Name, b.Name))
}

// kept has the facts of all objects of a kind, sorted by namespace and name.
type kept[T any] struct {
	keys  []store.Key
	facts []*T        // nil until first used
	stale []store.Key // objects whose facts may have changed
}

func (k *kept[T]) touch(keys ...store.Key) {
	switch {
	case k.facts == nil:
	case len(k.stale) > len(k.facts): // the facts have not been used for a long time
		*k = kept[T]{}
	default:
		k.stale = append(k.stale, keys...)
	}
}

// now updates the facts and returns them. fact creates the fact of an object.
func (k *kept[T]) now(view *store.View, kind store.Kind, fact func(store.Object) *T) []*T {
	if k.facts == nil {
		k.facts = make([]*T, 0, view.Len(kind))
		for obj := range view.Objects(kind) {
			k.keys, k.facts = append(k.keys, store.KeyOf(obj)), append(k.facts, fact(obj))
		}
	}
	for _, key := range k.stale {
		i, known := slices.BinarySearchFunc(k.keys, key, inOrder)
		obj, there := view.Object(key)
		switch {
		case there && known:
			k.facts[i] = fact(obj)
		case there:
			k.keys, k.facts = slices.Insert(k.keys, i, key), slices.Insert(k.facts, i, fact(obj))
		case known:
			k.keys, k.facts = slices.Delete(k.keys, i, i+1), slices.Delete(k.facts, i, i+1)
		}
	}
	k.stale = k.stale[:0]
	return k.facts
}
