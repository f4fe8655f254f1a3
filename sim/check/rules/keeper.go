package rules

import (
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/scenarios/software/profile"
	"statefulsim/scenarios/software/profile/fact"
	config "statefulsim/scenarios/software/settings"
	"statefulsim/sim/trace"
)

// everywhere are the sets, and the databases outside them.
func (m *Manifests) everywhere() (all []*Set) {
	for i := range m.Sets {
		all = append(all, &m.Sets[i])
	}
	for _, s := range m.outside() {
		all = append(all, s.Set)
	}
	return all
}

// keeper is the set in which the set's members register, by their setting keeper; nil if the manifests have none.
func (s *subject) keeper() *Set {
	addresses := s.text(fact.Keeper)
	if addresses == "" {
		return nil
	}
	for _, other := range s.everywhere() {
		if other.Namespace != s.Namespace || other.Name == s.Name || s.Program(other) == nil {
			continue
		}
		for _, m := range s.Objects {
			service, is := m.Object.(*corev1.Service)
			if is && Selects(service, other, "") && names(addresses, service) {
				return other
			}
		}
	}
	return nil
}

// names reports whether a list of addresses has that of a Service, or of a pod behind it.
func names(addresses string, service *corev1.Service) bool {
	return slices.ContainsFunc(config.Items(addresses), func(address string) bool {
		labels := strings.Split(profile.ParseAddress(strings.Split(address, "/")[0]).Host, ".")
		return slices.Contains(labels[:min(2, len(labels))], service.Name)
	})
}

// inOrder says in which order the members of a set and their keeper need their disks; "" if that is no matter. The setting emptyKeeper says
// what a member does whose keeper has forgotten it.
func (s *subject) inOrder() string {
	for _, set := range s.everywhere() {
		member := &subject{set, s.Manifests}
		keeper, ends := member.keeper(), member.text(fact.EmptyKeeper)
		if keeper == nil || ends == "" || (&subject{keeper, s.Manifests}).onItsDisk() {
			continue
		}
		switch first := s.Program(keeper).Name; {
		case member.Manifest.Object != s.Manifest.Object && keeper.Manifest.Object != s.Manifest.Object:
		case member.onItsDisk():
			return fmt.Sprintf("Whenever it starts empty, every broker of %s %s.", trace.Name(set.Namespace, set.Name), ends)
		default:
			return fmt.Sprintf("Give %s (%s) its disk before %s (%s), or both at the same time: if %[1]s starts empty, a broker that still has its data %[5]s.",
				first, trace.Name(keeper.Namespace, keeper.Name), s.Program(set).Name, trace.Name(set.Namespace, set.Name), ends)
		}
	}
	return ""
}
