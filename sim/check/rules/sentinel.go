package rules

import (
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/scenarios"
	"statefulsim/scenarios/software/profile"
	"statefulsim/scenarios/software/profile/fact"
	"statefulsim/sim/check/software"
	"statefulsim/sim/trace"
)

// sentinelPort is where the monitors of a set with the shape watched usually listen.
const sentinelPort = 26379

// monitors are the servers that are to watch a set, and replace its primary.
func (m *Manifests) monitors(s *Set) []*profile.Server {
	if id := settingOf(m, s, fact.MonitorProfile); id != "" {
		return m.Server(s).Linked(id)
	}
	return nil
}

// monitorEnds is the id of the pitfalls with which a monitor does nothing.
const monitorEnds = "sentinel-ends"

// blind finds monitors of a set that do nothing: nobody then elects a new primary. It is nil if there are none.
func (m *Manifests) blind(s *Set) []Spot { return m.ofMonitors(s, true) }

// ofMonitors is that, or without sure also those that may come to do nothing.
func (m *Manifests) ofMonitors(s *Set, sure bool) []Spot {
	for _, one := range m.monitors(s) {
		found, says := Spot{Path: PodSpec}, []string{}
		for _, f := range one.Findings() {
			if f.Pitfall.ID == monitorEnds && f.Unknown == nil && (f.Severity == "" || !sure) {
				if says = append(says, f.Says+": "+f.Hint); len(says) == 1 {
					found.Why, found.Severity, found.Source = f.Why, f.Severity, f.Pitfall.Source
				}
			}
		}
		at := slices.IndexFunc(m.Objects, func(o scenarios.Manifest) bool { return o.Object == one.Workload.Object })
		if len(says) == 0 || at < 0 {
			continue
		}
		found.What, found.In = strings.Join(says, "; and "), m.Objects[at]
		found.Object = found.In.Object.GetObjectKind().GroupVersionKind().Kind + " " + trace.Name(one.Workload.Namespace, one.Workload.Name)
		return []Spot{found}
	}
	return nil
}

// sentinelEnds tells of monitors that are not the server of a set: that has their pitfalls itself.
func sentinelEnds(s *subject) []Spot {
	return slices.DeleteFunc(s.ofMonitors(s.Set, false), func(at Spot) bool {
		return slices.ContainsFunc(s.Sets, func(other Set) bool {
			return at.In.Object == scenarios.Object(other.StatefulSet) && s.findings(&other, monitorEnds) != nil
		})
	})
}

// AsksNobody reports whether the pods of a set ask a monitor for their primary, and the manifests have none. Nobody then makes another pod the
// primary. host is where they ask; "" if only a run tells.
func (m *Manifests) AsksNobody(s *Set) (host string, is bool) {
	if software.KindOf(m.mode(s)) != software.Watched || m.monitors(s) != nil {
		return "", false
	}
	if host = settingOf(m, s, fact.Monitor); !isKnown(host) {
		host = ""
	}
	name, space, _ := strings.Cut(host, ".")
	space, _, _ = strings.Cut(space, ".")
	return host, !slices.ContainsFunc(m.Objects, func(o scenarios.Manifest) bool {
		service, is := o.Object.(*corev1.Service)
		return is && (service.Namespace == s.Namespace || service.Namespace == space) &&
			(service.Name == name || service.Name == space || slices.ContainsFunc(service.Spec.Ports, ofSentinel))
	})
}
