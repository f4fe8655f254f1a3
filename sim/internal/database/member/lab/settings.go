package lab

import (
	"maps"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/scenarios/software/settings"
	"statefulsim/sim/internal/workload"
)

// dialect stands for that of any software.
var dialect = settings.Dialect{Commands: []string{"server", "redis-server", "redis-sentinel"}, Sources: []settings.Source{
	{Files: []string{"/scripts/config"}, Format: "properties", Groups: []string{"sentinel"}}, {Flags: "long"},
}}

// reading is a member with the configuration that it had at some time.
type reading struct {
	ordinal int
	told    string
}

// Settings returns those of a member.
func (l *Lab) Settings(ordinal int) *workload.Settings {
	key := reading{ordinal, l.Told}
	if l.read == nil {
		l.read = map[reading]*workload.Settings{}
	}
	if l.read[key] == nil {
		l.read[key] = l.Setup.Settings(ordinal)
	}
	return l.read[key]
}

// Settings returns those of a member that is set up so.
func (s Setup) Settings(ordinal int) *workload.Settings {
	c := s.Spec
	c.Name, c.VolumeMounts = "db", append(slices.Clip(c.VolumeMounts), corev1.VolumeMount{Name: "scripts", MountPath: "/scripts"})
	if s.Script != "" {
		c.Command = []string{"bash", "-c", s.Script}
	}
	for line := range strings.SplitSeq(s.Told, "\n") {
		if name, value, is := strings.Cut(line, "="); is && name == strings.ToUpper(name) {
			c.Env = append(slices.Clip(c.Env), corev1.EnvVar{Name: name, Value: value})
		}
	}
	files := map[string]string{"config": s.Told}
	maps.Copy(files, s.Files)
	pod := &settings.Pod{Name: Name(ordinal), Namespace: "default", Subdomain: "db", Data: func(settings.Ref) (map[string]string, bool) { return files, true },
		Spec: &corev1.PodSpec{Containers: []corev1.Container{c}, Volumes: []corev1.Volume{
			{Name: "scripts", VolumeSource: corev1.VolumeSource{ConfigMap: &corev1.ConfigMapVolumeSource{}}},
			{Name: "data", VolumeSource: corev1.VolumeSource{PersistentVolumeClaim: &corev1.PersistentVolumeClaimVolumeSource{}}},
		}}}
	read := &workload.Settings{Pod: pod, Container: c.Name, Ordinal: ordinal}
	read.Read = func(other int, _, _ string) *workload.Settings {
		if other == ordinal {
			return read
		}
		return s.Settings(other)
	}
	for _, way := range pod.Starts(c.Name) {
		if config := dialect.Read(way); config != nil {
			read.Ways = append(read.Ways, config)
		}
	}
	if read.Ways == nil {
		read.Ways = []*settings.Config{{}}
	}
	return read
}
