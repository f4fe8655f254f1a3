package snapshot

import (
	"errors"
	"slices"

	volumesnapshotv1 "github.com/kubernetes-csi/external-snapshotter/client/v8/apis/volumesnapshot/v1"
	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/store"
)

// protectClaim makes a claim outlive the making of its snapshot. That is done before anything else is checked, so even a claim without a volume
// cannot be deleted while somebody wants a snapshot of it (snapshot_controller.go:ensurePVCFinalizer).
func (s sync) protectClaim(snapshot *volumesnapshotv1.VolumeSnapshot) error {
	claim, err := s.claimOf(snapshot)
	switch {
	case err != nil:
		return updateError(snapshot.Name, errors.New("cannot get claim from snapshot"))
	case slices.Contains(claim.Finalizers, ClaimFinalizer):
		return nil
	case claim.DeletionTimestamp != nil:
		return updateError(claim.Name, errors.New("cannot add finalizer on claim because it is being deleted"))
	}
	next := claim.DeepCopy()
	next.Finalizers = append(next.Finalizers, ClaimFinalizer)
	if _, err := s.api.Update(next); err != nil {
		return updateError(claim.Name, err)
	}
	return nil
}

// releaseClaim lets a claim go if no snapshot of it is being made. except is a snapshot that does not count, because it is being deleted
// (snapshot_controller.go:checkandRemovePVCFinalizer, isPVCBeingUsed).
func (s sync) releaseClaim(snapshot *volumesnapshotv1.VolumeSnapshot, except string) error {
	claim, err := s.claimOf(snapshot)
	if err != nil || !slices.Contains(claim.Finalizers, ClaimFinalizer) {
		return nil // there is nothing to release
	}
	for other := range store.In[*volumesnapshotv1.VolumeSnapshot](s.cache, snapshot.Namespace) {
		if of := other.Spec.Source.PersistentVolumeClaimName; other.Name != except && of != nil && *of == claim.Name && !Ready(other) {
			return nil
		}
	}
	live, ok := store.Get[*corev1.PersistentVolumeClaim](s.api.View(), claim.Namespace, claim.Name)
	if !ok {
		return nil
	}
	next := live.DeepCopy()
	next.Finalizers = without(next.Finalizers, ClaimFinalizer)
	if _, err := s.api.Update(next); err != nil {
		return updateError(claim.Name, err)
	}
	return nil
}

func without(finalizers []string, removed ...string) []string {
	return slices.DeleteFunc(slices.Clone(finalizers), func(f string) bool { return slices.Contains(removed, f) })
}
