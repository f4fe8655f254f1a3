package cluster

import (
	"errors"
	"net/netip"

	coordinationv1 "k8s.io/api/coordination/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"statefulsim/controller/kubelet"
	"statefulsim/controller/store"
	"statefulsim/sim/internal/workload"
	"statefulsim/sim/trace"
)

// The following methods implement kubelet.Node: what a kubelet can do on its machine, and its calls to the API server.

// Start creates and starts a container.
func (m *Machine) Start(pod *corev1.Pod, container string, restart int32) kubelet.Process {
	return m.Sandbox(pod).Start(container, restart)
}

// Mount makes a claim's volume usable by the pod, unless the storage system fails or the kernel does not mount its file system.
func (m *Machine) Mount(pod *corev1.Pod, claim string) error {
	volume := m.volume(pod, claim)
	if err := StorageOf(m.Cluster).Failure("mount", m.Place.Node); err != nil && volume.Spec.HostPath == nil && volume.Spec.Local == nil {
		return err
	}
	if m.duplicate(volume) {
		m.Note(pod, "Refused", "Kernel", "XFS: Filesystem has duplicate UUID - can't mount")
		// The output of mount(8), which sim why reads.
		return errors.New("rpc error: code = Internal desc = mount failed: exit status 32 Output: mount: wrong fs type, bad option, bad superblock on " +
			m.Cluster.diskOf(volume) + ", missing codepage or helper program, or other error.")
	}
	m.doubtPlugins(volume)
	ofNode := volume.Spec.HostPath != nil || volume.Spec.Local != nil // it stays mounted there
	if !ofNode && m.Sandbox(pod).Volumes[claim] == "" && m.Cluster.Disks.Remount(m.diskOf(volume)) {
		m.Cluster.Tell(trace.Event{Verb: trace.VerbRecover, Kind: trace.KindDisk, Name: volume.Name, Level: trace.Normal})
		m.Cluster.HastenDisk(m.diskOf(volume))
	}
	m.Sandbox(pod).Volumes[claim] = m.diskOf(volume)
	return nil
}

// Unmount unmounts a claim's volume.
func (m *Machine) Unmount(pod *corev1.Pod, claim string) {
	delete(m.Sandbox(pod).Volumes, claim)
	m.forget(m.Sandbox(pod))
}

// volume returns the volume behind a claim.
func (m *Machine) volume(pod *corev1.Pod, claim string) *corev1.PersistentVolume {
	pvc, ok := store.Get[*corev1.PersistentVolumeClaim](&m.Cache, pod.Namespace, claim)
	if !ok {
		m.Cluster.Fail("mounting claim "+claim+" of pod "+pod.Name, workload.ErrNoSuchHost)
	}
	pv, ok := store.Get[*corev1.PersistentVolume](&m.Cache, "", pvc.Spec.VolumeName)
	if !ok {
		m.Cluster.Fail("mounting volume "+pvc.Spec.VolumeName+" of pod "+pod.Name, workload.ErrNoSuchHost)
	}
	return pv
}

// PodIP assigns an address to a pod sandbox from the node's range. A pod with hostNetwork has that of the node.
func (m *Machine) PodIP(pod *corev1.Pod) string {
	s := m.Sandbox(pod)
	s.vacate()
	if pod.Spec.HostNetwork {
		s.ip = m.address(0)
		s.share()
		return s.ip
	}
	for taken := true; taken; taken = m.Cluster.Sandboxes[s.ip] != nil || m.Cluster.found.Addresses[s.ip] {
		m.ips++
		s.ip = m.address(1 + m.ips%(addresses-1))
	}
	m.Cluster.Sandboxes[s.ip] = s
	return s.ip
}

// addresses is how many addresses each node has. The ranges of nodes follow each other from 10.128.0.0, separate from the addresses of
// Services.
const addresses = 1 << 12

// address returns the n-th address of the node's range; 0 is the node itself.
func (m *Machine) address(n int) string {
	if own := m.Cluster.found.Nodes[m.Place.Node].Address; n == 0 && own != "" {
		return own
	}
	bits := 10<<24 | 128<<16 + m.Cluster.rangeOf(m.index)*addresses + n
	four := [4]byte{byte(bits >> 24), byte(bits >> 16), byte(bits >> 8), byte(bits)}
	if m.Cluster.found.IPv6 {
		return netip.AddrFrom16([16]byte{0xfd, 12: four[0], four[1], four[2], four[3]}).String()
	}
	return netip.AddrFrom4(four).String()
}

// Note records an event that no API object shows.
func (m *Machine) Note(pod *corev1.Pod, verb, reason string, detail any) {
	if m.Down != nil {
		return // it will notice when it is back
	}
	text, facts := textOrFacts(detail)
	m.Cluster.Tell(trace.Event{Verb: verb, Kind: "Pod", Name: trace.Name(pod.Namespace, pod.Name), Reason: reason, Detail: text, Data: facts, Level: trace.Normal})
}

// call sends the kubelet's call to the API server.
func (m *Machine) call(kind string, apply func(api *store.Client)) {
	m.Cluster.call(m.Place, kind, apply)
}

// UpdatePodStatus replaces the status of the pod with this UID.
func (m *Machine) UpdatePodStatus(pod *corev1.Pod, status corev1.PodStatus) {
	m.call("pod status", func(api *store.Client) {
		live, ok := store.Get[*corev1.Pod](api.View(), pod.Namespace, pod.Name)
		if !ok || live.UID != pod.UID {
			return
		}
		update := *live
		update.Status = kubelet.Merge(live.Status, status)
		m.write(api.UpdateStatus(&update))
	})
}

// DeletePod immediately removes the pod with this UID.
func (m *Machine) DeletePod(name types.NamespacedName, uid types.UID) {
	m.call("pod delete", func(api *store.Client) {
		now := int64(0)
		err := api.Delete(store.Key{Kind: store.Pod, Namespace: name.Namespace, Name: name.Name},
			store.DeleteOptions{GracePeriodSeconds: &now, UID: uid})
		m.write(nil, err)
	})
}

// UpdateNodeStatus reports the node's conditions and volumes in use.
func (m *Machine) UpdateNodeStatus(status corev1.NodeStatus) {
	m.call("node status", func(api *store.Client) {
		live, ok := store.Get[*corev1.Node](api.View(), "", m.Place.Node)
		if !ok {
			m.write(nil, noNode(m.Place.Node))
			return
		}
		update := *live
		update.Status.Conditions, update.Status.VolumesInUse = status.Conditions, status.VolumesInUse
		m.write(api.UpdateStatus(&update))
	})
}

// leaseSeconds is how long a node's lease lasts (pkg/kubelet/apis/config/v1beta1/defaults.go).
const leaseSeconds = 40

// RenewLease renews the node's lease. The node owns its lease, so without a Node object none is created
// (pkg/kubelet/util/nodelease.go:SetNodeOwnerFunc).
func (m *Machine) RenewLease() {
	m.call("lease", func(api *store.Client) {
		now := metav1.NewMicroTime(api.Now)
		live, ok := store.Get[*coordinationv1.Lease](api.View(), corev1.NamespaceNodeLease, m.Place.Node)
		if !ok {
			m.createLease(&now, api)
			return
		}
		update := *live
		update.Spec.RenewTime = &now
		m.write(api.Update(&update))
	})
}

func (m *Machine) createLease(now *metav1.MicroTime, api *store.Client) {
	node, ok := store.Get[*corev1.Node](api.View(), "", m.Place.Node)
	if !ok {
		m.write(nil, noNode(m.Place.Node))
		return
	}
	duration := int32(leaseSeconds)
	m.write(api.Create(&coordinationv1.Lease{
		ObjectMeta: metav1.ObjectMeta{Namespace: corev1.NamespaceNodeLease, Name: m.Place.Node,
			OwnerReferences: []metav1.OwnerReference{{APIVersion: "v1", Kind: "Node", Name: node.Name, UID: node.UID}}},
		Spec: coordinationv1.LeaseSpec{HolderIdentity: &m.Place.Node, LeaseDurationSeconds: &duration, RenewTime: now}}))
}

func noNode(name string) error { return apierrors.NewNotFound(corev1.Resource("nodes"), name) }

// UpdateClaimStatus changes the status of the claim with this UID.
func (m *Machine) UpdateClaimStatus(claim *corev1.PersistentVolumeClaim, change func(*corev1.PersistentVolumeClaimStatus)) {
	m.call("claim status", func(api *store.Client) {
		live, ok := store.Get[*corev1.PersistentVolumeClaim](api.View(), claim.Namespace, claim.Name)
		if !ok || live.UID != claim.UID {
			return
		}
		update := *live
		change(&update.Status)
		m.write(api.UpdateStatus(&update))
	})
}

// Event records a Kubernetes Event.
func (m *Machine) Event(about store.Object, _, reason string, message any) {
	m.Cluster.event(about, reason, message)
}

// write ignores the result of a write for which a kubelet does not wait, since its cache shows whether it took effect.
func (m *Machine) write(_ store.Object, err error) {
	if err != nil {
		m.Cluster.Tell(trace.Event{Verb: trace.VerbFail, Kind: "Node", Name: m.Place.Node, Reason: trace.ReasonRefused, Detail: err.Error(), Level: trace.Detail})
	}
}
