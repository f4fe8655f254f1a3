package world

import (
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	discoveryv1 "k8s.io/api/discovery/v1"

	"statefulsim/controller/condition"
	"statefulsim/controller/identity"
	"statefulsim/controller/store"
	"statefulsim/scenarios"
	"statefulsim/sim/internal/cluster"
	"statefulsim/sim/internal/workload"
)

// facts is a cluster as expressions see it. It implements scenarios.Facts.
type facts struct{ in *watched }

func (f facts) Now() time.Duration { return f.in.Now() }

func (f facts) Pods() []*scenarios.PodFact {
	return f.in.facts.pods.now(f.in.Store.View(), store.Pod, f.pod)
}

func (f facts) pod(obj store.Object) *scenarios.PodFact {
	pod, view := obj.(*corev1.Pod), f.in.Store.View()
	fact := &scenarios.PodFact{
		Name: pod.Name, Namespace: pod.Namespace, Ordinal: -1, Node: pod.Spec.NodeName, Zone: f.in.zoneOf(view, pod.Spec.NodeName),
		Phase: string(pod.Status.Phase), Reason: condition.PodStatus(pod), Ready: condition.PodReady(pod), Restarts: int64(restartsOf(pod)), Revision: cluster.RevisionOf(pod),
		Volume: volumeOf(view, pod), Role: pod.Labels[workload.RoleLabel], IP: pod.Status.PodIP, UID: string(pod.UID),
		Image: pod.Spec.Containers[0].Image, Terminating: pod.DeletionTimestamp != nil,
	}
	if set := cluster.OwnerOf(pod, store.StatefulSet); set != "" {
		fact.Set, fact.Ordinal = set, int64(identity.Ordinal(pod))
	}
	return fact
}

func (c *watched) zoneOf(view *store.View, name string) string {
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

func (f facts) Sets() (all []*scenarios.SetFact) {
	for set := range store.All[*appsv1.StatefulSet](f.in.Store.View()) {
		s := set.Status
		fact := scenarios.SetFact{
			Name: set.Name, Namespace: set.Namespace, Replicas: int64(identity.Replicas(set)), ReadyReplicas: int64(s.ReadyReplicas),
			AvailableReplicas: int64(s.AvailableReplicas), CurrentReplicas: int64(s.CurrentReplicas), UpdatedReplicas: int64(s.UpdatedReplicas),
			CurrentRevision: s.CurrentRevision, UpdateRevision: s.UpdateRevision,
		}
		if p := f.in.primaryOf(store.KeyOf(set)); p != nil {
			fact.Primary = p.Sandbox.Pod.Name
		}
		fact.UpdateStrategy = string(set.Spec.UpdateStrategy.Type)
		fact.Writable = int64(len(f.in.writers[f.in.wholeOf(store.KeyOf(set))]))
		f.in.countParts(store.KeyOf(set), &fact)
		f.in.sideOf(store.KeyOf(set)).describe(&fact)
		all = append(all, &fact)
	}
	return all
}

func (f facts) Nodes() (all []*scenarios.NodeFact) {
	for node := range store.All[*corev1.Node](f.in.Store.View()) {
		fact := scenarios.NodeFact{Name: node.Name, Zone: node.Labels[corev1.LabelTopologyZone], Ready: condition.NodeReady(node),
			Unschedulable: node.Spec.Unschedulable}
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

func (f facts) Claims() []*scenarios.ClaimFact {
	return f.in.facts.claims.now(f.in.Store.View(), store.PersistentVolumeClaim, f.claim)
}

func (f facts) claim(obj store.Object) *scenarios.ClaimFact {
	claim, known := obj.(*corev1.PersistentVolumeClaim), &f.in.facts
	fact := &scenarios.ClaimFact{Name: claim.Name, Namespace: claim.Namespace, Phase: string(claim.Status.Phase), Volume: claim.Spec.VolumeName}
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

func (f facts) Services() (all []*scenarios.ServiceFact) {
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

func (f facts) Clients() (all []*scenarios.ClientFact) {
	for _, c := range f.in.world.clients {
		r := c.result
		all = append(all, &scenarios.ClientFact{Name: r.Name, Cluster: c.in.ClusterName, Acknowledged: int64(r.Acknowledged), Failed: int64(r.Failed), Unknown: int64(r.Unknown), Lost: int64(r.Lost), Old: int64(r.Old), Found: c.found, Outdated: c.outdated(),
			MaxOutageSeconds: c.longestOutage().Seconds()})
	}
	return all
}

func (f facts) Failovers() (all []*scenarios.FailoverFact) {
	for _, r := range f.in.world.rec.Failovers {
		if r.Cluster != f.in.ClusterName {
			continue
		}
		all = append(all, &scenarios.FailoverFact{Set: r.Set, AtSeconds: r.At.Seconds(), RecoverySeconds: (r.End() - r.At).Seconds(), Recovered: r.Recovered,
			OldPrimary: r.OldPrimary, NewPrimary: r.NewPrimary, LostWrites: int64(r.LostWrites)})
	}
	return all
}

func (f facts) Members() (all []*scenarios.MemberFact) {
	for i, m := range f.in.members.states {
		s := f.in.members.live[i].Sandbox
		all = append(all, &scenarios.MemberFact{Pod: s.Pod.Name, Namespace: s.Pod.Namespace, Set: s.Set.Name, Role: m.Role, Leader: m.Leader, Trouble: m.Trouble.String(),
			Owes: m.Owes, Term: int64(m.Term), LastIndex: int64(m.LastIndex), Voters: m.Voters, Missing: m.Missing})
	}
	return all
}

func (f facts) Peers() (all []*scenarios.PeerFact) {
	for _, r := range f.in.Raft.Live() {
		s := r.Status()
		all = append(all, &scenarios.PeerFact{Pod: r.Pod.Name, Namespace: r.Pod.Namespace, Set: r.Set.Name, State: s.State, Leader: s.LeaderID,
			Term: int64(s.Term), LastIndex: int64(s.LastIndex), Commit: int64(s.Commit), Applied: int64(s.Applied), Voters: int64(len(s.Voters))})
	}
	return all
}
