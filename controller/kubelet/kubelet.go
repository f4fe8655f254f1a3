// Package kubelet is the agent of one node as a deterministic state machine: it starts the pods that are bound to its node,
// probes and restarts their containers, ends them, and reports all that to the API server.
//
// It runs nothing by itself. The owner of the clock calls Sync, Heartbeat and Exited with the present time. Each call does
// everything that is due and returns when it must be called again. What a machine provides (processes, mounts, latencies, the
// connection to the API server) is behind the interface Node.
package kubelet

import (
	"cmp"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	storagev1 "k8s.io/api/storage/v1"
	"k8s.io/apimachinery/pkg/types"

	"statefulsim/controller/store"
	"statefulsim/controller/volumebinding/pv"
)

// Config is the configuration of a kubelet.
type Config struct {
	Node   string // the name of its node
	HostIP string // the node's address, reported with every pod; may be empty
	Memory int64  // the node's allocatable memory, in bytes: what its pods can use without pressure

	// ReduceDefaultCrashLoopBackOffDecay is the Kubernetes feature gate with that name: containers that crash wait from 1 s to
	// 60 s instead of 10 s to 300 s.
	ReduceDefaultCrashLoopBackOffDecay bool
	// MaxContainerRestartPeriod is the longest wait in the kubelet's configuration, from 1 s to 300 s. It takes precedence over
	// the gate's; zero means that it is not set. With the gate KubeletCrashLoopBackOffMax, on since 1.35, Kubernetes' default
	// is 300 s: pkg/kubelet/apis/config/v1beta1/defaults.go:SetDefaults_KubeletConfiguration.
	MaxContainerRestartPeriod time.Duration
	// ShutdownGracePeriods is how long pods have to end when the node is shut down. If empty, graceful shutdown is off, as by
	// default in Kubernetes.
	ShutdownGracePeriods []ShutdownGracePeriod
	// PullError returns why an image cannot be pulled or, with the policy Never, is not there. A nil function means that all
	// images can be pulled. It is not called for an image that is on the node, unless the policy is Always.
	PullError func(image string) error
	// MissingPlugin returns the node plugin that a CSI driver needs on this node, if none of its pods has ever been here. With a nil
	// function or result, the driver works without one.
	MissingPlugin func(driver string) *pv.NodePlugin
	// Fraction draws the kubelet's random numbers, from 0 up to but not including 1: how much longer than necessary it waits to
	// sync a pod after an error, and when a probe first runs shortly after the kubelet's start. A nil function returns 0.
	Fraction func(about string) float64
}

// Kubelet is the agent of one node.
type Kubelet struct {
	cfg  Config
	node Node

	workers map[types.UID]*worker
	named   map[store.Key][]*worker // the workers of successive pods with the same name, oldest first
	waiting []*worker               // those that wait for their volumes, in the order of admission

	deferred []*worker // those whose resize waits for room, in the order of their turn
	retry    bool      // there may be room for them now

	inUse       []corev1.UniqueVolumeName // the result of volumesInUse; nil if it has to be calculated again
	attachments map[string]string         // by PersistentVolume: the name of its VolumeAttachment to this node
	plugins     []*pv.NodePlugin          // those that the node has had, oldest first
	images      images
	cache       *store.View // during Sync: what the kubelet knows
	heart       heart
	pressure    pressure

	started      time.Time // the first Heartbeat, or the last restart
	networkError error     // why the node has no network; nil if it has one
	down         *shutdown // the graceful shutdown that is under way; nil if there is none

	adopted   bool                      // it continues a real kubelet, whose configuration is unknown: see Adopt
	found     []corev1.NodeCondition    // what that reported; nil after a reboot
	strangers []corev1.UniqueVolumeName // volumes that it had in use, and that are not simulated
}

// New returns the kubelet of a new node, without running processes or images.
func New(cfg Config, node Node) *Kubelet {
	return &Kubelet{
		cfg: cfg, node: node,
		workers: map[types.UID]*worker{}, named: map[store.Key][]*worker{},
		attachments: map[string]string{}, images: images{ready: map[string]time.Time{}},
	}
}

// Keys records a change and returns the pods for which Sync must be called because of it: a pod on this node, or the pods that
// wait for the claim or volume that changed, or for the node's status to list their volumes as in use or as attached.
//
// It must be called for every change of the cache, since it remembers which VolumeAttachments belong to this node. If the cache
// was filled in another way, call Relist.
func (k *Kubelet) Keys(change store.Change, cache *store.View) []store.Key {
	switch obj := change.Object().(type) {
	case *corev1.Pod:
		if obj.Spec.NodeName != k.cfg.Node {
			return nil
		}
		if w := k.workers[obj.UID]; w != nil && change.New == nil {
			w.pod = obj // it limits how long the containers of a deleted pod may take
		}
		keys := []store.Key{store.KeyOf(obj)}
		if len(k.deferred) > 0 && frees(change) {
			k.retry = true
			for _, w := range k.deferred {
				keys = append(keys, w.key)
			}
		}
		return keys
	case *corev1.PersistentVolumeClaim:
		return k.waitingFor(func(w *worker, v *podVolume) bool { return v.claim == obj.Name && w.key.Namespace == obj.Namespace })
	case *corev1.PersistentVolume:
		return k.waitingFor(func(_ *worker, v *podVolume) bool { return v.pv == obj.Name })
	case *storagev1.VolumeAttachment:
		k.attachmentChanged(obj, change.New == nil)
	case *corev1.Node:
		if obj.Name == k.cfg.Node {
			return k.waitingFor(func(_ *worker, v *podVolume) bool { return v.inUse != "" && v.until.IsZero() && k.lists(obj, v, cache) })
		}
	}
	return nil
}

// Relist is called when the cache was filled again, as after a disconnection from the API server. It returns all pods for which
// Sync must be called: those that are bound to this node and those that were.
func (k *Kubelet) Relist(cache *store.View) []store.Key {
	clear(k.attachments)
	for a := range store.All[*storagev1.VolumeAttachment](cache) {
		k.attachmentChanged(a, false)
	}
	var keys []store.Key
	for key := range k.named {
		keys = append(keys, key)
	}
	for pod := range store.PodsOn(cache, k.cfg.Node) {
		keys = append(keys, store.KeyOf(pod))
	}
	slices.SortFunc(keys, func(a, b store.Key) int {
		return cmp.Or(cmp.Compare(a.Namespace, b.Namespace), cmp.Compare(a.Name, b.Name))
	})
	return slices.Compact(keys)
}

// waitingFor returns the keys of the pods that wait for a volume that matches.
func (k *Kubelet) waitingFor(match func(*worker, *podVolume) bool) []store.Key {
	var keys []store.Key
	for _, w := range k.waiting {
		if slices.ContainsFunc(w.volumes, func(v *podVolume) bool { return match(w, v) }) {
			keys = append(keys, w.key)
		}
	}
	return keys
}

// Sync does everything that is due for the pod with that name, and for earlier pods with the same name that are not cleaned up
// yet. It returns when it must be called again; zero means only after a change.
func (k *Kubelet) Sync(now time.Time, key store.Key, cache *store.View) (next time.Time) {
	k.cache = cache
	pod, found := store.Get[*corev1.Pod](cache, key.Namespace, key.Name)
	found = found && pod.Spec.NodeName == k.cfg.Node
	workers := k.named[key]
	if found && !slices.ContainsFunc(workers, func(w *worker) bool { return w.pod.UID == pod.UID }) {
		workers = append(workers, k.admit(now, key, pod))
		k.named[key] = workers
	}
	over := false
	for _, w := range workers {
		if found && pod.UID == w.pod.UID {
			w.sync(now, pod, cache)
		} else {
			w.sync(now, nil, cache)
		}
		next = earlier(next, w.wake)
		over = over || w.over()
	}
	if over {
		k.forget(key)
	}
	return next
}

// forget drops the workers of a name that have nothing left to do.
func (k *Kubelet) forget(key store.Key) {
	workers := slices.DeleteFunc(k.named[key], func(w *worker) bool {
		if w.over() {
			delete(k.workers, w.pod.UID)
		}
		return w.over()
	})
	k.inUse = nil
	if k.named[key] = workers; len(workers) == 0 {
		delete(k.named, key)
	}
}

// Exited tells the kubelet that the process of a container has just ended. It must not be called for a process that the kubelet
// itself killed with Kill. The caller calls Sync for the pod afterwards.
func (k *Kubelet) Exited(now time.Time, pod types.UID, container string, code int32, reason string) {
	if w := k.workers[pod]; w != nil {
		if c := w.container(container); c != nil {
			c.exited(now, code, reason)
		}
	}
}

// SetNetworkError sets why the machine has no network for pods, or nil if it has one. With an error the node is reported as not
// ready, and no sandbox or container is started. Running containers continue, and can be ended
// (pkg/kubelet/kubelet.go:updateRuntimeUp, SyncPod).
func (k *Kubelet) SetNetworkError(err error) { k.networkError = err }

// fraction draws a number from 0 up to but not including 1.
func (k *Kubelet) fraction(about string) float64 {
	if k.cfg.Fraction == nil {
		return 0
	}
	return k.cfg.Fraction(about)
}

// admitted returns all workers in the order of their admission.
func (k *Kubelet) admitted() []*worker {
	all := make([]*worker, 0, len(k.workers))
	for _, w := range k.workers {
		all = append(all, w)
	}
	slices.SortFunc(all, func(a, b *worker) int {
		return cmp.Or(a.admitted.Compare(b.admitted), cmp.Compare(a.pod.UID, b.pod.UID))
	})
	return all
}

// earlier returns the earlier of two times; zero means none.
func earlier(a, b time.Time) time.Time {
	if a.IsZero() || !b.IsZero() && b.Before(a) {
		return b
	}
	return a
}
