package rules

import (
	"path"
	"slices"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/scenarios/software/profile/fact"
	"statefulsim/sim/check/software"
)

// What a server is told decides where it keeps its data, at which port it listens, and whom it answers. Where a part of that is not in the manifests, or is not understood, nobody may rely on
// the defaults: no volume, no command and no probe is offered that depends on it, and no card passes because of it.

// unseen says what the server is told that is not known, as a clause; "" if all is, or nothing hangs on it.
func (s *subject) unseen() string {
	program := s.Program(s.Set)
	if program == nil {
		return ""
	}
	server := s.Server(s.Set)
	dir := server.Fact(fact.DataDir)
	if dir.Contested {
		return dir.Why
	}
	if program.Data == "" {
		return ""
	}
	if why := server.Unread(); why != "" {
		return why
	}
	onDisk := slices.ContainsFunc(server.Container.VolumeMounts, func(m corev1.VolumeMount) bool {
		return s.onDisk(&m) && software.Around(m.MountPath, program.Data)
	})
	if path.IsAbs(dir.Value) || onDisk || !s.claims() {
		return ""
	}
	return "sim does not know where the image " + server.Container.Image + " keeps its data"
}

// Unseen says of a set with disks what its server is told that is not known, as a clause; "" if nothing hangs on that.
func (m *Manifests) Unseen(s *Set) string {
	sub := &subject{s, m}
	if MainContainer(s) == nil || s.Replicas == 0 || s.Said || !sub.keeps() || !sub.claims() || m.Caches(s) {
		return ""
	}
	return sub.unseen()
}
