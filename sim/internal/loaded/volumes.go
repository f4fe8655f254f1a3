package loaded

import (
	"cmp"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	storagev1 "k8s.io/api/storage/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"statefulsim/controller/attachdetach"
	"statefulsim/controller/condition"
	"statefulsim/controller/kubelet"
	"statefulsim/controller/store"
	"statefulsim/controller/volumebinding/pv"
)

// unknownDriver stands for the driver of a volume that the dump lacks.
const unknownDriver = "unknown.csi.statefulsim"

// mount is a claim of a pod that has a node.
type mount struct {
	pod   *corev1.Pod
	claim string
}

func claimsOf(pod *corev1.Pod) (names []string) {
	for i := range pod.Spec.Volumes {
		if source := pod.Spec.Volumes[i].PersistentVolumeClaim; source != nil {
			names = append(names, source.ClaimName)
		}
	}
	return names
}

// supplyVolumes completes each chain from a pod over its claim and its volume to the attachment.
func (l *loader) supplyVolumes() {
	var mounts []mount
	users := map[store.Key]*corev1.Pod{}
	for _, pod := range l.pods {
		for _, claim := range claimsOf(pod) {
			if pod.Spec.NodeName != "" && !condition.PodTerminal(pod) {
				mounts = append(mounts, mount{pod, claim})
				users[store.Key{Kind: store.PersistentVolumeClaim, Namespace: pod.Namespace, Name: claim}] = pod
			}
		}
	}
	for _, volume := range every[*corev1.PersistentVolume](l) {
		if ref := volume.Spec.ClaimRef; ref != nil && volume.Status.Phase == corev1.VolumeBound {
			l.supplyClaim(metav1.ObjectMeta{Namespace: ref.Namespace, Name: ref.Name, UID: ref.UID}, volume)
		}
	}
	for _, m := range mounts { // the scheduler has seen the claim, and a finalizer keeps it
		l.supplyClaim(metav1.ObjectMeta{Namespace: m.pod.Namespace, Name: m.claim}, &corev1.PersistentVolume{Spec: corev1.PersistentVolumeSpec{
			AccessModes: []corev1.PersistentVolumeAccessMode{corev1.ReadWriteMany}, Capacity: corev1.ResourceList{corev1.ResourceStorage: resource.MustParse("1Gi")}}})
	}
	for _, claim := range every[*corev1.PersistentVolumeClaim](l) {
		if class := pv.ClassOf(claim); class != "" && l.Lacks(store.StorageClass) {
			supply(l, &storagev1.StorageClass{ObjectMeta: metav1.ObjectMeta{Name: class}, Provisioner: l.provisionerOf(claim),
				VolumeBindingMode: new(storagev1.VolumeBindingWaitForFirstConsumer)})
		}
		if claim.Status.Phase == corev1.ClaimBound && claim.Spec.VolumeName != "" {
			metav1.SetMetaDataAnnotation(&claim.ObjectMeta, pv.BindCompleted, "yes")
			if claim.Status.Capacity == nil { // a tool has cut the status short
				claim.Status.Capacity = corev1.ResourceList{corev1.ResourceStorage: *claim.Spec.Resources.Requests.Storage()}
			}
			l.supplyVolume(claim, users[store.KeyOf(claim)])
		}
	}
	l.migrate()
	l.supplyAttachments(mounts)
	for _, volume := range every[*corev1.PersistentVolume](l) {
		guard(volume)
	}
	for _, a := range every[*storagev1.VolumeAttachment](l) { // real attachers spell their finalizer in other ways, and only ours detaches here
		a.Finalizers = []string{attachdetach.Finalizer(a)}
	}
}

// supplyClaim adds a claim that is bound to a volume.
func (l *loader) supplyClaim(meta metav1.ObjectMeta, volume *corev1.PersistentVolume) {
	if get[*corev1.PersistentVolumeClaim](l, meta.Namespace, meta.Name) != nil {
		return
	}
	meta.Finalizers = []string{store.PVCProtectionFinalizer}
	spec := &volume.Spec
	claim := supply(l, &corev1.PersistentVolumeClaim{ObjectMeta: meta,
		Spec: corev1.PersistentVolumeClaimSpec{AccessModes: spec.AccessModes, StorageClassName: &spec.StorageClassName, VolumeMode: spec.VolumeMode,
			Resources: corev1.VolumeResourceRequirements{Requests: spec.Capacity}},
		Status: corev1.PersistentVolumeClaimStatus{Phase: corev1.ClaimBound, AccessModes: spec.AccessModes, Capacity: spec.Capacity}})
	claim.Spec.VolumeName = cmp.Or(volume.Name, "pvc-"+string(claim.UID))
}

func (l *loader) provisionerOf(claim *corev1.PersistentVolumeClaim) string {
	if class := get[*storagev1.StorageClass](l, "", pv.ClassOf(claim)); class != nil && pv.Provisions(class) {
		return class.Provisioner
	}
	return cmp.Or(claim.Annotations[pv.StorageProvisioner], claim.Annotations[pv.BetaProvisioner], unknownDriver)
}

// supplyVolume adds the volume of a bound claim. Unless nodes can share it, it is taken for a disk where its pod is, which may be nil.
func (l *loader) supplyVolume(claim *corev1.PersistentVolumeClaim, user *corev1.Pod) {
	name, driver := claim.Spec.VolumeName, pv.DriverOf(l.provisionerOf(claim))
	if get[*corev1.PersistentVolume](l, "", name) != nil {
		return
	}
	volume := supply(l, &corev1.PersistentVolume{ObjectMeta: metav1.ObjectMeta{Name: name, Finalizers: []string{store.PVProtectionFinalizer}},
		Spec: corev1.PersistentVolumeSpec{Capacity: claim.Status.Capacity, AccessModes: claim.Status.AccessModes, VolumeMode: claim.Spec.VolumeMode,
			ClaimRef: pv.ClaimRef(claim), StorageClassName: pv.ClassOf(claim),
			PersistentVolumeSource: corev1.PersistentVolumeSource{CSI: &corev1.CSIPersistentVolumeSource{Driver: driver, VolumeHandle: name}}},
		Status: corev1.PersistentVolumeStatus{Phase: corev1.VolumeBound}})
	if class := get[*storagev1.StorageClass](l, "", pv.ClassOf(claim)); class != nil {
		volume.Spec.PersistentVolumeReclaimPolicy = *class.ReclaimPolicy
	}
	where, label := claim.Annotations[pv.SelectedNode], corev1.LabelTopologyZone
	if user != nil {
		where = user.Spec.NodeName
	}
	if pv.Local(driver) {
		label = corev1.LabelHostname
	}
	shared := pv.Network(driver) || slices.Contains(volume.Spec.AccessModes, corev1.ReadWriteMany)
	if node := get[*corev1.Node](l, "", where); node != nil && node.Labels[label] != "" && !shared {
		volume.Spec.NodeAffinity = &corev1.VolumeNodeAffinity{Required: &corev1.NodeSelector{NodeSelectorTerms: []corev1.NodeSelectorTerm{{
			MatchExpressions: []corev1.NodeSelectorRequirement{{Key: label, Operator: corev1.NodeSelectorOpIn, Values: []string{node.Labels[label]}}}}}}}
	}
}

// migrate gives each attached volume the CSI source under which its node knows it. That of a volume plugin, such as awsElasticBlockStore,
// has none, and Kubernetes translates it on the way (k8s.io/csi-translation-lib). The name of the attachment tells which one it is.
func (l *loader) migrate() {
	for _, a := range every[*storagev1.VolumeAttachment](l) {
		name, node := a.Spec.Source.PersistentVolumeName, get[*corev1.Node](l, "", a.Spec.NodeName)
		if name == nil {
			continue
		}
		volume := get[*corev1.PersistentVolume](l, "", *name)
		if volume == nil { // its claim is in a namespace that the dump lacks
			a.Spec.Source.PersistentVolumeName = nil
			continue
		}
		if volume.Spec.CSI != nil && !l.Supplied[store.KeyOf(volume)] {
			continue
		}
		volume.Spec.PersistentVolumeSource = corev1.PersistentVolumeSource{CSI: &corev1.CSIPersistentVolumeSource{Driver: a.Spec.Attacher, VolumeHandle: *name}}
		for i := 0; node != nil && i < len(node.Status.VolumesAttached); i++ {
			_, handle, _ := strings.Cut(string(node.Status.VolumesAttached[i].Name), "^")
			if csi := (&corev1.CSIPersistentVolumeSource{Driver: a.Spec.Attacher, VolumeHandle: handle}); pv.AttachmentName(csi, node.Name) == a.Name {
				volume.Spec.CSI = csi
			}
		}
	}
}

// supplyAttachments attaches the volumes that pods have mounted. A driver whose CSIDriver the dump lacks needs no attachments if no node
// shows one.
func (l *loader) supplyAttachments(mounts []mount) {
	attaches, attached := map[string]bool{unknownDriver: true}, map[[2]string]bool{}
	for _, a := range every[*storagev1.VolumeAttachment](l) {
		if attaches[a.Spec.Attacher] = true; a.Spec.Source.PersistentVolumeName != nil {
			attached[[2]string{*a.Spec.Source.PersistentVolumeName, a.Spec.NodeName}] = true
		}
	}
	for _, node := range every[*corev1.Node](l) {
		slices.Sort(node.Status.VolumesInUse)
		for _, v := range node.Status.VolumesAttached {
			driver, _, _ := strings.Cut(strings.TrimPrefix(string(v.Name), "kubernetes.io/csi/"), "^")
			attaches[driver] = true
		}
	}
	for _, m := range mounts {
		claim, node := get[*corev1.PersistentVolumeClaim](l, m.pod.Namespace, m.claim), get[*corev1.Node](l, "", m.pod.Spec.NodeName)
		volume := get[*corev1.PersistentVolume](l, "", claim.Spec.VolumeName)
		if node == nil || volume == nil || volume.Spec.CSI == nil || !kubelet.HasSandbox(m.pod) {
			continue
		}
		csi := volume.Spec.CSI
		if !attaches[csi.Driver] && !l.Supplied[store.KeyOf(node)] {
			supply(l, &storagev1.CSIDriver{ObjectMeta: metav1.ObjectMeta{Name: csi.Driver}, Spec: storagev1.CSIDriverSpec{AttachRequired: new(false)}})
		}
		driver := supply(l, &storagev1.CSIDriver{ObjectMeta: metav1.ObjectMeta{Name: csi.Driver}})
		// The volume of a pod on a silent node may have been detached by force.
		if *driver.Spec.AttachRequired && !attached[[2]string{volume.Name, node.Name}] && (condition.NodeReady(node) || l.stillAttached(node, volume)) {
			l.attach(volume, node)
		}
	}
}

// stillAttached reports whether a node lists a volume as attached, or may do so under a name that is unknown.
func (l *loader) stillAttached(node *corev1.Node, volume *corev1.PersistentVolume) bool {
	return slices.Contains(node.Status.VolumesAttached, corev1.AttachedVolume{Name: pv.UniqueName(volume.Spec.CSI)}) ||
		l.Supplied[store.KeyOf(volume)] && l.Lacks(store.VolumeAttachment)
}

func (l *loader) attach(volume *corev1.PersistentVolume, node *corev1.Node) {
	csi, status := volume.Spec.CSI, &node.Status
	supply(l, &storagev1.VolumeAttachment{ObjectMeta: metav1.ObjectMeta{Name: pv.AttachmentName(csi, node.Name)},
		Spec:   storagev1.VolumeAttachmentSpec{Attacher: csi.Driver, NodeName: node.Name, Source: storagev1.VolumeAttachmentSource{PersistentVolumeName: &volume.Name}},
		Status: storagev1.VolumeAttachmentStatus{Attached: true}})
	name := pv.UniqueName(csi)
	if at, has := slices.BinarySearch(status.VolumesInUse, name); !has {
		status.VolumesInUse = slices.Insert(status.VolumesInUse, at, name)
	}
	if !slices.ContainsFunc(status.VolumesAttached, func(v corev1.AttachedVolume) bool { return v.Name == name }) {
		status.VolumesAttached = append(status.VolumesAttached, corev1.AttachedVolume{Name: name})
	}
}

// guard gives a volume the finalizer that our provisioner keeps on it. Whether a real one does depends on its make and its version.
func guard(volume *corev1.PersistentVolume) {
	provisioned := volume.Spec.CSI != nil || metav1.HasAnnotation(volume.ObjectMeta, pv.ProvisionedBy)
	if !provisioned || volume.DeletionTimestamp != nil || volume.Status.Phase != corev1.VolumeBound {
		return
	}
	volume.Finalizers = slices.DeleteFunc(volume.Finalizers, func(f string) bool { return f == pv.ProvisionerFinalizer })
	if volume.Spec.PersistentVolumeReclaimPolicy == corev1.PersistentVolumeReclaimDelete {
		volume.Finalizers = append(volume.Finalizers, pv.ProvisionerFinalizer)
	}
}
