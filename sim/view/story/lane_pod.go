package story

import (
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"

	"statefulsim/controller/condition"
	"statefulsim/controller/store"
	"statefulsim/sim/record"
	"statefulsim/sim/trace"
)

// life is what is known about the past of a pod.
type life struct {
	uid       types.UID // tells it apart from other pods of the same name
	everReady bool      // since its containers started
}

// pod handles an event about a pod.
func (b *laneBuilder) pod(name string) {
	namespace, plain := trace.SplitName(name)
	pod, ok := store.Get[*corev1.Pod](b.view, namespace, plain)
	if uid, known := b.uids[name]; known && (!ok || pod.UID != uid) {
		b.removed[uid] = removal{b.at, b.seq}
		delete(b.uids, name)
	}
	if !ok {
		b.end(b.pods, name)
		return
	}
	b.uids[name] = pod.UID
	was := b.lives[name]
	everReady := condition.PodReady(pod) || was.uid == pod.UID && was.everReady
	b.lives[name] = life{pod.UID, everReady}
	short, text := podText(pod)
	b.pods.named(name).become(Span{From: b.at, State: podState(pod, everReady), Text: text, Short: short, Seq: b.seq})
}

// container handles an event about a container of a pod.
func (b *laneBuilder) container(e *record.Event) {
	pod := e.Pod()
	if e.Verb == trace.VerbStart {
		delete(b.lives, pod)
	}
	b.pod(pod)
}

// podText describes the state of a pod: "Running on node-b, not Ready, primary". short ends with the node.
func podText(pod *corev1.Pod) (short, text string) {
	text = condition.PodStatus(pod)
	if pod.Spec.NodeName != "" {
		text += " on " + pod.Spec.NodeName
	}
	short = text
	if pod.Status.Phase == corev1.PodRunning && !condition.PodReady(pod) {
		text += ", not Ready"
	}
	if role := pod.Labels[roleLabel]; role != "" {
		text += ", " + role
	}
	return short, text
}
