package rules

import (
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/lazy"
	"statefulsim/controller/words"
	"statefulsim/scenarios"
	"statefulsim/sim/check/software"
	"statefulsim/sim/trace"
)

// configDB finds where a mongos is configured to look for the members that have the data of its cluster: the name of their replica set, and their addresses (MongoDB manual, mongos, --configdb). numeric finds those without names.
var (
	configDB = lazy.Regexp(`(?i)--configdb["']?[\s=]+["']?([\w.-]+)/([^\s"']+)`)
	numeric  = lazy.Regexp(`^(?:[0-9]{1,3}\.){3}[0-9]{1,3}:[0-9]+$`)
)

// addressed finds a mongos that is told the pods of another set by their addresses, of which each is new when its pod is replaced.
func (s *subject) addressed() []Spot {
	c := MainContainer(s.Set)
	found := configDB.FindStringSubmatch(strings.Join(slices.Concat(c.Command, c.Args), " "))
	if found == nil {
		return nil
	}
	hosts := strings.Split(found[2], ",")
	if !slices.ContainsFunc(hosts, numeric.MatchString) || s.Manifests.fixed(hosts) {
		return nil
	}
	for i := range s.Sets {
		other := &subject{&s.Sets[i], s.Manifests}
		of := MainContainer(other.Set)
		name := replicaSet.FindStringSubmatch(strings.Join(slices.Concat(of.Command, of.Args), " "))
		service := other.governing()
		if name == nil || name[1] != found[1] || other.Spec.Template.Spec.HostNetwork || !software.Sharded(other.serverTold()) || service == nil || other.clientPort() == 0 {
			continue
		}
		var names []string
		for member := range other.Replicas {
			names = append(names, other.member(service, member))
		}
		return []Spot{{Path: s.container(), What: fmt.Sprintf("%s is configured with the IP addresses of the pods of %s (%s), but a replaced pod gets a new address (fix: --configdb %s/%s)",
			c.Name, trace.Name(other.Namespace, other.Name), words.And(hosts), found[1], strings.Join(names, ",")),
			Why: "Once all addresses change, as after a blackout or in another cluster, it finds none of the pods and cannot serve."}}
	}
	return nil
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
