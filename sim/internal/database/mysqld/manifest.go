package mysqld

import (
	"strings"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/identity"
	"statefulsim/sim/internal/database/member"
	"statefulsim/sim/internal/workload"
)

// ProbeText returns what a probe runs or requests.
func ProbeText(probe *corev1.Probe) workload.Configuration {
	switch {
	case probe.Exec != nil:
		return workload.Configuration(strings.Join(probe.Exec.Command, " "))
	case probe.HTTPGet != nil:
		return workload.Configuration(probe.HTTPGet.Path)
	}
	return ""
}

// Operated reports whether an operator has made the pod, as its labels or its images say.
func Operated(pod *corev1.Pod) bool {
	said := pod.Labels["app.kubernetes.io/managed-by"] + " " + pod.Labels["app.kubernetes.io/created-by"]
	for _, containers := range [][]corev1.Container{pod.Spec.InitContainers, pod.Spec.Containers} {
		for i := range containers {
			said += " " + containers[i].Image
		}
	}
	return workload.Configuration(said).Mentions("mariadb-operator", "mysql-operator", "xtradb-cluster-operator", "community-operator", "percona-server-operator")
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
