package storage

import (
	"cmp"
	"maps"
	"slices"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"statefulsim/controller/addon/velero"
	velerov1 "statefulsim/controller/addon/velero/v1"
	"statefulsim/controller/store"
	"statefulsim/scenarios/lang"
	"statefulsim/sim/internal/kubecmd"
	"statefulsim/sim/internal/snapshot"
	"statefulsim/sim/record"
	"statefulsim/sim/why/internal/stuck"
)

// AwaitsItsVolume explains a claim that names its volume and is not bound to it, as after a restore.
func AwaitsItsVolume(s *Snapshot, claim *corev1.PersistentVolumeClaim, f *Finding) {
	name := claim.Spec.VolumeName
	f.Source = "pkg/controller/volume/persistentvolume/pv_controller.go:syncUnboundClaim"
	f.Rule = "A claim that names a volume waits for that volume only. "
	if volume, found := store.Get[*corev1.PersistentVolume](s.View, "", name); found && volume.Spec.ClaimRef != nil {
		f.Rule += name + " is still bound to another claim or to an earlier claim with the same name."
		f.Cure = []Cure{stuck.Manual("free the volume or create the claim without volumeName")}
		return
	}
	f.Rule += "There is no volume " + name + "."
	for restore := range store.All[*velerov1.Restore](s.View) {
		if restore.Name == claim.Labels[velerov1.RestoreNameLabel] && restore.Status.Phase != velerov1.RestorePhaseInProgress {
			f.Details = append(f.Details, "the restore "+restore.Name+" created the claim, but not its volume")
			RestoreAgain(s, restore, claim, f)
		}
	}
	f.Cure = append(f.Cure, stuck.Manual("create the claim without volumeName: it then gets an empty volume"))
}

// RestoreAgain restores all that belongs to a claim, once that is gone: Velero changes no volume that exists, and it
// copies files into a volume only through
// an init container of the restored pod (velero pkg/restore/actions/pod_volume_restore_action.go).
func RestoreAgain(s *Snapshot, restore *velerov1.Restore, claim *corev1.PersistentVolumeClaim, f *Finding) {
	next := &velerov1.Restore{TypeMeta: metav1.TypeMeta{APIVersion: velerov1.SchemeGroupVersion.String(), Kind: "Restore"}, Spec: *restore.Spec.DeepCopy()}
	next.Name, next.Namespace = restore.Name+"-again", restore.Namespace
	note := "the restore " + restore.Name + " under another name"
	if spec := &next.Spec; len(spec.IncludedResources)+len(spec.ExcludedResources)+len(spec.OrLabelSelectors) > 0 || spec.LabelSelector != nil {
		next.Name, spec.IncludedResources, spec.ExcludedResources, spec.LabelSelector, spec.OrLabelSelectors = restore.Name+"-with-pods", nil, nil, nil, nil
		note = "the restore " + restore.Name + " under another name, since a restore runs only once, and with all resources of the backup"
	}
	file := next.Name + ".yaml"
	if f.Files == nil {
		f.Files = map[string][]lang.Manifest{}
	}
	f.Files[file] = []lang.Manifest{{Object: next}}
	var first kubecmd.Line
	for _, pod := range s.Users(claim) {
		set := s.SetOf(pod)
		if set == nil {
			continue
		}
		first = first.Then(kubecmd.On(set).Delete())
		for _, member := range s.PodsOf(set) {
			for _, name := range snapshot.ClaimsOf(member) {
				if name != claim.Name {
					first = first.Then(kubecmd.Named(store.PersistentVolumeClaim, set.Namespace, name).Delete())
				}
			}
		}
	}
	f.Cure = append(f.Cure, stuck.Applying(first.Then(kubecmd.On(claim).Delete(), kubecmd.Apply(file)), file, note))
}

// NotBackedUp completes a finding about a restored pod that lacks a claim: the backup may have failed to save it, though the restore is Completed.
func NotBackedUp(s *Snapshot, pod *corev1.Pod, f *Finding) {
	for restore := range store.All[*velerov1.Restore](s.View) {
		backup, found := store.Get[*velerov1.Backup](s.View, restore.Namespace, restore.Spec.BackupName)
		if !found || restore.Name != restoreOf(s, pod) {
			continue
		}
		for _, claim := range snapshot.ClaimsOf(pod) {
			failed := s.Last("Backup", snapshot.NameOf(backup), func(e *record.Event) bool {
				return e.Reason == "Error" && slices.ContainsFunc(LogLine(e).Without, func(key store.Key) bool { return key.Name == claim })
			})
			if _, exists := store.Get[*corev1.PersistentVolumeClaim](s.View, pod.Namespace, claim); exists || failed == nil {
				continue
			}
			f.Rule += " " + pod.Name + " was restored from the backup " + backup.Name + ", which lacks the claim " + claim + ": Velero could not save it."
			f.Details = append(f.Details, "the log of the backup says: "+failed.Detail)
			f.From, f.Accused = append(f.From, failed.Seq), failed.Seq
			backUpAgain(s, backup, restore, LogLine(failed).Fact, f)
			return
		}
	}
}

// restoreOf names the restore that created a pod, or its set.
func restoreOf(s *Snapshot, pod *corev1.Pod) string {
	name := pod.Labels[velerov1.RestoreNameLabel]
	if set := s.SetOf(pod); set != nil {
		name = cmp.Or(name, set.Labels[velerov1.RestoreNameLabel])
	}
	return cmp.Or(name, "-")
}

// backUpAgain makes another backup once its cause to fail is removed, and restores what is missing from that.
func backUpAgain(s *Snapshot, backup *velerov1.Backup, restore *velerov1.Restore, failed velero.Fact, f *Finding) {
	f.Cure = []Cure{stuck.Manual("fix what made the backup fail, back up again and restore from the new backup")}
	if failed.Topic != velero.NoSnapshotClass {
		return
	}
	f.Source = "velero pkg/util/csi/volume_snapshot.go:GetVolumeSnapshotClass"
	SnapshotClass(s, f, "velero-snapshots", failed.Driver, "label", velerov1.VolumeSnapshotClassSelectorLabel)
	meta := func(kind string) metav1.TypeMeta {
		return metav1.TypeMeta{APIVersion: velerov1.SchemeGroupVersion.String(), Kind: kind}
	}
	second := &velerov1.Backup{TypeMeta: meta("Backup"), Spec: *backup.Spec.DeepCopy()}
	second.Name, second.Namespace = backup.Name+"-again", backup.Namespace
	from := &velerov1.Restore{TypeMeta: meta("Restore"), Spec: *restore.Spec.DeepCopy()}
	from.Name, from.Namespace, from.Spec.BackupName = restore.Name+"-again", restore.Namespace, second.Name
	files := map[string][]lang.Manifest{second.Name + ".yaml": {{Object: second}}, "restore-" + second.Name + ".yaml": {{Object: from}}}
	maps.Copy(files, f.Files)
	f.Files = files
	complete := kubecmd.On(second).Wait(kubecmd.Patiently, kubecmd.Has(string(velerov1.BackupPhaseCompleted), "status", "phase"))
	again := stuck.Typed(kubecmd.Apply(second.Name+".yaml").Then(complete, kubecmd.Apply("restore-"+second.Name+".yaml")),
		"the other files are the backup and the restore as they were, with new names")
	f.Cure = []Cure{again.After(f.Cure[0])}
}

// LogLine is the line of Velero's log that an event is. It is empty for other events.
func LogLine(e *record.Event) velero.Line {
	line, _ := e.Data.(velero.Line)
	return line
}
