package rules

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/identity"
	"statefulsim/controller/words"
	"statefulsim/scenarios/software/profile"
	"statefulsim/scenarios/software/profile/fact"
)

// service is one of the manifests; nil if they do not have it.
func (m *Manifests) service(namespace, name string) *corev1.Service {
	for _, m := range m.Objects {
		if service, is := m.Object.(*corev1.Service); is && service.Namespace == namespace && service.Name == name {
			return service
		}
	}
	return nil
}

// Strangers says why the members of a set never find each other: the names that they are told are not those of their pods, which are POD.SERVICE with the
// serviceName of the set (https://kubernetes.io/docs/concepts/workloads/controllers/statefulset/#stable-network-id). It is "" if they may.
func (m *Manifests) Strangers(s *Set) string {
	why, _ := m.strangers(s)
	if s.Stores() {
		why = cmp.Or(m.sure(s, "peers-unknown"), why)
	}
	return why
}

func (m *Manifests) strangers(s *Set) (why string, found []Spot) {
	if identity.Replicas(s.StatefulSet) < 2 && !s.Stores() {
		return "", nil
	}
	if identity.Replicas(s.StatefulSet) < 2 && settingOf(m, s, fact.StandsAlone) {
		return "", nil
	}
	sub := &subject{s, m}
	if name := m.bare(s); name != "" {
		text := fmt.Sprintf("the members look for %s, but DNS knows it only as %s.%s", name, name, s.Spec.ServiceName)
		found := one("spec.serviceName", text, "serviceName: "+s.Spec.ServiceName+
			fmt.Sprintf("    # and configure them with %s.%s.%s.svc.cluster.local", name, s.Spec.ServiceName, s.Namespace))
		found[0].Unknown = "where the names are set"
		return text, found
	}
	named := map[int]bool{} // ordinals of its own
	for _, p := range m.peers(s) {
		own := p.set == s.Name
		switch {
		case own && s.Spec.ServiceName != p.service:
			return fmt.Sprintf("the pods look for %s, but %s", p.text, namesOf(s)),
				m.named(s, p)
		case own && m.service(s.Namespace, p.service) == nil && !sub.elsewhere() && sub.namesake() != nil:
			text := fmt.Sprintf("the pods look for %s, and %s", p.text, sub.namesake()[0].What)
			return text, one("spec.serviceName", text, "")
		case own && m.service(s.Namespace, p.service) == nil && !sub.elsewhere():
			return fmt.Sprintf("the pods look for %s, but there is no Service %s to give them these names", p.text, p.service),
				one("spec.serviceName", fmt.Sprintf("the pods look for %s, but there is no Service %s", p.text, p.service), sub.headless(p.service))
		case !own && p.service == s.Spec.ServiceName && !slices.ContainsFunc(m.Sets, func(other Set) bool { return other.Name == p.set && other.Namespace == s.Namespace }):
			text := fmt.Sprintf("the pods look for %s, but their names are %s", p.text, s.Pod(0))
			found := one("spec.serviceName", text, "serviceName: "+s.Spec.ServiceName+"    # and configure them with "+s.Pod(0)+"."+s.Spec.ServiceName)
			found[0].Unknown = "where the names are set"
			return text, found
		}
		if own && p.ordinal >= 0 {
			named[p.ordinal] = true
		}
	}
	if why, found := m.abroad(s); why != "" {
		return why, found
	}
	if _, kind := m.Recognised(s); kind.Votes && len(m.Ensemble(s)) == 1 && 2*identity.Replicas(s.StatefulSet) <= len(named) {
		n := identity.Replicas(s.StatefulSet)
		there := words.Plural(n, "is one replica", fmt.Sprintf("are %d replicas", n))
		text := fmt.Sprintf("%d members are listed, but there %s: they never reach a majority", len(named), there)
		return text, one("spec.replicas", text, fmt.Sprintf("replicas: %d", len(named)))
	}
	return "", nil
}

// named is how a set's pods come to the names under which they are configured to find each other, or else these to theirs.
func (m *Manifests) named(s *Set, p peer) []Spot {
	found := one("spec.serviceName", fmt.Sprintf("the pods look for %s, but %s", p.text, namesOf(s)), "serviceName: "+p.service)
	if s.Spec.ServiceName != "" {
		found[0].YAML += "    # or configure them with " + s.Spec.ServiceName
	}
	switch sub := (&subject{s, m}); {
	case m.service(s.Namespace, p.service) != nil:
	case sub.governing() == nil && !sub.elsewhere():
		found[0].YAML = sub.headless(p.service)
	default:
		found[0].YAML, found[0].Unknown = "serviceName: "+s.Spec.ServiceName+"    # and configure them with this name", "where the names are set"
	}
	return found
}

// namesOf says how the pods of a set are called in DNS, as a clause.
func namesOf(s *Set) string {
	if s.Spec.ServiceName == "" {
		return "none of these names resolves because the set has no serviceName"
	}
	return "their names end in ." + s.Spec.ServiceName + ", the serviceName of the set"
}

// miscounted finds members that are configured with more than there are.
func (s *subject) miscounted() []Spot {
	n, replicas := int(settingOf(s.Manifests, s.Set, fact.DeclaredMembers)), identity.Replicas(s.StatefulSet)
	if n <= replicas {
		return nil
	}
	what := fmt.Sprintf("%s is configured for %d members (%s), but replicas is %d",
		MainContainer(s.Set).Name, n, s.Server(s.Set).Fact(fact.DeclaredMembers).From.Name, replicas)
	found := one("spec.replicas", what, fmt.Sprintf("replicas: %d", n))
	found[0].Severity, found[0].Why = Should, "If they wait for a majority of that number, none of them ever serves."
	return found
}

// peersUnknown finds sets whose members never find each other.
func peersUnknown(s *subject) []Spot {
	if found := s.addressed(); found != nil {
		return found
	}
	if found := s.miscounted(); found != nil {
		return found
	}
	_, found := s.Manifests.strangers(s.Set)
	return found
}

// heavy finds a member that has as many votes as all others together, or more: without it they have no majority. votes is 0 if there is none.
func (m *Manifests) heavy(s *Set) (votes, all, who int) {
	if s.Replicas < 2 || !m.defines(s, fact.Votes) {
		return 0, 0, 0
	}
	weights := m.Server(s).OfEachPod(fact.Votes)
	for i, f := range weights {
		weight := int(profile.As(f, fact.Votes))
		if all += weight; weight > votes {
			votes, who = weight, i
		}
	}
	if votes < 2 || 2*votes < all {
		return 0, 0, 0
	}
	return votes, all, who
}

func oneMajority(s *subject) []Spot {
	votes, all, who := s.Manifests.heavy(s.Set)
	if votes == 0 {
		return nil
	}
	found := one("spec.replicas", fmt.Sprintf("%s has %d of %d votes", s.Pod(who), votes, all), fmt.Sprintf("replicas: %d    # and the same weight for each", identity.Replicas(s.StatefulSet)))
	found[0].Unknown = "where the weights are set"
	return found
}

// waitsForItself finds ordered sets whose first pod needs the others to become Ready, by a probe that is known to ask for a leader or for a port that opens only with one.
func waitsForItself(s *subject) []Spot {
	if found := waitsForRole(s); found != nil {
		return found
	}
	if s.Spec.PodManagementPolicy == appsv1.ParallelPodManagement || s.Replicas < 2 {
		return nil
	}
	var found []Spot
	switch {
	case s.Manifests.AsksAll(s.Set), s.needsOthers():
		found = one("spec.podManagementPolicy", fmt.Sprintf("%s is Ready only with a leader, which needs %d members, but the second pod is created only when the first is Ready", s.Pod(0), max(s.Manifests.Founders(s.Set), s.Replicas/2+1)),
			"podManagementPolicy: Parallel")
	case s.needsSlots():
		found = one("spec.podManagementPolicy", s.Pod(0)+" is Ready only once the cluster is created, which needs the other members, but the second pod is created only when the first is Ready", "podManagementPolicy: Parallel")
	default:
		found = s.waitsAgain()
	}
	if found == nil {
		return nil
	}
	service := s.governing()
	if less := s.readyAsOne(found[0].What); less != nil && service != nil && service.Spec.ClusterIP != corev1.ClusterIPNone {
		return less // clients use it, and are to be sent to Ready pods alone
	}
	if service != nil && service.Spec.ClusterIP == corev1.ClusterIPNone && !service.Spec.PublishNotReadyAddresses {
		found[0].YAML += "\n---\n" + s.published(service, &found[0])
	}
	return found
}

// needsOthers reports whether a member is Ready only once a majority runs, from the first start on: a probe asks for a port that opens only
// then, or for a leader that takes all of them.
func (s *subject) needsOthers() bool {
	c := MainContainer(s.Set)
	if s.streamsTogether() && (s.needsLeader(c.StartupProbe) != nil || s.needsLeader(c.ReadinessProbe) != nil) {
		return true
	}
	return c.ReadinessProbe != nil && s.opensLate() && !s.profile().Traits.NeedsOthers && s.succeeds(c.ReadinessProbe) == profile.Late
}

// needsSlots reports whether a member is Ready only once the cluster has been created, which takes the others.
func (s *subject) needsSlots() bool {
	return s.check(MainContainer(s.Set).ReadinessProbe, func(m *profile.Match) bool { return m.Always && m.Needs == profile.Creation }) != nil
}

// Deadlock says why the pods of a set never become Ready, although the simulated ones do: they need each other for it, and the others are not created before, or not found.
func (m *Manifests) Deadlock(s *Set) string {
	sub := &subject{s, m}
	if s.Said || s.Replicas < 2 || MainContainer(s) == nil || !sub.needsOthers() && !sub.needsSlots() {
		return ""
	}
	if found := waitsForItself(sub); found != nil {
		return found[0].What
	}
	if service := sub.unpublished(); service != nil && sub.needsOthers() && sub.onlyBy(service) {
		return "the pods are Ready only once they find each other, but the Service " + service.Name + " publishes only Ready pods"
	}
	return ""
}

// abroad finds a pod that the members are configured to find in another namespace than its set is in, where each has to find its own address.
func (m *Manifests) abroad(s *Set) (why string, found []Spot) {
	if !settingOf(m, s, fact.OneNamespace) {
		return "", nil
	}
	own := s.Manifest.ExplicitNamespace()
	for _, p := range m.podsNamed(s) {
		if p.set != s.Name || p.service != s.Spec.ServiceName || p.namespace == "" || p.ordinal < 0 || p.ordinal >= identity.Replicas(s.StatefulSet) {
			continue
		}
		if own = cmp.Or(own, p.namespace); p.namespace != own { // all pods of a set are in one
			right := strings.Replace(p.text, "."+p.service+"."+p.namespace, "."+p.service+"."+own, 1)
			why = fmt.Sprintf("the pods look for %s, but that pod is %s, so it never becomes a member", p.text, right)
			return why, []Spot{(&subject{s, m}).renamed(why, p.text, right)}
		}
	}
	return "", nil
}

// renamed is what to write so that a variable of the server has another name in it.
func (s *subject) renamed(what, wrong, right string) Spot {
	found := Spot{Path: s.container(), Into: s.container(), What: what, Unknown: "where the names are set"}
	from := s.Server(s.Set).Fact(fact.Peers).From
	for _, v := range MainContainer(s.Set).Env {
		if value := strings.ReplaceAll(v.Value, wrong, right); v.Name == from.Name && value != v.Value {
			found.Unknown, found.YAML = "", "env:\n  - name: "+v.Name+"\n    value: "+yamlWord(value)
		}
	}
	return found
}
