package rules

import (
	"cmp"
	"path"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/scenarios/waits"
	"statefulsim/sim/check/software"
)

// initdb changes the permissions of the directory for the data, which only its owner may do, and the server starts in no other one (postgres/postgres: src/bin/initdb/initdb.c,
// create_data_directory; src/backend/utils/init/miscinit.c, checkDataDir). What the kubelet makes for a subPath belongs to root, and so does a new volume: an fsGroup changes the group alone
// (pkg/volume/util/subpath/subpath_linux.go:SafeMakeDir; pkg/volume/volume_linux.go:changeFilePermission).

// madeByInitdb lets PostgreSQL make that directory itself, below a mount that is there, as fields of its container; "" is for other programs, and for images that have it elsewhere. It works
// for any user (docker-library/docs: postgres/content.md, PGDATA).
func madeByInitdb(c *corev1.Container, mount string) string {
	program := ProgramOf(c)
	if program == nil || program.Name != "PostgreSQL" || program.Home(c.Image) != program.Data {
		return ""
	}
	return "env:\n  - {name: PGDATA, value: " + path.Join(mount, "pgdata") + "}"
}

// usualData is where images of PostgreSQL before version 18 keep the data, and where people mount a volume for them.
const usualData = "/var/lib/postgresql/data"

// filled is what keeps a new PostgreSQL from its directory because an init container has put something there before: initdb takes only an empty one (postgres/postgres: src/bin/initdb/initdb.c,
// create_data_directory).
func (m *Manifests) filled(s *Set) *software.Fault {
	c, sub := MainContainer(s), &subject{s, m}
	if program := ProgramOf(c); program == nil || program.Name != "PostgreSQL" || refills.MatchString(m.said(s)) || strings.Contains(m.said(s), "initdb ") {
		return nil
	}
	dir := cmp.Or(strings.TrimSuffix(valueOf(c, "PGDATA"), "/"), ownVolume(c), usualData)
	at := slices.IndexFunc(c.VolumeMounts, func(mount corev1.VolumeMount) bool {
		return path.Clean(mount.MountPath) == dir || dir != usualData && strings.HasPrefix(dir, path.Clean(mount.MountPath)+"/")
	})
	if at < 0 {
		return nil
	}
	data := partOf(&c.VolumeMounts[at], dir)
	for i := range s.Spec.Template.Spec.InitContainers {
		first := &s.Spec.Template.Spec.InitContainers[i]
		around := waits.Surroundings{Namespace: s.Namespace, ConfigMap: m.ConfigMap(s.Namespace)}
		for _, name := range software.Filled(m.script(s, first, slices.Concat(first.Command, first.Args)), around.Variables(first)) {
			for _, mount := range first.VolumeMounts {
				if mount.Name == c.VolumeMounts[at].Name && strings.HasPrefix(name, path.Clean(mount.MountPath)+"/") && strings.HasPrefix(partOf(&mount, name), strings.TrimSuffix(data, "/")+"/") && sub.volume(&mount).ConfigMap == nil {
					return &software.Fault{Effect: software.Exits, Mild: true, Says: "the init container " + first.Name + " puts " + name + " into the data directory, but initdb refuses a directory that is not empty",
						Why: "A new database never starts. One that already has data does.", Write: "pass the settings as server arguments, such as -c shared_preload_libraries=…"}
				}
			}
		}
	}
	return nil
}

// unowned is what keeps a new PostgreSQL from a volume that is mounted exactly where its data is to be, if it does not begin as root and nothing gives it the directory.
func (m *Manifests) unowned(s *Set) *software.Fault {
	c, sub := MainContainer(s), &subject{s, m}
	if madeByInitdb(c, "") == "" || sub.user() == 0 || sub.preparesSilently() || handedOver.MatchString(m.said(s)) {
		return nil
	}
	dir := ""
	if own := software.DeclaredBy(c); own != nil && !own.Moved(c) {
		dir = own.Path
	}
	if at := slices.IndexFunc(c.Env, func(v corev1.EnvVar) bool { return v.Name == "PGDATA" }); at >= 0 {
		dir = strings.TrimSuffix(c.Env[at].Value, "/")
	}
	for _, mount := range c.VolumeMounts {
		claim := sub.claimOf(&mount)
		if dir == "" || path.Clean(mount.MountPath) != dir || sub.volume(&mount).EmptyDir == nil && (claim == nil || sub.anybody(claim) || sub.onNode(claim)) {
			continue
		}
		return &software.Fault{Effect: software.Exits, Mild: true, Env: "PGDATA=" + path.Join(dir, "pgdata"), Says: "initdb has to change the permissions of " + dir + ", but runs as a non-root user and root owns the volume mounted there",
			Why: "A new database never starts. (Do not change a database that already has data: it would no longer find its files.)"}
	}
	return nil
}
