package kubecmd

import (
	"cmp"
	"fmt"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"statefulsim/controller/identity"
	"statefulsim/controller/kubectl/cmdline"
	"statefulsim/controller/store"
)

// Source: kubernetes.io/docs/tasks/administer-cluster/change-pv-reclaim-policy.
const retainPatch = `{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}`

// Retain keeps a volume and its data when its PVC is deleted. It is empty for a volume that is kept anyway.
func Retain(volume *corev1.PersistentVolume) Line {
	if volume.Spec.PersistentVolumeReclaimPolicy == corev1.PersistentVolumeReclaimRetain {
		return nil
	}
	line := On(volume).Patch(retainPatch)
	if claim := volume.Spec.ClaimRef; claim != nil {
		line[0].keeps = &store.Key{Kind: store.PersistentVolumeClaim, Namespace: claim.Namespace, Name: claim.Name}
	}
	return line
}

// Retains reports whether the command is that of Retain.
func (c Command) Retains() bool { return c.keeps != nil }

// ByClaim returns the command of Retain for a reader whose volumes have other names than the simulated ones.
func (c Command) ByClaim() Command {
	c.looksUp = c.Retains()
	return c
}

// RenameRetained changes the name of the PVC that ByClaim looks up. Other commands stay as they are.
func (c Command) RenameRetained(rename func(namespace, name string) string) Command {
	if c.Retains() {
		claim := *c.keeps
		claim.Name = rename(claim.Namespace, claim.Name)
		c.keeps = &claim
	}
	return c
}

func (c Command) withLookup(kubectl string) string {
	claim := quote(c.keeps.Name) + namespaceFlag(c.keeps.Namespace) + c.defaultFlag()
	return fmt.Sprintf(`PV=$(%[1]sget pvc %[2]s -o jsonpath='{.spec.volumeName}') && %[1]spatch pv "${PV:?}" -p '%[3]s'`,
		kubectl, claim, retainPatch)
}

// Destroys returns the volumes whose data the line deletes in a cluster.
func (l Line) Destroys(view *store.View) (volumes []*corev1.PersistentVolume) {
	var settled []store.Key
	for _, c := range l {
		if c.Retains() {
			settled = append(settled, *c.keeps)
		}
		for _, key := range append(deletedClaims(c.Do, view), releasedClaims(c.Do, view)...) {
			claim, there := store.Get[*corev1.PersistentVolumeClaim](view, key.Namespace, key.Name)
			if !there || slices.Contains(settled, key) {
				continue
			}
			volume, bound := store.Get[*corev1.PersistentVolume](view, "", claim.Spec.VolumeName)
			if bound && volume.Spec.ClaimRef != nil && Retain(volume) != nil {
				volumes, settled = append(volumes, volume), append(settled, key)
			}
		}
	}
	return volumes
}

// deletedClaims returns the PVCs that a command deletes: by name, or through the persistentVolumeClaimRetentionPolicy of a StatefulSet
// (kubernetes.io/docs/concepts/workloads/controllers/statefulset/#persistentvolumeclaim-retention).
func deletedClaims(command cmdline.Command, view *store.View) (claims []store.Key) {
	deletion, deletes := command.(cmdline.Delete)
	scale, scales := command.(cmdline.Scale)
	namespace := cmp.Or(deletion.Namespace, scale.Namespace, metav1.NamespaceDefault)
	add := func(name string) {
		claims = append(claims, store.Key{Kind: store.PersistentVolumeClaim, Namespace: namespace, Name: name})
	}
	for _, n := range slices.Concat(deletion.Names, scale.Names) {
		if n.Kind == store.PersistentVolumeClaim.FullName() {
			add(n.Name)
		}
		set, there := store.Get[*appsv1.StatefulSet](view, namespace, n.Name)
		if n.Kind != store.StatefulSet.FullName() || !there || set.Spec.PersistentVolumeClaimRetentionPolicy == nil {
			continue
		}
		const deleted = appsv1.DeletePersistentVolumeClaimRetentionPolicyType
		policy := set.Spec.PersistentVolumeClaimRetentionPolicy
		withPods := scales && policy.WhenScaled == deleted || deletes && deletion.Cascade != "orphan" && policy.WhenDeleted == deleted
		for i := int(scale.Replicas); withPods && i < identity.Replicas(set); i++ {
			for _, template := range set.Spec.VolumeClaimTemplates {
				add(fmt.Sprintf("%s-%s-%d", template.Name, set.Name, identity.Start(set)+i))
			}
		}
	}
	return claims
}

// releasedClaims returns the Terminating PVCs whose deletion a command can complete: by deleting their pod, or by a patch of their finalizers.
func releasedClaims(command cmdline.Command, view *store.View) (claims []store.Key) {
	deletion, _ := command.(cmdline.Delete)
	patch, _ := command.(cmdline.Patch)
	namespace := cmp.Or(deletion.Namespace, patch.Namespace, metav1.NamespaceDefault)
	add := func(name string) {
		if claim, there := store.Get[*corev1.PersistentVolumeClaim](view, namespace, name); there && claim.DeletionTimestamp != nil {
			claims = append(claims, store.KeyOf(claim))
		}
	}
	for _, n := range patch.Names {
		if n.Kind == store.PersistentVolumeClaim.FullName() {
			add(n.Name)
		}
	}
	for _, n := range deletion.Names {
		if pod, there := store.Get[*corev1.Pod](view, namespace, n.Name); there && n.Kind == store.Pod.FullName() {
			for _, volume := range pod.Spec.Volumes {
				if volume.PersistentVolumeClaim != nil {
					add(volume.PersistentVolumeClaim.ClaimName)
				}
			}
		}
	}
	return claims
}
