package backups

import (
	"cmp"
	"errors"
	"path"
	"regexp"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/addon/velero"
	velerov1 "statefulsim/controller/addon/velero/v1"
	"statefulsim/controller/store"
	"statefulsim/controller/words"
	"statefulsim/scenarios/software/settings"
	"statefulsim/sim/internal/snapshot"
	"statefulsim/sim/invariants"
	"statefulsim/sim/record"
	"statefulsim/sim/trace"
	"statefulsim/sim/why/internal/storage"
	"statefulsim/sim/why/internal/stuck"
	"statefulsim/volume"
)

// velerosActor is the actor name of Velero's server in events.
const velerosActor = "velero"

// RestoredEmpty reports databases that run, but without the data that a restore was to bring back.
func RestoredEmpty(s *Snapshot, earlier Earlier) (found []Finding) {
	sets := map[string]int{} // the index of a set's finding
	for pod := range store.All[*corev1.Pod](s.View) {
		set := s.SetOf(pod)
		if set == nil || earlier.Of(stuck.ObjectOf(pod)) != nil || !snapshot.Settled(pod) {
			continue
		}
		f := Finding{State: "has no data", Forever: true, Goal: stuck.DataBackGoal{},
			Source: "velero pkg/controller/restore_controller.go:runValidatedRestore"}
		restore := Unrestored(s, pod, &f)
		if restore == nil {
			continue
		}
		began := s.Since(restore.Status.StartTimestamp.Time)
		written := nothingBack(s, set.Namespace+"/"+set.Name, began)
		if written == 0 || !s.Impatient(began) {
			continue
		}
		if at, known := sets[stuck.ObjectOf(set)]; known {
			found[at].Like = append(found[at].Like, stuck.ObjectOf(pod))
			continue
		}
		f.Since = began
		blamed := f.Accused // what has spoilt the backup comes before the deletion that a restore needs
		for _, name := range snapshot.ClaimsOf(pod) {
			if deleted := s.Predecessor(pod.Namespace, name); deleted != nil {
				f.From, f.Accused, f.Since = append(f.From, deleted.Seq), cmp.Or(blamed, deleted.Seq), min(f.Since, deleted.At)
			}
		}
		f.Rule = "The database in " + pod.Name + " is running without its data: none of the " + words.Count(written, "write") + " from before " + stuck.ObjectOf(restore) + " is back."
		if restore.Status.Phase == velerov1.RestorePhaseCompleted {
			f.Rule += " The restore still shows Completed because Velero counts only errors as failures."
		}
		sets[stuck.ObjectOf(set)] = len(found)
		found = append(found, stuck.Complete(s, stuck.ObjectOf(pod), f))
	}
	return found
}

// nothingBack returns how many writes to a set were acknowledged before a time, if all of them are missing at the end of the run, else 0.
func nothingBack(s *Snapshot, set string, before time.Duration) (written int) {
	missing := map[record.LostWrite]bool{}
	for _, w := range slices.Concat(s.Rec.Lost, s.Rec.Unserved) {
		if path.Dir(w.Key) == set && w.At < before {
			missing[w] = true
		}
	}
	if len(missing) == 0 {
		return 0
	}
	for i := range s.Rec.History {
		if op := &s.Rec.History[i]; op.Write && op.Outcome == invariants.Acknowledged && op.Return < before && path.Dir(op.Key) == set {
			written++
		}
	}
	if written > len(missing) {
		return 0
	}
	return written
}

// lastRestore returns the restore that began last, or nil.
func lastRestore(s *Snapshot) (latest *velerov1.Restore) {
	for restore := range store.All[*velerov1.Restore](s.View) {
		if restore.Status.StartTimestamp != nil && (latest == nil || latest.Status.StartTimestamp.Before(restore.Status.StartTimestamp)) {
			latest = restore
		}
	}
	return latest
}

// Unrestored adds why the last restore has not brought back the data of a pod's claims, and what to do. It returns that restore, or nil if it has.
func Unrestored(s *Snapshot, pod *corev1.Pod, f *Finding) *velerov1.Restore {
	latest := lastRestore(s)
	if latest == nil {
		return nil
	}
	for _, name := range snapshot.ClaimsOf(pod) {
		claim, found := store.Get[*corev1.PersistentVolumeClaim](s.View, pod.Namespace, name)
		if found && leftEmpty(s, latest, pod, claim, f) {
			return latest
		}
	}
	return nil
}

// leftEmpty explains why a restore has not filled the volume of a claim; false says that it has, or that it had nothing to do with it.
func leftEmpty(
	s *Snapshot, restore *velerov1.Restore, pod *corev1.Pod, claim *corev1.PersistentVolumeClaim, f *Finding,
) bool {
	born := s.LastAbout("PersistentVolumeClaim", snapshot.NameOf(claim), trace.VerbCreate, "")
	if told := without(s, "Restore", snapshot.NameOf(restore), claim.Namespace, claim.Name); told != nil {
		detail := "the log of the restore " + restore.Name + " says about the claim " + claim.Name + ": " + told.Detail
		f.From = append(f.From, told.Seq)
		if born != nil && born.Seq < told.Seq {
			detail += " It was created at " + s.Instant(born.At) + " by " + born.Actor
			f.From = append(f.From, born.Seq)
		}
		f.Details = append(f.Details, detail)
		storage.RestoreAgain(s, restore, claim, f)
		return true
	}
	if claim.Labels[velerov1.RestoreNameLabel] == "" && claim.Spec.DataSource == nil {
		return leftOut(s, restore, pod, claim, f) || unsaved(s, restore, pod, claim.Namespace, claim.Name, f)
	}
	if restore.Name != claim.Labels[velerov1.RestoreNameLabel] || claim.Spec.DataSource != nil {
		return false
	}
	from := claim.Namespace
	for was, now := range restore.Spec.NamespaceMapping {
		if now == claim.Namespace {
			from = was
		}
	}
	backup := trace.Name(restore.Namespace, restore.Spec.BackupName)
	if dumpFailed(s, restore.Spec.BackupName, backup, pod.Name, f) {
		return true
	}
	if unsaved(s, restore, pod, from, claim.Name, f) || noFiles(s, restore, claim, from, f) {
		return true
	}
	began := s.Since(restore.Status.StartTimestamp.Time)
	made := s.Last("Pod", snapshot.NameOf(pod), func(e *record.Event) bool {
		return e.Verb == trace.VerbCreate && e.Actor == velerosActor && e.At >= began
	})
	if born != nil {
		f.From = append(f.From, born.Seq)
	}
	switch {
	case pod.Name == "": // there is none at present, so it is unknown whether the restore created one
		return false
	case made == nil:
		f.Details = append(f.Details, "the restore "+restore.Name+" created the claim but not the pod. Velero restores copied files only into a pod that the same restore creates")
	case restore.Status.Phase == velerov1.RestorePhaseCompleted:
		return false
	default:
		f.Details = append(f.Details, "the pod that the restore "+restore.Name+" had created was deleted before Velero could restore its files")
		if restore.Status.Phase == velerov1.RestorePhaseInProgress {
			f.Cure = append(f.Cure, stuck.FixFirst(stuck.ObjectOf(restore), ": no other restore starts until that one ends"))
			return true
		}
	}
	storage.RestoreAgain(s, restore, claim, f)
	return true
}

// unsaved explains a claim whose data the backup of a restore lacks, if its log says so.
func unsaved(s *Snapshot, restore *velerov1.Restore, pod *corev1.Pod, namespace, claim string, f *Finding) bool {
	told := without(s, "Backup", trace.Name(restore.Namespace, restore.Spec.BackupName), namespace, claim)
	if told == nil {
		return false
	}
	f.Details = append(f.Details, "the backup "+restore.Spec.BackupName+" has no data of the claim "+claim+". Its log says: "+explained(s, told))
	f.From = append(f.From, told.Seq)
	if deleted := snapshotDeleted(s, told); deleted != nil {
		f.From, f.Accused = append(f.From, deleted.Seq), deleted.Seq
	}
	f.Cure = append(f.Cure, stuck.Manual("restore a copy that has the data, such as an older backup or a dump. "+nextTime(storage.LogLine(told).Topic, pod, claim)))
	return true
}

// dumpNames matches the names of programs and subcommands that write a copy.
var dumpNames = regexp.MustCompile(`dump|backup|export`)

// dumps reports whether the command of a hook runs one of them.
func dumps(command []string) bool {
	return settings.Alone(&corev1.Container{Command: command}).Script("").NamedAfter(dumpNames.MatchString)
}

// dumpFailed explains data that a hook of a backup was to copy, and has not; false says that there was none, or that it has.
func dumpFailed(s *Snapshot, name, backup, pod string, f *Finding) bool {
	last := func(test func(velero.Line) bool) *record.Event {
		return s.Last("Backup", backup, func(e *record.Event) bool { return test(storage.LogLine(e)) })
	}
	failed := last(func(l velero.Line) bool {
		return l.Pod == pod && (l.Topic == velero.HookFailed || l.Topic == velero.HookTimedOut)
	})
	dump := last(func(l velero.Line) bool { return l.Pod == pod && dumps(l.Command) })
	if failed == nil || dump == nil {
		return false
	}
	detail, next := "the dump that a hook in "+pod+" makes for the backup "+name+" is missing or incomplete. The log of the backup says: "+failed.Detail, "fix what makes the hook fail"
	if storage.LogLine(failed).Topic == velero.HookTimedOut {
		next = "give the hook more time: pre.hook.backup.velero.io/timeout"
	}
	if unit := last(func(l velero.Line) bool { return l.Topic == velero.BadHookTimeout }); unit != nil {
		detail += ". " + unit.Detail
		next = "add a unit to the hook's timeout, such as 300s"
		f.From = append(f.From, unit.Seq)
	}
	f.Details = append(f.Details, detail)
	f.From, f.Accused = append(f.From, failed.Seq), failed.Seq
	f.Cure = append(f.Cure, stuck.Manual("restore a copy that has the data, such as an older backup. For the next backup, "+next))
	return true
}

// without returns the line in the log of a backup or a restore that says why it has not copied the data of a claim, or nil. A warning says more than
// a remark.
func without(s *Snapshot, kind, name, namespace, claim string) (told *record.Event) {
	s.Last(kind, name, func(e *record.Event) bool {
		if slices.Contains(storage.LogLine(e).Without, store.Key{Kind: store.PersistentVolumeClaim, Namespace: namespace, Name: claim}) && (told == nil || told.Reason == "") {
			told = e
		}
		return false
	})
	return told
}

// ofOneMoment is what a copy of files needs besides (velero.io/docs/v1.18/file-system-backup): torn explains a database without it.
const ofOneMoment = "The database must not write while its files are copied, or it may not start from them: freeze its file system with hooks, or take snapshots"

// nextTime says how the next backup gets the data that this one lacks.
func nextTime(gap velero.Topic, pod *corev1.Pod, claim string) string {
	at := slices.IndexFunc(pod.Spec.Volumes, func(v corev1.Volume) bool {
		return v.PersistentVolumeClaim != nil && v.PersistentVolumeClaim.ClaimName == claim
	})
	switch {
	case gap == velero.NoSuchVolume && at >= 0:
		return "For the next backup, the annotation " + velerov1.VolumesToBackupAnnotation + " of the pod has to name the volume: " + pod.Spec.Volumes[at].Name + ". " + ofOneMoment
	case gap == velero.PodNotRunning:
		return "Velero copies files only while their pod runs. " + ofOneMoment
	case gap == velero.SnapshotsOff:
		return "For the next backup, remove snapshotVolumes: false"
	case gap == velero.NoSnapshotClass:
		return "For the next backup, create a VolumeSnapshotClass for that driver, with the label " + velerov1.VolumeSnapshotClassSelectorLabel
	case gap == velero.SnapshotGone:
		return "For the next backup, stop other tools from deleting Velero's VolumeSnapshots. If Argo CD prunes them, add the kind to its resource.exclusions"
	case gap == velero.NotCSI:
		return "For the next backup, set defaultVolumesToFsBackup: true; that needs a volume type other than hostPath. " + ofOneMoment
	}
	return "Then fix what kept this backup from copying the data"
}

// TornCopy explains a database that finds its files damaged because Velero copied them while it wrote; nil if that is not why.
func TornCopy(s *Snapshot, pod *corev1.Pod) (detail string, cure Cure, is bool) {
	damaged := s.Last(trace.KindInstance, snapshot.NameOf(pod), func(e *record.Event) bool { return e.Verb == trace.VerbFail || e.Verb == trace.VerbOpen })
	damaged = cmp.Or(damaged, s.Last(trace.KindPeer, snapshot.NameOf(pod), func(e *record.Event) bool { return e.Verb == trace.VerbPanic || e.Verb == trace.VerbOpen }))
	damaged = cmp.Or(damaged, s.Last(trace.KindMember, snapshot.NameOf(pod), func(e *record.Event) bool { return e.Verb == trace.VerbFail || e.Verb == trace.VerbOpen }))
	if bad, _ := storage.DiskFault(s, pod); bad != nil || damaged == nil ||
		!errors.Is(damaged.Err(), volume.ErrCorrupt) {
		return "", Cure{}, false
	}
	for _, name := range snapshot.ClaimsOf(pod) {
		claim, found := store.Get[*corev1.PersistentVolumeClaim](s.View, pod.Namespace, name)
		if !found || claim.Spec.DataSource != nil {
			continue
		}
		for restore := range store.All[*velerov1.Restore](s.View) {
			if restore.Name != claim.Labels[velerov1.RestoreNameLabel] {
				continue
			}
			when := ""
			if b, there := store.Get[*velerov1.Backup](s.View, restore.Namespace, restore.Spec.BackupName); there && b.Status.StartTimestamp != nil && b.Status.CompletionTimestamp != nil {
				when = " between " + s.Instant(s.Since(b.Status.StartTimestamp.Time)) + " and " + s.Instant(s.Since(b.Status.CompletionTimestamp.Time))
			}
			return "the backup " + restore.Spec.BackupName + " copied the files of " + name + when + " while the database was writing to them. Such a copy mixes different points in time, " +
					"so the database cannot start from it: " + damaged.Detail,
				stuck.Manual("restore a consistent copy: a snapshot, a dump, or files that were copied while the database was stopped or its file system was frozen"), true
		}
	}
	return "", Cure{}, false
}

// RestoreGaps says why data is missing although Velero has restored it.
func RestoreGaps(s *Snapshot) (all []Reason) {
	for pod := range store.All[*corev1.Pod](s.View) {
		var f Finding
		if detail, _, is := TornCopy(s, pod); is {
			f.Details = []string{detail}
		} else if s.SetOf(pod) != nil {
			Unrestored(s, pod, &f)
		}
		all = append(all, AsReasons(f.Details)...)
	}
	restored, latest := map[string]bool{}, lastRestore(s)
	for claim := range store.All[*corev1.PersistentVolumeClaim](s.View) {
		var f Finding
		if latest != nil && len(s.Users(claim)) == 0 && leftEmpty(s, latest, &corev1.Pod{}, claim, &f) {
			all = append(all, AsReasons(f.Details)...)
		}
		restored[stuck.ObjectOf(claim)] = claim.Labels[velerov1.RestoreNameLabel] != ""
	}
	for _, f := range slices.Concat(RestoreAwaitsPod(s), storage.NoVolume(s, Earlier{})) {
		if restored[f.Object] || strings.HasPrefix(f.Object, "Restore ") {
			all = append(all, Reason{f.Object + " is " + f.State + ": ", f.Rule})
		}
	}
	return all
}
