package kubelet

import (
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"

	"statefulsim/controller/store"
)

// Process is what runs in a container. The node's runtime starts it; the kubelet controls and probes it.
//
// When a process ends by itself or because of Stop, Exited must be called on the kubelet at that instant, which may be during
// the call of Stop. After its end none of its methods is called.
type Process interface {
	// Ready returns the result of a readiness probe now: nil is success, an error's text is the probe's output.
	Ready() error
	// Alive returns the result of a liveness or startup probe now.
	Alive(kind ProbeKind) error
	// Stop is SIGTERM: the process begins to end, and may take its time.
	Stop()
	// Kill is SIGKILL: the process is gone when Kill returns.
	Kill()
}

// Steady is a Process that makes more promises, so that a healthy container costs nothing while it stays healthy.
type Steady interface {
	// Steady reports whether Ready and Alive answer in time, and Sync is called for the pod whenever their answers change. A
	// probe that has succeeded rests until that happens, and then runs when it would have run next.
	Steady() bool
}

// Hooked is a Process in whose container the command of a hook can take time.
type Hooked interface {
	// Takes returns how long a command runs.
	Takes(command []string) time.Duration
}

// Hindered is a Process for which some probes get other results than Ready and Alive return: the probe itself is wrong, or its
// answer is slow. Whenever that changes, Sync must be called for the pod.
type Hindered interface {
	// Hindrance returns how much later than usual a probe of that kind gets its answer, and whether it fails regardless of the
	// process.
	Hindrance(kind ProbeKind) (late time.Duration, fails bool)
}

// Listener is a Process that takes connections only at some ports.
type Listener interface {
	// Listens reports whether the process takes connections at the port that a probe of that kind asks.
	Listens(kind ProbeKind) bool
}

// Node is the kubelet's machine: the container runtime, the mounts, random draws, and the connection to the API server.
type Node interface {
	// Start creates and starts a container. restart is the number of earlier starts of this container in this pod: 0 for the
	// first.
	Start(pod *corev1.Pod, container string, restart int32) Process
	// Mount makes a claim's attached volume usable by the pod, or returns why the driver cannot mount it; Unmount ends that.
	Mount(pod *corev1.Pod, claim string) error
	Unmount(pod *corev1.Pod, claim string)
	// PodIP returns the address for a new pod sandbox.
	PodIP(pod *corev1.Pod) string
	// Latency draws how long an operation takes. name is one from the scenarios' table of latencies. about distinguishes draws
	// with one name, for instance by pod and container, so that a new draw changes no other.
	Latency(name, about string) time.Duration
	// Note records something that happened on the node and that no API object shows, for the trace. verb and reason are single
	// words in CamelCase ("Pulled", "Mounted", "ProbeFailed"). detail is the text: a string, or data that formats itself.
	Note(pod *corev1.Pod, verb, reason string, detail any)
	// Wake asks for a call of Sync for another pod, right after the present one.
	Wake(pod store.Key)

	API
}

// API is the kubelet's connection to the API server. A call crosses the network: it may arrive late or never. The kubelet sees
// in its cache whether it took effect, and repeats it until then.
type API interface {
	// UpdatePodStatus replaces the status of the pod with that UID. The API server then stores Merge(stored, status). The
	// status is shared with the kubelet, and must be copied before it is changed.
	UpdatePodStatus(pod *corev1.Pod, status corev1.PodStatus)
	// DeletePod removes the pod with that UID at once: grace period 0 with the UID as a precondition.
	DeletePod(name types.NamespacedName, uid types.UID)
	// UpdateNodeStatus reports the conditions and the volumes in use; the rest of the node's status does not belong to the
	// kubelet.
	UpdateNodeStatus(status corev1.NodeStatus)
	// RenewLease renews the node's lease.
	RenewLease()
	// UpdateClaimStatus changes the status of the claim with that UID. The function gets a copy whose maps and slices are
	// shared: it must replace them, not modify them.
	UpdateClaimStatus(claim *corev1.PersistentVolumeClaim, change func(*corev1.PersistentVolumeClaimStatus))
	// Event records a Kubernetes Event about a pod or a claim. The message is a string, or data that formats itself.
	Event(about store.Object, eventtype, reason string, message any)
}
