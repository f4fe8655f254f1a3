package nodes

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"

	"statefulsim/controller/identity"
	"statefulsim/controller/store"
	"statefulsim/controller/volumebinding/pv"
	"statefulsim/controller/words"
	"statefulsim/sim/trace"
	"statefulsim/sim/why/internal/stuck"
)

// imbalance is what a spread rule sees if a pod goes to a node.
type imbalance struct {
	key, domain, least string // the rule's topology key, the node's domain, and the one with the fewest pods; "" if that is missing
	more, fewest       int    // how many pods these would have
	skew               int32
}

func (u *imbalance) words() string {
	return fmt.Sprintf("its spread constraint on %s rules it out: %s would have %d of its pods, %s has %d and maxSkew is %d",
		u.key, u.domain, u.more, cmp.Or(u.least, "a missing domain"), u.fewest, u.skew)
}

// uneven finds the spread rule of a pod that forbids it a node; nil if none does
// (pkg/scheduler/framework/plugins/podtopologyspread/filtering.go:Filter).
func uneven(s *Snapshot, pod *corev1.Pod, node *corev1.Node) *imbalance {
	for i := range pod.Spec.TopologySpreadConstraints {
		c := &pod.Spec.TopologySpreadConstraints[i]
		domain, has := node.Labels[c.TopologyKey]
		if c.WhenUnsatisfiable != corev1.DoNotSchedule || !has {
			continue
		}
		selector := spreadOver(pod, c)
		counts := domains(s, pod, c, selector)
		u := &imbalance{key: c.TopologyKey, domain: domain, more: counts[domain], skew: c.MaxSkew}
		if u.fewest, u.least = fewest(counts); c.MinDomains != nil && len(counts) < int(*c.MinDomains) {
			u.fewest, u.least = 0, ""
		}
		if selector.Matches(labels.Set(pod.Labels)) {
			u.more++
		}
		if u.more-u.fewest > int(c.MaxSkew) {
			return u
		}
	}
	return nil
}

// SpreadUnevenly completes a finding about a pod that a spread rule keeps off its nodes, if a node counts there that takes no such pod, or if its own set is still to
// create the pods that would even the domains out: under OrderedReady the set creates them only once this one is Ready.
func SpreadUnevenly(s *Snapshot, f *Finding, pod *corev1.Pod, nodes []*corev1.Node) {
	set, honoring := s.SetOf(pod), honoring(pod)
	for _, node := range nodes {
		u := uneven(s, pod, node)
		if u != nil && u.least != "" && uneven(s, honoring, node) == nil {
			f.Rule += fmt.Sprintf(" The spread constraint counts %s although the pod cannot go there: nodes that are cordoned or tainted are left out only with nodeTaintsPolicy: Honor.", u.least)
			return
		}
		newDomain(s, u, f)
		if u == nil || set == nil || stuck.Parallel(set) || s.LowestUnready(set) != pod {
			continue
		}
		absent := slices.DeleteFunc(s.Absent(set), func(name string) bool { return !goesTo(s, pod, name, u) })
		if len(absent) == 0 {
			continue
		}
		f.Rule += fmt.Sprintf(" The pods wait for each other: %s has %d because %s missing. Under OrderedReady the set creates %s only when %s is Ready.",
			u.least, u.fewest, words.And(absent)+words.Plural(len(absent), " is", " are"), words.Plural(len(absent), "it", "them"), pod.Name)
		again, files := stuck.AllAtOnce(s, set, identity.Replicas(set), nil)
		f.Cure = append([]Cure{again}, f.Cure...)
		f.Needs(files)
		return
	}
}

// newDomain adds to the chain of a finding that a node has joined in the domain with the fewest pods. u may be nil.
func newDomain(s *Snapshot, u *imbalance, f *Finding) {
	for node := range store.All[*corev1.Node](s.View) {
		if joined := s.LastAbout(trace.KindMachine, node.Name, trace.VerbJoin, ""); u != nil && joined != nil && joined.At <= f.Since && node.Labels[u.key] == u.least {
			f.From = append(f.From, joined.Seq)
		}
	}
}

// goesTo reports whether another pod of a set can go to the domain with the fewest pods: a node there takes pods like this one, and its volumes are there, or it has
// none yet.
func goesTo(s *Snapshot, pod *corev1.Pod, name string, u *imbalance) bool {
	set, opens := s.SetOf(pod), false
	for node := range store.All[*corev1.Node](s.View) {
		if node.Labels[u.key] != u.least || node.Spec.Unschedulable || tainted(pod, node) || !wants(pod, node) || len(Shortage(s, pod, node)) > 0 {
			continue
		}
		opens = opens || !slices.ContainsFunc(set.Spec.VolumeClaimTemplates, func(t corev1.PersistentVolumeClaim) bool {
			volume := s.VolumeOf(set.Namespace, t.Name+"-"+name)
			return volume != nil && volume.Spec.NodeAffinity != nil && !pv.MatchesNode(volume.Spec.NodeAffinity.Required, node)
		})
	}
	return opens && u.least != ""
}

// honorCure lets the spread rules of a set's template leave out the nodes whose taints keep its pods off, if that lets a pod go to one of some nodes. A rule counts
// those otherwise, and they stay without pods (kubernetes.io/docs/concepts/scheduling-eviction/topology-spread-constraints, nodeTaintsPolicy).
func honorCure(s *Snapshot, set *appsv1.StatefulSet, pod *corev1.Pod, nodes []*corev1.Node) []Cure {
	honoring, ops := honoring(pod), []string{}
	for i, c := range pod.Spec.TopologySpreadConstraints {
		if c.WhenUnsatisfiable == corev1.DoNotSchedule && (c.NodeTaintsPolicy == nil || *c.NodeTaintsPolicy != corev1.NodeInclusionPolicyHonor) {
			ops = append(ops, fmt.Sprintf(`{"op":"add","path":"/spec/template/spec/topologySpreadConstraints/%d/nodeTaintsPolicy","value":"Honor"}`, i))
		}
	}
	if len(ops) == 0 || len(honoring.Spec.TopologySpreadConstraints) != len(set.Spec.Template.Spec.TopologySpreadConstraints) ||
		!slices.ContainsFunc(nodes, func(node *corev1.Node) bool { return uneven(s, pod, node) != nil && uneven(s, honoring, node) == nil }) {
		return nil
	}
	return []Cure{stuck.Typed(loosened(set, pod, strings.Join(ops, ",")), "nodes whose taints keep the pods off, such as cordoned ones, then no longer count as empty domains", stuck.OthersWait(set))}
}

// honoring is a pod whose spread rules leave out the nodes whose taints keep it off.
func honoring(pod *corev1.Pod) *corev1.Pod {
	pod = pod.DeepCopy()
	for i := range pod.Spec.TopologySpreadConstraints {
		pod.Spec.TopologySpreadConstraints[i].NodeTaintsPolicy = new(corev1.NodeInclusionPolicyHonor)
	}
	return pod
}

// spreadOver selects the pods that a constraint counts.
func spreadOver(pod *corev1.Pod, c *corev1.TopologySpreadConstraint) labels.Selector {
	selector, err := metav1.LabelSelectorAsSelector(c.LabelSelector)
	if err != nil {
		return labels.Nothing()
	}
	for _, key := range c.MatchLabelKeys {
		if value, has := pod.Labels[key]; has {
			same, _ := labels.SelectorFromSet(labels.Set{key: value}).Requirements()
			selector = selector.Add(same...)
		}
	}
	return selector
}

// domains counts the selected pods in each domain of a constraint. The nodes that the constraint's policies leave out make none
// (pkg/scheduler/framework/plugins/podtopologyspread/common.go:matchNodeInclusionPolicies).
func domains(
	s *Snapshot, pod *corev1.Pod, c *corev1.TopologySpreadConstraint, selector labels.Selector,
) map[string]int {
	type key *corev1.TopologySpreadConstraint
	return stuck.Cached(s, key(c), func() map[string]int { return countByDomain(s, pod, c, selector) })
}

func countByDomain(
	s *Snapshot, pod *corev1.Pod, c *corev1.TopologySpreadConstraint, selector labels.Selector,
) map[string]int {
	counts := map[string]int{}
	for node := range store.All[*corev1.Node](s.View) {
		domain, has := node.Labels[c.TopologyKey]
		ignoresAffinity := c.NodeAffinityPolicy != nil && *c.NodeAffinityPolicy == corev1.NodeInclusionPolicyIgnore
		honorsTaints := c.NodeTaintsPolicy != nil && *c.NodeTaintsPolicy == corev1.NodeInclusionPolicyHonor
		if !has || !ignoresAffinity && !wants(pod, node) || honorsTaints && tainted(pod, node) {
			continue
		}
		counts[domain] += 0
		for other := range store.PodsOn(s.View, node.Name) {
			if other.Namespace == pod.Namespace && other.DeletionTimestamp == nil && selector.Matches(labels.Set(other.Labels)) {
				counts[domain]++
			}
		}
	}
	return counts
}

// tainted reports whether a node has a taint that keeps a pod away.
func tainted(pod *corev1.Pod, node *corev1.Node) bool {
	return slices.ContainsFunc(node.Spec.Taints, func(t corev1.Taint) bool { return untolerated(pod, &t) })
}

func untolerated(pod *corev1.Pod, t *corev1.Taint) bool {
	return t.Effect != corev1.TaintEffectPreferNoSchedule && !tolerates(pod, t)
}

// fewest is the domain with the fewest pods, the first by name of several.
func fewest(counts map[string]int) (least int, where string) {
	for domain, n := range counts {
		if where == "" || n < least || n == least && domain < where {
			least, where = n, domain
		}
	}
	return least, where
}
