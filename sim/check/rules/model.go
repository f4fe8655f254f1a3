package rules

import (
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"statefulsim/scenarios"
	"statefulsim/scenarios/lang"
	"statefulsim/scenarios/software/profile"
	"statefulsim/scenarios/software/profile/fact"
	"statefulsim/sim/check/software"
)

// Modelled reports whether the set runs as the model of a particular piece of software. Its runs then decide how troubles end.
func (s *Set) Modelled() bool { return software.IsModel(s.Runs) }

// Model returns the process that models what the set runs, with the options that the model cannot read by itself; "" if there is none, or it does not fit.
func (m *Manifests) Model(s *Set) string {
	defer m.Remember()()
	if runs := m.Parted(s); runs != "" {
		return runs
	}
	program, kind := m.Recognised(s)
	runs := program.Model(kind, s.Replicas)
	if runs == "" || m.Shares(s) != "" || kind == software.Alone && m.ToldElsewhere(s) { // what a single server keeps depends on its settings
		return ""
	}
	if service := (&subject{s, m}).governing(); settingOf(m, s, fact.ReadyOnlyUnsealed) && s.Replicas > 1 && (service == nil || !service.Spec.PublishNotReadyAddresses) {
		return "" // its model would be Ready only with a leader, which it could not find
	}
	keepers := slices.DeleteFunc(m.Ensemble(s), m.arbiters)
	switch joinable := slices.Contains(ProcessOf(runs).Is().OptionNames(), "joins"); {
	case len(keepers) > 1 && !joinable, len(keepers) == 0 && m.arbiters(s):
		return ""
	case m.arbiters(s), len(keepers) > 1 && keepers[0].StatefulSet != s.StatefulSet:
		runs += ",joins=" + keepers[0].Name
	case KindOf(runs) == software.Watched.Runs:
		runs += m.sentinelOptions(s)
	}
	return strings.TrimSuffix(runs+","+settingOf(m, s, fact.ModelOptions), ",")
}

// arbiters reports whether the pods of a set only vote.
func (m *Manifests) arbiters(s *Set) bool { return settingOf(m, s, fact.Arbiter) }

// sentinelOptions returns those of a watched set. Monitors that run elsewhere keep nothing on its volumes.
func (m *Manifests) sentinelOptions(s *Set) (options string) {
	if m.Scripted(s) || settingOf(m, s, fact.AsksRole) {
		options = ",start=" + lang.StartAsk
	}
	if m.SentinelsApart(s) {
		options += ",sentinelFile=" + lang.KeptByPod
	}
	return options
}

// Split reports whether the set is a part of a database, and is simulated as a database of its own.
func (m *Manifests) Split(s *Set) bool { return !s.Modelled() && len(m.Ensemble(s)) > 1 }

// Watching returns the set whose monitors the pods of a set run; nil if they do not, or that is not simulated with them.
func (m *Manifests) Watching(s *Set) *Set {
	for i := range m.Sets {
		watched := &m.Sets[i]
		if watched.StatefulSet != s.StatefulSet && KindOf(watched.Runs) == software.Watched.Runs && !s.Said && !s.Stores() && s.Replicas > 0 &&
			slices.ContainsFunc(m.monitors(watched), func(one *profile.Server) bool { return one.Workload.Object == s.StatefulSet }) {
			return watched
		}
	}
	return nil
}

// SentinelsApart reports whether the monitors of a set run in no StatefulSet. The model then has one in each of its pods.
func (m *Manifests) SentinelsApart(s *Set) bool {
	return !slices.ContainsFunc(m.monitors(s), func(one *profile.Server) bool { _, is := one.Workload.Object.(*appsv1.StatefulSet); return is })
}

// Announces reports whether a Service only gives one pod and its monitor a stable address.
func (m *Manifests) Announces(service *corev1.Service) bool {
	return service.Spec.Selector[appsv1.StatefulSetPodNameLabel] != "" && slices.ContainsFunc(service.Spec.Ports, ofSentinel) &&
		slices.ContainsFunc(m.Sets, func(s Set) bool { return KindOf(s.Runs) == software.Watched.Runs && Selects(service, &s, "") })
}

// HidesScripts reports whether scripts in the set's image may do what the model leaves to a person. The models know those of the profile's images.
func (m *Manifests) HidesScripts(s *Set) bool {
	_, kind := m.Recognised(s)
	return !s.Said && kind.Scripts && m.Scripted(s) && m.Server(s).Image == ""
}

// Unmount takes the volumes from models whose servers write beside them, so a container loses its data in the drills as the real one does.
func (m *Manifests) Unmount(objects []scenarios.Manifest) {
	const empty = "sim-check-unused"
	for i := range m.Sets {
		s := &m.Sets[i]
		if disk, _ := m.beside(s); disk < 0 || !s.Modelled() || m.Caches(s) {
			continue
		}
		for _, o := range objects {
			set, is := o.Object.(*appsv1.StatefulSet)
			if !is || set.Name != s.Name || set.Namespace != s.Namespace {
				continue
			}
			pod := &set.Spec.Template.Spec
			pod.Volumes = append(pod.Volumes, corev1.Volume{Name: empty, VolumeSource: corev1.VolumeSource{DownwardAPI: &corev1.DownwardAPIVolumeSource{}}})
			for _, c := range pod.Containers {
				for j := range c.VolumeMounts {
					if mount := &c.VolumeMounts[j]; (&subject{s, m}).onDisk(mount) {
						*mount = corev1.VolumeMount{Name: empty, MountPath: mount.MountPath}
					}
				}
			}
		}
	}
}
