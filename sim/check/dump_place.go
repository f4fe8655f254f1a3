package check

import (
	"fmt"
	"path"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/lazy"
	"statefulsim/scenarios/software/profile"
	config "statefulsim/scenarios/software/settings"
	"statefulsim/sim/check/rules"
)

// hostName matches a name in DNS, without variables.
var hostName = lazy.Regexp(`^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$`)

// uploads are the commands that put files into an object store.
var uploads = []string{"aws* s3", "aws* s3api put-object", "mc cp", "mc mirror", "mc pipe", "gsutil", "gcloud storage", "rclone", "s3cmd", "az storage", "azcopy"}

// remote matches the place of a repository in an object store (restic.readthedocs.io: "Preparing a new repository"; pgbackrest.org: repo-type;
// wal-g/wal-g: docs/STORAGES.md).
var remote = lazy.Regexp(`(?:^|=)(?:s3|gs|b2|azure|swift|rclone):|repo[0-9]*-type=(?:s3|gcs|azure)$`)

// sends are programs that may bring a file elsewhere.
var sends = strings.Fields("curl wget scp sftp ssh rsync ftp lftp nc kubectl git python* node cp mv *.sh")

func runsAny(commands []config.Command, lines ...string) bool {
	return slices.ContainsFunc(commands, func(c config.Command) bool { return profile.Is(&c, lines...) })
}

// says describes the copy: what it holds, how old it gets, where it lies, and what takes it along. lasts reports whether it outlives the volumes
// of the set. tied is the claim that its pod shares with those of the set; "" if there is none.
func (d *dump) says(s *rules.Set, tied string) (text string, lasts bool) {
	where, lasts := d.place(s)
	if d.stopped {
		return "The CronJob is suspended, so it makes no backup.", false
	}
	text = "It is meant to copy " + d.holds() + " with " + d.tool
	if tied != "" {
		where = fmt.Sprintf("It works only while its pod runs on the same node as %s: both mount the claim %s, which only one node can use at a time (ReadWriteOnce). ", s.Pod(0), tied) + where
	}
	if d.schedule == "" {
		text += " once, when it is applied"
	} else if tied != "" {
		text += " (" + d.schedule + ")"
	} else {
		text += age(d.schedule)
	}
	text += ". " + where
	if lasts {
		text += " These drills do not restore dumps: test that with sim rehearse."
	}
	return text, lasts
}

// holds says what is in the copy.
func (d *dump) holds() string {
	if d.backup.Partial(&d.run) {
		return d.backup.Part
	}
	return "all data"
}

// storing returns those of some commands that put a copy into a repository, which may be anywhere.
func (d *dump) storing(commands []config.Command) []config.Command {
	return slices.DeleteFunc(slices.Clone(commands), func(c config.Command) bool {
		return !profile.Is(&c, anyFiles.Runs...) && !(d.backup.Stores && profile.Is(&c, d.backup.Runs...))
	})
}

// uploads reports whether one of some commands puts the copy into an object store.
func (d *dump) uploads(commands []config.Command) bool {
	return runsAny(commands, uploads...) || slices.ContainsFunc(d.storing(commands), func(c config.Command) bool {
		return slices.ContainsFunc(c.Words, remote.MatchString) ||
			slices.ContainsFunc(c.Env.Names(), func(name string) bool { return remote.MatchString(c.Env.Value(name)) })
	})
}

// place says where the copy lies.
func (d *dump) place(s *rules.Set) (text string, lasts bool) {
	if d.uploads(d.sure) {
		return "The backup goes to an object store, which outlives the cluster.", true
	}
	if d.uploads(d.commands) {
		defer func() { text += " The script may also upload it to an object store." }()
	}
	if len(d.storing(d.commands)) > 0 { // what is mounted may be what it copies
		return "sim cannot tell where the backup is stored.", true
	}
	var mounts []corev1.VolumeMount
	for _, c := range slices.Concat(d.pod.InitContainers, d.pod.Containers) {
		mounts = append(mounts, c.VolumeMounts...)
	}
	for _, mount := range mounts {
		if !slices.ContainsFunc(d.files, func(file string) bool { return strings.HasPrefix(file+"/", path.Clean(mount.MountPath)+"/") }) {
			continue
		}
		for i := range d.pod.Volumes {
			v := &d.pod.Volumes[i]
			switch {
			case v.Name != mount.Name:
			case v.EmptyDir != nil:
				text = "The backup is in an emptyDir, which is deleted with the Job's pod."
			case v.HostPath != nil:
				return "The backup is on disk of the node that ran the Job and is lost with that node.", true
			case v.NFS != nil:
				return "The backup is on the NFS server " + v.NFS.Server + ".", true
			case v.PersistentVolumeClaim != nil && d.home == s.Namespace && slices.Contains(volumesOf(s), v.PersistentVolumeClaim.ClaimName):
				text = "The backup is on " + v.PersistentVolumeClaim.ClaimName + ", one of the database's own volumes, and is lost with it."
			case v.PersistentVolumeClaim != nil:
				return "The backup is on the claim " + v.PersistentVolumeClaim.ClaimName + " and is lost if the claim or its namespace is deleted.", true
			}
		}
	}
	switch {
	case text != "":
		return text, false
	case slices.ContainsFunc(d.files, inDirectory) && !runsAny(d.commands, sends...):
		return "The backup is in the container's filesystem, which is deleted with the container.", false
	}
	return "sim cannot tell where the backup is stored.", true
}

// inDirectory reports whether a file's directory is known. One in the root may be in that of a variable which only the image has.
func inDirectory(file string) bool {
	return path.IsAbs(file) && config.Known(path.Dir(file)) && path.Dir(file) != "/"
}
