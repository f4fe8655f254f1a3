package limits

import (
	"path"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/scenarios/software/profile"
	"statefulsim/scenarios/software/profile/fact"
	"statefulsim/scenarios/software/settings"
)

// A model keeps all its files on one volume. This file finds those that the real server keeps elsewhere, and would have lost.

// strayFiles finds a member that finds its files again in the model, although some of them ended with its last container or pod.
func (d *database) strayFiles() *meeting {
	type start struct {
		set, revision     string
		inSandbox, backed bool
	}
	read := map[start]bool{}
	return d.first(func(l *life) string {
		if l.before == nil || l.Empty {
			return ""
		}
		key := start{l.Set, d.revisionOf(l), d.keepsPod(l), 2*(len(d.runningAt(l.From))-1) > d.sizeAt(l.From)}
		if read[key] {
			return ""
		}
		read[key] = true
		s := d.scriptOf(l)
		if s == nil || s.read == nil || isSketch(s.read.Container) {
			return ""
		}
		for _, file := range s.kept(key.backed) {
			if where := s.lostWith(file, key.inSandbox); where != "" {
				return " starts again without " + file + ", which is " + where
			}
		}
		return ""
	})
}

// isSketch reports whether the author of a container has left out the mounts, or all that could give their paths a meaning.
func isSketch(c *corev1.Container) bool {
	return len(c.VolumeMounts) == 0 || len(c.Command)+len(c.Args)+len(c.Env)+len(c.EnvFrom) == 0
}

// kept returns the paths that the server is known to need again. Its log does not count while a majority of the others has the same entries.
func (s *script) kept(backed bool) (all []string) {
	facts := []settings.Fact{s.read.Fact(fact.DataDir).Fact}
	if !backed {
		facts = append(facts, s.read.Fact(fact.LogDir).Fact)
	}
	for _, key := range s.Keeps {
		facts = append(facts, s.read.Config().Get(key))
	}
	for _, place := range facts {
		file, _, cut := strings.Cut(place.Value, settings.Hidden)
		if cut { // such as a directory for each pod
			file = path.Dir(file)
		}
		usual := s.known && s.read.Unread() == "" // nothing moves it, unless a Secret does
		if path.IsAbs(file) && file != "/" && (place.Ground == settings.Read || usual) {
			all = append(all, path.Clean(file))
		}
	}
	return all
}

// lostWith returns where a path is if that has not outlasted the restart, or "". A directory lasts if a part of it does.
func (s *script) lostWith(file string, samePod bool) string {
	c, where := s.read.Container, "in the container and not on a volume"
	around := profile.MountOf(c, file)
	for _, declared := range profile.Value(s.read, fact.ImageVolumes) {
		if around != nil && profile.Within(file, declared) && !profile.Within(around.MountPath, declared) {
			around = nil // the image's own volume hides one that is mounted further up
		}
	}
	for i := range c.VolumeMounts {
		m := &c.VolumeMounts[i]
		if m != around && !profile.Within(m.MountPath, file) {
			continue
		}
		at := slices.IndexFunc(s.pod.Spec.Volumes, func(v corev1.Volume) bool { return v.Name == m.Name })
		if at < 0 || slices.Contains(s.pod.Claims, m.Name) {
			return ""
		}
		switch v := s.pod.Spec.Volumes[at]; {
		case v.ConfigMap != nil, v.Secret != nil, v.Projected != nil, v.DownwardAPI != nil:
		case v.EmptyDir != nil && !samePod:
			where = "in the emptyDir " + v.Name
		default:
			return ""
		}
	}
	return where
}
