package cure

import (
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"statefulsim/controller/condition"
	"statefulsim/controller/store"
	"statefulsim/sim/internal/snapshot"
)

// assumedWell names the failing pods of a dump that were replaced by Ready ones of the same template. The copy does not run their programs,
// so nothing shows that the real ones would do better.
func (s *origin) assumedWell(end *store.View) (names []string) {
	if s.Rec.Scenario.From == nil {
		return nil
	}
	dumped := s.Rec.Frames[0].Store
	for was := range store.All[*corev1.Pod](dumped) {
		if !fails(was) || remains(was, end) {
			continue
		}
		for pod := range store.In[*corev1.Pod](end, was.Namespace) {
			if snapshot.Settled(pod) && sameTemplate(was, pod) && !remains(pod, dumped) {
				names = append(names, snapshot.NameOf(was))
				break
			}
		}
	}
	return names
}

// fails reports whether a pod is not Ready because of what its containers or their images do.
func fails(pod *corev1.Pod) bool {
	if pod.DeletionTimestamp != nil || condition.PodReady(pod) {
		return false
	}
	return slices.ContainsFunc(slices.Concat(pod.Status.InitContainerStatuses, pod.Status.ContainerStatuses), func(c corev1.ContainerStatus) bool {
		pulls := c.State.Waiting != nil && (c.State.Waiting.Reason == "ErrImagePull" || c.State.Waiting.Reason == "ImagePullBackOff")
		return !c.Ready && (c.RestartCount > 0 || c.State.Running != nil || pulls)
	})
}

func remains(pod *corev1.Pod, view *store.View) bool {
	other, there := store.Get[*corev1.Pod](view, pod.Namespace, pod.Name)
	return there && other.UID == pod.UID
}

func sameTemplate(a, b *corev1.Pod) bool {
	one, other := metav1.GetControllerOfNoCopy(a), metav1.GetControllerOfNoCopy(b)
	return one != nil && other != nil && one.Kind == other.Kind && one.Name == other.Name &&
		a.Labels[appsv1.ControllerRevisionHashLabelKey] == b.Labels[appsv1.ControllerRevisionHashLabelKey]
}
