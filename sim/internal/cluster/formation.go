package cluster

import (
	"cmp"
	"net/netip"
	"slices"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/types"

	"statefulsim/controller/identity"
	"statefulsim/controller/store"
	"statefulsim/controller/volumebinding/pv"
	"statefulsim/scenarios"
	"statefulsim/sim/internal/workload"
	"statefulsim/sim/record"
	"statefulsim/sim/trace"
	"statefulsim/sim/whatif/workloads"
)

// formation is a database of a real cluster, and the state into which a prelude has to bring it.
type formation struct {
	cluster *Cluster
	sets    []*appsv1.StatefulSet // the one that the others join first
	members []*founder
	primary *founder // nil if any member may lead

	failed record.Unfit // "" unless it runs as plain
	says   string       // what a member has said of that
}

// founder is a member in a prelude. One that is down in the dump has a machine and a sandbox that last only as long as the prelude.
type founder struct {
	*Sandbox
	statuses   []corev1.ContainerStatus // of the dump; none if it is down
	containers []string                 // those that run the database
	stopped    map[string]bool          // those of them that must not start again
	began      time.Duration            // when it last started one
}

func (m *founder) status(container string) corev1.ContainerStatus {
	if at := slices.IndexFunc(m.statuses, func(s corev1.ContainerStatus) bool { return s.Name == container }); at >= 0 {
		return m.statuses[at]
	}
	return corev1.ContainerStatus{}
}

func (m *founder) runs(container string) bool  { return m.status(container).State.Running != nil }
func (m *founder) ready(container string) bool { return m.runs(container) && m.status(container).Ready }

// formations returns the databases of the loaded cluster that run a protocol.
func (c *Cluster) formations() (all []*formation) {
	byHead := map[[2]string]*formation{}
	for set := range store.All[*appsv1.StatefulSet](c.Store.View()) {
		runs := c.Scenario.Runs.Of(set)
		if !runs.Stores() {
			continue
		}
		head := [2]string{set.Namespace, cmp.Or(runs.Joins, set.Name)}
		if byHead[head] == nil {
			byHead[head] = &formation{cluster: c}
			all = append(all, byHead[head])
		}
		if f := byHead[head]; runs.Joins == "" {
			f.sets = slices.Insert(f.sets, 0, set)
		} else {
			f.sets = append(f.sets, set)
		}
	}
	spare := netip.MustParseAddr("198.18.0.0") // RFC 2544 reserves these, so no pod has one
	for _, f := range all {
		for _, set := range f.sets {
			c.labellings[store.KeyOf(set)] = &workload.Labelling{} // it has no labels until the prelude has ended
			f.enlist(set, &spare)
		}
	}
	return slices.DeleteFunc(all, func(f *formation) bool {
		if f.failed != "" {
			f.runPlain()
			f.handOver(c)
		}
		return f.failed != "" || len(f.members) == 0
	})
}

// enlist adds the members of a set: its pods that run, and those that have run before, as their volumes show.
func (f *formation) enlist(set *appsv1.StatefulSet, spare *netip.Addr) {
	c, view := f.cluster, f.cluster.Store.View()
	known := c.known.Get(workloads.Key{Kind: "StatefulSet", Namespace: set.Namespace, Name: set.Name})
	for ordinal := identity.Start(set); ; ordinal++ {
		pod, there := store.Get[*corev1.Pod](view, set.Namespace, identity.PodName(set, ordinal))
		if !identity.Wants(set, ordinal) && (!there || pod.Status.Phase != corev1.PodRunning) {
			return
		}
		if !there || pod.Status.Phase != corev1.PodRunning {
			pod = earlierPod(set, ordinal, pod)
		}
		volumes, bound := volumesOf(view, pod)
		if !bound {
			if pod.Status.Phase == corev1.PodRunning {
				f.failed = record.LacksVolumes
			}
			continue
		}
		m := c.founder(pod, volumes)
		if m.ip == "" {
			*spare = spare.Next()
			m.ip = spare.String()
			c.Sandboxes[m.ip] = m.Sandbox
		}
		if f.members = append(f.members, m); known != nil && known.Primary.Pod == pod.Name && f.leads() {
			f.primary = m
		}
	}
}

// earlierPod returns a pod that has run in the place of one that does not run yet, or is missing.
func earlierPod(set *appsv1.StatefulSet, ordinal int, now *corev1.Pod) *corev1.Pod {
	name, template := identity.PodName(set, ordinal), set.Spec.Template.DeepCopy()
	pod := &corev1.Pod{ObjectMeta: template.ObjectMeta, Spec: template.Spec}
	pod.Namespace, pod.Name, pod.UID = set.Namespace, name, types.UID("before-"+set.Namespace+"-"+name)
	pod.Labels = labels.Merge(pod.Labels, labels.Set{appsv1.StatefulSetPodNameLabel: name})
	pod.OwnerReferences = []metav1.OwnerReference{*metav1.NewControllerRef(set, appsv1.SchemeGroupVersion.WithKind("StatefulSet"))}
	if pod.Spec.Hostname, pod.Spec.Subdomain = name, set.Spec.ServiceName; now != nil {
		pod.Spec.NodeName, pod.Spec.Volumes = now.Spec.NodeName, now.Spec.Volumes
		return pod
	}
	var claims []corev1.Volume
	for i := range set.Spec.VolumeClaimTemplates {
		volume := set.Spec.VolumeClaimTemplates[i].Name
		pod.Spec.Volumes = slices.DeleteFunc(pod.Spec.Volumes, func(v corev1.Volume) bool { return v.Name == volume })
		claims = append(claims, corev1.Volume{Name: volume, VolumeSource: corev1.VolumeSource{
			PersistentVolumeClaim: &corev1.PersistentVolumeClaimVolumeSource{ClaimName: volume + "-" + name}}})
	}
	pod.Spec.Volumes = append(claims, pod.Spec.Volumes...)
	return pod
}

// volumesOf returns the volumes of a pod by their claims, and whether all of these have one.
func volumesOf(view *store.View, pod *corev1.Pod) (all map[string]*corev1.PersistentVolume, bound bool) {
	all = map[string]*corev1.PersistentVolume{}
	for i := range pod.Spec.Volumes {
		if source := pod.Spec.Volumes[i].PersistentVolumeClaim; source != nil {
			claim, there := store.Get[*corev1.PersistentVolumeClaim](view, pod.Namespace, source.ClaimName)
			if there {
				all[claim.Name], there = store.Get[*corev1.PersistentVolume](view, "", claim.Spec.VolumeName)
			}
			if !there {
				return nil, false
			}
		}
	}
	return all, true
}

// founder gives a pod its sandbox.
func (c *Cluster) founder(pod *corev1.Pod, volumes map[string]*corev1.PersistentVolume) *founder {
	m, on := &founder{stopped: map[string]bool{}}, c.MachineOf[pod.Spec.NodeName]
	if pod.Status.Phase == corev1.PodRunning && on != nil && !c.found.Nodes[pod.Spec.NodeName].Silent {
		m.statuses = slices.Concat(pod.Status.InitContainerStatuses, pod.Status.ContainerStatuses)
		adopter{on}.KeepIP(pod)
	} else {
		on = c.machine(c.nodeFor(pod, volumes[FirstClaim(pod)]))
	}
	m.Sandbox = on.Sandbox(pod)
	for claim, volume := range volumes {
		if m.Volumes[claim] = c.diskOf(volume); pod.Spec.NodeName != "" {
			m.Volumes[claim] = on.diskOf(volume)
		}
	}
	m.containers = []string{m.Main}
	for _, container := range slices.Concat(pod.Spec.InitContainers, pod.Spec.Containers) {
		p := &Process{Sandbox: m.Sandbox, Container: container.Name}
		if container.Name != m.Main && !m.initContainer(container.Name) && p.beside(newSeat(p)) != nil {
			m.containers = append(m.containers, container.Name)
		}
	}
	return m
}

// nodeFor returns where a member that is down has run: on its node, or else on one that can mount its volume, which may be nil.
func (c *Cluster) nodeFor(pod *corev1.Pod, volume *corev1.PersistentVolume) scenarios.Node {
	if m := c.MachineOf[pod.Spec.NodeName]; m != nil {
		return m.spec
	}
	for _, m := range c.Machines {
		if volume == nil || pv.Reaches(volume, &corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: m.spec.Name, Labels: m.spec.Labels}}) {
			return m.spec
		}
	}
	return scenarios.Node{Name: cmp.Or(pod.Spec.NodeName, "gone"), Memory: "0"}
}

// runPlain makes the sets of a database run without its protocol.
func (f *formation) runPlain() {
	c, s := f.cluster, f.cluster.Scenario
	u := record.Unsimulated{Kind: record.Protocol, Name: trace.Name(f.sets[0].Namespace, f.sets[0].Name),
		Misfit: record.Misfit{Model: s.Runs.Of(f.sets[0]).Name(), Why: f.failed, Member: f.says}}
	for _, set := range f.sets {
		for i := range identity.Replicas(set) {
			u.Objects = append(u.Objects, store.Key{Kind: store.Pod, Namespace: set.Namespace, Name: identity.PodName(set, identity.Start(set)+i)})
		}
		s.SetRuns(set.Namespace, set.Name, scenarios.Process{Kind: scenarios.Plain, Container: s.Runs.Of(set).Container})
	}
	c.Unformed = append(c.Unformed, u)
}

// handOver leaves the members to their kubelets, and removes what only the prelude had.
func (f *formation) handOver(c *Cluster) {
	for _, m := range f.members {
		if f.failed != "" || m.statuses == nil {
			m.vacate()
			delete(m.Machine.Pods, m.Pod.UID)
			continue
		}
		m.formed = true
		for _, container := range m.containers {
			if p := m.Processes[container]; p != nil {
				if p.Started = -time.Nanosecond; !m.ready(container) {
					c.explained[m.Set] = true
				}
				c.observer.Started(p)
			}
		}
	}
	for _, set := range f.sets {
		if known := c.known.Get(workloads.Key{Kind: "StatefulSet", Namespace: set.Namespace, Name: set.Name}); known != nil {
			c.labellings[store.KeyOf(set)].Labels = known.Maintained()
		}
	}
}

// formedIn returns the process that a prelude has left in a container, or nil if that runs no part of a database that has formed. A process
// that is not Ready for a reason that its model does not have takes no part in the database.
func (s *Sandbox) formedIn(container string) *Process {
	ailment := s.Machine.Cluster.found.Ailments.Of(s.Pod, container)
	if p := s.Processes[container]; p != nil || !s.formed || !ailment.Unready && ailment.Crash == nil { // one that is only starting joins by itself
		return p
	}
	p := &Process{Sandbox: s, Container: container, disk: s.Volumes[s.claim()], Started: -time.Nanosecond, open: map[int]workload.Reply{}, absent: true}
	if container != s.Main && p.beside(newSeat(p)) == nil {
		return nil
	}
	s.Processes[container], p.Program = p, p.newProgram()
	s.Machine.Cluster.observer.Started(p)
	return p
}
