package velero

import (
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	velerov1 "statefulsim/controller/addon/velero/v1"
	"statefulsim/controller/store"
	"statefulsim/controller/volumebinding/pv"
)

// download is a claim whose data a data mover brings back. It gets no volume by itself, because no provisioner accepts its selector. The mover
// fills a volume for a claim of its own, and hands that over (pkg/exposer/generic_restore.go).
type download struct {
	copy          string
	target, mover store.Key // claims
	ended         bool
}

// download makes a claim wait for its data.
func (r *restore) download(claim *corev1.PersistentVolumeClaim, from string) {
	d := &download{copy: from, target: store.Key{Kind: store.PersistentVolumeClaim, Namespace: r.target(claim.Namespace), Name: claim.Name},
		mover: store.Key{Kind: store.PersistentVolumeClaim, Namespace: r.Namespace, Name: r.Name + "-" + claim.Name}}
	claim.Spec.VolumeName = ""
	claim.Spec.Selector = &metav1.LabelSelector{MatchLabels: map[string]string{velerov1.DynamicPVRestoreLabel: d.mark()}}
	r.downloads = append(r.downloads, d)
}

func (d *download) mark() string { return labelValue(d.target.Namespace + "." + d.target.Name) }

// awaitDownloads waits until the data of all claims is back, or until it takes too long
// (pkg/controller/restore_operations_controller.go:getRestoreItemOperationProgress).
func (s *Server) awaitDownloads(live *velerov1.Restore, api *store.Client) (again time.Duration, err error) {
	errors := live.Status.Errors
	if r := s.restores[store.KeyOf(live)]; r != nil {
		open, late := false, !api.Now.Before(live.Status.StartTimestamp.Add(live.Spec.ItemOperationTimeout.Duration))
		for _, d := range r.downloads {
			if !d.ended {
				if d.ended, err = r.move(d, api); err != nil {
					r.fail("data path restore failed: %v", err)
					d.ended = true
				}
			}
			if !d.ended && late {
				r.fail("Asynchronous action timed out")
				d.ended = true
			}
			open = open || !d.ended
		}
		if open {
			return loadPoll, nil
		}
		errors = r.errors
	}
	_, err = update(api, live, func(r *velerov1.Restore) {
		r.Status.Errors = errors
		r.Status.Phase = phaseAfter(errors, velerov1.RestorePhaseFinalizing, velerov1.RestorePhaseFinalizingPartiallyFailed)
	})
	return 0, err
}

// move takes the next step for a claim. It reports whether there is none left.
func (r *restore) move(d *download, api *store.Client) (ended bool, err error) {
	target, found := store.Get[*corev1.PersistentVolumeClaim](api.View(), d.target.Namespace, d.target.Name)
	if !found {
		return false, errClaimGone
	}
	node := target.Annotations[pv.SelectedNode]
	if pv.Delayed(api.View(), pv.ClassOf(target)) && node == "" {
		return false, nil // the volume has to be where the pod will run
	}
	own, found := store.Get[*corev1.PersistentVolumeClaim](api.View(), d.mover.Namespace, d.mover.Name)
	if !found {
		_, err = api.Create(moverClaim(d.mover, target, node))
		return false, err
	}
	volume, err := volumeOf(api.View(), own)
	if err != nil {
		return false, nil //nolint:nilerr // it is not bound yet
	}
	if ended, err = r.bucket.Load(d.copy, Place{Claim: d.mover}, ""); !ended || err != nil {
		return ended, err
	}
	handed := volume.DeepCopy()
	metav1.SetMetaDataLabel(&handed.ObjectMeta, velerov1.DynamicPVRestoreLabel, d.mark())
	unbind(handed)
	handed.Spec.ClaimRef = &corev1.ObjectReference{Kind: d.target.Kind.String(), APIVersion: "v1", Namespace: d.target.Namespace, Name: d.target.Name}
	if _, err := api.Update(handed); err != nil {
		return false, err
	}
	return true, api.Delete(d.mover, store.DeleteOptions{})
}

// moverClaim returns the mover's own claim: like the target, but without what keeps that from getting a volume.
func moverClaim(name store.Key, target *corev1.PersistentVolumeClaim, node string) *corev1.PersistentVolumeClaim {
	own := &corev1.PersistentVolumeClaim{ObjectMeta: metav1.ObjectMeta{Namespace: name.Namespace, Name: name.Name}, Spec: *target.Spec.DeepCopy()}
	own.Spec.Selector = nil
	if node != "" {
		metav1.SetMetaDataAnnotation(&own.ObjectMeta, pv.SelectedNode, node)
	}
	return own
}
