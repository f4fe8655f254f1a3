package nodes

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"statefulsim/controller/store"
	"statefulsim/sim/internal/kubecmd"
	"statefulsim/sim/why/internal/stuck"
)

// becauseOf are the labels of a pod for which the required anti-affinity of another one keeps it away, as "a=b".
func becauseOf(pod, other *corev1.Pod) string {
	var all []string
	for _, key := range slices.Sorted(maps.Keys(pod.Labels)) {
		if without := lacks(pod, key); repels(other, pod, "") && !repels(other, without, "") {
			all = append(all, key+"="+pod.Labels[key])
		}
	}
	return strings.Join(all, ", ")
}

// lacks is a pod without one of its labels.
func lacks(pod *corev1.Pod, label string) *corev1.Pod {
	other := &corev1.Pod{ObjectMeta: metav1.ObjectMeta{Name: pod.Name, Namespace: pod.Namespace, Labels: maps.Clone(pod.Labels)}}
	delete(other.Labels, label)
	return other
}

// labelCure takes a label from the template of a pod which the anti-affinity of others keeps off only because of that label, if its owner does not select by it.
func labelCure(s *Snapshot, pod *corev1.Pod, nodes []*corev1.Node) []Cure {
	var shun []*corev1.Pod
	for _, node := range nodes {
		if other := shunnedBy(s, pod, node); other != nil && s.OwnerOf(other) != s.OwnerOf(pod) {
			shun = append(shun, other)
		}
	}
	for _, key := range slices.Sorted(maps.Keys(pod.Labels)) {
		without := lacks(pod, key)
		if len(shun) == 0 || slices.ContainsFunc(shun, func(other *corev1.Pod) bool { return repels(other, without, "") }) {
			continue
		}
		path := strings.NewReplacer("~", "~0", "/", "~1").Replace(key)
		note := fmt.Sprintf("its pods then lack the label %s, which makes the anti-affinity of %s match them; check first that no NetworkPolicy selects them by that label", key, shun[0].Name)
		job, cron := s.JobOf(pod)
		set, deployment := s.SetOf(pod), DeploymentOf(s, pod)
		switch {
		case cron != nil:
			return []Cure{stuck.Typed(stuck.Rescheduled(cron, `{"op":"remove","path":"/spec/jobTemplate/spec/template/metadata/labels/`+path+`"}`, job.Name), note)}
		case job != nil:
			return []Cure{stuck.Manual("recreate Job " + job.Name + " without the label " + key + " on its pods")}
		case serves(s, pod, without):
		case set != nil && !selectsBy(set.Spec.Selector, key):
			return []Cure{stuck.Typed(loosened(set, pod, `{"op":"remove","path":"/spec/template/metadata/labels/`+path+`"}`), note, stuck.OthersWait(set))}
		case deployment != nil && !selectsBy(deployment.Spec.Selector, key):
			return []Cure{stuck.Typed(kubecmd.On(deployment).Edit(`{"op":"remove","path":"/spec/template/metadata/labels/`+path+`"}`), note)}
		}
	}
	return nil
}

// serves reports whether a Service leads to a pod, and would not without one of its labels.
func serves(s *Snapshot, pod, without *corev1.Pod) bool {
	for service := range store.In[*corev1.Service](s.View, pod.Namespace) {
		if stuck.LeadsTo(service, pod) && !stuck.LeadsTo(service, without) {
			return true
		}
	}
	return false
}

func selectsBy(selector *metav1.LabelSelector, key string) bool {
	_, is := selector.MatchLabels[key]
	return is || slices.ContainsFunc(selector.MatchExpressions, func(r metav1.LabelSelectorRequirement) bool { return r.Key == key })
}

// DeploymentOf is the Deployment whose ReplicaSet has made a pod, or nil.
func DeploymentOf(s *Snapshot, pod *corev1.Pod) *appsv1.Deployment {
	owner := metav1.GetControllerOfNoCopy(pod)
	if owner == nil || owner.Kind != store.ReplicaSet.String() {
		return nil
	}
	replicas, there := store.Get[*appsv1.ReplicaSet](s.View, pod.Namespace, owner.Name)
	if !there {
		return nil
	}
	if owner = metav1.GetControllerOfNoCopy(replicas); owner == nil {
		return nil
	}
	deployment, _ := store.Get[*appsv1.Deployment](s.View, pod.Namespace, owner.Name)
	return deployment
}
