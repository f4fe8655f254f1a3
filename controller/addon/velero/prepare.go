package velero

import (
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"slices"

	volumesnapshotv1 "github.com/kubernetes-csi/external-snapshotter/client/v8/apis/volumesnapshot/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	discoveryv1 "k8s.io/api/discovery/v1"

	velerov1 "statefulsim/controller/addon/velero/v1"
	"statefulsim/controller/condition"
	"statefulsim/controller/kinds"
	"statefulsim/controller/store"
	"statefulsim/controller/volumebinding/pv"
)

// completed reports whether an object has done its work: a finished Job or pod. The kubelet's own pods are not restored either.
func completed(obj store.Object) bool {
	switch obj := obj.(type) {
	case *corev1.Pod:
		return obj.Status.Phase == corev1.PodSucceeded || obj.Status.Phase == corev1.PodFailed || obj.Annotations[corev1.MirrorPodAnnotationKey] != ""
	case *batchv1.Job:
		return condition.JobFinished(obj) != nil && obj.Status.CompletionTime != nil
	}
	return false
}

// prepare changes an object from the backup into one that this cluster can have, and restores first what it needs. It returns false if the object
// itself is not restored (pkg/restore/actions).
func (r *restore) prepare(obj store.Object, api *store.Client) (restored bool, err error) {
	switch obj := obj.(type) {
	case *corev1.Pod:
		obj.Spec.NodeName, obj.Spec.Priority = "", nil
		if class := obj.Spec.PriorityClassName; class != "" {
			r.need(store.Key{Kind: store.PriorityClass, Name: class}, false)
		}
		r.awaitedBy(obj)
		r.prepareHooks(obj)
	case *corev1.PersistentVolume:
		return r.volume(obj), nil
	case *corev1.PersistentVolumeClaim:
		r.claim(obj, api)
	case *corev1.Service:
		if obj.Spec.ClusterIP != corev1.ClusterIPNone {
			obj.Spec.ClusterIP, obj.Spec.ClusterIPs = "", nil
		}
		if keeps := r.Spec.PreserveNodePorts; keeps == nil || !*keeps {
			for i := range obj.Spec.Ports {
				obj.Spec.Ports[i].NodePort = 0
			}
		}
	case *batchv1.Job:
		forget(obj)
	case *discoveryv1.EndpointSlice:
		return false, nil // its controller would replace it at once by one with the addresses of this cluster
	case *volumesnapshotv1.VolumeSnapshotContent:
		return r.snapshotContent(obj, api)
	case *volumesnapshotv1.VolumeSnapshot:
		return r.snapshot(obj)
	}
	return true, nil
}

// need restores another object of the backup first.
func (r *restore) need(key store.Key, must bool) {
	if _, found := r.content.object(key); found || must {
		r.do(func(api *store.Client) { r.item(key, must, api) })
	}
}

// forget removes the labels that bind a Job to its old UID.
func forget(job *batchv1.Job) {
	for _, label := range []string{batchv1.ControllerUidLabel, "controller-uid"} {
		if job.Spec.Selector != nil {
			delete(job.Spec.Selector.MatchLabels, label)
		}
		delete(job.Spec.Template.Labels, label)
	}
}

// volume decides what becomes of a PersistentVolume. One whose data was copied, and one that the storage deletes with its claim, is not restored: the
// claim gets a new volume, which is empty if there is no copy. Any other comes back as it was, and refers to the old disk.
func (r *restore) volume(volume *corev1.PersistentVolume) (restored bool) {
	if r.content.Volumes[volume.Name] != "" || volume.Spec.PersistentVolumeReclaimPolicy == corev1.PersistentVolumeReclaimDelete {
		r.anew[volume.Name] = true
		return false
	}
	unbind(volume)
	if ref := volume.Spec.ClaimRef; ref != nil {
		ref.UID, ref.ResourceVersion, ref.Namespace = "", "", r.target(ref.Namespace)
	}
	return true
}

// unbind removes annotations with which controllers track a binding, so that they bind the object again.
func unbind(obj store.Object, more ...string) {
	annotations := obj.GetAnnotations()
	for _, name := range append(more, pv.BindCompleted, pv.BoundByController) {
		delete(annotations, name)
	}
}

// claim prepares a claim: its volume or its snapshot is restored first (pkg/restore/actions/pvc_action.go, csi/pvc_action.go).
func (r *restore) claim(claim *corev1.PersistentVolumeClaim, api *store.Client) {
	volume, snapshot := claim.Spec.VolumeName, claim.Annotations[velerov1.VolumeSnapshotLabel]
	moved := claim.Annotations[velerov1.DataUploadNameAnnotation]
	bound := claim.Status.Phase == corev1.ClaimBound && volume != ""
	unbind(claim, pv.StorageProvisioner, pv.BetaProvisioner, pv.SelectedNode, velerov1.VolumeSnapshotLabel, velerov1.DataUploadNameAnnotation)
	if bound {
		r.need(store.Key{Kind: store.PersistentVolume, Name: volume}, false)
	}
	target := store.Key{Kind: store.PersistentVolumeClaim, Namespace: r.target(claim.Namespace), Name: claim.Name}
	_, exists := api.View().Object(target)
	switch wanted := r.Spec.RestorePVs; {
	case exists:
		r.line(Info, []store.Key{target}, "PVC already exists. Skip restore this PVC.")
	case wanted != nil && !*wanted:
		r.line(Info, []store.Key{target}, "Restore did not request for PVs to be restored from snapshot")
		claim.Spec.VolumeName, claim.Spec.DataSource, claim.Spec.DataSourceRef = "", nil, nil
	case moved != "":
		r.download(claim, moved)
	case snapshot != "":
		claim.Spec.VolumeName, claim.Spec.DataSourceRef = "", nil
		claim.Spec.DataSource = &corev1.TypedLocalObjectReference{APIGroup: &volumesnapshotv1.SchemeGroupVersion.Group, Kind: kinds.VolumeSnapshot.String(),
			Name: r.renamed(snapshot)}
		r.need(store.Key{Kind: kinds.VolumeSnapshot, Namespace: claim.Namespace, Name: snapshot}, true)
	}
	r.do(func(*store.Client) {
		if r.anew[claim.Spec.VolumeName] {
			claim.Spec.VolumeName = ""
		}
	})
}

// renamed returns the name of a restored snapshot, which is unique for each restore (pkg/util/util.go:GenerateSha256FromRestoreUIDAndVsName).
func (r *restore) renamed(snapshot string) string {
	sum := sha256.Sum256([]byte(string(r.UID) + "/" + snapshot))
	return hex.EncodeToString(sum[:])
}

// snapshot makes a VolumeSnapshot refer to its content instead of the old claim.
func (r *restore) snapshot(snapshot *volumesnapshotv1.VolumeSnapshot) (restored bool, err error) {
	if snapshot.Status == nil || snapshot.Status.BoundVolumeSnapshotContentName == nil {
		return false, fmt.Errorf("VolumeSnapshot %s/%s has no content", snapshot.Namespace, snapshot.Name)
	}
	r.need(store.Key{Kind: kinds.VolumeSnapshotContent, Name: *snapshot.Status.BoundVolumeSnapshotContentName}, true)
	snapshot.Name = r.renamed(snapshot.Name)
	snapshot.Spec.Source = volumesnapshotv1.VolumeSnapshotSource{VolumeSnapshotContentName: &snapshot.Name}
	snapshot.Finalizers = nil
	return true, nil
}

// snapshotContent makes a content refer to the snapshot on the storage. Deleting it never deletes the data.
func (r *restore) snapshotContent(content *volumesnapshotv1.VolumeSnapshotContent, api *store.Client) (restored bool, err error) {
	if wanted := r.Spec.RestorePVs; wanted != nil && !*wanted {
		return false, nil
	}
	if content.Status == nil || content.Status.SnapshotHandle == nil {
		return false, fmt.Errorf("fail to get snapshot handle from VSC %s status", content.Name)
	}
	spec, ref := &content.Spec, &content.Spec.VolumeSnapshotRef
	content.Name = r.renamed(ref.Name)
	ref.Namespace, ref.Name, ref.UID, ref.ResourceVersion = r.target(ref.Namespace), content.Name, "", ""
	spec.DeletionPolicy = volumesnapshotv1.VolumeSnapshotContentRetain
	spec.Source = volumesnapshotv1.VolumeSnapshotContentSource{SnapshotHandle: content.Status.SnapshotHandle}
	spec.VolumeSnapshotClassName = nil
	for class := range store.All[*volumesnapshotv1.VolumeSnapshotClass](api.View()) {
		if class.Driver == spec.Driver {
			spec.VolumeSnapshotClassName = &class.Name
			break
		}
	}
	content.Annotations, content.Finalizers = nil, nil // those with which the controllers tracked the old one
	return true, nil
}

// Waiter is the init container that holds a pod back until its files are restored (pkg/restorehelper).
const Waiter = "restore-wait"

// awaitedBy adds it to a pod whose files were copied, and notes what has to be loaded (pkg/restore/actions/pod_volume_restore_action.go).
func (r *restore) awaitedBy(pod *corev1.Pod) {
	pod.Spec.InitContainers = slices.DeleteFunc(pod.Spec.InitContainers, func(c corev1.Container) bool { return c.Name == Waiter })
	home := store.Key{Kind: store.Pod, Namespace: r.target(pod.Namespace), Name: pod.Name}
	key, wait := store.KeyOf(pod), corev1.Container{Name: Waiter, Image: "velero/velero:v1.18.3", Command: []string{"/velero-restore-helper"}, Args: []string{string(r.UID)}}
	for _, f := range r.content.Files {
		if f.Pod != key {
			continue
		}
		for _, v := range pod.Spec.Volumes {
			if v.Name != f.Volume {
				continue
			}
			to := Place{Pod: home, Volume: v.Name}
			if v.PersistentVolumeClaim != nil {
				to = Place{Claim: store.Key{Kind: store.PersistentVolumeClaim, Namespace: home.Namespace, Name: v.PersistentVolumeClaim.ClaimName}}
			}
			wait.VolumeMounts = append(wait.VolumeMounts, corev1.VolumeMount{Name: v.Name, MountPath: "/restores/" + v.Name})
			r.loads = append(r.loads, &load{copy: f.Copy, pod: home, to: to})
		}
	}
	if len(wait.VolumeMounts) > 0 {
		pod.Spec.InitContainers = slices.Insert(pod.Spec.InitContainers, 0, wait)
	}
}
