package diagram

import (
	"slices"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/identity"
	"statefulsim/controller/store"
	"statefulsim/sim/internal/snapshot"
	"statefulsim/sim/trace"
	"statefulsim/sim/view/story"
)

// Change says how a part of a pod's identity has changed since the previous pod of the same name.
type Change string

// The changes. The first pod of a name has none.
const (
	Kept    Change = "kept"
	Changed Change = "changed"
)

// Fact is a part of a pod's identity.
type Fact struct {
	Value  string // "" if the pod has none now
	Was    string // the previous pod's value, if that differs
	Change Change
}

// Identity is what a pod keeps or loses when it is replaced.
type Identity struct {
	Name, IP, Node Fact
	PVC            Fact // the first one. A new PVC of the same name counts as changed
}

// removal is a pod of a StatefulSet just before it disappeared.
type removal struct {
	at   time.Duration
	pod  *corev1.Pod
	ip   string
	view *store.View
}

// findRemovals returns the removed pods by StatefulSet, in order.
func (d *Diagrams) findRemovals() map[string][]removal {
	rec, all := d.story.Rec, map[string][]removal{}
	addresses := map[string]string{} // a pod may give up its IP before it is removed
	for i := range rec.Events {
		e := &rec.Events[i]
		if e.Kind != "Pod" {
			continue
		}
		view := story.ViewBefore(rec, e)
		namespace, name := trace.SplitName(e.Name)
		pod, existed := store.Get[*corev1.Pod](view, namespace, name)
		if existed && pod.Status.PodIP != "" {
			addresses[e.Name] = pod.Status.PodIP
		}
		if existed && e.Verb == trace.VerbRemove {
			set := trace.Name(namespace, identity.SetOf(pod))
			all[set] = append(all[set], removal{e.At, pod, addresses[e.Name], view})
			delete(addresses, e.Name)
		}
	}
	return all
}

// claimOf returns the first PVC of a StatefulSet's pod, or nil. The pod need not exist.
func claimOf(view *store.View, set *appsv1.StatefulSet, pod string) *corev1.PersistentVolumeClaim {
	var name string
	if templates := set.Spec.VolumeClaimTemplates; len(templates) > 0 {
		name = templates[0].Name + "-" + pod
	} else if shared := snapshot.ClaimsOf(&corev1.Pod{Spec: set.Spec.Template.Spec}); len(shared) > 0 {
		name = shared[0]
	}
	claim, _ := store.Get[*corev1.PersistentVolumeClaim](view, set.Namespace, name)
	return claim
}

// identityOf compares a pod with the last removed pod of its name.
func identityOf(view *store.View, set *appsv1.StatefulSet, name string, removed []removal) Identity {
	id := Identity{Name: Fact{Value: name}}
	pod, exists := store.Get[*corev1.Pod](view, set.Namespace, name)
	if exists {
		id.IP.Value, id.Node.Value = pod.Status.PodIP, pod.Spec.NodeName
	}
	claim := claimOf(view, set, name)
	if claim != nil {
		id.PVC.Value = claim.Name
	}
	for _, before := range slices.Backward(removed) {
		if before.pod.Name != name {
			continue
		}
		if exists {
			id.Name.Change = Kept
		}
		id.IP.compare(before.ip)
		id.Node.compare(before.pod.Spec.NodeName)
		if old := claimOf(before.view, set, name); old != nil {
			id.PVC.compare(old.Name)
			if claim != nil && claim.UID != old.UID {
				id.PVC.Change = Changed
			}
		}
		break
	}
	return id
}

func (f *Fact) compare(before string) {
	switch {
	case before == "":
	case f.Value == before:
		f.Change = Kept
	case f.Value == "":
		f.Was = before
	default:
		f.Was, f.Change = before, Changed
	}
}
