package backups

import (
	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/addon/velero"
	velerov1 "statefulsim/controller/addon/velero/v1"
	"statefulsim/controller/store"
	"statefulsim/sim/internal/snapshot"
	"statefulsim/sim/trace"
	"statefulsim/sim/why/internal/storage"
	"statefulsim/sim/why/internal/stuck"
)

// leftOut explains a claim that the set recreated because the restore brought back the set without it; it returns false otherwise.
func leftOut(
	s *Snapshot, restore *velerov1.Restore, pod *corev1.Pod, claim *corev1.PersistentVolumeClaim, f *Finding,
) bool {
	set, began := s.SetOf(pod), s.Since(restore.Status.StartTimestamp.Time)
	born := s.LastAbout(store.PersistentVolumeClaim.String(), snapshot.NameOf(claim), trace.VerbCreate, "")
	backup, found := store.Get[*velerov1.Backup](s.View, restore.Namespace, restore.Spec.BackupName)
	if set == nil || set.Labels[velerov1.RestoreNameLabel] != restore.Name || born == nil || born.At < began || !found || backup.Status.StartTimestamp == nil {
		return false
	}
	then := snapshot.At(s.Rec, s.Since(backup.Status.StartTimestamp.Time))
	if then == nil {
		return false
	}
	from := claim.Namespace
	for was, now := range restore.Spec.NamespaceMapping {
		if now == claim.Namespace {
			from = was
		}
	}
	f.From = append(f.From, born.Seq)
	end := ". So the set created an empty one" + s.When(" at ", born.At)
	old, there := store.Get[*corev1.PersistentVolumeClaim](then.View, from, claim.Name)
	if !there {
		f.Details = append(f.Details, "the backup "+backup.Name+" has StatefulSet "+set.Name+" without its claim "+claim.Name+", which did not exist then"+end)
		f.Cure = append(f.Cure, stuck.Manual("restore a backup that was made while the claim existed"))
		return true
	}
	if why, by := velero.LeftOut(&backup.Spec, then.View, old); why != "" {
		f.Details = append(f.Details, "the backup "+backup.Name+" has StatefulSet "+set.Name+" without its claim "+claim.Name+": "+why+end)
		f.Cure = append(f.Cure, stuck.Manual("restore a copy that has the data, such as an older backup or a dump. "+completed(by)))
		return true
	}
	if why := velero.NotRestored(&restore.Spec, old); why != "" {
		f.Details = append(f.Details, "the backup "+backup.Name+" has the claim "+claim.Name+", but the restore "+restore.Name+" left it out: "+why+end)
		storage.RestoreAgain(s, restore, claim, f)
		return true
	}
	return false
}

// noFiles explains a claim whose backup has no copy of its files, so that no restore of that can fill it; false says that there may be one.
func noFiles(
	s *Snapshot, restore *velerov1.Restore, claim *corev1.PersistentVolumeClaim, from string, f *Finding,
) bool {
	backup, found := store.Get[*velerov1.Backup](s.View, restore.Namespace, restore.Spec.BackupName)
	if !found || backup.Status.StartTimestamp == nil {
		return false
	}
	then := snapshot.At(s.Rec, s.Since(backup.Status.StartTimestamp.Time))
	if then == nil {
		return false
	}
	old, there := store.Get[*corev1.PersistentVolumeClaim](then.View, from, claim.Name)
	if !there {
		return false
	}
	why := velero.NoFiles(&backup.Spec, then.View, old)
	if why == "" {
		return false
	}
	f.Details = append(f.Details, "the backup "+backup.Name+" has no data of the claim "+claim.Name+", so restoring it cannot bring the data back. Velero copies files only while it backs up a pod that has mounted them, but "+why)
	f.Cure = append(f.Cure, stuck.Manual("restore a copy that has the data, such as an older backup or a dump. For the next backup, include pods and keep them running. "+ofOneMoment))
	return true
}

// completed says how the next backup gets the claims that this one lacks.
func completed(by velero.Filter) string {
	switch by {
	case velero.BySelector:
		return "For the next backup, add the label to the pod template (a pod's claims are backed up with it) or remove the selector"
	case velero.ByExcludeLabel:
		return "For the next backup, remove the label"
	}
	return "For the next backup, include persistentvolumeclaims and persistentvolumes, or all resources"
}
