// Package policy judges connections by NetworkPolicies, and writes the policies that allow them. The simulated cluster, sim why and sim check share it.
//
// It follows k8s.io/api/networking/v1/types.go and kubernetes.io/docs/concepts/services-networking/network-policies. Where the answer depends on something
// that manifests do not say, such as the addresses of pods, the verdict is Doubtful and never Barred.
package policy

import (
	"cmp"
	"encoding/json"
	"iter"
	"slices"
	"strconv"
	"strings"

	corev1 "k8s.io/api/core/v1"
	networkingv1 "k8s.io/api/networking/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"

	"statefulsim/controller/kinds"
	"statefulsim/controller/words"
)

// Rules are the policies of a cluster. The zero value allows everything.
type Rules struct {
	Policies []*networkingv1.NetworkPolicy
	Partial  bool // the objects are only somebody's files: namespaces and pods may have more labels

	namespaces map[string]map[string]string // their labels
	foreign    []*kinds.Other               // policies of network plugins, which have rules of their own
}

// In returns the rules of a cluster. objects yields those of a kind.
func In(objects func(kinds.Kind) iter.Seq[kinds.Object], partial bool) *Rules {
	r := &Rules{Partial: partial}
	for _, kind := range append([]kinds.Kind{kinds.NetworkPolicy, kinds.Namespace}, kinds.Others()...) {
		if kind == kinds.Namespace || IsPolicy(kind) {
			for object := range objects(kind) {
				r.Add(object)
			}
		}
	}
	return r
}

// IsPolicy reports whether a kind is NetworkPolicy, or its like of a network plugin.
func IsPolicy(kind kinds.Kind) bool {
	return kind == kinds.NetworkPolicy || !kind.Registered() && strings.HasSuffix(kind.String(), "NetworkPolicy")
}

// Add takes in an object, if that is a policy or a namespace.
func (r *Rules) Add(object kinds.Object) {
	switch o := object.(type) {
	case *networkingv1.NetworkPolicy:
		r.Policies = append(r.Policies, o)
	case *corev1.Namespace:
		if r.namespaces == nil {
			r.namespaces = map[string]map[string]string{}
		}
		r.namespaces[o.Name] = o.Labels
	case *kinds.Other:
		if strings.HasSuffix(o.Kind, "NetworkPolicy") {
			r.foreign = append(r.foreign, o)
		}
	}
}

// Passage is what policies say of a connection. Rules add up: the greatest value counts.
type Passage int

// The passages.
const (
	Barred Passage = iota
	Doubtful
	Allowed
)

// answer is a passage, with what it depends on if it is Doubtful.
type answer struct {
	Passage
	depends string
}

var yes, no = answer{Passage: Allowed}, answer{}

func sure(is bool) answer {
	if is {
		return yes
	}
	return no
}

func either(a, b answer) answer {
	if b.Passage > a.Passage {
		return b
	}
	return a
}

func both(a, b answer) answer {
	if b.Passage < a.Passage {
		return b
	}
	return a
}

// Verdict is the judgement of a connection.
type Verdict struct {
	Connection
	Passage
	By      []string // the policies that isolate the end which decides
	Egress  bool     // that end is From
	Depends string   // what nobody knows, if it is Doubtful: "the addresses of the pods"

	lacks string // labels with which a client would be let in
}

// Judge judges a connection at both of its ends.
func (r *Rules) Judge(c Connection) Verdict {
	out, in := r.isolation(&c.From, networkingv1.PolicyTypeEgress), r.isolation(&c.To, networkingv1.PolicyTypeIngress)
	leaves, enters := out.lets(&c, &c.To), in.lets(&c, &c.From)
	is := both(leaves, enters)
	v := Verdict{Connection: c, Passage: is.Passage, Depends: is.depends, By: in.policies}
	if leaves.Passage < Allowed && leaves.Passage <= enters.Passage {
		v.By, v.Egress = out.policies, true
	}
	if v.Passage != Barred {
		return v
	}
	if other := r.Foreign(c); other != "" { // it may allow what the others do not
		v.Passage, v.Depends = Doubtful, other
	} else if c.Client && !v.Egress {
		v.lacks = in.wanted(c)
	}
	return v
}

// Isolated returns the end that decides.
func (v *Verdict) Isolated() *End {
	if v.Egress {
		return &v.From
	}
	return &v.To
}

// Lacks returns the labels with which a barred client would be let in, as a selector; "" if there are none.
func (v *Verdict) Lacks() string { return v.lacks }

// Policy names the policies that decide.
func (v *Verdict) Policy() string { return Named(v.By) }

// Named returns "the NetworkPolicy a", or "the NetworkPolicies a and b".
func Named(policies []string) string {
	return "the " + words.Plural(len(policies), "NetworkPolicy ", "NetworkPolicies ") + words.And(policies)
}

// Why says what a barred connection may not do.
func (v *Verdict) Why() string {
	from, to := v.From.Name, v.To.Name
	switch {
	case v.To.Is == DNS && v.Port.UDP:
		return from + " may not ask DNS, on UDP port 53"
	case v.To.Is == APIServer:
		return from + " may not connect to " + to
	case v.Egress:
		return from + " may not connect to " + v.Port.of(to)
	case v.lacks != "":
		return to + " takes no connection from " + from + ", which lacks the labels " + v.lacks
	case v.Port.Number == 0:
		return to + " takes no connection from " + from
	}
	return to + " takes no connection from " + from + " on port " + strconv.Itoa(int(v.Port.Number))
}

func (v Verdict) String() string { return "by " + v.Policy() + ", " + v.Why() }

// Assumption says what is taken for granted when a doubtful connection is let through. It is the same for all pods of a set.
func (v *Verdict) Assumption() string {
	to := v.To.Group
	if v.To.Is == Pod && v.From.Group == to {
		to = "each other"
	}
	from := v.From.Name
	if v.From.Pod != "" {
		from = "the pods of " + v.From.Group
	}
	return v.Policy() + words.Plural(len(v.By), " lets ", " let ") + from + " reach " + to + ": that depends on " + v.Depends
}

// Isolating returns the policies that limit who may connect to a pod.
func (r *Rules) Isolating(e End) []string {
	return r.isolation(&e, networkingv1.PolicyTypeIngress).policies
}

// Foreign names a policy of a network plugin that may select an end of a connection, or returns "". Only Cilium's selector is read.
func (r *Rules) Foreign(c Connection) string {
	at := slices.IndexFunc(r.foreign, func(other *kinds.Other) bool { return mayConcern(other, &c.From) || mayConcern(other, &c.To) })
	if at < 0 {
		return ""
	}
	return "the " + r.foreign[at].Kind + " " + r.foreign[at].Name + " of " + r.foreign[at].APIVersion
}

func mayConcern(policy *kinds.Other, e *End) bool {
	var cilium struct {
		Spec struct{ EndpointSelector metav1.LabelSelector }
	}
	text, err := json.Marshal(policy)
	if policy.Kind != "NetworkPolicy" && policy.Kind != "CiliumNetworkPolicy" || err != nil || json.Unmarshal(text, &cilium) != nil {
		return true
	}
	selector, err := metav1.LabelSelectorAsSelector(&cilium.Spec.EndpointSelector) // Cilium's labels can have a prefix, such as k8s:
	return e.Is == Pod && cmp.Or(policy.Namespace, metav1.NamespaceDefault) == e.Namespace && (err != nil || selector.Matches(labels.Set(e.Labels)))
}
