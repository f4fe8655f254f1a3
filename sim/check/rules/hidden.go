package rules

import (
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/sim/check/software"
)

// dataHidden finds disks that do not hold the data.
func dataHidden(s *subject) []Spot {
	found := slices.Concat(s.unmounted(), dataBeside(s), dataBelow(s), logBeside(s))
	if len(found) > 0 && found[0].Empties && found[0].heed == "" {
		found[0].heed = s.inOrder()
	}
	return found
}

// onItsDisk reports whether the data of the set are on its disk.
func (s *subject) onItsDisk() bool {
	disk, _ := s.Manifests.beside(s.Set)
	return s.claims() && disk < 0 && dataBelow(s) == nil
}

// dataBelow finds disks that are mounted above the directory that the image mounts itself.
func dataBelow(s *subject) []Spot {
	c := MainContainer(s.Set)
	own := software.DeclaredBy(c)
	if own == nil || own.Moved(c) || !s.claims() || !software.Official(c.Image) && s.Manifests.home(s.Set) == "" {
		return nil
	}
	if program := ProgramOf(c); program != nil {
		if dir := program.Directory(s.serverTold()); dir != "" && !strings.HasPrefix(dir+"/", own.Path+"/") {
			return nil // a file says that they are elsewhere
		}
	}
	exact := slices.ContainsFunc(c.VolumeMounts, func(m corev1.VolumeMount) bool { return strings.TrimSuffix(m.MountPath, "/") == own.Path })
	at := slices.IndexFunc(c.VolumeMounts, func(m corev1.VolumeMount) bool {
		return strings.HasPrefix(own.Path, strings.TrimSuffix(m.MountPath, "/")+"/")
	})
	if exact || at < 0 {
		return nil
	}
	mount := c.VolumeMounts[at]
	found := Spot{Path: fmt.Sprintf("%s.volumeMounts[%d]", s.container(), at), Into: s.container(),
		What:    fmt.Sprintf("%s is mounted at %s, but the data is in %s, where the image mounts an empty directory of its own", mount.Name, mount.MountPath, own.Path),
		Empties: true, YAML: "volumeMounts:\n  - {name: " + quotedIfNeeded(mount.Name) + ", mountPath: " + own.Path + ", subPath: data}"}
	if env := madeByInitdb(c, mount.MountPath); env != "" { // who else has the volume finds it as it was
		found.YAML = env
		return []Spot{found}
	}
	if all := s.laid(mount.Name); !software.Official(c.Image) && all != "" {
		found.YAML = all
	}
	return s.moving(mount.Name, found)
}

// MapsMuch reports whether the set's servers start only on nodes that let them map many files, and no container sees to that. Those that are configured to be alone do not ask
// (https://www.elastic.co/docs/deploy-manage/deploy/self-managed/bootstrap-checks; OpenSearch has the same checks).
func (m *Manifests) MapsMuch(s *Set) bool {
	program, _ := m.Recognised(s)
	return s.Replicas > 0 && program != nil && (program.Name == "Elasticsearch" || program.Name == "OpenSearch") &&
		!software.Mentions(m.said(s), []string{"max_map_count", "single-node", "allow_mmap"})
}
