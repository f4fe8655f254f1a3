package mysqld

import (
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/identity"
	"statefulsim/sim/internal/database/member"
	"statefulsim/sim/internal/workload"
)

// Variables returns the settings of a server, with those that begin with loose- under their own names (MySQL manual, "Program Option
// Modifiers"), and with the options of Galera's provider.
func Variables(config *workload.Settings) *workload.Settings {
	var pairs []string
	for _, e := range config.Entries() {
		if name, is := strings.CutPrefix(e.Key, "loose."); is {
			pairs = append(pairs, name+"="+e.Value)
		}
	}
	config = config.With(pairs...)
	return config.With(strings.Split(config.Text("wsrep_provider_options"), ";")...)
}

// operators are those whose pods have their names in a label or in an image.
var operators = []string{"mariadb-operator", "mysql-operator", "xtradb-cluster-operator", "community-operator", "percona-server-operator"}

// Operated reports whether an operator has made the pod.
func Operated(pod *corev1.Pod) bool {
	names := []string{pod.Labels["app.kubernetes.io/managed-by"], pod.Labels["app.kubernetes.io/created-by"]}
	for _, c := range slices.Concat(pod.Spec.InitContainers, pod.Spec.Containers) {
		names = append(names, c.Image)
	}
	return slices.ContainsFunc(names, func(name string) bool {
		return slices.ContainsFunc(operators, func(operator string) bool { return strings.Contains(name, operator) })
	})
}

// Replicas returns how many pods an operator expects now.
func Replicas(n *member.Node) int {
	if set := n.Host.Set(); set != nil {
		return identity.Replicas(set)
	}
	return n.Database[0].Replicas
}

// Fellows returns the servers of the set that are of one kind, as a person or an operator finds them.
func Fellows[T any](n *member.Node) (all []T) {
	for _, m := range n.Host.Fellows() {
		if fellow, is := m.(T); is {
			all = append(all, fellow)
		}
	}
	return all
}

// CallAll sends a message to all servers whose addresses DNS has: those that the configuration lists, and those behind the set's Service.
func CallAll(n *member.Node, listed []string, message any) {
	n.SendAll(listed, message)
	n.Discover(func(ips []string) {
		for _, ip := range ips {
			n.SendAt(ip, message)
		}
	})
}

// Remembered reports whether something has held for any process that the set has had, even one whose files are gone.
func Remembered[T any](n *member.Node, holds func(T) bool) bool {
	return slices.ContainsFunc(n.Host.Forerunners(), func(m workload.Member) bool {
		old, is := m.(T)
		return is && holds(old)
	})
}
