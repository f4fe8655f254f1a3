package nodes

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	helper "k8s.io/component-helpers/resource"

	"statefulsim/controller/condition"
	"statefulsim/controller/scheduler"
	"statefulsim/controller/store"
	"statefulsim/controller/volumebinding/pv"
	"statefulsim/sim/internal/snapshot"
	"statefulsim/sim/why/internal/stuck"
)

// ByNode says of each node why a pod cannot go there. Of many nodes those stand together of which the same is to be said.
func ByNode(s *Snapshot, pod *corev1.Pod) (lines []string) {
	const most = 12
	names, reasons := []string{}, []string{}
	for node := range store.All[*corev1.Node](s.View) {
		if why := Refusals(s, pod, node); len(why) > 0 {
			names, reasons = append(names, node.Name), append(reasons, strings.Join(why, "; "))
		}
	}
	if len(names) > most {
		names, reasons = together(names, reasons)
	}
	for i := range names {
		lines = append(lines, names[i]+": "+reasons[i])
	}
	return lines
}

// together joins the names that have the same reason.
func together(names, reasons []string) (joined, each []string) {
	for i, reason := range reasons {
		if at := slices.Index(each, reason); at >= 0 {
			joined[at] += ", " + names[i]
		} else {
			joined, each = append(joined, names[i]), append(each, reason)
		}
	}
	return joined, each
}

// Refusals are what keeps a pod from a node, in the order of the scheduler's filters. What is known of the cluster words most of them; the scheduler
// is asked for the rest, so that none is left out.
func Refusals(s *Snapshot, pod *corev1.Pod, node *corev1.Node) (why []string) {
	explained := map[string]bool{}
	add := func(plugin string, reasons ...string) {
		explained[plugin] = explained[plugin] || len(reasons) > 0
		why = append(why, reasons...)
	}
	if node.Spec.Unschedulable {
		add("NodeUnschedulable", "cordoned")
	}
	if !condition.NodeReady(node) {
		add("TaintToleration", "not Ready")
	}
	for i := range node.Spec.Taints {
		if t := &node.Spec.Taints[i]; keepsOff(pod, t) || len(why) == 0 && untolerated(pod, t) {
			add("TaintToleration", "has the taint "+t.ToString())
		}
	}
	explained["TaintToleration"] = len(why) > 0 // a node that is cordoned or not Ready has a taint for it
	if !wants(pod, node) {
		add("NodeAffinity", "does not match its node selector or node affinity"+lacking(pod, node))
	}
	add("NodePorts", takenPorts(s, pod, node)...)
	add("NodeResourcesFit", Shortage(s, pod, node)...)
	add("VolumeBinding", Unreachable(s, pod, node)...)
	if other := repelledBy(s, pod, node); other != nil {
		add("InterPodAffinity", "its anti-affinity keeps it away from "+snapshot.NameOf(other)+", which runs there")
	}
	if other := shunnedBy(s, pod, node); other != nil {
		label := becauseOf(pod, other)
		if label != "" {
			label = " because of its label " + label
		}
		add("InterPodAffinity", "the anti-affinity of "+snapshot.NameOf(other)+", which runs there, keeps it away"+label)
	}
	if u := uneven(s, pod, node); u != nil {
		add("PodTopologySpread", u.words())
	}
	type key struct{}
	trial := stuck.Cached(s, key{}, func() *scheduler.Trial { return scheduler.NewTrial(s.View) })
	for _, r := range trial.Refusals(pod, node.Name) {
		if !explained[r.Plugin] {
			why = append(why, cmp.Or(plainly[r.Reason], strings.TrimPrefix(r.Reason, "node(s) ")))
		}
	}
	return why
}

// plainly says what the scheduler says of some nodes of one.
var plainly = map[string]string{
	"Too many pods":                   "already has the maximum number of pods",
	"node(s) exceed max volume count": "already has the maximum number of volumes",
	"node(s) unavailable due to PersistentVolumeClaim with ReadWriteOncePod access mode already in-use by another pod": "another pod uses its claim, which is ReadWriteOncePod",
	"node(s) didn't match pod affinity rules":                                       "the pods that its affinity requires are not running there",
	"node(s) didn't match pod topology spread constraints (missing required label)": "lacks the label that one of its spread constraints needs",
	"node(s) didn't find available persistent volumes to bind":                      "no free volume can be used there",
}

// keepsOff reports whether somebody's own taint keeps a pod away; those of the node controller repeat the finding about the node.
func keepsOff(pod *corev1.Pod, t *corev1.Taint) bool {
	return t.Effect != corev1.TaintEffectPreferNoSchedule && !strings.HasPrefix(t.Key, "node.kubernetes.io/") && !tolerates(pod, t)
}

func tolerates(pod *corev1.Pod, taint *corev1.Taint) bool {
	return slices.ContainsFunc(pod.Spec.Tolerations, func(t corev1.Toleration) bool { return covers(&t, taint) })
}

func covers(t *corev1.Toleration, taint *corev1.Taint) bool {
	return (t.Key == "" || t.Key == taint.Key) && (t.Effect == "" || t.Effect == taint.Effect) && (t.Operator == corev1.TolerationOpExists || t.Value == taint.Value)
}

// lacking describes the labels of a pod's node selector that a node does not have.
func lacking(pod *corev1.Pod, node *corev1.Node) string {
	var missing []string
	for _, key := range missingLabels(pod, node) {
		missing = append(missing, key+"="+pod.Spec.NodeSelector[key])
	}
	if len(missing) > 0 {
		return ": it lacks " + strings.Join(missing, ", ")
	}
	return ""
}

func missingLabels(pod *corev1.Pod, node *corev1.Node) (missing []string) {
	for _, key := range slices.Sorted(maps.Keys(pod.Spec.NodeSelector)) {
		if node.Labels[key] != pod.Spec.NodeSelector[key] {
			missing = append(missing, key)
		}
	}
	return missing
}

func wants(pod *corev1.Pod, node *corev1.Node) bool {
	if !labels.SelectorFromSet(pod.Spec.NodeSelector).Matches(labels.Set(node.Labels)) {
		return false
	}
	if pod.Spec.Affinity == nil || pod.Spec.Affinity.NodeAffinity == nil {
		return true
	}
	required := pod.Spec.Affinity.NodeAffinity.RequiredDuringSchedulingIgnoredDuringExecution
	return required == nil || pv.MatchesNode(required, node)
}

// Shortage compares what a pod asks for with what the pods on a node leave.
func Shortage(s *Snapshot, pod *corev1.Pod, node *corev1.Node) (why []string) {
	for _, name := range []corev1.ResourceName{corev1.ResourceCPU, corev1.ResourceMemory} {
		asked, free := Requested(pod, name), free(s, node, name)
		if !asked.IsZero() && asked.Cmp(free) > 0 {
			why = append(why, fmt.Sprintf("the pod requests %s %s but only %s is free", asked.String(), name, free.String()))
		}
	}
	return why
}

// free is what the pods on a node leave of a resource.
func free(s *Snapshot, node *corev1.Node, name corev1.ResourceName) resource.Quantity {
	free := node.Status.Allocatable[name].DeepCopy()
	for other := range store.PodsOn(s.View, node.Name) {
		if !condition.PodTerminal(other) {
			free.Sub(Requested(other, name))
		}
	}
	return free
}

// Requested is what the scheduler sets aside for a pod. A resize that its node can never grant does not count.
func Requested(pod *corev1.Pod, name corev1.ResourceName) resource.Quantity {
	return helper.PodRequests(pod, helper.PodResourcesOptions{UseStatusResources: true})[name]
}

// Unreachable names the pod's volumes that cannot be used on a node.
func Unreachable(s *Snapshot, pod *corev1.Pod, node *corev1.Node) (why []string) {
	for _, name := range snapshot.ClaimsOf(pod) {
		volume := s.VolumeOf(pod.Namespace, name)
		if volume == nil || volume.Spec.NodeAffinity == nil || volume.Spec.NodeAffinity.Required == nil {
			continue
		}
		if !pv.MatchesNode(volume.Spec.NodeAffinity.Required, node) {
			why = append(why, "the volume of its claim "+name+" cannot be used there (it belongs to "+stuck.Topology(volume.Spec.NodeAffinity.Required)+")")
		}
	}
	return why
}

// repelledBy is a pod that a required anti-affinity term of this one keeps it away from on a node.
func repelledBy(s *Snapshot, pod *corev1.Pod, node *corev1.Node) *corev1.Pod {
	return inDomain(s, pod, node, func(other *corev1.Pod, domain string) bool { return repels(pod, other, domain) })
}

// shunnedBy is a pod whose own required anti-affinity keeps this one away from a node, although this one does not ask for that: the rule holds both ways
// (pkg/scheduler/framework/plugins/interpodaffinity/filtering.go:satisfyExistingPodsAntiAffinity).
func shunnedBy(s *Snapshot, pod *corev1.Pod, node *corev1.Node) *corev1.Pod {
	return inDomain(s, pod, node, func(other *corev1.Pod, domain string) bool {
		return repels(other, pod, domain) && !repels(pod, other, domain)
	})
}

// inDomain finds a pod that repels another, or is repelled, and shares the node's value of a topology key for which the test holds; nil if there is none.
func inDomain(
	s *Snapshot, pod *corev1.Pod, node *corev1.Node, test func(other *corev1.Pod, key string) bool,
) *corev1.Pod {
	for _, other := range repellingOf(s, pod) {
		host, ok := store.Get[*corev1.Node](s.View, "", other.Spec.NodeName)
		if !ok {
			continue
		}
		for key, value := range node.Labels {
			if host.Labels[key] == value && test(other, key) {
				return other
			}
		}
	}
	return nil
}

// repellingOf are the pods on nodes that do not share some place with a pod, because of its required anti-affinity or theirs. They are looked for once, since each node
// is held against them.
func repellingOf(s *Snapshot, pod *corev1.Pod) []*corev1.Pod {
	type key *corev1.Pod
	return stuck.Cached(s, key(pod), func() (rivals []*corev1.Pod) {
		for other := range store.In[*corev1.Pod](s.View, pod.Namespace) {
			if other.Spec.NodeName != "" && other.UID != pod.UID && !condition.PodTerminal(other) && (repels(pod, other, "") || repels(other, pod, "")) {
				rivals = append(rivals, other)
			}
		}
		return rivals
	})
}

// repels reports whether a required anti-affinity term of a pod keeps another out of its domain of a topology key; "" is any.
func repels(pod, other *corev1.Pod, key string) bool {
	if pod.Spec.Affinity == nil || pod.Spec.Affinity.PodAntiAffinity == nil {
		return false
	}
	return slices.ContainsFunc(pod.Spec.Affinity.PodAntiAffinity.RequiredDuringSchedulingIgnoredDuringExecution, func(term corev1.PodAffinityTerm) bool {
		return separates(&term, other, key)
	})
}

// separates reports whether such a term is about a pod, and about a topology key; "" is any.
func separates(term *corev1.PodAffinityTerm, pod *corev1.Pod, key string) bool {
	selector, err := metav1.LabelSelectorAsSelector(term.LabelSelector)
	return err == nil && (key == "" || term.TopologyKey == key) && selector.Matches(labels.Set(pod.Labels))
}
