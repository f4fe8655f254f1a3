package velero

import (
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"

	velerov1 "statefulsim/controller/addon/velero/v1"
	"statefulsim/controller/store"
)

// filesPoll is how often the server looks whether copies of files have ended (pkg/backup/backup.go:waitUntilPVBsProcessed).
const filesPoll = 5 * time.Second

// filesTimeout is how long a backup or a restore waits for files. An annotation changes it, unless it is no duration
// (pkg/backup/backup.go:BackupWithResolvers, pkg/restore/restore.go:RestoreWithResolvers).
func filesTimeout(of store.Object) time.Duration {
	if limit, err := time.ParseDuration(of.GetAnnotations()[velerov1.PodVolumeOperationTimeoutAnnotation]); err == nil {
		return limit
	}
	return usualFilesTimeout
}

// filesOf returns the volumes of a pod whose files are copied: those that an annotation names or, if that is the default, all that an annotation
// does not exclude (pkg/util/podvolume/pod_volume.go:GetVolumesByPod).
func filesOf(pod *corev1.Pod, all *bool) (volumes []string) {
	list := func(annotation string) []string {
		return strings.FieldsFunc(pod.Annotations[annotation], func(r rune) bool { return r == ',' || r == ' ' })
	}
	if all == nil || !*all {
		return list(velerov1.VolumesToBackupAnnotation)
	}
	excluded := list(velerov1.VolumesToExcludeAnnotation)
	for _, v := range pod.Spec.Volumes {
		fromCluster := v.HostPath != nil || v.Secret != nil || v.ConfigMap != nil || v.Projected != nil || v.DownwardAPI != nil
		if !fromCluster && !slices.Contains(excluded, v.Name) {
			volumes = append(volumes, v.Name)
		}
	}
	return volumes
}

// hasFiles reports whether the files of a claim are copied, so that it gets no snapshot. That is so even if the pod does not run, and the copy
// is skipped (internal/volumehelper/volume_policy_helper.go:ShouldPerformSnapshot).
func (r *backup) hasFiles(view *store.View, claim *corev1.PersistentVolumeClaim) bool {
	for pod := range podsWith(view, claim) {
		if slices.Contains(filesOf(pod, r.Spec.DefaultVolumesToFsBackup), volumeWith(pod, claim.Name)) {
			return true
		}
	}
	return false
}

// saveFiles begins to copy the files of a pod's volumes. What cannot be copied is only a warning
// (pkg/podvolume/backupper.go:BackupPodVolumes).
func (r *backup) saveFiles(pod *corev1.Pod, volumes []string, api *store.Client) {
	if len(volumes) == 0 {
		return
	}
	if live, found := store.Get[*corev1.Pod](api.View(), pod.Namespace, pod.Name); !found || live.Status.Phase != corev1.PodRunning {
		for _, volume := range volumes {
			claims := claimsOf(pod, func(name string) bool { return name == volume })
			r.fact(Warning, Fact{Topic: PodNotRunning}, claims, "Skip pod volume %s: pod is not running", volume)
		}
		return
	}
	for _, name := range volumes {
		at := slices.IndexFunc(pod.Spec.Volumes, func(v corev1.Volume) bool { return v.Name == name })
		switch {
		case at < 0:
			others := claimsOf(pod, func(name string) bool { return !slices.Contains(volumes, name) })
			r.fact(Warning, Fact{Topic: NoSuchVolume}, others, "No volume named %s found in pod %s/%s, skipping", name, pod.Namespace, pod.Name)
		case !mounted(pod, name):
			r.line(Warning, claimsOf(pod, func(v string) bool { return v == name }), "volume %s is declared in pod %s/%s but not mounted by any container, skipping", name, pod.Namespace, pod.Name)
		case pod.Spec.Volumes[at].HostPath != nil:
			r.warn("Volume %s in pod %s/%s is a hostPath volume which is not supported for pod volume backup, skipping", name, pod.Namespace, pod.Name)
		case pod.Spec.Volumes[at].PersistentVolumeClaim != nil:
			r.saveClaim(pod, name, pod.Spec.Volumes[at].PersistentVolumeClaim.ClaimName, api)
		case pod.Spec.Volumes[at].EmptyDir != nil:
			f := files{Pod: store.KeyOf(pod), Volume: name, Copy: filesName(r.location, pod.Namespace, r.Name, pod.Name+"/"+name)}
			r.copies = append(r.copies, &copying{files: f, of: Place{Pod: store.KeyOf(pod), Volume: name}})
			r.look(r.copies[len(r.copies)-1])
		}
	}
}

// claimsOf returns the claims of the volumes of a pod whose names are selected.
func claimsOf(pod *corev1.Pod, selected func(volume string) bool) (claims []store.Key) {
	for _, v := range pod.Spec.Volumes {
		if v.PersistentVolumeClaim != nil && selected(v.Name) {
			claims = append(claims, store.Key{Kind: store.PersistentVolumeClaim, Namespace: pod.Namespace, Name: v.PersistentVolumeClaim.ClaimName})
		}
	}
	return claims
}

func mounted(pod *corev1.Pod, volume string) bool {
	return slices.ContainsFunc(pod.Spec.Containers, func(c corev1.Container) bool {
		return slices.ContainsFunc(c.VolumeMounts, func(m corev1.VolumeMount) bool { return m.Name == volume })
	})
}

// saveClaim begins to copy the files of a claim, unless another pod that mounts it was first.
func (r *backup) saveClaim(pod *corev1.Pod, volume, name string, api *store.Client) {
	claim, found := store.Get[*corev1.PersistentVolumeClaim](api.View(), pod.Namespace, name)
	if !found {
		r.fail("error getting persistent volume claim for volume: persistentvolumeclaims %q not found", name)
		return
	}
	if r.claims[store.KeyOf(claim)] {
		return
	}
	r.claims[store.KeyOf(claim)] = true
	f := files{Pod: store.KeyOf(pod), Volume: volume, Copy: filesName(r.location, pod.Namespace, r.Name, name)}
	r.copies = append(r.copies, &copying{files: f, of: Place{Claim: store.KeyOf(claim)}, volume: claim.Spec.VolumeName})
	r.look(r.copies[len(r.copies)-1])
}

// copying is a copy of files that has begun.
type copying struct {
	files
	of     Place
	volume string // the PersistentVolume, if it has one
	ended  bool
}

// claim returns the claim whose files are copied, if it is one.
func (c *copying) claim() []store.Key {
	if c.of.Claim.Name == "" {
		return nil
	}
	return []store.Key{c.of.Claim}
}

// look asks how far a copy is.
func (r *backup) look(c *copying) {
	if c.ended {
		return
	}
	ended, err := r.bucket.Save(c.Copy, Source{Place: c.of})
	switch {
	case err != nil:
		c.ended = true
		r.line(Error, c.claim(), "pod volume backup failed: %v", err)
	case ended:
		c.ended = true
		r.content.Files = append(r.content.Files, c.files)
		if c.volume != "" {
			r.content.Volumes[c.volume] = byFiles
		}
	}
}

// awaitFilesOf waits for the copies of a pod's files, or of all pods if the pod is nil.
func (r *backup) awaitFilesOf(pod *corev1.Pod) step {
	return func(*store.Client) time.Duration {
		r.poll(filesPoll, filesTimeout(r.Backup), func(*store.Client) bool {
			open := false
			for _, c := range r.copies {
				if pod == nil || c.Pod == store.KeyOf(pod) {
					r.look(c)
					open = open || !c.ended
				}
			}
			return !open
		}, func(*store.Client) {
			var open []store.Key
			for _, c := range r.copies {
				if !c.ended && (pod == nil || c.Pod == store.KeyOf(pod)) {
					open = append(open, c.claim()...)
				}
			}
			r.line(Error, open, "timed out waiting for all PodVolumeBackups to complete")
		})
		return 0
	}
}
