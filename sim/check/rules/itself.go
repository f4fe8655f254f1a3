package rules

import (
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/scenarios"
	"statefulsim/scenarios/software/profile/fact"
)

// controllers are the addresses at which the set's brokers look for them.
func (s *subject) controllers() (addresses []string) {
	for _, voter := range settingOf(s.Manifests, s.Set, fact.Controllers) {
		addresses = append(addresses, voter[strings.LastIndex(voter, "@")+1:])
	}
	return addresses
}

// findsItself reports whether the set's brokers find their controllers, which are brokers of the same set, by a Service that leads only to pods that are Ready. A broker opens its port
// for clients once it has registered there (apache/kafka: core/src/main/scala/kafka/server/BrokerServer.scala, startup): a probe that asks for it keeps the pod out of that Service.
// Without DNS a pod knows only its whole name, with the domain of the cluster (pkg/kubelet/kubelet_pods.go:managedHostsFileContent).
func (s *subject) findsItself() bool {
	return slices.ContainsFunc(s.controllers(), func(address string) bool {
		labels := strings.Split(strings.Split(address, ":")[0], ".")
		if s.Replicas == 1 && labels[0] == s.Pod(0) && 1 < len(labels) && len(labels) < 5 {
			labels = labels[1:]
		}
		return slices.ContainsFunc(s.Manifests.Objects, func(m scenarios.Manifest) bool {
			service, is := m.Object.(*corev1.Service)
			return is && service.Name == labels[0] && !service.Spec.PublishNotReadyAddresses && Selects(service, s.Set, "")
		})
	})
}
