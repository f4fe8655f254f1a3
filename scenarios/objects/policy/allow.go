package policy

import (
	"reflect"
	"slices"
	"strconv"

	corev1 "k8s.io/api/core/v1"
	networkingv1 "k8s.io/api/networking/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/intstr"
)

// Allowing returns new policies, one for each group of pods, that allow those of some connections which are barred. A policy isolates the pods that it selects,
// so these have only the directions in which the pods are isolated already.
func (r *Rules) Allowing(connections []Connection) []*networkingv1.NetworkPolicy {
	var all []*allowance
	of := func(e *End) *allowance {
		at := slices.IndexFunc(all, func(a *allowance) bool { return a.Namespace == e.Namespace && a.Group == e.Group })
		if at < 0 {
			at, all = len(all), append(all, &allowance{End: *e})
		}
		return all[at]
	}
	for _, c := range connections {
		if r.isolation(&c.From, networkingv1.PolicyTypeEgress).lets(&c, &c.To) == no {
			a := of(&c.From)
			a.egress = with(a.egress, rule{peersOf(&c.To, c.From.Namespace), portsOf(&c)})
		}
		if r.isolation(&c.To, networkingv1.PolicyTypeIngress).lets(&c, &c.From) == no {
			a := of(&c.To)
			a.ingress = with(a.ingress, rule{peersOf(&c.From, c.To.Namespace), portsOf(&c)})
		}
	}
	policies := make([]*networkingv1.NetworkPolicy, len(all))
	for i, a := range all {
		policies[i] = a.policy(r.freeName(a.Namespace, "allow-"+a.Group))
	}
	return policies
}

// allowance is what a group of pods lacks.
type allowance struct {
	End
	ingress, egress []rule
}

// with adds a rule, or its ports to the rule for the same peers.
func with(rules []rule, more rule) []rule {
	at := slices.IndexFunc(rules, func(r rule) bool { return reflect.DeepEqual(r.peers, more.peers) })
	if at < 0 {
		return append(rules, more)
	}
	has := &rules[at]
	if has.ports == nil || more.ports == nil {
		has.ports = nil
		return rules
	}
	for _, port := range more.ports {
		if !slices.ContainsFunc(has.ports, func(p networkingv1.NetworkPolicyPort) bool { return reflect.DeepEqual(p, port) }) {
			has.ports = append(has.ports, port)
		}
	}
	return rules
}

func (a *allowance) policy(name string) *networkingv1.NetworkPolicy {
	p := &networkingv1.NetworkPolicy{
		TypeMeta:   metav1.TypeMeta{APIVersion: networkingv1.SchemeGroupVersion.String(), Kind: "NetworkPolicy"},
		ObjectMeta: metav1.ObjectMeta{Namespace: a.Namespace, Name: name},
		Spec:       networkingv1.NetworkPolicySpec{PodSelector: *a.Selector},
	}
	for _, r := range a.ingress {
		p.Spec.Ingress = append(p.Spec.Ingress, networkingv1.NetworkPolicyIngressRule{From: r.peers, Ports: r.ports})
	}
	for _, r := range a.egress {
		p.Spec.Egress = append(p.Spec.Egress, networkingv1.NetworkPolicyEgressRule{To: r.peers, Ports: r.ports})
	}
	if a.ingress != nil {
		p.Spec.PolicyTypes = append(p.Spec.PolicyTypes, networkingv1.PolicyTypeIngress)
	}
	if a.egress != nil {
		p.Spec.PolicyTypes = append(p.Spec.PolicyTypes, networkingv1.PolicyTypeEgress)
	}
	return p
}

// freeName returns a name that no policy of a namespace has.
func (r *Rules) freeName(namespace, wanted string) string {
	name := wanted
	for n := 2; slices.ContainsFunc(r.Policies, func(p *networkingv1.NetworkPolicy) bool { return p.Namespace == namespace && p.Name == name }); n++ {
		name = wanted + "-" + strconv.Itoa(n)
	}
	return name
}

// peersOf returns how a policy in a namespace names an end; nil, which is everybody, if only the cluster's owner knows its address.
func peersOf(e *End, namespace string) []networkingv1.NetworkPolicyPeer {
	peer := networkingv1.NetworkPolicyPeer{PodSelector: e.Selector}
	switch {
	case e.Is == Outside && e.Address.IsValid():
		return []networkingv1.NetworkPolicyPeer{{IPBlock: &networkingv1.IPBlock{CIDR: e.Address.String() + "/" + strconv.Itoa(e.Address.BitLen())}}}
	case e.Is == Operator && e.Namespace == "":
		return []networkingv1.NetworkPolicyPeer{{NamespaceSelector: &metav1.LabelSelector{}}}
	case e.Namespace == "" || e.onHost():
		return nil
	case e.Is != Pod:
		peer.PodSelector = &metav1.LabelSelector{MatchLabels: e.Labels}
	}
	if e.Namespace != namespace {
		peer.NamespaceSelector = &metav1.LabelSelector{MatchLabels: map[string]string{corev1.LabelMetadataName: e.Namespace}}
	}
	return []networkingv1.NetworkPolicyPeer{peer}
}

// portsOf returns the ports to open for a connection; nil, which is all of them, if its port is not known.
func portsOf(c *Connection) []networkingv1.NetworkPolicyPort {
	port := func(protocol corev1.Protocol, number int32) networkingv1.NetworkPolicyPort {
		return networkingv1.NetworkPolicyPort{Protocol: &protocol, Port: new(intstr.FromInt32(number))}
	}
	const tcp = corev1.ProtocolTCP
	switch {
	case c.To.Is == DNS: // long answers come over TCP
		return []networkingv1.NetworkPolicyPort{port(corev1.ProtocolUDP, 53), port(tcp, 53)}
	case c.To.Is == APIServer:
		return []networkingv1.NetworkPolicyPort{port(tcp, 443), port(tcp, 6443)}
	case c.To.Is == LockStore: // etcd, ZooKeeper and Consul
		return []networkingv1.NetworkPolicyPort{port(tcp, 2379), port(tcp, 2181), port(tcp, 8500)}
	case c.Port.Number == 0:
		return nil
	}
	return []networkingv1.NetworkPolicyPort{port(tcp, c.Port.Number)}
}
