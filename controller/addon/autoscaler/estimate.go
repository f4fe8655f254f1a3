package autoscaler

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/component-helpers/resource"

	"statefulsim/controller/condition"
	"statefulsim/controller/scheduler"
	"statefulsim/controller/store"
)

// option is a group that could grow, and the effect of that.
type option struct {
	group *Group
	nodes int
	pods  []*corev1.Pod // that would fit on its new nodes
}

// String returns the message of the event TriggeredScaleUp.
func (o option) String() string {
	return fmt.Sprintf("pod triggered scale-up: [{%s %d->%d (max: %d)}]", o.group.Name, o.group.Size, o.group.Size+o.nodes, o.group.Max)
}

// estimate calculates how many nodes of a group the pods need: each new node is filled before the next is added.
func estimate(g *Group, trial *scheduler.Trial, pending []*corev1.Pod) option {
	o, left := option{group: g}, pending
	for g.Size+o.nodes < g.Max && len(left) > 0 {
		trial.AddNode(copyOf(g.Template, g.Size+o.nodes))
		var still []*corev1.Pod
		for _, pod := range left {
			if trial.Place(pod) == "" {
				still = append(still, pod)
			} else {
				o.pods = append(o.pods, pod)
			}
		}
		if len(still) == len(left) {
			break
		}
		left = still
		o.nodes++
	}
	return o
}

// leastWaste returns the options whose new nodes have the smallest part of their CPU and memory unused (pkg/expander/waste/waste.go).
func leastWaste(options []option) (best []option) {
	least := 0.0
	for _, o := range options {
		waste := 0.0
		for _, what := range []corev1.ResourceName{corev1.ResourceCPU, corev1.ResourceMemory} {
			asked := 0.0
			for _, pod := range o.pods {
				requests := resource.PodRequests(pod, resource.PodResourcesOptions{})
				asked += requests.Name(what, "").AsApproximateFloat64()
			}
			waste += 1 - asked/(float64(o.nodes)*o.group.Template.Status.Allocatable.Name(what, "").AsApproximateFloat64())
		}
		if best == nil || waste < least {
			best, least = nil, waste
		}
		if waste == least {
			best = append(best, o)
		}
	}
	return best
}

// refusals counts the reasons why no group grows for a pod: those of the first plugin that keeps it from a new node, or that the
// group may not grow (pkg/processors/status/eventing_scale_up_processor.go:ReasonsMessage).
func refusals(pod *corev1.Pod, groups []Group, cache *store.View) string {
	count := map[string]int{}
	for i := range groups {
		g := &groups[i]
		reasons := []string{"max node group size reached"}
		if g.Size < g.Max {
			trial, added := scheduler.NewTrial(cache), copyOf(g.Template, g.Size)
			trial.AddNode(added)
			reasons = trial.Refused(pod, added.Name)
		}
		for _, reason := range reasons {
			count[reason]++
		}
	}
	var texts []string
	for _, reason := range slices.Sorted(maps.Keys(count)) {
		texts = append(texts, fmt.Sprintf("%d %s", count[reason], reason))
	}
	return strings.Join(texts, ", ")
}

// soon returns the cluster as it will be when all requested nodes have joined. A new node that is not Ready counts as not yet
// joined.
func soon(groups []Group, cache *store.View, now time.Time) *scheduler.Trial {
	trial := scheduler.NewTrial(cache)
	for i := range groups {
		g := &groups[i]
		coming := g.Size
		for _, name := range g.Nodes {
			if node, ok := store.Get[*corev1.Node](cache, "", name); ok && !starting(node, now) {
				coming--
			}
		}
		for n := range coming {
			trial.AddNode(copyOf(g.Template, n))
		}
	}
	return trial
}

func usable(node *corev1.Node) bool {
	return condition.NodeReady(node) && !slices.ContainsFunc(node.Spec.Taints, func(t corev1.Taint) bool { return t.Key == corev1.TaintNodeNotReady })
}

// starting reports whether a node is not Ready because it is new.
func starting(node *corev1.Node, now time.Time) bool {
	return !usable(node) && now.Sub(node.CreationTimestamp.Time) <= startupTime
}

// copyOf returns the n-th node made from a template.
func copyOf(template *corev1.Node, n int) *corev1.Node {
	node := template.DeepCopy()
	node.Name = fmt.Sprintf("template-of-%s-%d", template.Name, n)
	node.Labels[corev1.LabelHostname] = node.Name
	return node
}
