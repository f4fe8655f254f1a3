package rules

import (
	"fmt"
	"path"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/lazy"
	"statefulsim/scenarios"
	"statefulsim/sim/check/software"
)

// What a server is told decides where it keeps its data, at which port it listens, and whom it answers. Where a part of that is not in the manifests, or is not understood, nobody may rely on
// the defaults: no volume, no command and no probe is offered that depends on it, and no card passes because of it.

// settled are programs whose files with settings say nothing of that: options alone do (prometheus/prometheus: docs/configuration/configuration.md).
var settled = []string{software.Prometheus, software.Alertmanager}

var (
	// ofSettings finds where files with settings are mounted, and ofOthers where scripts for new databases, passwords and the like are.
	ofSettings = lazy.Regexp(`conf|\.cnf|\.ini\b|\.ya?ml|\.json|\.hcl|\.toml|\.properties|settings|^/etc/`)
	ofOthers   = lazy.Regexp(`initdb|init\.d|secret|passw|token|key|plugin|dashboard|provision|\.sql|\.aof|backup`)
	// strange finds options that name a directory for data.
	strange = lazy.Regexp(`(?:^|\s)(--?[a-z][\w.-]*(?:data|storage|store|db)[\w.-]*?(?:dir|path|directory|home))(?:=|\s+)["']?(/[^\s"'$,]+)`)
)

// unseen says what the server is told that is not known, as a clause; "" if all is, or nothing hangs on it.
func (s *subject) unseen() string {
	c := MainContainer(s.Set)
	program := ProgramOf(c)
	if program == nil || program.Data == "" || slices.Contains(settled, program.Name) {
		return ""
	}
	for _, from := range c.EnvFrom {
		if ref := from.ConfigMapRef; ref != nil && (ref.Optional == nil || !*ref.Optional) && s.absent("ConfigMap", ref.Name) {
			return fmt.Sprintf("the ConfigMap %s, which holds variables for %s, is not in these files", ref.Name, c.Name)
		}
	}
	for i := range c.VolumeMounts {
		mount := &c.VolumeMounts[i]
		if kind, name := configuredBy(s.volume(mount)); name != "" && s.absent(kind, name) && s.configures(mount) {
			return fmt.Sprintf("the %s %s, mounted at %s, is not in these files", kind, name, mount.MountPath)
		}
	}
	if s.prepares() {
		return "an init container writes the settings of " + c.Name + ", but sim does not know its image"
	}
	return s.misplaced(program)
}

// misplaced says that it is not known where the server keeps its data, as such a clause.
func (s *subject) misplaced(program *software.Program) string {
	c := MainContainer(s.Set)
	told := s.serverTold()
	onDisk := func(dir string) bool {
		return slices.ContainsFunc(c.VolumeMounts, func(m corev1.VolumeMount) bool { return s.onDisk(&m) && software.Around(m.MountPath, dir) })
	}
	if program.Directory(told) != "" || !s.claims() {
		return ""
	}
	if found := strange.FindStringSubmatch(startedWith([]corev1.Container{*c})); found != nil && !onDisk(found[2]) {
		return fmt.Sprintf("sim does not know what %s %s does", found[1], found[2])
	}
	if program.Home(c.Image) != "" || program.Name == "MinIO" || onDisk(program.Data) || slices.ContainsFunc(c.VolumeMounts, func(m corev1.VolumeMount) bool {
		return s.onDisk(&m) && strings.Contains(s.Manifests.settings(s.Set), strings.ToLower(strings.TrimSuffix(m.MountPath, "/")))
	}) {
		return ""
	}
	return "sim does not know where the image " + c.Image + " keeps its data"
}

// configuredBy is the ConfigMap or the Secret of a volume; "" if it has none.
func configuredBy(v corev1.Volume) (kind, name string) {
	switch {
	case v.ConfigMap != nil && (v.ConfigMap.Optional == nil || !*v.ConfigMap.Optional):
		return "ConfigMap", v.ConfigMap.Name
	case v.Secret != nil && (v.Secret.Optional == nil || !*v.Secret.Optional):
		return "Secret", v.Secret.SecretName
	}
	return "", ""
}

// configures reports whether the server may read its settings from what is mounted: its command names that place, or this looks like one.
func (s *subject) configures(mount *corev1.VolumeMount) bool {
	c, at := MainContainer(s.Set), strings.ToLower(path.Join(mount.MountPath, path.Base(mount.SubPath)))
	if ofOthers.MatchString(at) || ofCertificates.MatchString(at) || software.Unread(c, mount) {
		return false
	}
	return ofSettings.MatchString(at) || strings.Contains(strings.Join(slices.Concat(c.Command, c.Args), " "), strings.TrimSuffix(mount.MountPath, "/")+"/")
}

// absent reports whether the manifests do not have a ConfigMap or a Secret, or only as one that is taken to be in the cluster. One of each kind may have the same name.
func (s *subject) absent(kind, name string) bool {
	return slices.Contains(s.Unread, kind+" "+s.Namespace+"/"+name) || !slices.ContainsFunc(s.Manifests.Objects, func(m scenarios.Manifest) bool {
		from, is := settingsOf(m.Object)
		return is && from.secret == (kind == "Secret") && !from.assumed() && m.Object.GetNamespace() == s.Namespace && from.name == name
	})
}

// Unseen says of a set with disks what its server is told that is not known, as a clause; "" if nothing hangs on that.
func (m *Manifests) Unseen(s *Set) string {
	sub := &subject{s, m}
	if MainContainer(s) == nil || s.Replicas == 0 || s.Said || !sub.keeps() || !sub.claims() || m.Caches(s) {
		return ""
	}
	return sub.unseen()
}

// resynced is when a member of MongoDB that began empty has all data (MongoDB manual, "Resync a Member of a Self-Managed Replica Set").
const resynced = "rs.status() shows the previous one as SECONDARY again: it resyncs all data from the others"

// saves fills in how the data that a piece of advice would empty are saved.
func (s *subject) saves(at *Spot) {
	program, kind := s.Recognised(s.Set)
	told := s.serverTold()
	mongo := program != nil && program.Name == software.MongoDB
	at.uploads, at.members = s.buffers(), kind
	at.refills, at.sharded = mongo && kind.Votes && s.Replicas > 2, mongo && software.Sharded(told)
	if port := s.clientPort(); s.unseen() == "" && !encrypted.MatchString(s.Manifests.said(s.Set)) && !socketTold.MatchString(startedWith([]corev1.Container{*MainContainer(s.Set)})) && s.listens(true) {
		at.asked = port
	}
}

// socketTold finds options with sockets for which clients do not look (MySQL manual, "Connecting to the Server"; PostgreSQL documentation, unix_socket_directories). What a file says they may read as well.
var socketTold = lazy.Regexp(`--socket[=\s]|unix_socket_director`)
