package rules

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/lazy"
	"statefulsim/scenarios/software/profile"
	"statefulsim/scenarios/software/profile/fact"
	reading "statefulsim/scenarios/software/settings"
)

// isKnown reports whether no part of a text is left to the run.
func isKnown(text string) bool { return reading.Known(text) }

// peer is a name in DNS that the pods are configured with, and that belongs to a pod of a set or is meant to.
type peer struct {
	text      string
	set       string // the name before the number
	ordinal   int    // -1 if it stands for several
	service   string // "" if the name has none
	namespace string // likewise
}

// ofPod takes the first label of a pod's name apart: db-0, and db-{0...3}.
var ofPod = lazy.Regexp(`^([a-z0-9]+(?:-[a-z0-9]+)*)-(?:([0-9]+)|…|\{[0-9]+\.\.\.?[0-9]+\})(?:\.(.*))?$`)

// podsNamed are the pods among the peers, the primary and the own addresses of a set, in any namespace.
func (m *Manifests) podsNamed(s *Set) (all []peer) {
	server := m.Server(s)
	if server == nil {
		return nil
	}
	for _, a := range server.Addresses(fact.Peers, fact.Primary, fact.Advertises) {
		found := ofPod.FindStringSubmatch(a.Host)
		if found == nil || !isKnown(found[3]) {
			continue
		}
		labels := append(strings.Split(found[3], "."), "", "")
		p := peer{text: a.Host, set: found[1], ordinal: -1, service: labels[0], namespace: labels[1]}
		if n, err := strconv.Atoi(found[2]); err == nil {
			p.ordinal = n
		}
		known := p.service == s.Spec.ServiceName || m.service(s.Namespace, p.service) != nil
		inCluster := labels[2] == "svc" || labels[2] == "" && (known || p.namespace == "")
		if isService := m.service(s.Namespace, found[1]+"-"+found[2]) != nil; inCluster && p.namespace != "svc" && !isService {
			all = append(all, p)
		}
	}
	return all
}

// peers are those of them that are meant to be in the set's namespace, and have a Service in their names.
func (m *Manifests) peers(s *Set) []peer {
	return slices.DeleteFunc(m.podsNamed(s), func(p peer) bool {
		return p.service == "" || p.namespace != "" && p.namespace != s.Namespace && s.Manifest.ExplicitNamespace() != ""
	})
}

// namesOwnPod reports whether one of the set's pods is among its peers, or is its primary.
func (m *Manifests) namesOwnPod(s *Set) bool {
	if m.Server(s) == nil {
		return m.gatheredBy(s, s.Spec.ServiceName)
	}
	return slices.ContainsFunc(m.podsNamed(s), func(p peer) bool { return p.set == s.Name })
}

// bare is another member that the server knows by the name of its pod alone; "" if there is none, or DNS may know it.
func (m *Manifests) bare(s *Set) string {
	if !m.defines(s, fact.Peers) {
		return ""
	}
	for _, a := range m.Server(s).Addresses(fact.Peers) {
		if a.Port != "" && s.number(a.Host) > 0 && !m.findsAlone(s, a.Host) {
			return a.Host
		}
	}
	return ""
}

// findsAlone reports whether the pods of a set may find another one by its name alone. DNS knows it only with the Service behind it
// (https://kubernetes.io/docs/concepts/services-networking/dns-pod-service/#pod-s-hostname-and-subdomain-fields).
func (m *Manifests) findsAlone(s *Set, pod string) bool {
	spec := &s.Spec.Template.Spec
	return spec.DNSConfig != nil && len(spec.DNSConfig.Searches) > 0 || len(spec.HostAliases) > 0 || spec.HostNetwork ||
		m.service(s.Namespace, pod) != nil || m.Server(s).Touches("resolv.conf", "hosts")
}

// lookedUp is a name of a member that it has to look up in DNS before it is Ready itself; "" if there is none. In the pod itself only the
// full name of a pod and its first part are known (pkg/kubelet/kubelet_pods.go:managedHostsFileContent).
func (m *Manifests) lookedUp(s *Set) string {
	service := (&subject{s, m}).governing()
	if s.Replicas < 2 || !isHeadless(service) || service.Spec.PublishNotReadyAddresses || !settingOf(m, s, fact.LooksUpItself) {
		return ""
	}
	for _, p := range m.peers(s) {
		if p.set == s.Name && !strings.Contains(p.text, ".svc.") {
			return p.text
		}
	}
	return ""
}

func isHeadless(service *corev1.Service) bool {
	return service != nil && service.Spec.ClusterIP == corev1.ClusterIPNone
}

// typed reports whether someone types the names of the members: most write POD.SERVICE, which each member then looks up when it starts.
func (s *subject) typed() bool {
	return settingOf(s.Manifests, s.Set, fact.LooksUpItself) && s.once(s.Set) != ""
}

// gatheredBy reports whether the members of a set are known to find each other by the names of a Service.
func (m *Manifests) gatheredBy(s *Set, service string) bool {
	server := m.Server(s)
	if server == nil { // without a profile, only the name of one of its pods tells
		return slices.ContainsFunc((&subject{s, m}).hostNames(), func(host string) bool {
			labels := strings.Split(host, ".")
			return len(labels) > 1 && s.number(labels[0]) >= 0 && labels[1] == service
		})
	}
	return slices.ContainsFunc(server.Addresses(fact.Peers, fact.Primary, fact.Advertises), func(a profile.Address) bool {
		labels := strings.Split(ofPod.ReplaceAllString(a.Host, "$3"), ".")
		return labels[0] == service
	})
}

// joins reports whether something in the manifests would make more members of a set one database with those that are there.
func (m *Manifests) joins(s *Set) bool {
	if m.defines(s, fact.Admits) {
		return settingOf(m, s, fact.Admits)
	}
	_, kind := m.Recognised(s)
	return (&subject{s, m}).unseeded() == nil && (kind.Registers || settingOf(m, s, fact.Keeper) != "" || len(settingOf(m, s, fact.Peers)) > 0)
}

// LacksPeers reports whether the settings of a set name no peers, and its members cannot find each other.
func (m *Manifests) LacksPeers(s *Set) bool {
	return s.Replicas > 1 && m.defines(s, fact.Peers) && m.Server(s).Addresses(fact.Peers) == nil &&
		m.sure(s, "peers-unknown") != ""
}

// PeersUnseen says why sim cannot tell whether the pods of a set form one cluster; "" if it can. A profile has a
// pitfall or a mode for the settings with which they certainly do not.
func (m *Manifests) PeersUnseen(s *Set) string {
	_, kind := m.Recognised(s)
	needsPeers := peers(kind.Runs) && m.defines(s, fact.Peers) && s.Replicas > 1 && !s.Said
	if !needsPeers || m.joins(s) || m.Server(s).Addresses(fact.Peers) != nil || len(m.Ensemble(s)) > 1 {
		return ""
	}
	// Some commands form a cluster of only the first member, such as rs.initiate() without a list.
	formedOfAll := settingOf(m, s, fact.Formed) && !kind.FirstBegins && !m.defines(s, fact.Admits)
	if formedOfAll || m.Exits(s) != "" || m.Strangers(s) != "" {
		return ""
	}
	if once := m.Once(s); once != "" && !kind.FirstBegins {
		return "nothing in these files joins them (" + once + ")"
	}
	if why := m.Server(s).Fact(fact.Peers).Why; why != "" {
		return "sim finds no list of peers, and " + why
	}
	return "sim finds no list of peers"
}

// unseeded finds members whose only seeds are Services with an address of their own, so that none takes itself for a seed.
func (sub *subject) unseeded() []Spot {
	m, s := sub.Manifests, sub.Set
	seeds := settingOf(m, s, fact.Peers)
	if len(seeds) == 0 || !settingOf(m, s, fact.SeedsAreMembers) {
		return nil
	}
	for _, seed := range seeds {
		labels := append(strings.Split(seed, "."), s.Namespace)
		service := m.service(labels[1], labels[0])
		if service == nil || isHeadless(service) || service.Spec.Type == corev1.ServiceTypeExternalName || !Selects(service, s, "") ||
			slices.ContainsFunc(m.everywhere(), func(other *Set) bool { return other.StatefulSet != s.StatefulSet && Selects(service, other, "") }) {
			return nil // somebody else may answer there
		}
	}
	name, _, _ := strings.Cut(seeds[0], ".")
	return within(sub.container(), fmt.Sprintf("the only seed is %s, a Service with its own IP address, which no member recognises as itself: "+
		"none can gossip with any peers (fix: %s.NAME as the seed, where NAME is the set's serviceName: a headless Service with publishNotReadyAddresses)",
		name, s.Pod(0)), "")
}

// Outgrown says why a new cluster may never form; "" if nothing is known against that.
func (m *Manifests) Outgrown(s *Set) string { return settingOf(m, s, fact.NeverForms) }
