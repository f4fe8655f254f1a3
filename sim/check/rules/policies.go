package rules

import (
	"slices"
	"strconv"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	networkingv1 "k8s.io/api/networking/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"

	"statefulsim/controller/identity"
	"statefulsim/controller/words"
	"statefulsim/scenarios"
	"statefulsim/scenarios/lang"
	"statefulsim/scenarios/objects/policy"
	"statefulsim/scenarios/software/profile/fact"
	"statefulsim/scenarios/software/waits"
	"statefulsim/sim/check/software"
	"statefulsim/sim/trace"
)

// policies returns the NetworkPolicies of the manifests.
func (m *Manifests) policies() *policy.Rules {
	rules := &policy.Rules{Partial: true}
	for _, all := range [][]scenarios.Manifest{m.Objects, m.Others} {
		for i := range all {
			rules.Add(all[i].Object)
		}
	}
	return rules
}

// CutOff reports whether a NetworkPolicy blocks a connection that the database of a set needs.
func (m *Manifests) CutOff(s *Set) bool {
	return slices.ContainsFunc(m.databaseOf(s), func(one *Set) bool { return policyBlocks(&subject{one, m}) != nil })
}

// policyBlocks finds the connections that a database needs and that no policy allows. The first of its sets gets the advice for all.
func policyBlocks(s *subject) []Spot {
	rules := s.policies()
	if len(rules.Policies) == 0 {
		return nil
	}
	sets := s.databaseOf(s.Set)
	if len(sets) == 0 || sets[0].StatefulSet != s.StatefulSet {
		return nil
	}
	var needed []policy.Connection
	for _, one := range sets {
		needed = append(needed, (&subject{one, s.Manifests}).connections(rules, sets)...)
	}
	certain := slices.DeleteFunc(slices.Clone(needed), func(c policy.Connection) bool { return c.Maybe || rules.Judge(c).Passage != policy.Barred })
	if len(certain) == 0 {
		return nil
	}
	var objects []string
	for _, p := range rules.Allowing(needed) {
		objects = append(objects, "apiVersion: networking.k8s.io/v1\nkind: NetworkPolicy\nmetadata: "+s.namedIn(p.Namespace, p.Name)+"\n"+policy.Spec(p))
	}
	in := s.deciding(rules.Judge(certain[0]))
	return []Spot{{Path: "spec.podSelector", Object: "NetworkPolicy " + trace.Name(in.Object.GetNamespace(), in.Object.GetName()), In: in,
		What: "no policy allows " + rules.Lacking(certain), YAML: strings.Join(objects, "\n---\n"), heed: unknownPorts(rules, needed),
		Undrilled: slices.ContainsFunc(sets, func(one *Set) bool { return (&subject{one, s.Manifests}).shutOut() != "" })}}
}

// unknownPorts says where the new policy is wider than it has to be, or returns "".
func unknownPorts(rules *policy.Rules, needed []policy.Connection) string {
	var wide []string
	for _, c := range needed {
		if rules.Judge(c).Passage == policy.Barred && (c.Port.Number == 0 || c.To.Is == policy.APIServer) && !slices.Contains(wide, c.To.Group) {
			wide = append(wide, c.To.Group)
		}
	}
	if wide == nil {
		return ""
	}
	return "sim does not know the ports or the address of " + words.And(wide) + ": narrow the new rule to yours."
}

// namedIn is named for an object of any namespace.
func (s *subject) namedIn(namespace, name string) string {
	if namespace == s.Namespace {
		return s.named(name)
	}
	return "{name: " + quotedIfNeeded(name) + ", namespace: " + quotedIfNeeded(namespace) + "}"
}

// deciding returns the first of the policies that bar a connection.
func (s *subject) deciding(v policy.Verdict) scenarios.Manifest {
	return s.Objects[slices.IndexFunc(s.Objects, func(m scenarios.Manifest) bool {
		_, is := m.Object.(*networkingv1.NetworkPolicy)
		return is && m.Object.GetName() == v.By[0] && m.Object.GetNamespace() == v.Isolated().Namespace
	})]
}

// databaseOf returns the sets with pods that are one database with a set, in the order of the manifests. Sentinels belong to their Redis.
func (m *Manifests) databaseOf(s *Set) (all []*Set) {
	if redis := m.Watching(s); redis != nil {
		s = redis
	}
	members := m.Ensemble(s)
	for i := range m.Sets {
		if one := &m.Sets[i]; one.Replicas > 0 && (one == s || slices.Contains(members, one) || m.Watching(one) == s) {
			all = append(all, one)
		}
	}
	return all
}

// connections returns those that the pods of a set need.
func (s *subject) connections(rules *policy.Rules, database []*Set) []policy.Connection {
	process, own := ProcessOf(s.Runs), s.end(0)
	if s.Watching(s.Set) != nil {
		process = ProcessOf(software.Watched.Runs)
	}
	if strings.Contains(s.Runs, ",addresses="+lang.AddressesIP) || s.Spec.ServiceName == "" {
		process.Addresses = lang.AddressesIP
	}
	process.Operator.Preset = s.operator()
	var others []policy.End
	for _, one := range database {
		if one.StatefulSet != s.StatefulSet {
			others = append(others, one.end(0))
		} else if s.Replicas > 1 {
			others = append(others, s.end(1))
		}
	}
	all := append(rules.Needs(&process, own, others...), s.awaitedBy(own)...)
	for _, job := range s.initialisers() {
		all = append(all, s.fromJob(job)...)
	}
	if keeper := s.Keeper(s.Set); keeper != nil {
		runs := ProcessOf(keeper.Runs)
		all = append(all, policy.Connection{From: own, To: keeper.end(0), Port: policy.Of(&runs).ForClients(&keeper.Spec.Template.Spec)}, policy.ToDNS(own))
	}
	if process.Kind == lang.Patroni {
		all = append(all, s.toLock(own)...)
	}
	if asks := s.Spec.Template.Spec.DNSPolicy; asks == corev1.DNSNone || asks == corev1.DNSDefault {
		return slices.DeleteFunc(all, func(c policy.Connection) bool { return c.To.Is == policy.DNS })
	}
	return all
}

// operator returns the preset of the set's operator, or "".
func (s *Set) operator() string {
	if option := operatorOption.FindStringSubmatch(s.Runs); option != nil {
		if preset := operatorPreset.FindStringSubmatch(option[1]); preset != nil {
			return preset[1]
		}
	}
	return ""
}

// toLock returns the connections to the store with Patroni's lock.
func (s *subject) toLock(own policy.End) []policy.Connection {
	_, dcs, _ := strings.Cut(s.Runs, ",dcs=")
	if dcs, _, _ = strings.Cut(dcs, ","); dcs == lang.PatroniInKubernetes || dcs == "" && !settingOf(s.Manifests, s.Set, fact.LockOutside) {
		return []policy.Connection{policy.ToAPIServer(own)}
	}
	names := policy.ToDNS(own)
	names.Maybe = true // its address may be a number
	return []policy.Connection{policy.ToLockStore(own), names}
}

// end returns the i-th pod of the set.
func (s *Set) end(i int) policy.End {
	has := labels.Merge(s.Spec.Template.Labels, labels.Set{appsv1.StatefulSetPodNameLabel: s.Pod(i), appsv1.PodIndexLabel: strconv.Itoa(identity.Start(s.StatefulSet) + i)})
	e := policy.PodEnd(&corev1.Pod{ObjectMeta: metav1.ObjectMeta{Namespace: s.Namespace, Name: s.Pod(i), Labels: has}, Spec: s.Spec.Template.Spec}, s.StatefulSet)
	e.Sparse = s.HasOperator()
	return e
}

// awaitedBy returns the connections to the servers of the manifests for which the init containers of a set wait.
func (s *subject) awaitedBy(own policy.End) (all []policy.Connection) {
	for _, c := range s.Spec.Template.Spec.InitContainers {
		for _, a := range waits.Of(s.pod(0), c.Name).For {
			for _, m := range s.Objects {
				service, is := m.Object.(*corev1.Service)
				if is && slices.ContainsFunc(a.Services(s.Namespace), func(w lang.ServiceName) bool { return w.Namespace == service.Namespace && w.Name == service.Name }) {
					all = append(append(all, policy.ToDNS(own)), s.through(own, service, int32(a.Port))...)
				}
			}
		}
	}
	return all
}

// through returns the connections to the sets and the Deployments behind a port of a Service; none for the port 0.
func (s *subject) through(own policy.End, service *corev1.Service, number int32) (all []policy.Connection) {
	port := corev1.ServicePort{Port: number}
	if at := slices.IndexFunc(service.Spec.Ports, func(p corev1.ServicePort) bool { return p.Port == number }); at >= 0 && service.Spec.ClusterIP != corev1.ClusterIPNone {
		port = service.Spec.Ports[at]
	}
	for _, m := range s.Objects {
		var to policy.End
		switch o := m.Object.(type) {
		case *appsv1.StatefulSet:
			to = (&Set{StatefulSet: o}).end(0)
		case *appsv1.Deployment:
			to = policy.End{Name: o.Name, Group: o.Name, Namespace: o.Namespace, Labels: o.Spec.Template.Labels, Spec: &o.Spec.Template.Spec, Selector: o.Spec.Selector}
		}
		if number != 0 && to.Namespace == service.Namespace && lang.LeadsTo(service, to.Labels) {
			all = append(all, policy.Connection{From: own, To: to, Port: policy.Port{Number: lang.TargetPort(to.Spec, &port)}})
		}
	}
	return all
}
