package rules

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/identity"
	"statefulsim/scenarios"
	"statefulsim/scenarios/software/profile"
	"statefulsim/scenarios/software/profile/fact"
	"statefulsim/sim/trace"
)

// governing is the Service that the set names; nil if the manifests do not have it.
func (s *subject) governing() *corev1.Service {
	return s.Manifests.service(s.Namespace, s.Spec.ServiceName)
}

// unused is a name for a new object of a kind, so none that is there is overwritten.
func (s *subject) unused(name string, of func(scenarios.Object) bool) string {
	for slices.ContainsFunc(s.Manifests.Objects, func(m scenarios.Manifest) bool {
		return of(m.Object) && m.Object.GetNamespace() == s.Namespace && m.Object.GetName() == name
	}) {
		name += "-pods"
	}
	return name
}

// finds is a headless Service that has the addresses of the set's pods already; "" if there is none. Members of a database need them before they are Ready.
func (s *subject) finds() string {
	for _, m := range s.Manifests.Objects {
		if service, is := m.Object.(*corev1.Service); is && service.Spec.ClusterIP == corev1.ClusterIPNone && Selects(service, s.Set, "") &&
			(service.Spec.PublishNotReadyAddresses || !s.replicates() || identity.Replicas(s.StatefulSet) < 2) {
			return service.Name
		}
	}
	return ""
}

// headless is a Service by which the pods have names, with the field that names it unless that is there.
func (s *subject) headless(called string) string {
	if there := s.finds(); called == "" && there != "" {
		return "serviceName: " + there
	}
	if there := s.selecting(); called != "" && there != nil && !s.Manifests.gatheredBy(s.Set, called) {
		return "serviceName: " + there.Name
	}
	name := s.unused(cmp.Or(called, s.Name), func(o scenarios.Object) bool { _, is := o.(*corev1.Service); return is })
	service := fmt.Sprintf("apiVersion: v1\nkind: Service\nmetadata: %s\nspec:\n  clusterIP: None\n  publishNotReadyAddresses: true\n  selector: %s", s.named(name), s.labels())
	if name == s.Spec.ServiceName {
		return service
	}
	return "serviceName: " + name + "\n---\n" + service
}

// selecting is the headless Service that selects the set's pods, if it is the only one and the set names another that is not there; nil if there is none.
func (s *subject) selecting() (only *corev1.Service) {
	if s.governing() != nil {
		return nil
	}
	for _, m := range s.Manifests.Objects {
		service, is := m.Object.(*corev1.Service)
		if !is || service.Spec.ClusterIP != corev1.ClusterIPNone || !Selects(service, s.Set, "") {
			continue
		}
		if only != nil {
			return nil
		}
		only = service
	}
	return only
}

func (s *subject) noService() string {
	if s.Spec.ServiceName == "" {
		return "there is no serviceName"
	}
	return "there is no Service " + s.Spec.ServiceName
}

// elsewhere reports whether the Service that the set names is taken to be in the cluster.
func (s *subject) elsewhere() bool {
	return slices.Contains(s.Manifests.Elsewhere, s.Namespace+"/"+s.Spec.ServiceName)
}

// replicates reports whether the set is a database whose members need each other, although it may be simulated as servers that do not: it did not start otherwise, and
// that may be why.
func (s *subject) replicates() bool {
	program, kind := s.Recognised(s.Set)
	return s.Stores() || program != nil && !s.Said && KindOf(kind.Runs) != scenarios.Plain
}

// namesake describes a Service in another namespace that has the name which the set gives to its own; nil if there is none. A new one could take its place: files are often applied to one namespace.
func (s *subject) namesake() []Spot {
	for _, m := range s.Manifests.Objects {
		if service, is := m.Object.(*corev1.Service); is && service.Name == s.Spec.ServiceName && service.Namespace != s.Namespace {
			return one("spec.serviceName", fmt.Sprintf("the Service %s is in the namespace %s, and not in %s", service.Name, service.Namespace, s.Namespace), "")
		}
	}
	return nil
}

func noServiceForPeers(s *subject) []Spot {
	_, kind := s.Recognised(s.Set)
	switch service := s.governing(); {
	case !s.replicates() || identity.Replicas(s.StatefulSet) < 2 || s.elsewhere() || kind.Registers, peersUnknown(s) != nil: // which says more
		return nil
	case service == nil && s.namesake() != nil:
		return s.namesake()
	case service == nil:
		return one("spec.serviceName", s.noService(), s.headless(s.Spec.ServiceName))
	case len(service.Spec.Selector) > 0 && !Selects(service, s.Set, "") && s.Manifests.leads(service):
		return one("spec.serviceName", "the Service "+service.Name+" selects other pods", s.headless(s.Spec.ServiceName))
	}
	return nil
}

// noServiceAtAll finds pods that have no names. A single one rarely needs one: its clients come by another Service.
func noServiceAtAll(s *subject) []Spot {
	several := identity.Replicas(s.StatefulSet) > 1
	if several && s.replicates() || !several && !s.namesOwnPod(s.Set) || s.governing() != nil || s.elsewhere() {
		return nil
	}
	if found := s.namesake(); found != nil {
		return found
	}
	return one("spec.serviceName", s.noService(), s.headless(s.Spec.ServiceName))
}

// unpublished is the Service by which the members of a database find each other, if it names only those that are Ready; nil if there is no such one.
func (s *subject) unpublished() *corev1.Service {
	service := s.governing()
	if _, kind := s.Recognised(s.Set); onePrimary(kind) { // which serves before anybody else is there
		return nil
	}
	// A member that looks itself up finds its full name in its own pod.
	gathered := s.gatheredBy(s.Set, s.Spec.ServiceName) && !settingOf(s.Manifests, s.Set, fact.LooksUpItself)
	if !s.Stores() || s.members() < 2 && !s.typed() || service == nil || service.Spec.ClusterIP != corev1.ClusterIPNone || service.Spec.PublishNotReadyAddresses || s.asksDNS() || !gathered && !s.onlyBy(service) && s.Manifests.lookedUp(s.Set) == "" && !s.typed() {
		return nil
	}
	return service
}

// onlyBy reports whether the members of a set find each other by the Service that governs it although nothing says its name: they need each other, a script may build
// their names, and nothing shows another way.
func (s *subject) onlyBy(governing *corev1.Service) bool {
	if _, kind := s.Recognised(s.Set); !s.opensLate() || kind.Queued() { // RabbitMQ may ask the API server for addresses
		return false
	}
	return !slices.ContainsFunc(s.Manifests.Objects, func(m scenarios.Manifest) bool {
		service, is := m.Object.(*corev1.Service)
		return is && service.Name != governing.Name && Selects(service, s.Set, "") && s.Manifests.gatheredBy(s.Set, service.Name)
	})
}

// findsOnlyReady reports whether the Service by which members could find each other names only those that are Ready: then being Ready takes no others.
func (s *subject) findsOnlyReady() bool {
	service := scenarios.PeerService(s.StatefulSet, s.Manifests.Objects)
	return service != nil && !service.Spec.PublishNotReadyAddresses
}

func peersNotReady(s *subject) []Spot {
	service, annotated := s.unpublished(), s.tolerates()
	if service == nil {
		service = annotated
	}
	if service == nil || slices.ContainsFunc(noReadiness(s), func(at Spot) bool { return strings.Contains(at.YAML, "publishNotReadyAddresses") }) { // which is one advice with it
		return nil
	}
	at, severity := s.manifestOf(service), ""
	if ask := MainContainer(s.Set).ReadinessProbe; ask != nil && s.onlyBy(service) && s.succeeds(ask) == profile.Late { // none is ever Ready
		severity = Must
	}
	found := Spot{Path: "spec.publishNotReadyAddresses", Severity: severity, What: "it publishes only Ready pods, but the members of " + s.Name + " use it to find each other",
		YAML: "publishNotReadyAddresses: true", Object: "Service " + trace.Name(service.Namespace, service.Name), In: at}
	if annotated != nil {
		found.What = "Kubernetes no longer reads the annotation " + tolerated + ", so the Service publishes only Ready pods"
		if s.Manifests.Unheard(s.Set) != "" {
			found.Severity, found.Why = Must, "If a pod of "+s.Name+" looks up itself or others before it is Ready, the first pod never starts."
		}
	}
	if annotated == nil && !s.typed() && s.readyAlone() {
		found.Slight, found.Why = true, "The others can find a starting member only once it is Ready."
	}
	if s.Manifests.lookedUp(s.Set) != "" {
		found.Why = "A starting member that cannot resolve its own name does not join. When all start at once, there may be no member left to take them back in."
	}
	if s.typed() {
		found.What = "it publishes only Ready pods, but a member that " + s.once(s.Set) + " names as " + s.Pod(0) + "." + service.Name + " looks itself up there before it is Ready"
		found.Why = "A member that cannot find itself does not join, and there may be no member left to take it back in. (Without DNS, a pod knows only its full name, with .svc and the cluster domain.)"
	}
	if apart := s.forClientsAlone(service); apart != "" {
		found.What += ": its clients then need their own Service"
		found.YAML += "\n---\n" + apart
	}
	return []Spot{found}
}

// readyAlone reports whether a member is known to be Ready whatever the others do, by what its readinessProbe asks.
func (s *subject) readyAlone() bool {
	c := MainContainer(s.Set)
	ask, program := c.ReadinessProbe, s.Program(s.Set)
	if program != nil && program.JoinsInTurn { // the first seed starts alone, and the others need only that one
		return true
	}
	if ask == nil || program == nil || s.needsMajority(ask) || s.Manifests.lookedUp(s.Set) != "" {
		return false
	}
	return s.early(ask) || s.check(ask, func(m *profile.Match) bool { return m.Pings }) != nil && s.succeeds(ask) != profile.Late
}

// asksDNS reports whether a script of the manifests looks names up: it may take one that DNS knows for a member that serves.
func (s *subject) asksDNS() bool {
	return anyIs(s.commands(), "getent *hosts*", "nslookup", "dig", "host")
}
