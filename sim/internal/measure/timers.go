package measure

import (
	"cmp"
	"slices"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"statefulsim/controller/condition"
	"statefulsim/controller/store"
)

const (
	// ForceDetach is how long a volume stays attached to a silent node
	// (pkg/controller/volume/attachdetach: ReconcilerMaxWaitForUnmountDuration).
	ForceDetach = 6 * time.Minute
	// mountRetry is how long the kubelet waits for volumes before it tries again
	// (pkg/kubelet/volumemanager: podAttachAndMountTimeout).
	mountRetry = 2*time.Minute + 3*time.Second
	// backOff is the longest wait before a container is restarted (pkg/kubelet: MaxCrashLoopBackOff).
	backOff = 5 * time.Minute
	// orphaned is how long a pod outlives its Node (pkg/controller/podgc: quarantineTime plus gcCheckPeriod).
	orphaned = time.Minute
)

// Timers finds the waits after which Kubernetes acts by itself. Its fields add what no API object shows.
type Timers struct {
	Start   time.Duration // how long a program may take to become Ready
	NewNode time.Duration // how long a Pending pod may wait for an autoscaler

	EndlessLoops bool // nothing in the run ends a crash loop, so the next restart is not worth the wait
}

// timedKinds are the kinds that Timers reads.
var timedKinds = []store.Kind{store.Pod, store.Node, store.StatefulSet, store.ReplicaSet}

// Longest returns for how long a cluster may look unchanged, although something is going to happen.
func (t Timers) Longest(view *store.View) (longest time.Duration) {
	for pod := range store.All[*corev1.Pod](view) {
		if LongRunning(pod) {
			longest = max(longest, t.ofPod(pod, view))
		}
	}
	for set := range store.All[*appsv1.StatefulSet](view) {
		if set.Status.AvailableReplicas < set.Status.ReadyReplicas {
			longest = max(longest, seconds(set.Spec.MinReadySeconds))
		}
	}
	for set := range store.All[*appsv1.ReplicaSet](view) {
		if set.Status.AvailableReplicas < set.Status.ReadyReplicas {
			longest = max(longest, seconds(set.Spec.MinReadySeconds))
		}
	}
	return longest
}

func (t Timers) ofPod(pod *corev1.Pod, view *store.View) time.Duration {
	node, exists := store.Get[*corev1.Node](view, "", pod.Spec.NodeName)
	switch {
	case pod.Spec.NodeName == "":
		return t.NewNode
	case !exists:
		return orphaned
	case pod.DeletionTimestamp != nil:
		if grace := pod.DeletionGracePeriodSeconds; grace != nil && condition.NodeReady(node) {
			return seconds(*grace)
		}
		return 0 // only its kubelet can confirm its end
	case !condition.NodeReady(node):
		return toleration(pod, node)
	}
	return max(toleration(pod, node), t.ofContainers(pod))
}

// ofContainers returns how long the kubelet may take to start or restart the containers of a pod.
func (t Timers) ofContainers(pod *corev1.Pod) time.Duration {
	switch loops := CrashLoops(pod); {
	case loops && t.EndlessLoops, !loops && condition.PodReady(pod):
		return 0
	case pod.Status.Phase == corev1.PodPending:
		return max(t.Start, ForceDetach+mountRetry)
	}
	var probes time.Duration
	for i := range pod.Spec.Containers {
		c := &pod.Spec.Containers[i]
		probes = max(probes, Patience(c.StartupProbe)+max(Patience(c.LivenessProbe), Patience(c.ReadinessProbe)))
	}
	waits := func(c corev1.ContainerStatus) bool { return c.State.Running == nil }
	if CrashLoops(pod) || slices.ContainsFunc(pod.Status.ContainerStatuses, waits) {
		return max(t.Start, backOff)
	}
	return max(t.Start, probes)
}

// Settled reports whether the kubelet is going to leave a pod as it is, given for how long the pod has not changed.
func Settled(pod *corev1.Pod, unchanged time.Duration) bool {
	starting := func(s corev1.ContainerStatus) bool { return s.Started == nil || !*s.Started }
	mayRestart := func(c corev1.Container) bool { // the first failure comes up to one period after the change
		return c.LivenessProbe != nil && unchanged <= Patience(c.LivenessProbe)+seconds(period(c.LivenessProbe))
	}
	runs := pod.Status.Phase == corev1.PodRunning && pod.DeletionTimestamp == nil
	return runs && !slices.ContainsFunc(pod.Status.ContainerStatuses, starting) &&
		!slices.ContainsFunc(pod.Spec.Containers, mayRestart) &&
		!slices.ContainsFunc(pod.Spec.InitContainers, mayRestart)
}

// period returns the most seconds between two results of a probe.
func period(p *corev1.Probe) int32 { return max(cmp.Or(p.PeriodSeconds, 10), p.TimeoutSeconds) }

// Patience returns how long a probe may fail before the kubelet acts.
func Patience(p *corev1.Probe) time.Duration {
	if p == nil {
		return 0
	}
	return seconds(int64(p.InitialDelaySeconds) + int64(period(p))*int64(cmp.Or(p.FailureThreshold, 3)))
}

// toleration returns how long a pod may stay on its node until it is evicted; 0 if it is not going to be.
func toleration(pod *corev1.Pod, node *corev1.Node) (longest time.Duration) {
	for _, t := range pod.Spec.Tolerations {
		applies := func(taint corev1.Taint) bool {
			return taint.Effect == corev1.TaintEffectNoExecute && (t.Key == "" || t.Key == taint.Key)
		}
		if t.TolerationSeconds != nil && (!condition.NodeReady(node) || slices.ContainsFunc(node.Spec.Taints, applies)) {
			longest = max(longest, seconds(*t.TolerationSeconds))
		}
	}
	return longest
}

// LongRunning reports whether a pod is meant to keep running: it has not ended, and belongs to no Job.
func LongRunning(pod *corev1.Pod) bool {
	owner := metav1.GetControllerOfNoCopy(pod)
	return !condition.PodTerminal(pod) && (owner == nil || owner.Kind != "Job")
}

// CrashLoops reports whether a container of a pod keeps ending.
func CrashLoops(pod *corev1.Pod) bool {
	often := func(c corev1.ContainerStatus) bool { return c.RestartCount > 3 }
	return slices.ContainsFunc(pod.Status.ContainerStatuses, often)
}

// seconds is bounded, so that sums of what users have written cannot overflow.
func seconds[T int32 | int64](n T) time.Duration {
	return time.Duration(min(int64(n), 1<<30)) * time.Second
}
