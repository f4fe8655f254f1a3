package rules

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/lazy"
	"statefulsim/scenarios"
	"statefulsim/sim/check/software"
)

// voters finds where brokers of Kafka look for their controllers: 0@kafka:9093.
var voters = lazy.Regexp(`quorum[._](?:voters|bootstrap[._]servers)["']?\s*[:=]\s*["']?([^\s"']+)`)

// controllers are the addresses at which the set's brokers of Kafka look for them.
func (s *subject) controllers() (addresses []string) {
	found := voters.FindStringSubmatch(s.serverTold())
	if program, _ := s.Recognised(s.Set); program == nil || program.Name != "Kafka" || found == nil {
		return nil
	}
	for voter := range strings.SplitSeq(found[1], ",") {
		addresses = append(addresses, voter[strings.LastIndex(voter, "@")+1:])
	}
	return addresses
}

// closedPort is what keeps brokers of Kafka from their controllers: these are to be found at a port that a Service with an address of its own does not have. The broker ends after a
// minute (apache/kafka: core/src/main/scala/kafka/server/BrokerLifecycleManager.scala, RegistrationTimeoutEvent).
func (m *Manifests) closedPort(s *Set) *software.Fault {
	for _, address := range (&subject{s, m}).controllers() {
		if service, port := m.lacksPort(s, address); service != "" {
			return &software.Fault{Effect: software.Exits, Says: fmt.Sprintf("Kafka looks for its controller at %s, but the Service %s has no port %s", address, service, port),
				Why: "The broker exits after a minute without the controller, on every start.", Write: "use a headless Service, which exposes all ports, or add the port to this one"}
		}
	}
	return nil
}

// lacksPort is the Service with an address of its own that an address names, and the port in that if the Service does not have it; "" if it does, or there is no such Service.
func (m *Manifests) lacksPort(s *Set, address string) (name, port string) {
	host, port, _ := strings.Cut(address, ":")
	number, err := strconv.Atoi(port)
	if err != nil {
		return "", ""
	}
	labels := append(strings.Split(host, "."), s.Namespace)
	for _, o := range m.Objects {
		service, is := o.Object.(*corev1.Service)
		if is && service.Name == labels[0] && service.Namespace == labels[1] && service.Spec.ClusterIP != corev1.ClusterIPNone && service.Spec.Type != corev1.ServiceTypeExternalName &&
			!slices.ContainsFunc(service.Spec.Ports, func(p corev1.ServicePort) bool { return int(p.Port) == number }) {
			return service.Name, port
		}
	}
	return "", ""
}

var (
	// advertised finds the addresses that brokers of Kafka give to others, each as LISTENER://HOST:PORT, and amongThem the listener by which they talk to each other.
	advertised = lazy.Regexp(`advertised[._]listeners["']?[ \t]*[:=][ \t]*["']?([^\s"']+)`)
	amongThem  = lazy.Regexp(`inter[._]broker[._]listener[._]name["']?[ \t]*[:=][ \t]*["']?([a-z0-9_]+)`)
)

// closedListener is what keeps others from a broker of Kafka: it tells them to find it at a port that a Service does not have. With ZooKeeper the controller reaches each broker in that way, also
// its own (apache/kafka: core/src/main/scala/kafka/controller/ControllerChannelManager.scala, addNewBroker).
func (m *Manifests) closedListener(s *Set) *software.Fault {
	told := (&subject{s, m}).serverTold()
	found := advertised.FindStringSubmatch(told)
	if program := ProgramOf(MainContainer(s)); program == nil || program.Name != "Kafka" || found == nil {
		return nil
	}
	inner := "plaintext"
	if at := amongThem.FindStringSubmatch(told); at != nil {
		inner = at[1]
	}
	for one := range strings.SplitSeq(found[1], ",") {
		listener, address, _ := strings.Cut(one, "://")
		service, port := m.lacksPort(s, address)
		if service == "" {
			continue
		}
		fault := &software.Fault{Effect: software.Refuses, Mild: true, Says: fmt.Sprintf("Kafka advertises %s, but the Service %s has no port %s", address, service, port),
			Why: "Nothing can connect to this address.", Write: "add the port " + port + " to that Service"}
		if listener == inner && connectsTo.MatchString(told) {
			fault.Mild, fault.Why = false, "The controller reaches its brokers there: without it, no partition gets a leader and nothing can be written."
		}
		return fault
	}
	return nil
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
