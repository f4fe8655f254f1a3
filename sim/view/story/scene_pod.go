package story

import (
	"cmp"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/condition"
	"statefulsim/controller/identity"
	"statefulsim/controller/store"
	"statefulsim/sim/record"
	"statefulsim/sim/trace"
)

// findPods finds the pods, and puts the bound ones onto their nodes.
func (now *instant) findPods() {
	bound := make(map[string][]Pod, now.view.Len(store.Node))
	for pod := range store.All[*corev1.Pod](now.view) {
		p := now.pod(pod)
		if p.Node == "" {
			now.scene.Unbound = append(now.scene.Unbound, p)
		} else {
			bound[p.Node] = append(bound[p.Node], p)
		}
	}
	for _, pods := range bound {
		slices.SortFunc(pods, comparePods)
	}
	slices.SortFunc(now.scene.Unbound, comparePods)
	now.findNodes(bound)
}

func comparePods(a, b Pod) int {
	return cmp.Or(strings.Compare(a.Namespace, b.Namespace), CompareNames(a.Name, b.Name))
}

func (now *instant) pod(pod *corev1.Pod) Pod {
	p := Pod{
		Namespace: pod.Namespace, Name: pod.Name, Node: pod.Spec.NodeName,
		Status: condition.PodStatus(pod), State: now.state(pod), Ready: condition.PodReady(pod),
		Role: pod.Labels[roleLabel], Revision: revision(pod), Restarts: restartsOf(pod), Deleting: pod.DeletionTimestamp != nil,
		Volumes: now.volumesOf(pod), Services: now.senders[store.KeyOf(pod)], Ordinal: identity.Ordinal(pod),
		Cut: now.cut(record.Place{Pod: pod.Namespace + "/" + pod.Name}),
	}
	name := trace.Name(pod.Namespace, pod.Name)
	if p.Twice, p.Rivals = now.twice(name), now.rivals(name); p.Twice != nil || p.Rivals != nil {
		p.State = Broken
	}
	if p.Set = identity.SetOf(pod); p.Set != "" {
		set, ok := store.Get[*appsv1.StatefulSet](now.view, pod.Namespace, p.Set)
		p.Update = ok && set.Status.CurrentRevision != set.Status.UpdateRevision &&
			set.Status.UpdateRevision == pod.Labels[appsv1.ControllerRevisionHashLabelKey]
	}
	now.tellTruth(&p, pod)
	return p
}

// state returns the state of a pod. Only the pod's lane knows whether a pod that is not Ready was Ready before.
func (now *instant) state(pod *corev1.Pod) State {
	state := podState(pod, true)
	if state == Unready {
		lane := now.story.index.lanes[PodLane][trace.Name(pod.Namespace, pod.Name)]
		if span := now.story.at(lane, now.scene.At); span != nil && span.State == Starting {
			return Starting
		}
	}
	return state
}

func (now *instant) findSets() {
	for set := range store.All[*appsv1.StatefulSet](now.view) {
		s := Set{
			Namespace: set.Namespace, Name: set.Name, Replicas: int32(identity.Replicas(set)), Ready: set.Status.ReadyReplicas, Updated: set.Status.UpdatedReplicas,
			Partition: int32(identity.Partition(set)), Strategy: string(set.Spec.UpdateStrategy.Type), Policy: string(set.Spec.PodManagementPolicy),
			Current: revisionHash(set.Status.CurrentRevision), Update: revisionHash(set.Status.UpdateRevision),
			Image: set.Spec.Template.Spec.Containers[0].Image,
		}
		if pod := &set.Spec.Template.Spec; len(pod.Containers)+len(pod.InitContainers) > 1 {
			s.Container = pod.Containers[0].Name
		}
		now.scene.Sets = append(now.scene.Sets, s)
	}
}
