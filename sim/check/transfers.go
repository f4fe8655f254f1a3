package check

import (
	"path"
	"regexp"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/lazy"
	"statefulsim/sim/check/rules"
	"statefulsim/sim/trace"
)

// transfer finds programs that copy files or buckets to another place.
var transfer = lazy.Regexp(`\b(rclone|restic|kopia|borg|duplicity|rsync|azcopy|s5cmd|aws(?:-cli)? s3 (?:sync|cp)|mc (?:mirror|cp)|gsutil|gcloud storage|s3cmd)\b`)

// transferred names a Job that runs such a program and names the set, a Service of it or one of its claims, and the program; by is "" if there is none. What it copies is not known.
func (b *baseScenario) transferred(s *rules.Set) (by, with string) {
	names := append(volumesOf(s), s.Name)
	for _, m := range b.Objects {
		if service, is := m.Object.(*corev1.Service); is && s.Serves(service) {
			names = append(names, service.Name)
		}
	}
	for _, d := range b.jobs() {
		text := d.script
		for _, c := range d.pod.Containers {
			if len(c.Command) == 0 { // the image starts its program with the arguments
				image, _, _ := strings.Cut(path.Base(c.Image), ":")
				text += image + " " + strings.Join(c.Args, " ") + "\n"
			}
		}
		for _, v := range d.pod.Volumes {
			if v.PersistentVolumeClaim != nil && d.home == s.Namespace {
				text += v.PersistentVolumeClaim.ClaimName + "\n"
			}
		}
		found := transfer.FindStringSubmatch(text)
		if found != nil && !d.stopped && d.lacks(b) == "" && slices.ContainsFunc(names, func(name string) bool {
			return regexp.MustCompile(`(?:^|[^\w-])` + regexp.QuoteMeta(name) + `(?:[^\w-]|$)`).MatchString(text)
		}) {
			return d.by, strings.Fields(found[1])[0]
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
