package storage

import (
	"strings"

	snapshotv1 "github.com/kubernetes-csi/external-snapshotter/client/v8/apis/volumesnapshot/v1"
	corev1 "k8s.io/api/core/v1"
	storagev1 "k8s.io/api/storage/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"statefulsim/controller/identity"
	"statefulsim/controller/store"
	"statefulsim/controller/volumebinding/pv"
	"statefulsim/scenarios/lang"
	"statefulsim/sim/internal/kubecmd"
	"statefulsim/sim/internal/snapshot"
	"statefulsim/sim/record"
	"statefulsim/sim/trace"
	"statefulsim/sim/why/internal/stuck"
)

// Obstacle is a reason why the provisioner does not copy a claim's data source.
type Obstacle struct {
	says  string // part of the provisioner's message
	rule  string
	mend  string                                                        // what else helps
	Other func(s *Snapshot, claim *corev1.PersistentVolumeClaim) string // changes the claim so that it can be filled, and says how; "" if that is impossible
}

var obstacles = []Obstacle{
	{says: " not found", rule: "The claim's data source does not exist in the claim's namespace.", Other: WithSnapshot, mend: "create the data source"},
	{says: "is less than the size", rule: "A claim cannot request less than the snapshot's restoreSize, which is the size of the original volume as the storage rounded it up.", Other: withSize},
	{says: "must be greater than or equal in size", rule: "A clone cannot request less than its source does.", Other: withSize},
	{says: "is not handled by CSI driver", rule: "Only the driver that holds a snapshot can create a volume from it. The claim's class uses a different driver.", Other: withClass,
		mend: "create a StorageClass for the driver that has the snapshot, then a claim of that class"},
	{says: "is being deleted", rule: "A snapshot that was deleted before a pod used the claim can no longer be restored. The snapshot waits for the claim and the claim waits for the snapshot.", Other: withHandle},
	{says: "currently being deleted", rule: "A claim that is being deleted cannot be cloned.", mend: "clone another claim or restore a snapshot"},
	{says: "must have a status of Bound", rule: "Only a claim that is Bound can be cloned.", mend: "fix the source claim first"},
	{says: "does not match the source volume's zone", rule: "A volume can be cloned only in its own zone, but the scheduler does not know that.",
		mend: "pin the pod to the source's zone with a nodeSelector; then recreate the claim and the pod"},
	{says: "volume mode", rule: "A copy must have the same volumeMode as its source.", Other: withOtherMode},
	{says: "modifies the mode", rule: "A copy must have the same volumeMode as its source.", Other: withOtherMode},
	{says: "is not Ready", rule: "A snapshot can be restored once the storage has completed it. The provisioner retries within 5 minutes.", mend: "check the snapshot's status"},
	{says: "error getting handle for DataSource", rule: "The provisioner does not copy this data source.", mend: "check the snapshot's status"},
}

// copying reports whether the storage has only not answered in time, which it does not while it copies much.
func copying(s *Snapshot, claim *corev1.PersistentVolumeClaim, failed *record.Event) bool {
	return claim.Spec.DataSource != nil && failed != nil && strings.Contains(failed.Detail, "DeadlineExceeded") && len(s.FaultEvents("storage")) == 0
}

// notCopied explains a claim whose data source is not copied. failed is the last failure to provision it, or nil.
func notCopied(s *Snapshot, claim *corev1.PersistentVolumeClaim, failed *record.Event, f *Finding) bool {
	source := claim.Spec.DataSource
	if source == nil {
		return false
	}
	f.Source = "kubernetes-csi/external-provisioner pkg/controller/controller.go:prepareProvision"
	if source.Kind != "VolumeSnapshot" && source.Kind != "PersistentVolumeClaim" {
		f.Rule = "The provisioner leaves a claim with a data source of kind " + source.Kind + " to a volume populator, but none is installed."
		f.Cure = []Cure{stuck.Manual("install the populator for " + source.Kind)}
		return true
	}
	if failed == nil {
		return false
	}
	if unreadySource(s, claim, f) {
		f.Details, f.From = append(f.Details, failed.Detail), append(f.From, failed.Seq)
		return true
	}
	for _, o := range obstacles {
		if strings.Contains(failed.Detail, o.says) {
			f.Rule, f.Details, f.From = o.rule, []string{failed.Detail}, append(f.From, failed.Seq)
			if there, content := elsewhere(s, claim); content != nil {
				f.Rule += " The snapshot " + there.Name + " is in namespace " + there.Namespace + "."
			}
			if gone := s.LastAbout(source.Kind, trace.Name(claim.Namespace, source.Name), trace.VerbDelete, ""); gone != nil {
				f.Accused = gone.Seq
			}
			RecreateClaim(s, claim, o, f)
			return true
		}
	}
	return false
}

// RecreateClaim cures a claim by another one with the same name. Its data source cannot be changed, nor its request until it is Bound.
func RecreateClaim(s *Snapshot, claim *corev1.PersistentVolumeClaim, o Obstacle, f *Finding) {
	if o.Other != nil {
		next := &corev1.PersistentVolumeClaim{TypeMeta: metav1.TypeMeta{APIVersion: "v1", Kind: "PersistentVolumeClaim"}, Spec: *claim.Spec.DeepCopy()}
		next.Name, next.Namespace, next.Labels = claim.Name, claim.Namespace, claim.Labels
		next.Spec.DataSourceRef = nil
		if how := o.Other(s, next); how != "" {
			file, first := claim.Name+".yaml", kubecmd.Line{}
			f.Files = map[string][]lang.Manifest{file: {{Object: next}}}
			_, content := snapshotOf(s, claim)
			if content == nil {
				_, content = elsewhere(s, claim)
			}
			if content != nil && next.Spec.DataSource.Name == saved(content) {
				first = kubecmd.On(content).Merge(`{"spec":{"deletionPolicy":"Retain"}}`)
				f.Files[file] = append(savedAs(content, claim.Namespace), f.Files[file]...)
				how += ". The file also creates that snapshot: a VolumeSnapshotContent " + saved(content) + " with the driver " + content.Spec.Driver + ", the deletionPolicy Retain, the source.snapshotHandle " +
					*content.Status.SnapshotHandle + " and a volumeSnapshotRef to it, and the VolumeSnapshot with that content as its source.volumeSnapshotContentName"
			}
			f.Cure = []Cure{stuck.Applying(unused(s, claim, first.Then(kubecmd.On(claim).Delete(kubecmd.IfThere), kubecmd.Apply(file))), file, "the same claim, but with "+how)}
		}
	}
	if o.mend != "" {
		f.Cure = append(f.Cure, stuck.Manual(""+o.mend))
	}
}

// unused runs commands while the claim's pod does not exist. Otherwise its set can create an empty claim before the new one is there
// (pkg/controller/statefulset/stateful_set_control.go:processReplica).
func unused(s *Snapshot, claim *corev1.PersistentVolumeClaim, commands kubecmd.Line) kubecmd.Line {
	for _, pod := range s.Users(claim) {
		if set := s.SetOf(pod); set != nil {
			scale := kubecmd.On(set).Scale
			return scale(identity.Ordinal(pod)-identity.Start(set)).Then(commands, scale(identity.Replicas(set)))
		}
	}
	return commands
}

// snapshotOf returns the snapshot that a claim is made from, and its content, or nil.
func snapshotOf(
	s *Snapshot, claim *corev1.PersistentVolumeClaim,
) (*snapshotv1.VolumeSnapshot, *snapshotv1.VolumeSnapshotContent) {
	snapshot, found := store.Get[*snapshotv1.VolumeSnapshot](s.View, claim.Namespace, claim.Spec.DataSource.Name)
	if !found || claim.Spec.DataSource.Kind != "VolumeSnapshot" || snapshot.Status == nil || snapshot.Status.BoundVolumeSnapshotContentName == nil {
		return nil, nil
	}
	content, _ := store.Get[*snapshotv1.VolumeSnapshotContent](s.View, "", *snapshot.Status.BoundVolumeSnapshotContentName)
	return snapshot, content
}

// WithSnapshot takes the snapshot of that name in another namespace, or the newest one that is ready, if the claim is made from one.
func WithSnapshot(s *Snapshot, claim *corev1.PersistentVolumeClaim) string {
	if there, content := elsewhere(s, claim); content != nil {
		claim.Spec.DataSource.Name = saved(content)
		return "another snapshot of the same data in its own namespace, " + saved(content) + ", instead of " + there.Name + " in " + there.Namespace
	}
	var newest *snapshotv1.VolumeSnapshot
	for snapshot := range store.In[*snapshotv1.VolumeSnapshot](s.View, claim.Namespace) {
		status := snapshot.Status
		if snapshot.DeletionTimestamp != nil || status == nil || status.ReadyToUse == nil || !*status.ReadyToUse || status.CreationTime == nil {
			continue
		}
		if newest == nil || newest.Status.CreationTime.Before(status.CreationTime) {
			newest = snapshot
		}
	}
	if newest == nil || claim.Spec.DataSource.Kind != "VolumeSnapshot" {
		return ""
	}
	claim.Spec.DataSource.Name = newest.Name
	return "the newest snapshot, " + newest.Name + ": check whose data it holds"
}

// withHandle makes another snapshot of the data on the storage, since one that is being deleted cannot be kept.
func withHandle(s *Snapshot, claim *corev1.PersistentVolumeClaim) string {
	_, content := snapshotOf(s, claim)
	if content == nil || content.Status == nil || content.Status.SnapshotHandle == nil {
		return ""
	}
	claim.Spec.DataSource.Name = saved(content)
	return "another snapshot of the same data, " + saved(content)
}

func saved(content *snapshotv1.VolumeSnapshotContent) string {
	return content.Spec.VolumeSnapshotRef.Name + "-saved"
}

// savedAs returns a snapshot in a namespace and its content, with the data of another content.
func savedAs(content *snapshotv1.VolumeSnapshotContent, namespace string) []lang.Manifest {
	name, version := saved(content), snapshotv1.SchemeGroupVersion.String()
	other := &snapshotv1.VolumeSnapshotContent{TypeMeta: metav1.TypeMeta{APIVersion: version, Kind: "VolumeSnapshotContent"}, ObjectMeta: metav1.ObjectMeta{Name: name}}
	other.Spec = snapshotv1.VolumeSnapshotContentSpec{
		Driver: content.Spec.Driver, DeletionPolicy: snapshotv1.VolumeSnapshotContentRetain, SourceVolumeMode: content.Spec.SourceVolumeMode,
		Source:            snapshotv1.VolumeSnapshotContentSource{SnapshotHandle: content.Status.SnapshotHandle},
		VolumeSnapshotRef: corev1.ObjectReference{Namespace: namespace, Name: name},
	}
	snapshot := &snapshotv1.VolumeSnapshot{TypeMeta: metav1.TypeMeta{APIVersion: version, Kind: "VolumeSnapshot"}, ObjectMeta: metav1.ObjectMeta{Name: name, Namespace: namespace}}
	snapshot.Spec.Source.VolumeSnapshotContentName = &name
	return []lang.Manifest{{Object: other}, {Object: snapshot}}
}

func withSize(s *Snapshot, claim *corev1.PersistentVolumeClaim) string {
	var size *resource.Quantity
	if snapshot, _ := snapshotOf(s, claim); snapshot != nil {
		size = snapshot.Status.RestoreSize
	} else if source, found := store.Get[*corev1.PersistentVolumeClaim](s.View, claim.Namespace, claim.Spec.DataSource.Name); found {
		size = source.Spec.Resources.Requests.Storage()
	}
	if size == nil {
		return ""
	}
	claim.Spec.Resources.Requests[corev1.ResourceStorage] = *size
	return "a request of " + size.String()
}

func withClass(s *Snapshot, claim *corev1.PersistentVolumeClaim) string {
	_, content := snapshotOf(s, claim)
	for class := range store.All[*storagev1.StorageClass](s.View) {
		if content != nil && pv.DriverOf(class.Provisioner) == content.Spec.Driver {
			claim.Spec.StorageClassName = &class.Name
			return "the class " + class.Name + ", which has the snapshot's driver"
		}
	}
	return ""
}

func withOtherMode(_ *Snapshot, claim *corev1.PersistentVolumeClaim) string {
	mode := corev1.PersistentVolumeBlock
	if claim.Spec.VolumeMode != nil && *claim.Spec.VolumeMode == mode {
		mode = corev1.PersistentVolumeFilesystem
	}
	claim.Spec.VolumeMode = &mode
	return "the volumeMode " + string(mode)
}

// besideItsOriginal completes a finding about a volume that cannot be mounted because it is a copy, and its node has the original.
func besideItsOriginal(s *Snapshot, pod *corev1.Pod, message string, f *Finding) {
	for _, name := range snapshot.ClaimsOf(pod) {
		claim, found := store.Get[*corev1.PersistentVolumeClaim](s.View, pod.Namespace, name)
		volume := s.VolumeOf(pod.Namespace, name)
		if !found || volume == nil || claim.Spec.DataSource == nil || volume.Spec.CSI == nil || volume.Spec.CSI.FSType != "xfs" || !strings.Contains(message, volume.Name) {
			continue
		}
		f.Overrule("XFS does not mount two file systems with the same UUID on one node. A copy has the UUID of its original. The kernel log says so; the Event does not.")
		f.Source, f.Links = "fs/xfs/xfs_mount.c:xfs_uuid_mount of Linux", []string{"https://github.com/container-storage-interface/spec/issues/482"}
		f.Cure = []Cure{stuck.Typed(kubecmd.On(volume).Merge(`{"spec":{"mountOptions":["nouuid"]}}`).Then(kubecmd.On(pod).Delete()), "for future volumes: mountOptions: [nouuid] in the StorageClass"), f.Cure[0]}
	}
}
