package rules

import (
	"cmp"
	"path"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/volumebinding/pv"
	"statefulsim/scenarios"
	"statefulsim/scenarios/software/profile"
	"statefulsim/scenarios/software/profile/fact"
	config "statefulsim/scenarios/software/settings"
	"statefulsim/sim/check/software"
)

// This file says where a server's data is: in which directory, by the setting dataDir of its profile, and on which volume.

// text returns a setting of the server; "" if its profile has none such.
func (s *subject) text(key fact.Key[string]) string { return settingOf(s.Manifests, s.Set, key) }

// likelyHome returns the directory with the server's data; "" if that is not known. unless says what may set another, as a clause.
func (s *subject) likelyHome() (dir, unless string) {
	program, kind := s.Recognised(s.Set)
	if program == nil || kind.Stateless || s.Operated() != nil { // whose operator sees to that
		return "", ""
	}
	server := s.Server(s.Set)
	dataDir := server.Fact(fact.DataDir)
	dir, _, cut := strings.Cut(dataDir.Value, config.Hidden)
	switch {
	case dir == "":
		return "", ""
	case cut: // such as a directory for each pod
		dir = path.Dir(dir)
	case dataDir.Ground == config.Default && server.Unread() != "":
		return "", ""
	case dataDir.Ground != config.Unknown:
	case server.Image == "" || server.Unread() != "" || server.Config().Env.Missing == nil || server.Profile.Setting(fact.DataDir).Unknown != "":
		return "", ""
	default:
		unless = dataDir.Why
	}
	if dir = path.Clean(dir); !path.IsAbs(dir) || dir == "/" {
		return "", ""
	}
	return dir, unless
}

// home is that directory if nothing may set another; else "".
func (m *Manifests) home(s *Set) string {
	if dir, unless := (&subject{s, m}).likelyHome(); unless == "" {
		return dir
	}
	return ""
}

// volume is the one that is mounted; it has no source if it is that of a claim template.
func (s *subject) volume(mount *corev1.VolumeMount) corev1.Volume {
	for _, v := range s.Spec.Template.Spec.Volumes {
		if v.Name == mount.Name {
			return v
		}
	}
	return corev1.Volume{}
}

// onDisk reports whether a volume is that of a claim.
func (s *subject) onDisk(mount *corev1.VolumeMount) bool {
	v := s.volume(mount)
	return v.VolumeSource == (corev1.VolumeSource{}) || v.PersistentVolumeClaim != nil
}

// holds reports whether a directory is on a volume that is mounted there, or above.
func holds(mount *corev1.VolumeMount, dir string) bool { return profile.Within(dir, mount.MountPath) }

// mountAround returns the server's writable mount that has a directory, or a part of it: a disk before any other. It is nil if there is none.
func (s *subject) mountAround(dir string) (found *corev1.VolumeMount) {
	c := MainContainer(s.Set)
	all := []*corev1.VolumeMount{profile.MountOf(c, dir)}
	for i := range c.VolumeMounts {
		if profile.Within(c.VolumeMounts[i].MountPath, dir) {
			all = append(all, &c.VolumeMounts[i])
		}
	}
	for _, m := range all {
		if m == nil {
			continue
		}
		if v := s.volume(m); s.onDisk(m) {
			return m
		} else if v.ConfigMap == nil && v.Secret == nil && v.Projected == nil && v.DownwardAPI == nil {
			found = cmp.Or(found, m)
		}
	}
	return found
}

// dataMount is where the data of a recognised server is; nil if it is on no volume. An unknown image is taken to keep it where the usual one does.
func (s *subject) dataMount() *corev1.VolumeMount {
	program := s.Program(s.Set)
	if program == nil {
		return nil
	}
	dir, _, _ := strings.Cut(s.text(fact.DataDir), config.Hidden)
	if !path.IsAbs(dir) {
		dir = program.Data
	}
	if !path.IsAbs(dir) {
		return nil
	}
	return s.mountAround(dir)
}

// diskBeside returns the number of a disk's mount if the server has one, but a directory is on no volume; else -1.
func (s *subject) diskBeside(dir string) int {
	if dir == "" || s.mountAround(dir) != nil {
		return -1
	}
	return slices.IndexFunc(MainContainer(s.Set).VolumeMounts, func(m corev1.VolumeMount) bool { return s.onDisk(&m) })
}

// beside finds a disk that is mounted where the server keeps nothing, while its data is in the container. disk is its number, or -1.
func (m *Manifests) beside(s *Set) (disk int, home string) {
	sub := &subject{s, m}
	if home = m.home(s); home == "" || sub.mountAround(home) != nil {
		return -1, ""
	}
	return sub.diskBeside(home), home
}

// imageVolume returns the directory that the image declares as a volume and that has another; "" if there is none. For each container,
// containerd mounts a new empty directory there, unless the pod mounts something at exactly that path (containerd:
// internal/cri/server/container_create.go:volumeMounts).
func (s *subject) imageVolume(dir string) string {
	for _, declared := range settingOf(s.Manifests, s.Set, fact.ImageVolumes) {
		if dir != "" && profile.Within(dir, declared) {
			return declared
		}
	}
	return ""
}

// hiding returns that volume of the image if it hides the disk that is mounted above it; else "".
func (s *subject) hiding(dir string) string {
	declared := s.imageVolume(dir)
	if mount := s.mountAround(dir); declared == "" || mount == nil || profile.Within(mount.MountPath, declared) || !s.claims() {
		return ""
	}
	return declared
}

// onItsDisk reports whether the data of the set is on its disk.
func (s *subject) onItsDisk() bool {
	disk, _ := s.Manifests.beside(s.Set)
	return s.claims() && disk < 0 && s.hiding(s.home(s.Set)) == ""
}

// uses reports whether a container of the pods mounts a volume.
func (s *subject) uses(volume string) bool { return pv.Used(&s.Spec.Template.Spec, volume) }

// claims reports whether the pods have volumes that go with them wherever they go, and the server's data is not in an emptyDir beside them.
// What no container mounts holds nothing.
func (s *subject) claims() bool {
	lasts := func(v corev1.Volume) bool {
		return (v.PersistentVolumeClaim != nil || v.CSI != nil || scenarios.Remote(&v)) && s.uses(v.Name)
	}
	used := func(t corev1.PersistentVolumeClaim) bool { return s.uses(t.Name) }
	return (slices.ContainsFunc(s.Spec.VolumeClaimTemplates, used) || slices.ContainsFunc(s.Spec.Template.Spec.Volumes, lasts)) && !s.inScratch()
}

func (s *subject) inScratch() bool {
	c := MainContainer(s.Set)
	if c == nil || !slices.ContainsFunc(c.VolumeMounts, func(m corev1.VolumeMount) bool { return s.volume(&m).EmptyDir != nil }) {
		return false
	}
	home := s.home(s.Set)
	if home == "" {
		return false
	}
	mount := s.mountAround(home)
	return mount != nil && holds(mount, home) && s.volume(mount).EmptyDir != nil
}

// disks are the volumes of claims that the server mounts.
func (s *subject) disks() (names []string) {
	for _, mount := range MainContainer(s.Set).VolumeMounts {
		if s.onDisk(&mount) && !slices.Contains(names, mount.Name) {
			names = append(names, mount.Name)
		}
	}
	return names
}

// movedInto returns the fields of the container with which the server makes a directory of its own below a mount, by the setting
// dataVariable; "" if it has none. That works for any user, and others who mount the volume find it as it was.
func (s *subject) movedInto(mount string) string {
	name, dir, is := strings.Cut(s.text(fact.DataVariable), "=")
	if !is {
		return ""
	}
	return "env:\n  - {name: " + name + ", value: " + path.Join(mount, dir) + "}"
}

// mountOf is an entry of volumeMounts, on a new line.
func mountOf(volume, at, part string) string {
	if part != "" {
		part = ", subPath: " + quotedIfNeeded(part)
	}
	return "\n  - {name: " + quotedIfNeeded(volume) + ", mountPath: " + at + part + "}"
}

// laid are the fields of the server's container with which new volumes hold its data; "" if it is not known where that is. The last volume
// takes what is left.
func (s *subject) laid(volumes ...string) string {
	home, _ := s.likelyHome()
	if home == "" || s.unseen() != "" || strings.ContainsAny(home, `"'`) || strings.Contains(home, s.Pod(0)) {
		return ""
	}
	if log := s.text(fact.LogDir); log != "" && !software.Around(home, log) {
		return "volumeMounts:" + mountOf(volumes[0], home, "data") + mountOf(volumes[min(1, len(volumes)-1)], log, "log")
	}
	switch env := s.movedInto(home); {
	case s.text(fact.WantsEmpty) == "":
		return "volumeMounts:" + mountOf(volumes[0], home, "")
	case env != "":
		return env + "\nvolumeMounts:" + mountOf(volumes[0], home, "")
	}
	return "volumeMounts:" + mountOf(volumes[0], home, "data") // a new disk with ext4 is not empty
}
