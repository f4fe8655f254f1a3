package velero

import (
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	storagev1 "k8s.io/api/storage/v1"
	"k8s.io/apimachinery/pkg/types"

	velerov1 "statefulsim/controller/addon/velero/v1"
	"statefulsim/controller/store"
	"statefulsim/controller/volumebinding/pv"
)

// loadPoll is how often the server looks whether the files of a pod can be written, or are.
const loadPoll = time.Second

// load is a copy of files that a restored pod waits for.
type load struct {
	copy  string
	pod   store.Key
	uid   types.UID // of the pod that the restore has created; empty if there was one of its name, which keeps its files
	to    Place
	ended bool
}

// awaitLoads waits until all files are restored. Each pod has one error if they are not (pkg/podvolume/restorer.go:RestorePodVolumes).
func (r *restore) awaitLoads() {
	r.poll(loadPoll, filesTimeout(r.Restore), func(api *store.Client) bool {
		return !slices.ContainsFunc(r.loads, func(l *load) bool { return !r.step(l, api) })
	}, func(*store.Client) {
		late := map[store.Key]bool{}
		for _, l := range r.loads {
			if !l.ended && l.uid != "" && !late[l.pod] {
				late[l.pod] = true
				r.fail("timed out waiting for all PodVolumeRestores to complete")
			}
		}
	})
}

// step asks how far a load is. It reports whether it has ended. Files are restored only into the very pod that the restore has created. If that is
// gone, no node agent takes the work, and nobody gives it up either (pkg/controller/pod_volume_restore_controller.go:shouldProcess).
func (r *restore) step(l *load, api *store.Client) bool {
	if l.ended || l.uid == "" {
		return true
	}
	if pod, found := store.Get[*corev1.Pod](api.View(), l.pod.Namespace, l.pod.Name); !found || pod.UID != l.uid {
		return false
	}
	var err error
	if l.ended, err = r.bucket.Load(l.copy, l.to, string(r.UID)); err != nil {
		r.fail("pod volume restore failed: %v", err)
		l.ended = true
	}
	return l.ended
}

// finalizeRestore gives restored volumes their old reclaim policy, once they are bound. It does not wait for claims that wait for a pod
// (pkg/controller/restore_finalizer_controller.go:patchDynamicPVWithVolumeInfo).
func (s *Server) finalizeRestore(r *velerov1.Restore, api *store.Client) (again time.Duration, err error) {
	key, errors := store.KeyOf(r), 0
	if run := s.restores[key]; run != nil {
		if !run.binding {
			run.binding = true
			run.awaitBound()
		}
		if again = run.proceed(api); again > 0 {
			return again, nil
		}
		errors = run.errors
	}
	_, err = update(api, r, func(r *velerov1.Restore) {
		r.Status.Errors = max(r.Status.Errors, errors) // run counts all of them
		r.Status.Phase = phaseAfter(r.Status.Errors, velerov1.RestorePhaseCompleted, velerov1.RestorePhasePartiallyFailed)
		r.Status.CompletionTimestamp = timeOf(api)
	})
	if err == nil {
		delete(s.restores, key)
	}
	return 0, err
}

// bindingPoll is how often the server looks whether a restored claim is bound.
const bindingPoll = 10 * time.Second

// awaitBound adds the step of the last phase.
func (r *restore) awaitBound() {
	r.steps = []step{func(*store.Client) time.Duration {
		r.poll(bindingPoll, terminatingTimeout, func(api *store.Client) bool {
			r.claims = slices.DeleteFunc(r.claims, func(key store.Key) bool { return r.bound(key, api) })
			return len(r.claims) == 0
		}, func(*store.Client) {
			for _, key := range r.claims {
				r.fail("fail to patch dynamic PV, err: context deadline exceeded, PVC: %s", key.Name)
			}
		})
		r.do(r.hooks)
		return 0
	}}
}

// bound reports whether nothing remains to be done for a claim.
func (r *restore) bound(key store.Key, api *store.Client) bool {
	claim, found := store.Get[*corev1.PersistentVolumeClaim](api.View(), key.Namespace, key.Name)
	if !found {
		return false
	}
	saved := r.savedVolume(key)
	if saved == nil || r.content.Volumes[saved.Name] == "" {
		return true
	}
	if claim.Status.Phase != corev1.ClaimBound {
		class, found := store.Get[*storagev1.StorageClass](api.View(), "", pv.ClassOf(claim))
		return found && class.VolumeBindingMode != nil && *class.VolumeBindingMode == storagev1.VolumeBindingWaitForFirstConsumer
	}
	volume, found := store.Get[*corev1.PersistentVolume](api.View(), "", claim.Spec.VolumeName)
	if !found || volume.Spec.PersistentVolumeReclaimPolicy == saved.Spec.PersistentVolumeReclaimPolicy {
		return found
	}
	next := volume.DeepCopy()
	next.Spec.PersistentVolumeReclaimPolicy = saved.Spec.PersistentVolumeReclaimPolicy
	_, err := api.Update(next)
	return err == nil
}

// savedVolume returns the volume that a claim had in the backup, or nil.
func (r *restore) savedVolume(claim store.Key) *corev1.PersistentVolume {
	for i := range r.content.Items {
		key, known := r.content.Items[i].key()
		if !known || key.Kind != store.PersistentVolumeClaim || key.Name != claim.Name || r.target(key.Namespace) != claim.Namespace {
			continue
		}
		saved, _ := r.content.object(key)
		volume, found := r.content.object(store.Key{Kind: store.PersistentVolume, Name: saved.(*corev1.PersistentVolumeClaim).Spec.VolumeName})
		if found {
			return volume.(*corev1.PersistentVolume)
		}
	}
	return nil
}
