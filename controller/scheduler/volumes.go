package scheduler

import (
	"iter"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	storagev1 "k8s.io/api/storage/v1"

	"statefulsim/controller/store"
	"statefulsim/controller/volumebinding/pv"
)

// volumes are the requirements of a pod's claims.
type volumes struct {
	bound   []*corev1.PersistentVolumeClaim // the node must be able to reach their volumes
	delayed []*corev1.PersistentVolumeClaim // they wait for this pod's node; smallest request first
	free    unbound

	obstacle store.Obstacle // of a claim that rules out every node
}

// unbound has the names of the volumes that can still be bound, sorted, by the claim for which they are reserved. Those that any claim may have
// are under the zero key. Nearly all volumes are made for one claim, so that a search does not have to look at the others.
type unbound map[store.Key][]string

// reservedFor returns the key of an unbound volume, and false if the volume is bound or does not exist.
func reservedFor(volume *corev1.PersistentVolume) (claim store.Key, free bool) {
	if volume == nil || !pv.Unused(volume) {
		return claim, false
	}
	if volume.Spec.ClaimRef != nil {
		claim = claimOf(volume)
	}
	return claim, true
}

// claimOf returns the claim that a volume is reserved for or bound to.
func claimOf(volume *corev1.PersistentVolume) store.Key {
	return store.Key{Kind: store.PersistentVolumeClaim, Namespace: volume.Spec.ClaimRef.Namespace, Name: volume.Spec.ClaimRef.Name}
}

// track replaces a volume by its next state; either is nil if the volume does not exist then.
func (u unbound) track(old, next *corev1.PersistentVolume) {
	if claim, free := reservedFor(old); free {
		if u[claim] = slices.DeleteFunc(u[claim], func(name string) bool { return name == old.Name }); len(u[claim]) == 0 {
			delete(u, claim)
		}
	}
	if claim, free := reservedFor(next); free {
		if i, listed := slices.BinarySearch(u[claim], next.Name); !listed {
			u[claim] = slices.Insert(u[claim], i, next.Name)
		}
	}
}

// promise is what a delayed claim gets on some node: an existing volume, or a new one.
type promise struct {
	claim  *corev1.PersistentVolumeClaim
	volume *corev1.PersistentVolume // nil for a new one
}

// The reasons why a node does not suit the volumes, in Kubernetes' words.
const (
	unreachable = "node(s) didn't match PersistentVolume's node affinity"    // upstream's message, which sim why reads
	noVolume    = "node(s) didn't find available persistent volumes to bind" // upstream's message, which sim why reads
	lostVolume  = "node(s) unavailable due to one or more pvc(s) bound to non-existent pv(s)"
	wrongZone   = "node(s) had no available volume zone"
)

// claimNames iterates over the names of the claims that a pod mounts.
func claimNames(pod *corev1.Pod) iter.Seq[string] {
	return func(yield func(string) bool) {
		for i := range pod.Spec.Volumes {
			if source := pod.Spec.Volumes[i].PersistentVolumeClaim; source != nil && !yield(source.ClaimName) {
				return
			}
		}
	}
}

// prepareVolumes groups the pod's claims. If it returns a reason, that rules out every node
// (framework/plugins/volumebinding/volume_binding.go:PreFilter, volumerestrictions/volume_restrictions.go:PreFilter).
func (c *cycle) prepareVolumes() (reason string) {
	pod := c.pod.pod
	immediate := false
	for name := range claimNames(pod) {
		claim, ok := pv.Latest[*corev1.PersistentVolumeClaim](c.written, c.view, pod.Namespace, name)
		if !ok {
			c.volumes.obstacle = store.ClaimMissing
			return `persistentvolumeclaim "` + name + `" not found` // upstream's message, which sim why reads
		}
		if reason, c.volumes.obstacle = unusable(claim); reason != "" {
			return reason
		}
		if slices.Contains(claim.Spec.AccessModes, corev1.ReadWriteOncePod) && c.claims[store.KeyOf(claim)] > 0 {
			c.taken = true
		}
		switch {
		case pv.FullyBound(claim):
			c.volumes.bound = append(c.volumes.bound, claim)
		case claim.Spec.VolumeName == "" && pv.Delayed(c.view, pv.ClassOf(claim)):
			c.volumes.delayed = append(c.volumes.delayed, claim)
		default:
			immediate = true
		}
	}
	if immediate {
		c.volumes.obstacle = store.ClaimUnbound
		return "pod has unbound immediate PersistentVolumeClaims" // upstream's message, which sim why reads
	}
	slices.SortStableFunc(c.volumes.delayed, func(a, b *corev1.PersistentVolumeClaim) int {
		x, y := a.Spec.Resources.Requests[corev1.ResourceStorage], b.Spec.Resources.Requests[corev1.ResourceStorage]
		return x.Cmp(y)
	})
	return ""
}

func unusable(claim *corev1.PersistentVolumeClaim) (string, store.Obstacle) {
	if claim.Status.Phase == corev1.ClaimLost {
		return `persistentvolumeclaim "` + claim.Name + `" bound to non-existent persistentvolume "` + claim.Spec.VolumeName + `"`, 0
	}
	if claim.DeletionTimestamp != nil {
		// Upstream's message, which sim why reads.
		return `persistentvolumeclaim "` + claim.Name + `" is being deleted`, store.ClaimDeleted
	}
	return "", 0
}

// on checks a node: a pod with several claims can have several reasons there
// (framework/plugins/volumebinding/binder.go:FindPodVolumes, then volumezone/volume_zone.go:Filter).
func (v *volumes) on(c *cycle, n *nodeInfo) verdict {
	reached, exist, zoned := true, true, true
	for _, claim := range v.bound {
		volume, ok := pv.Latest[*corev1.PersistentVolume](c.written, c.view, "", claim.Spec.VolumeName)
		if exist = ok; !exist {
			break
		}
		if reached = pv.Reaches(volume, n.node); !reached {
			break
		}
		zoned = zoned && inZone(volume, n.node)
	}
	var found verdict
	if !reached {
		found.reasons, found.obstacle = append(found.reasons, unreachable), store.VolumeOutOfReach
	}
	if len(v.delayed) > 0 {
		if _, ok := v.promises(c, n); !ok {
			found.reasons = append(found.reasons, noVolume)
		}
	}
	if !exist {
		found.reasons = append(found.reasons, lostVolume)
	}
	if found.passes() && !zoned {
		found.reasons = append(found.reasons, wrongZone)
	}
	return found
}

// topologies are the labels with the location of a volume that an administrator created, each with its newer name, which nodes
// have, too.
var topologies = []struct{ label, newer string }{
	{corev1.LabelFailureDomainBetaZone, corev1.LabelTopologyZone},
	{corev1.LabelFailureDomainBetaRegion, corev1.LabelTopologyRegion},
	{corev1.LabelTopologyZone, corev1.LabelTopologyZone},
	{corev1.LabelTopologyRegion, corev1.LabelTopologyRegion},
}

// inZone compares a volume's labels with a node's; several zones are joined by "__". A node without any of the labels is
// suitable for every volume.
func inZone(volume *corev1.PersistentVolume, node *corev1.Node) bool {
	constrained, suits := false, true
	for _, t := range topologies {
		has, ok := node.Labels[t.label]
		constrained = constrained || ok
		if !ok {
			has, ok = node.Labels[t.newer]
		}
		if wants, set := volume.Labels[t.label]; set {
			suits = suits && ok && slices.Contains(strings.Split(wants, "__"), has)
		}
	}
	return suits || !constrained
}

// promises chooses what each delayed claim gets on a node, and reports whether each gets something.
func (v *volumes) promises(c *cycle, n *nodeInfo) ([]promise, bool) {
	promised := make([]promise, 0, len(v.delayed))
	taken := func(name string) bool {
		return slices.ContainsFunc(promised, func(p promise) bool { return p.volume != nil && p.volume.Name == name })
	}
	for _, claim := range v.delayed {
		p := promise{claim: claim}
		selected, decided := claim.Annotations[pv.SelectedNode]
		if decided && selected != n.name {
			return nil, false
		}
		if !decided {
			p.volume = pv.Choice{Claim: claim, Node: n.node, Taken: taken}.Best(v.candidates(c, claim))
		}
		if p.volume == nil && !provisions(c.view, claim, n.node) {
			return nil, false
		}
		promised = append(promised, p)
	}
	return promised, true
}

// candidates returns the unbound volumes that a claim may have, sorted by name.
func (v *volumes) candidates(c *cycle, claim *corev1.PersistentVolumeClaim) (found []*corev1.PersistentVolume) {
	names := v.free[store.Key{}]
	if own := v.free[store.KeyOf(claim)]; len(own) > 0 {
		names = slices.Concat(names, own)
		slices.Sort(names)
	}
	for _, name := range names {
		if volume, ok := pv.Latest[*corev1.PersistentVolume](c.written, c.view, "", name); ok {
			found = append(found, volume)
		}
	}
	return found
}

// provisions reports whether a volume that the node can reach can be provisioned for a claim.
func provisions(view *store.View, claim *corev1.PersistentVolumeClaim, node *corev1.Node) bool {
	class, ok := store.Get[*storagev1.StorageClass](view, "", pv.ClassOf(claim))
	return ok && pv.Provisions(class) && pv.Allowed(class.AllowedTopologies, node)
}
