package policy

import (
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	networkingv1 "k8s.io/api/networking/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/util/intstr"
)

// rule is a rule of either direction. An empty list matches everything.
type rule struct {
	peers []networkingv1.NetworkPolicyPeer
	ports []networkingv1.NetworkPolicyPort
}

// ruleOf is a rule of a policy, which may or may not select the pod.
type ruleOf struct {
	rule
	selects answer
}

// isolation is what the policies that select a pod allow in one direction.
type isolation struct {
	*Rules
	own      *End
	policies []string // none: the pod is not isolated
	rules    []ruleOf
}

// isolation adds up the policies that select an end. Most plugins cannot tell a pod with hostNetwork from its node, so no policy selects it.
func (r *Rules) isolation(e *End, direction networkingv1.PolicyType) isolation {
	of := isolation{Rules: r, own: e}
	for _, p := range r.Policies {
		spec := &p.Spec
		implied := len(spec.PolicyTypes) == 0 && (direction == networkingv1.PolicyTypeIngress || len(spec.Egress) > 0)
		if e.Is != Pod || e.onHost() || p.Namespace != e.Namespace || !implied && !slices.Contains(spec.PolicyTypes, direction) {
			continue
		}
		is := r.labelled(&spec.PodSelector, e)
		if is == no {
			continue
		}
		if is == yes {
			of.policies = append(of.policies, p.Name)
		}
		if direction == networkingv1.PolicyTypeIngress {
			for _, one := range spec.Ingress {
				of.rules = append(of.rules, ruleOf{rule{one.From, one.Ports}, is})
			}
			continue
		}
		for _, one := range spec.Egress {
			of.rules = append(of.rules, ruleOf{rule{one.To, one.Ports}, is})
		}
	}
	return of
}

// selects is called for each dropped message, so it parses a selector only if that has expressions.
func selects(selector *metav1.LabelSelector, has map[string]string) bool {
	if len(selector.MatchExpressions) == 0 {
		return labels.ValidatedSetSelector(selector.MatchLabels).Matches(labels.Set(has))
	}
	parsed, err := metav1.LabelSelectorAsSelector(selector)
	return err == nil && parsed.Matches(labels.Set(has))
}

// lets judges a connection with its other end. A pod always reaches itself, and its node always reaches it.
func (i isolation) lets(c *Connection, other *End) (best answer) {
	fromNode := other == &c.From && other.onHost() && i.own.Spec != nil && other.Spec.NodeName != "" && other.Spec.NodeName == i.own.Spec.NodeName
	if len(i.policies) == 0 || fromNode || other.Pod != "" && other.Name == i.own.Name {
		return yes
	}
	for _, r := range i.rules {
		who := sure(len(r.peers) == 0)
		for _, peer := range r.peers {
			who = either(who, i.matches(peer, other, len(r.ports) > 0))
		}
		best = either(best, both(both(who, r.selects), r.opens(c)))
	}
	return best
}

// matches reports whether a peer of a rule means an end. exact says that the rule lists its ports.
func (i isolation) matches(peer networkingv1.NetworkPolicyPeer, other *End, exact bool) answer {
	if peer.IPBlock != nil {
		return covers(peer.IPBlock, other)
	}
	if other.onHost() || other.Is == APIServer || other.Is == Outside {
		return no
	}
	is := both(i.inNamespace(peer.NamespaceSelector, other), i.labelled(peer.PodSelector, other))
	anywhere := peer.NamespaceSelector != nil
	switch {
	case other.Is == Pod, is == yes && other.Namespace != "":
		return is
	case other.Is == DNS:
		said := metav1.FormatLabelSelector(peer.NamespaceSelector) + metav1.FormatLabelSelector(peer.PodSelector)
		return both(sure(anywhere && (exact || strings.Contains(said, "dns") || strings.Contains(said, "system"))), answer{Doubtful, "the labels of the cluster's DNS and of its namespace"})
	case anywhere && empty(peer.NamespaceSelector) && empty(peer.PodSelector):
		return yes
	case !empty(peer.PodSelector) && selects(peer.PodSelector, i.own.Labels): // it is meant for the members
		return no
	case !anywhere && other.Namespace != "" && (empty(peer.PodSelector) || !selects(peer.PodSelector, other.Labels)):
		return no
	}
	return answer{Doubtful, "the namespace and the labels of " + other.Name}
}

func empty(selector *metav1.LabelSelector) bool {
	return selector == nil || len(selector.MatchLabels)+len(selector.MatchExpressions) == 0
}

// inNamespace judges the namespace of a peer. Without a selector it is that of the policy.
func (i isolation) inNamespace(selector *metav1.LabelSelector, other *End) answer {
	if selector == nil {
		return sure(other.Namespace == i.own.Namespace)
	}
	has := labels.Merge(i.namespaces[other.Namespace], labels.Set{corev1.LabelMetadataName: other.Namespace})
	if is := selects(selector, has); is || !i.Partial || len(has) > 1 {
		return sure(is)
	}
	// The files do not describe the namespace. If they do not even name it, they may be applied to any.
	for _, key := range []string{corev1.LabelMetadataName, "name"} {
		if name, named := selector.MatchLabels[key]; named && name != other.Namespace && (other.Namespace != metav1.NamespaceDefault || name == metav1.NamespaceSystem) {
			return no
		}
	}
	return answer{Doubtful, "the name and the labels of the namespace"}
}

// labelled judges the labels of a pod.
func (r *Rules) labelled(selector *metav1.LabelSelector, e *End) answer {
	if selector == nil || selects(selector, e.Labels) {
		return yes
	}
	if !r.Partial {
		return no
	}
	may := labels.Merge(e.Labels, nil)
	for key, value := range selector.MatchLabels {
		_, said := e.Labels[key]
		role := strings.Contains(strings.ToLower(key), "role") && slices.Contains([]string{"primary", "master", "leader", "replica", "slave", "standby"}, value)
		if role && (!said || key == "role") || !said && e.Sparse && strings.Contains(key, "/") {
			may[key] = value
		}
	}
	return both(sure(selects(selector, may)), answer{Doubtful, "labels that the pods may get while they run"})
}

// opens judges the port of a connection.
func (r rule) opens(c *Connection) answer {
	best := sure(len(r.ports) == 0)
	for _, p := range r.ports {
		first, last := span(p, c)
		has := func(port int32) bool { return first <= port && port <= last }
		switch {
		case last == 0:
		case has(c.Port.Number):
			return yes
		case slices.ContainsFunc(c.Port.Or, has), c.Port.Guess && (first < last || !slices.Contains(c.Port.Not, first)):
			best = answer{Doubtful, "the port, which sim does not know for sure"}
		}
	}
	return best
}

// span returns the ports of the server that a rule's port means. Both are 0 if it has another protocol, or a name that the server's pod lacks.
func span(p networkingv1.NetworkPolicyPort, c *Connection) (first, last int32) {
	used := corev1.ProtocolTCP
	if c.Port.UDP {
		used = corev1.ProtocolUDP
	}
	switch {
	case p.Protocol == nil && c.Port.UDP, p.Protocol != nil && *p.Protocol != used:
		return 0, 0
	case p.Port == nil:
		return 0, 1<<16 - 1
	case p.Port.Type == intstr.Int && p.EndPort != nil:
		return p.Port.IntVal, *p.EndPort
	case p.Port.Type == intstr.Int:
		return p.Port.IntVal, p.Port.IntVal
	}
	for _, port := range declared(c.To.Spec) {
		if port.Name == p.Port.StrVal && (port.Protocol == used || port.Protocol == "" && !c.Port.UDP) {
			return port.ContainerPort, port.ContainerPort
		}
	}
	return 0, 0
}

// declared returns the ports that the containers of a pod name.
func declared(spec *corev1.PodSpec) (all []corev1.ContainerPort) {
	if spec == nil {
		return nil
	}
	for _, containers := range [][]corev1.Container{spec.Containers, spec.InitContainers} {
		for i := range containers {
			all = append(all, containers[i].Ports...)
		}
	}
	return all
}

// wanted returns labels with which a client would be let in, or "".
func (i isolation) wanted(c Connection) string {
	for _, r := range i.rules {
		for _, peer := range r.peers {
			if peer.PodSelector == nil || r.opens(&c) != yes {
				continue
			}
			with := c.From
			with.Labels = labels.Merge(with.Labels, peer.PodSelector.MatchLabels)
			if i.matches(peer, &with, true) == yes {
				return labels.Set(peer.PodSelector.MatchLabels).String()
			}
		}
	}
	return ""
}
