package check

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	snapshotv1 "github.com/kubernetes-csi/external-snapshotter/client/v8/apis/volumesnapshot/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"

	velerov1 "statefulsim/controller/addon/velero/v1"
	"statefulsim/scenarios"
	"statefulsim/scenarios/lang"
	"statefulsim/sim"
	"statefulsim/sim/check/rules"
	"statefulsim/sim/check/software"
)

// restoring is the drill that loses volumes. copying is its step that makes the copy: what is written later cannot come back.
const (
	restoring    = "volumes-lost"
	copying      = "make-copy"
	restoreLimit = 25 * time.Minute
	beforeBackup = 90 * time.Second
)

// lostVolumes is the drill that shows what the newest copy of a set brings back.
var lostVolumes = Drill{ID: restoring, does: software.Restored, What: "a set's volumes are lost right after a backup or snapshot, which is then restored",
	Why:  "Replicas copy every mistake, so only a backup brings lost data back. Only a restore proves that the backup works.",
	hits: eachCopied, lacks: "no set has a Velero Schedule or a VolumeSnapshot for its volumes", length: restoreLimit,
	files: func(b *Suite, t target) files {
		applied, _ := b.base.restore(t.set)
		return applied
	},
	steps: func(b *Suite, t target) []step {
		_, commands := b.base.restore(t.set)
		return []step{b.sequence(commands)}
	}}

// eachCopied hits the sets that Velero or a snapshot copies.
func eachCopied(b *Suite) []target {
	return slices.DeleteFunc(eachSet(b), func(t target) bool {
		return len(t.set.Spec.VolumeClaimTemplates) == 0 || t.set.Operated() != nil || b.base.scheduleOf(t.set) == nil && len(b.base.snapshotsOf(t.set)) == 0
	})
}

// restore returns the files and the commands that copy a set, lose its volumes and restore them: with Velero if it backs up the set.
func (b *baseScenario) restore(s *rules.Set) (applied files, commands []lang.Step) {
	if schedule := b.scheduleOf(s); schedule != nil {
		return b.restoreByVelero(s, schedule)
	}
	return b.restoreSnapshots(s)
}

// restoreByVelero backs up what the Schedule backs up, and restores that. Velero overwrites nothing, so the set and its claims go first.
func (b *baseScenario) restoreByVelero(s *rules.Set, schedule *velerov1.Schedule) (applied files, commands []lang.Step) {
	home, applied := schedule.Namespace, files{}
	if !slices.ContainsFunc(b.Objects, func(m scenarios.Manifest) bool { _, is := m.Object.(*velerov1.BackupStorageLocation); return is }) {
		location := &velerov1.BackupStorageLocation{Spec: velerov1.BackupStorageLocationSpec{Provider: "aws", Default: true}}
		location.Spec.ObjectStorage = &velerov1.ObjectStorageLocation{Bucket: "backups"}
		applied.add("location.yaml", location, home, cmp.Or(schedule.Spec.Template.StorageLocation, "default"))
		if !b.hasSnapshotClass() {
			class := &snapshotv1.VolumeSnapshotClass{Driver: "disk.csi.statefulsim", DeletionPolicy: snapshotv1.VolumeSnapshotContentDelete}
			class.Labels = map[string]string{"velero.io/csi-volumesnapshot-class": "true"}
			applied.add("location.yaml", class, "", "sim-check")
		}
		commands = append(commands, command("create -f location.yaml"))
	}
	applied.add("copy.yaml", &velerov1.Backup{Spec: *schedule.Spec.Template.DeepCopy()}, home, "sim-check")
	applied.add("restored.yaml", &velerov1.Restore{Spec: velerov1.RestoreSpec{BackupName: "sim-check"}}, home, "sim-check")
	commands = append(commands,
		lang.Step{Name: copying, After: beforeBackup, Do: kubectl("create -f copy.yaml")},
		command("wait backup/sim-check -n %s --for=jsonpath={.status.phase}=Completed --timeout=10m", home),
		command("delete statefulset %s -n %s", s.Name, s.Namespace), command("delete pvc %s -n %s", strings.Join(claimsOf(s), " "), s.Namespace),
		command("create -f restored.yaml"),
		command("wait restore/sim-check -n %s --for=jsonpath={.status.phase}=Completed --timeout=10m", home),
		command("%s -n %s --timeout=10m", awaitReady(s), s.Namespace))
	return applied, commands
}

func (b *baseScenario) hasSnapshotClass() bool {
	return slices.ContainsFunc(b.Objects, func(m scenarios.Manifest) bool { _, is := m.Object.(*snapshotv1.VolumeSnapshotClass); return is })
}

// restoreSnapshots takes the snapshots of the manifests once more, and makes the claims from them. Claims without a snapshot come back empty.
func (b *baseScenario) restoreSnapshots(s *rules.Set) (applied files, commands []lang.Step) {
	applied, commands = files{}, []lang.Step{{Name: copying, Do: kubectl("create -f copy.yaml")}}
	for i, snapshot := range b.snapshotsOf(s) {
		name, claim := fmt.Sprintf("sim-check-%d", i), *snapshot.Spec.Source.PersistentVolumeClaimName
		applied.add("copy.yaml", &snapshotv1.VolumeSnapshot{Spec: *snapshot.Spec.DeepCopy()}, s.Namespace, name)
		applied.add("restored.yaml", &corev1.PersistentVolumeClaim{Spec: claimFrom(s, claim, name)}, s.Namespace, claim)
		commands = append(commands, command("wait volumesnapshot/%s -n %s --for=jsonpath={.status.readyToUse}=true --timeout=10m", name, s.Namespace))
	}
	commands = append(commands, command("scale statefulset/%s -n %s --replicas=0", s.Name, s.Namespace))
	for m := range s.Replicas {
		commands = append(commands, command("wait pod/%s -n %s --for=delete --timeout=5m", s.Pod(m), s.Namespace))
	}
	commands = append(commands, command("delete pvc %s -n %s --ignore-not-found", strings.Join(claimsOf(s), " "), s.Namespace), command("create -f restored.yaml"),
		command("scale statefulset/%s -n %s --replicas=%d", s.Name, s.Namespace, s.Replicas), command("rollout status statefulset/%s -n %s --timeout=10m", s.Name, s.Namespace))
	return applied, commands
}

// claimFrom returns what a claim of the set requests, filled from a snapshot. Storage rounds volumes up to whole GiB, and a copy must not be
// smaller.
func claimFrom(s *rules.Set, claim, snapshot string) corev1.PersistentVolumeClaimSpec {
	var spec corev1.PersistentVolumeClaimSpec
	for i := range s.Spec.VolumeClaimTemplates {
		if t := &s.Spec.VolumeClaimTemplates[i]; strings.HasPrefix(claim, t.Name+"-"+s.Name+"-") {
			spec = *t.Spec.DeepCopy()
		}
	}
	size := spec.Resources.Requests[corev1.ResourceStorage]
	const gib = 1 << 30
	spec.Resources.Requests[corev1.ResourceStorage] = *resource.NewQuantity((size.Value()+gib-1)/gib*gib, resource.BinarySI)
	group := snapshotv1.GroupName
	spec.DataSource = &corev1.TypedLocalObjectReference{APIGroup: &group, Kind: "VolumeSnapshot", Name: snapshot}
	return spec
}

// lostDespite counts the writes that were acknowledged before the copy was made, and are missing at the end.
func lostDespite(rec *sim.Recording) (n int) {
	at := rec.Virtual
	for i := range rec.Scenario.Steps {
		if rec.Scenario.Steps[i].Name == copying && rec.Steps[i].Began {
			at = rec.Steps[i].From
		}
	}
	for i := range rec.Lost {
		if rec.Lost[i].At < at {
			n++
		}
	}
	return n
}
