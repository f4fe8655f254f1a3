package rules

import (
	"cmp"
	"fmt"
	"maps"
	"path"
	"slices"
	"strings"

	"statefulsim/scenarios/software/profile"

	corev1 "k8s.io/api/core/v1"
)

// deletesData reports whether the pods delete the data on their disks whenever they end, and with which command.
func (m *Manifests) deletesData(s *Set) (path, command string) {
	sub := &subject{s, m}
	for i := range s.Spec.Template.Spec.Containers {
		c := &s.Spec.Template.Spec.Containers[i]
		command, sure := emptiedIn(sub.hooked(c, preStop), c, func(dir string) bool {
			return slices.ContainsFunc(c.VolumeMounts, func(mount corev1.VolumeMount) bool {
				return sub.onDisk(&mount) && isIn(dir, mount.MountPath) && wholesale(dir, mount.MountPath)
			})
		})
		if sure {
			return fmt.Sprintf("%s.containers[%d].%s", PodSpec, i, preStop), command
		}
	}
	return "", ""
}

// wholesale reports whether what is deleted is a directory of a disk rather than a single file: a lock, or the mark of a process.
func wholesale(deleted, mount string) bool {
	last := strings.ToLower(path.Base(deleted))
	return deleted == path.Clean(mount) || !strings.Contains(last, ".") && !strings.Contains(last, "lock") && !strings.Contains(last, "pid")
}

func stopDeletes(s *subject) []Spot {
	at, command := s.Manifests.deletesData(s.Set)
	if at == "" {
		return nil
	}
	found := one(at, fmt.Sprintf("a stopping pod deletes its data: %s", command), "preStop: null    # or without that command")
	return found
}

// stopLeaves finds hooks that take a member out of its cluster whenever its pod ends: for each restart, rollout and drain.
func stopLeaves(s *subject) []Spot {
	hook, in := s.leaves(s.Set)
	if hook == nil {
		return nil
	}
	container := fmt.Sprintf("%s.containers[%d]", PodSpec, in)
	found := Spot{Path: container + "." + preStop, YAML: "preStop: null    # or without that command", Why: hook.Fine,
		What: fmt.Sprintf("whenever a pod stops, it leaves the cluster (%s): %s", hook.Runs[0], hook.Leaves)}
	found.Slight = hook.Fine != "" && len(s.covering()) > 0
	for _, name := range slices.Sorted(maps.Keys(hook.Env)) {
		found.YAML = "preStop: null    # with " + name + "=" + hook.Env[name] + " in its environment"
		found.elsewhere = elsewhere{container, cmp.Or(found.elsewhere.fields, "env:") + fmt.Sprintf("\n  - {name: %s, value: %q}", name, hook.Env[name])}
	}
	return []Spot{found}
}

// leaves returns the hook by which a pod of the set may leave its cluster before it ends, and its container; nil if it stays a member.
func (m *Manifests) leaves(s *Set) (*profile.Hook, int) {
	own := (&subject{s, m}).profile()
	hooks := profile.Gather(m.Catalogue(), func(p *profile.Profile) []profile.Hook { // the name of a script tells only in its own image
		return slices.DeleteFunc(slices.Clone(p.Scripts.Hooks), func(h profile.Hook) bool { return p != own && scriptName.MatchString(h.Runs[0]) })
	})
	for in := range s.Spec.Template.Spec.Containers {
		commands := profile.Distinct((&subject{s, m}).hooked(&s.Spec.Template.Spec.Containers[in], preStop))
		if at := slices.IndexFunc(hooks, func(h profile.Hook) bool { return h.Leaves != "" && anyIs(commands, h.Runs...) }); at >= 0 && m.Outlives(s) {
			return &hooks[at], in
		}
	}
	return nil, 0
}
