package nodes

import (
	"fmt"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/store"
	"statefulsim/controller/words"
	"statefulsim/sim/internal/kubecmd"
	"statefulsim/sim/why/internal/stuck"
)

// InTheWay are the Deployments that keep a pod off the node which is the easiest to free: by a required anti-affinity, theirs or its own, it does not share a place
// with their pods. There are none if others are in the way on each of the nodes.
func InTheWay(s *Snapshot, pod *corev1.Pod, nodes []*corev1.Node) (fewest []*appsv1.Deployment) {
	for _, node := range nodes {
		var all []*appsv1.Deployment
		others := false
		inDomain(s, pod, node, func(other *corev1.Pod, key string) bool {
			if !repels(other, pod, key) && !repels(pod, other, key) {
				return false
			}
			if d := DeploymentOf(s, other); d == nil || d == DeploymentOf(s, pod) {
				others = true
			} else if !slices.Contains(all, d) {
				all = append(all, d)
			}
			return false
		})
		if !others && len(all) > 0 && (fewest == nil || len(all) < len(fewest)) {
			fewest = all
		}
	}
	return fewest
}

// CrowdedOut reports whether one of some pods finds no node because the pods of Deployments have its place.
func CrowdedOut(earlier Earlier, pods ...string) bool {
	return slices.ContainsFunc(pods, func(pod string) bool {
		f := earlier.Of(store.Pod.String() + " " + pod)
		return f != nil && len(f.Unscheduled.InTheWay) > 0
	})
}

// makeRoomCure lets Deployments make room for a pod of a set, whose volume stays where it is while their pods can run elsewhere. To delete these is not enough: the
// new ones may be put in the same place.
func makeRoomCure(s *Snapshot, pod *corev1.Pod, nodes []*corev1.Node) []Cure {
	all := InTheWay(s, pod, nodes)
	if all == nil {
		return nil
	}
	var away, back kubecmd.Line
	names, rules := stuck.NamesOf(all), []Cure{}
	for _, d := range all {
		replicas := 1
		if d.Spec.Replicas != nil {
			replicas = int(*d.Spec.Replicas)
		}
		away, back = away.Then(kubecmd.On(d).Scale(0)), back.Then(kubecmd.On(d).Scale(replicas))
		if ops := unruled(d, pod); ops != "" {
			rules = append(rules, stuck.Typed(kubecmd.On(d).Edit(ops),
				"permanent fix: the pods of "+d.Name+" may then share a node with "+pod.Name+"; a preferred rule still avoids that when there is room"))
		}
	}
	note := fmt.Sprintf("%s %s room for %s, then %s another node", words.And(names), words.Plural(len(names), "makes", "make"), pod.Name, words.Plural(len(names), "takes", "take"))
	if len(rules) > 0 {
		note += "; this can happen again until the required anti-affinity of " + words.And(names) + " is only preferred"
	}
	wait := kubecmd.On(pod).Wait(kubecmd.Patiently, kubecmd.Ready)
	return append([]Cure{stuck.Typed(away.Then(wait, back), note)}, rules...)
}

// unruled is a JSON patch that takes out of a Deployment's template the required anti-affinity which keeps a pod off; "" if there is none.
func unruled(d *appsv1.Deployment, pod *corev1.Pod) string {
	affinity := d.Spec.Template.Spec.Affinity
	if affinity == nil || affinity.PodAntiAffinity == nil {
		return ""
	}
	var ops []string
	for i, term := range slices.Backward(affinity.PodAntiAffinity.RequiredDuringSchedulingIgnoredDuringExecution) { // so that the places of the others stay
		if separates(&term, pod, "") {
			ops = append(ops, fmt.Sprintf(`{"op":"remove","path":"/spec/template/spec/affinity/podAntiAffinity/requiredDuringSchedulingIgnoredDuringExecution/%d"}`, i))
		}
	}
	return strings.Join(ops, ",")
}
