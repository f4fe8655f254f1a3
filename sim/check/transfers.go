package check

import (
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/scenarios/software/profile"
	config "statefulsim/scenarios/software/settings"
	"statefulsim/sim/check/rules"
	"statefulsim/sim/trace"
)

// transfers are commands that copy files or buckets to another place.
var transfers = []string{"rclone", "restic", "kopia", "borg", "duplicity", "rsync", "azcopy", "s5cmd", "aws* s3 sync", "aws* s3 cp", "mc mirror", "mc cp",
	"gsutil", "gcloud storage", "s3cmd"}

// transferred names a Job that runs such a program and names the set, a Service of it or one of its claims, and the program; by is "" if there is none. What it copies is not known.
func (b *baseScenario) transferred(s *rules.Set) (by, with string) {
	for _, d := range b.jobs() {
		at := slices.IndexFunc(d.commands, func(c config.Command) bool { return profile.Is(&c, transfers...) })
		mounts := d.home == s.Namespace && slices.ContainsFunc(d.pod.Volumes, func(v corev1.Volume) bool {
			return v.PersistentVolumeClaim != nil && slices.Contains(volumesOf(s), v.PersistentVolumeClaim.ClaimName)
		})
		if at >= 0 && !d.stopped && d.lacks(b) == "" && (mounts || d.names(b.namesOf(s)...)) {
			return d.by, strings.TrimSuffix(d.commands[at].Program(), "-cli")
		}
	}
	return "", ""
}

// copiers are kinds by which an operator copies volumes: those of VolSync, K8up, Stash, KubeStash and SnapScheduler.
var copiers = []string{"ReplicationSource.volsync.backube", "Schedule.k8up.io", "Backup.k8up.io", "BackupConfiguration.stash.appscode.com", "BackupConfiguration.core.kubestash.com", "SnapshotSchedule.snapscheduler.backube"}

// operated names such an object that may be about the set's volumes; "" if there is none. That of VolSync names its claim.
func (b *baseScenario) operated(s *rules.Set) string {
	for _, m := range b.Others {
		kind := m.Object.GetObjectKind().GroupVersionKind()
		if m.Object.GetNamespace() != s.Namespace || !slices.Contains(copiers, kind.GroupKind().String()) {
			continue
		}
		text := rules.Flow(m.Object)
		if !strings.Contains(text, `"sourcePVC"`) || slices.ContainsFunc(volumesOf(s), func(claim string) bool { return strings.Contains(text, `"sourcePVC":"`+claim+`"`) }) {
			return kind.Kind + " " + trace.Name(s.Namespace, m.Object.GetName())
		}
	}
	return ""
}
