package rules

import (
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/words"
	"statefulsim/scenarios"
	"statefulsim/scenarios/software/profile/fact"
	"statefulsim/sim/trace"
)

// addressed finds a server that knows its peers by IP addresses, of which each is new when its pod is replaced.
func (s *subject) addressed() []Spot {
	hosts := settingOf(s.Manifests, s.Set, fact.PeerAddresses)
	cluster := settingOf(s.Manifests, s.Set, fact.PeerCluster)
	at := slices.IndexFunc(s.Sets, func(other Set) bool {
		return len(hosts) > 0 && !other.Spec.Template.Spec.HostNetwork && settingOf(s.Manifests, &other, fact.Cluster) == cluster
	})
	if at < 0 || s.fixed(hosts) {
		return nil
	}
	other := &s.Sets[at]
	return []Spot{{Path: s.container(),
		What: fmt.Sprintf("%s is configured with the IP addresses of the pods of %s (%s), but a replaced pod gets a new address (fix: names such as %s.%s)",
			MainContainer(s.Set).Name, trace.Name(other.Namespace, other.Name), words.And(hosts), other.Pod(0), other.Spec.ServiceName),
		Why: "Once all addresses change, as after a blackout or in another cluster, it finds none of the pods and cannot serve."}}
}

// fixed reports whether one of some addresses is that of a Service.
func (m *Manifests) fixed(hosts []string) bool {
	return slices.ContainsFunc(m.Objects, func(o scenarios.Manifest) bool {
		service, is := o.Object.(*corev1.Service)
		return is && slices.ContainsFunc(hosts, func(host string) bool {
			at, _, _ := strings.Cut(host, ":")
			return at == service.Spec.ClusterIP || slices.Contains(service.Spec.ExternalIPs, at) || at == service.Spec.LoadBalancerIP
		})
	})
}

// Addressed says why a new cluster would not serve, although the simulated one does; "" if there is no such reason.
func (m *Manifests) Addressed(s *Set) string {
	if found := (&subject{s, m}).addressed(); found != nil && !s.Said {
		return "it is configured with pod addresses that do not exist in a new cluster"
	}
	return ""
}
