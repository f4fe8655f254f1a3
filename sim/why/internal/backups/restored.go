package backups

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
	"statefulsim/sim/trace"
	"statefulsim/sim/why/internal/stuck"
)

// NotBackedUp completes a finding about a restored pod that lacks a claim: the backup may have failed to save it, though the restore is Completed.
func (s *Scan) NotBackedUp(pod *corev1.Pod, f *Finding) {
	for restore := range store.All[*velerov1.Restore](s.View) {
		backup, found := store.Get[*velerov1.Backup](s.View, restore.Namespace, restore.Spec.BackupName)
		if !found || restore.Name != s.restoreOf(pod) {
			continue
		}
		for _, claim := range snapshot.ClaimsOf(pod) {
			failed := s.Last("Backup", snapshot.NameOf(backup), func(e *record.Event) bool {
				return e.Reason == "Error" && slices.ContainsFunc(logLine(e).Without, func(key store.Key) bool { return key.Name == claim })
			})
			if _, exists := store.Get[*corev1.PersistentVolumeClaim](s.View, pod.Namespace, claim); exists || failed == nil {
				continue
			}
			f.Rule += " " + pod.Name + " was restored from the backup " + backup.Name + ", which lacks the claim " + claim + ": Velero could not save it."
			f.Details = append(f.Details, "the log of the backup says: "+failed.Detail)
			f.From, f.Accused = append(f.From, failed.Seq), failed.Seq
			s.backUpAgain(backup, restore, logLine(failed).Fact, f)
			return
		}
	}
}

// restoreOf names the restore that created a pod, or its set.
func (s *Scan) restoreOf(pod *corev1.Pod) string {
	name := pod.Labels[velerov1.RestoreNameLabel]
	if set := s.SetOf(pod); set != nil {
		name = cmp.Or(name, set.Labels[velerov1.RestoreNameLabel])
	}
	return cmp.Or(name, "-")
}

// backUpAgain makes another backup once its cause to fail is removed, and restores what is missing from that.
func (s *Scan) backUpAgain(backup *velerov1.Backup, restore *velerov1.Restore, failed velero.Fact, f *Finding) {
	f.Cure = []Cure{stuck.Manual("fix what made the backup fail, back up again and restore from the new backup")}
	if failed.Topic != velero.NoSnapshotClass {
		return
	}
	f.Source = "velero pkg/util/csi/volume_snapshot.go:GetVolumeSnapshotClass"
	s.Storage.SnapshotClass(f, "velero-snapshots", failed.Driver, "label", velerov1.VolumeSnapshotClassSelectorLabel)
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

// RestoreAwaitsPod reports a restore that waits for a pod which it has created, and which somebody has deleted. Only into that very pod are its files restored.
func (s *Scan) RestoreAwaitsPod() {
	for restore := range store.All[*velerov1.Restore](s.View) {
		if restore.Status.Phase != velerov1.RestorePhaseInProgress || restore.Status.StartTimestamp == nil {
			continue
		}
		began := s.Since(restore.Status.StartTimestamp.Time)
		for i := range s.Events {
			made := &s.Events[i]
			if made.At < began || made.Kind != "Pod" || made.Verb != trace.VerbCreate || made.Actor != velerosActor {
				continue
			}
			gone := s.LastAbout("Pod", made.Name, trace.VerbDelete, "")
			if gone == nil || gone.Seq < made.Seq || !s.Impatient(gone.At) {
				continue
			}
			f := Finding{
				State: string(restore.Status.Phase), Since: gone.At, From: []int{made.Seq, gone.Seq},
				Rule: "Velero copies files into a volume through the pod that the restore has created. " + made.Name + " was deleted first, so the restore waits for a pod that is gone. " +
					"No other restore starts in the meantime.",
				Source:  "velero pkg/podvolume/restorer.go:RestorePodVolumes; pkg/controller/pod_volume_restore_controller.go:shouldProcess",
				Details: []string{"at " + s.Instant(gone.At) + ", " + gone.Actor + " deleted the pod"},
				Until:   "Velero gives up, by default 4 h after the restore began (--fs-backup-timeout)",
				Cure:    []Cure{stuck.Manual("restart Velero's server, which ends the restore; then delete the StatefulSet and its claims and restore them all")},
			}
			s.Add(stuck.ObjectOf(restore), f)
			break
		}
	}
}

// AwaitsItsVolume explains a claim that names its volume and is not bound to it, as after a restore.
func (s *Scan) AwaitsItsVolume(claim *corev1.PersistentVolumeClaim, f *Finding) {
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
			s.restoreAgain(restore, claim, f)
		}
	}
	f.Cure = append(f.Cure, stuck.Manual("create the claim without volumeName: it then gets an empty volume"))
}
