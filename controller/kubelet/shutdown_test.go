package kubelet

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	schedulingv1 "k8s.io/api/scheduling/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"statefulsim/controller/api/admission"
	"statefulsim/controller/store"
)

// shutDown makes the kubelet end its pods, as before a shutdown of the machine, and records when that is done.
func (w *world) shutDown() {
	w.say("the machine is shut down")
	require.True(w.t, w.kubelet.BeginShutdown(w.now, w.cache))
	w.goOnShutdown()
}

func (w *world) goOnShutdown() {
	keys, next := w.kubelet.GoOnShutdown(w.now)
	w.dirty = append(w.dirty, keys...)
	if next.IsZero() {
		w.say("the pods have ended")
		return
	}
	w.at(next.Sub(epoch), w.goOnShutdown)
}

// classed creates a class with that priority, and assigns it to a pod.
func (w *world) classed(name string, value int32) func(*corev1.Pod) {
	w.create(&schedulingv1.PriorityClass{ObjectMeta: metav1.ObjectMeta{Name: name}, Value: value})
	return func(p *corev1.Pod) { p.Spec.PriorityClassName = name }
}

// Pods end in the order of their priorities. Each group begins when the one before has ended or used up its time. New pods are
// rejected meanwhile.
func TestGracefulShutdown(t *testing.T) {
	w := newWorld(t)
	w.kubelet.cfg.ShutdownGracePeriods = []ShutdownGracePeriod{{admission.SystemCriticalPriority, 10 * time.Second}, {0, 20 * time.Second}}
	for _, class := range admission.SystemClasses() {
		w.create(class)
	}
	w.create(node())
	w.beat = epoch
	w.acts["app"] = act{stop: time.Minute}
	w.acts["proxy"] = act{stop: time.Second}
	w.create(pod("critical", func(p *corev1.Pod) {
		p.Spec.PriorityClassName = "system-node-critical"
		p.Spec.Containers[0].Name = "proxy"
	}))
	w.create(pod("stubborn", w.classed("high", 5)))
	w.create(pod("quick", w.classed("low", -3), func(p *corev1.Pod) { p.Spec.Containers[0].Name = "proxy" }))
	w.at(10*time.Second, w.shutDown)
	w.at(12*time.Second, func() {
		w.create(pod("late"))
		require.Equal(t, "node is shutting down", w.nodeReady().Message)
		require.Equal(t, corev1.ConditionFalse, w.nodeReady().Status)
	})
	w.run(25 * time.Second)
	require.Equal(t, corev1.PodSucceeded, w.pod("quick").Status.Phase)
	require.Equal(t, corev1.PodRunning, w.pod("critical").Status.Phase, "it ends only after the others")
	require.Equal(t, corev1.PodFailed, w.pod("late").Status.Phase)
	require.Equal(t, "NodeShutdown", w.pod("late").Status.Reason)
	w.run(40 * time.Second)
	require.Equal(t, corev1.PodSucceeded, w.pod("critical").Status.Phase)
	stubborn := w.pod("stubborn").Status
	require.Equal(t, corev1.PodFailed, stubborn.Phase)
	require.Equal(t, "Terminated", stubborn.Reason)
	require.Equal(t, "Pod was terminated in response to imminent node shutdown.", stubborn.Message)
	require.Equal(t, corev1.PodReasonTerminationByKubelet, find(stubborn.Conditions, corev1.DisruptionTarget).Reason)
	require.Nil(t, find(w.pod("late").Status.Conditions, corev1.DisruptionTarget))
}

// A volume that a shutdown unmounts is reported as in use until the next heartbeat.
func TestShutdownReportsVolumesLate(t *testing.T) {
	w := newWorld(t)
	w.kubelet.cfg.ShutdownGracePeriods = []ShutdownGracePeriod{{0, 20 * time.Second}}
	w.create(node())
	w.beat = epoch
	w.createClaim("data-web-0")
	w.bind("data-web-0", "pv-1")
	w.attach("pv-1")
	w.create(pod("web-0", uses("data-web-0")))
	inUse := func() int {
		stored, _ := store.Get[*corev1.Node](w.store.View(), "", "a")
		return len(stored.Status.VolumesInUse)
	}
	w.at(12*time.Second, w.shutDown)
	w.run(19 * time.Second)
	require.False(t, w.mounts[mountOf(w.pod("web-0"), "data-web-0")])
	require.Equal(t, 1, inUse())
	w.run(21 * time.Second)
	require.Zero(t, inUse())
}

// Without a configuration, Kubernetes' default, the kubelet does nothing.
func TestNoGracefulShutdownByDefault(t *testing.T) {
	w := newWorld(t)
	require.False(t, w.kubelet.BeginShutdown(w.now, w.cache))
}
