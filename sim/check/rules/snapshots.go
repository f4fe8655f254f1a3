package rules

import (
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/lazy"
	"statefulsim/sim/check/software"
)

// SnapshotsOnly reports whether the set runs Redis that writes snapshots and no log: what was written since the last one is lost with the process
// (redis/redis: redis.conf; bitnami/containers turns the log on: redis-env.sh), be it on a disk or in an emptyDir, which a container finds again when it restarts.
func (m *Manifests) SnapshotsOnly(s *Set) bool {
	program, _ := m.Recognised(s)
	if program == nil || program.Name != software.Redis || m.Caches(s) || !(&subject{s, m}).claims() && (&subject{s, m}).dataMount() == nil || (&subject{s, m}).toldElsewhere() {
		return false
	}
	return !m.logs(s)
}

// logs reports whether the set's Redis writes a log. Bitnami's image turns it on unless a variable says no, and writes that over the defaults that its
// cluster chart mounts (bitnami/containers: libredis.sh, redis_configure_default).
func (m *Manifests) logs(s *Set) bool {
	c, said := MainContainer(s), m.said(s)
	if on := appendOnly.MatchString(said); on || !strings.Contains(c.Image, "bitnami") {
		return on
	}
	defaults := slices.ContainsFunc(c.VolumeMounts, func(m corev1.VolumeMount) bool { return strings.HasSuffix(m.MountPath, "-default.conf") })
	return !bitnamiNoLog.MatchString(said) && !strings.Contains(said, "--appendonly no") && (defaults || !strings.Contains(said, "appendonly no"))
}

var bitnamiNoLog = lazy.Regexp(`(?:redis|valkey)_aof_enabled\s+"?no`)

// snapshotsTold finds how often Redis is configured to write snapshots.
var snapshotsTold = lazy.Regexp(`(?:^|[\s"'-])save +["']?[0-9]+ +[0-9]`)

func noLog(s *subject) []Spot {
	if mount := s.dataMount(); !s.Manifests.SnapshotsOnly(s.Set) || !s.claims() && (mount == nil || s.volume(mount).HostPath == nil) {
		return nil
	}
	c, often := MainContainer(s.Set), "after an hour with one change, 5 minutes with 100, or a minute with 10,000"
	if snapshotsTold.MatchString(s.Manifests.said(s.Set)) {
		often = "only as often as the save setting says"
	}
	found := within(s.container(), "without appendonly, "+c.Name+" writes its data to disk "+often,
		"args: "+withAppendOnly(c))
	switch {
	case strings.Contains(c.Image, "redis-stack"): // redis-stack/redis-stack: etc/scripts/entrypoint.sh passes no arguments on
		found[0].YAML = "env:\n  - {name: REDIS_ARGS, value: " + quotedIfNeeded(strings.TrimSpace(valueOf(c, "REDIS_ARGS")+" --appendonly yes")) + "}"
	case !ownWords(c) || slices.Contains(c.Command, "--appendonly"):
		found[0].YAML = ""
		found[0].What += ": turn the log on with appendonly yes in its settings or as an argument of redis-server"
	case !startsServer(c):
		found[0].Unknown = "where its settings are"
	}
	if rootsVolume(s) != nil && found[0].YAML != "" { // with a log it does not start where it may not write
		found[0].group = s.group()
	}
	return found
}

// startsServer reports whether the first word of a container's command is an option of its server, or the server itself, so more options may stand behind it.
func startsServer(c *corev1.Container) bool {
	words := slices.Concat(c.Command, c.Args)
	return len(words) == 0 || strings.HasPrefix(words[0], "-") && c.Command == nil || strings.HasSuffix(words[0], "-server")
}

// valueOf is that of a variable that the container sets itself; "" if it does not.
func valueOf(c *corev1.Container, name string) string {
	at := slices.IndexFunc(c.Env, func(v corev1.EnvVar) bool { return v.Name == name })
	if at < 0 {
		return ""
	}
	return c.Env[at].Value
}

// withAppendOnly are the arguments of a container with those that turn the log on, as YAML. The images start the server with them.
func withAppendOnly(c *corev1.Container) string {
	args := slices.Clone(c.Args)
	if at := slices.Index(args, "--appendonly"); at >= 0 {
		args = slices.Delete(args, at, min(at+2, len(args)))
	}
	return listOf(append(args, "--appendonly", "yes"))
}
