package kubelet

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	storagev1 "k8s.io/api/storage/v1"

	"statefulsim/controller/store"
	"statefulsim/controller/volumebinding/pv"
)

const (
	// mountTimeout is the duration of one attempt to attach and mount a pod's volumes:
	// pkg/kubelet/volumemanager/volume_manager.go:podAttachAndMountTimeout.
	mountTimeout = 2*time.Minute + 3*time.Second
	// mountPoll is how long after its start an attempt first checks for volumes that could not be processed at all:
	// pkg/kubelet/volumemanager/volume_manager.go:podAttachAndMountRetryInterval.
	mountPoll = 300 * time.Millisecond
	// syncBackOff is how long the kubelet waits after a failed attempt. Kubernetes adds a random part of up to half as much:
	// pkg/kubelet/kubelet.go:backOffPeriod.
	syncBackOff = 10 * time.Second
	// csiTimeout is how long the kubelet waits for the answer of a CSI driver: pkg/volume/csi/csi_plugin.go:csiTimeout.
	csiTimeout = 2 * time.Minute
)

// podVolume is a claim that a pod uses.
type podVolume struct {
	name, claim string    // the name of the volume in the pod, and of the claim
	pv          string    // the PersistentVolume, once the claim is bound
	driver      string    // its CSI driver, if it has one
	inUse       string    // its name in the node's volumesInUse; empty while the pod does not need it, and for a local volume
	needed      time.Time // since when a pod on the node needs it
	attach      retry     // when the kubelet next checks whether it is attached
	until       time.Time // when mounting, or finally unmounting, is done; zero: not begun
	remount     retry     // when the driver is asked again after it could not mount or unmount it
	calling     bool      // a call to the driver waits for an answer
	mounted     bool
	growth      growth
}

// claimsOf returns the claims that a pod uses. Its other volumes take no time, and can fail only if something that filesOf
// finds is missing. A manifest without any mounts leaves them out for brevity.
func claimsOf(pod *corev1.Pod) []*podVolume {
	var volumes []*podVolume
	brief := !slices.ContainsFunc(pod.Spec.Containers, func(c corev1.Container) bool { return len(c.VolumeMounts) > 0 })
	for i := range pod.Spec.Volumes {
		if source := pod.Spec.Volumes[i].PersistentVolumeClaim; source != nil && (brief || pv.Used(&pod.Spec, pod.Spec.Volumes[i].Name)) {
			volumes = append(volumes, &podVolume{name: pod.Spec.Volumes[i].Name, claim: source.ClaimName})
		}
	}
	return volumes
}

// attachmentChanged records to which volume on this node an attachment belongs.
func (k *Kubelet) attachmentChanged(a *storagev1.VolumeAttachment, deleted bool) {
	if a.Spec.NodeName != k.cfg.Node || a.Spec.Source.PersistentVolumeName == nil {
		return
	}
	pv := *a.Spec.Source.PersistentVolumeName
	switch {
	case !deleted:
		k.attachments[pv] = a.Name
	case k.attachments[pv] == a.Name:
		delete(k.attachments, pv)
	}
}

// mountVolumes continues to mount the pod's volumes, and reports whether all of them are mounted and an attempt is under way to
// notice that. The volumes are processed all the time, but the pod continues only within an attempt. An attempt that times out
// ends without an event. One with a volume that cannot even be looked up ends at once, with an event
// (pkg/kubelet/kubelet.go:SyncPod, volumemanager/volume_manager.go:WaitForAttachAndMount).
func (w *worker) mountVolumes(now time.Time, cache *store.View) (done bool) {
	if next := w.mountBy.Add(syncBackOff); !now.Before(next) {
		w.mountBy = now.Add(mountTimeout)
	}
	done = w.mountFiles(now, cache)
	var problems []string
	for _, v := range w.volumes {
		mounted, problem := w.mount(now, v, cache)
		done = done && mounted
		if problem != "" {
			problems = append(problems, problem)
		}
	}
	if w.due(now, w.mountBy) {
		w.due(now, w.mountBy.Add(syncBackOff))
		return false
	}
	if done {
		w.kubelet.noLongerWaiting(w)
		return true
	}
	if len(problems) > 0 && w.due(now, w.mountBy.Add(mountPoll-mountTimeout)) {
		w.kubelet.node.Event(w.pod, corev1.EventTypeWarning, "FailedMount", w.failedMount(problems))
		w.mountBy = now
		w.due(now, now.Add(syncBackOff))
	}
	return false
}

// mount continues to mount one volume. problem is why it cannot be processed, if so.
func (w *worker) mount(now time.Time, v *podVolume, cache *store.View) (done bool, problem string) {
	if v.mounted {
		return true, ""
	}
	claim, volume, problem := w.lookUp(v, cache)
	if problem != "" {
		return false, problem
	}
	if v.until.IsZero() {
		if !w.attached(now, v, volume, cache) {
			return false, ""
		}
		v.until = now.Add(w.latency("mount", v.claim))
	}
	if !w.due(now, v.until) || !w.callPlugin(now, v) || !w.growBeforeUse(now, v, claim, volume) {
		return false, ""
	}
	if err := w.kubelet.node.Mount(w.pod, v.claim); err != nil {
		w.notMounted(now, v, err)
		w.due(now, v.until)
		return false, ""
	}
	v.mounted = true
	w.kubelet.node.Note(w.pod, "Mounted", "Volume", "claim "+v.claim)
	return true, ""
}

// notMounted reports that the driver could not mount a volume, and sets when it is asked again. A call without an answer first runs into its timeout.
func (w *worker) notMounted(now time.Time, v *podVolume, err error) {
	if errors.Is(err, context.DeadlineExceeded) {
		if v.calling = !v.calling; v.calling {
			v.until = now.Add(csiTimeout)
			return
		}
		err = fmt.Errorf("rpc error: code = DeadlineExceeded desc = %w", err)
	}
	w.kubelet.node.Event(w.pod, corev1.EventTypeWarning, "FailedMount", fmt.Sprintf("MountVolume.MountDevice failed for volume %q : %s", v.pv, err))
	v.until = v.remount.after(now)
}

// lookUp returns the claim and its volume, or why the pod cannot have them
// (volumemanager/populator/desired_state_of_world_populator.go:createVolumeSpec).
func (w *worker) lookUp(v *podVolume, cache *store.View) (*corev1.PersistentVolumeClaim, *corev1.PersistentVolume, string) {
	prefix := "error processing PVC " + w.key.Namespace + "/" + v.claim + ": "
	claim, ok := store.Get[*corev1.PersistentVolumeClaim](cache, w.key.Namespace, v.claim)
	switch {
	case !ok:
		return nil, nil, prefix + `failed to fetch PVC from API server: persistentvolumeclaims "` + v.claim + `" not found`
	case claim.DeletionTimestamp != nil && !slices.Contains(claim.Finalizers, store.PVCProtectionFinalizer):
		return nil, nil, prefix + "PVC is being deleted"
	case claim.Status.Phase != corev1.ClaimBound:
		return nil, nil, prefix + "PVC is not bound"
	case claim.Spec.VolumeName == "":
		return nil, nil, prefix + "PVC has empty pvc.Spec.VolumeName"
	}
	name := claim.Spec.VolumeName
	volume, ok := store.Get[*corev1.PersistentVolume](cache, "", name)
	switch {
	case !ok:
		return nil, nil, prefix + "failed to fetch PV " + name + ` from API server: persistentvolumes "` + name + `" not found`
	case volume.Spec.ClaimRef == nil:
		return nil, nil, prefix + "found PV object " + name + " but it has a nil pv.Spec.ClaimRef indicating it is not yet bound to the claim"
	case volume.Spec.ClaimRef.UID != claim.UID:
		return nil, nil, fmt.Sprintf("%sfound PV object %s but its pv.Spec.ClaimRef.UID %s does not point to claim.UID %s",
			prefix, name, volume.Spec.ClaimRef.UID, claim.UID)
	}
	if v.pv = name; volume.Spec.CSI != nil {
		v.driver = volume.Spec.CSI.Driver
	}
	return claim, volume, ""
}

func (k *Kubelet) noLongerWaiting(w *worker) {
	if i := slices.Index(k.waiting, w); i >= 0 {
		k.waiting = slices.Delete(k.waiting, i, i+1)
	}
}

// failedMount returns the message of pkg/kubelet/volumemanager/volume_manager.go:WaitForAttachAndMount.
func (w *worker) failedMount(problems []string) string {
	var unmounted, unattached, unprocessed []string
	for _, v := range w.volumes {
		if v.mounted {
			continue
		}
		unmounted = append(unmounted, v.name)
		switch {
		case v.pv == "":
			unprocessed = append(unprocessed, v.name)
		case v.until.IsZero():
			unattached = append(unattached, v.name)
		}
	}
	for _, names := range [][]string{unmounted, unattached, unprocessed, problems} {
		slices.Sort(names)
	}
	return fmt.Sprintf("Unable to attach or mount volumes: unmounted volumes=%v, unattached volumes=%v, failed to process volumes=%v: %s",
		unmounted, unattached, unprocessed, strings.Join(slices.Compact(problems), "; "))
}

// beginUnmount begins to unmount all mounted volumes, and cancels mounts in progress.
func (w *worker) beginUnmount(now time.Time) {
	w.stage = unmounting
	w.kubelet.noLongerWaiting(w)
	for _, v := range w.volumes {
		if v.mounted {
			v.until, v.remount, v.calling = now.Add(w.latency("unmount", v.claim)), retry{}, false
		}
	}
}

// unmountVolumes reports whether none of the pod's volumes is mounted any more.
func (w *worker) unmountVolumes(now time.Time) (done bool) {
	done = true
	for _, v := range w.volumes {
		if v.mounted && (!w.due(now, v.until) || !w.callPlugin(now, v)) {
			done = false
			continue
		}
		if v.mounted {
			v.mounted, v.growth = false, growth{}
			w.kubelet.node.Unmount(w.pod, v.claim)
			w.kubelet.node.Note(w.pod, "Unmounted", "Volume", "claim "+v.claim)
		}
		if v.inUse != "" {
			v.inUse, w.kubelet.inUse = "", nil
		}
	}
	return done
}
