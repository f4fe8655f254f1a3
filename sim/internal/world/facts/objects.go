package facts

import (
	corev1 "k8s.io/api/core/v1"
	discoveryv1 "k8s.io/api/discovery/v1"

	"statefulsim/controller/condition"
	"statefulsim/controller/identity"
	"statefulsim/controller/store"
	"statefulsim/scenarios"
	"statefulsim/sim/internal/cluster"
	"statefulsim/sim/internal/workload"
)

// Pods returns the pods, sorted by namespace and name.
func (f *Cluster) Pods() []*scenarios.PodFact {
	return f.kept.pods.now(f.in.Store.View(), store.Pod, f.pod)
}

func (f *Cluster) pod(obj store.Object) *scenarios.PodFact {
	pod, view := obj.(*corev1.Pod), f.in.Store.View()
	fact := &scenarios.PodFact{
		Name: pod.Name, Namespace: pod.Namespace, Ordinal: -1, Node: pod.Spec.NodeName,
		Zone:  zoneOf(view, pod.Spec.NodeName),
		Phase: string(pod.Status.Phase), Reason: condition.PodStatus(pod), Ready: condition.PodReady(pod),
		Restarts: int64(restartsOf(pod)), Revision: cluster.RevisionOf(pod),
		Volume: volumeOf(view, pod), Role: pod.Labels[workload.RoleLabel], IP: pod.Status.PodIP, UID: string(pod.UID),
		Image: pod.Spec.Containers[0].Image, Terminating: pod.DeletionTimestamp != nil,
	}
	if set := cluster.OwnerOf(pod, store.StatefulSet); set != "" {
		fact.Set, fact.Ordinal = set, int64(identity.Ordinal(pod))
	}
	return fact
}

func zoneOf(view *store.View, name string) string {
	if node, ok := store.Get[*corev1.Node](view, "", name); ok {
		return node.Labels[corev1.LabelTopologyZone]
	}
	return ""
}

func restartsOf(pod *corev1.Pod) (n int32) {
	for i := range pod.Status.ContainerStatuses {
		n += pod.Status.ContainerStatuses[i].RestartCount
	}
	return n
}

// volumeOf returns the name of the PersistentVolume behind a pod's first claim.
func volumeOf(view *store.View, pod *corev1.Pod) string {
	if claim, ok := store.Get[*corev1.PersistentVolumeClaim](view, pod.Namespace, cluster.FirstClaim(pod)); ok {
		return claim.Spec.VolumeName
	}
	return ""
}

// Nodes returns the nodes.
func (f *Cluster) Nodes() (all []*scenarios.NodeFact) {
	for node := range store.All[*corev1.Node](f.in.Store.View()) {
		fact := scenarios.NodeFact{
			Name: node.Name, Zone: node.Labels[corev1.LabelTopologyZone], Ready: condition.NodeReady(node),
			Unschedulable: node.Spec.Unschedulable,
		}
		for i := range node.Spec.Taints {
			fact.Taints = append(fact.Taints, node.Spec.Taints[i].ToString())
		}
		if m := f.in.MachineOf[node.Name]; m != nil {
			fact.Down = m.Down != nil
		}
		all = append(all, &fact)
	}
	return all
}

// Claims returns the PVCs, sorted by namespace and name.
func (f *Cluster) Claims() []*scenarios.ClaimFact {
	return f.kept.claims.now(f.in.Store.View(), store.PersistentVolumeClaim, f.claim)
}

func (f *Cluster) claim(obj store.Object) *scenarios.ClaimFact {
	claim, known := obj.(*corev1.PersistentVolumeClaim), &f.kept
	fact := &scenarios.ClaimFact{
		Name: claim.Name, Namespace: claim.Namespace, Phase: string(claim.Status.Phase), Volume: claim.Spec.VolumeName,
	}
	if users := known.users[store.KeyOf(claim)]; len(users) > 0 {
		fact.Pod = users[len(users)-1].Name
	}
	for _, node := range known.attached[volumeKey(claim.Spec.VolumeName)] {
		fact.AttachedTo = append(fact.AttachedTo, node.Name)
	}
	if class := claim.Spec.StorageClassName; class != nil {
		fact.StorageClass = *class
	}
	if size, bound := claim.Status.Capacity[corev1.ResourceStorage]; bound {
		fact.Capacity = size.String()
	}
	fact.Throttled = f.in.Throttled(claim.Spec.VolumeName)
	return fact
}

// Services returns the Services, without the API server's own.
func (f *Cluster) Services() (all []*scenarios.ServiceFact) {
	view := f.in.Store.View()
	for service := range store.All[*corev1.Service](view) {
		if store.KeyOf(service) == store.APIServer {
			continue
		}
		fact := scenarios.ServiceFact{Name: service.Name, Namespace: service.Namespace}
		for slice := range store.ControlledBy[*discoveryv1.EndpointSlice](view, service.UID) {
			fact.Endpoints = append(fact.Endpoints, cluster.ReadyPods(slice)...)
		}
		all = append(all, &fact)
	}
	return all
}
