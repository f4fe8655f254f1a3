package why

import (
	"slices"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/store"
	"statefulsim/controller/volumebinding/pv"
	"statefulsim/sim/internal/snapshot"
	"statefulsim/sim/view/story"
	"statefulsim/sim/why/internal/databases"
	"statefulsim/sim/why/internal/pods"
	"statefulsim/sim/why/internal/storage"
	"statefulsim/sim/why/internal/stuck"
)

// podRule is a line of the table podRules. It returns the draft of a finding, or nil if it does not apply to the pod.
type podRule func(*stuck.Snapshot, stuck.Earlier, *corev1.Pod) *Finding

// podAlone is a rule about a pod that needs only the snapshot.
func podAlone(find func(*stuck.Snapshot, *corev1.Pod) *Finding) podRule {
	return func(s *stuck.Snapshot, _ stuck.Earlier, pod *corev1.Pod) *Finding { return find(s, pod) }
}

// podAfter is a rule about a pod that also reads the earlier findings, including those about the pods before it.
func podAfter(find podRule) podRule { return find }

// eachPod explains the pods that are stuck. One pod stands for each crowd.
func eachPod(in search, list *stuck.List) {
	crowdOf := crowds(in.snapshot, in.asked)
	for _, pod := range pluginsFirst(in.snapshot) {
		switch crowd := crowdOf[pod]; {
		case goesWithItsNode(in.snapshot, pod) && !slices.Contains(in.asked, stuck.ObjectOf(pod)):
		case crowd == nil:
			list.Add(explainOneOf(in, list.Earlier, pod)...)
		case crowd[0] == pod:
			list.Add(explainOneOf(in, list.Earlier, crowd...)...)
		}
	}
}

// pluginsFirst returns all pods, and first those of storage drivers' node plugins, for which others may wait.
func pluginsFirst(s *stuck.Snapshot) []*corev1.Pod {
	var plugins, others []*corev1.Pod
	for pod := range store.All[*corev1.Pod](s.View) {
		if pv.PluginIn(pod) != nil {
			plugins = append(plugins, pod)
		} else {
			others = append(others, pod)
		}
	}
	return append(plugins, others...)
}

// explainOneOf explains one of some pods that are stuck in the same way, and names the others in that finding. If there
// is no explanation for the first few, there is none for the others.
func explainOneOf(in search, earlier stuck.Earlier, crowd ...*corev1.Pod) []Finding {
	for i, pod := range crowd[:min(len(crowd), stuck.Few)] {
		// A bug costs the pod and not one of its rules, because each rule relies on those before it not to apply.
		var f *Finding
		in.bugs.Do(stuck.ObjectOf(pod), func() { f = explainPod(in.snapshot, earlier, pod) })
		if f == nil {
			continue
		}
		for _, other := range crowd[i+1:] {
			f.Like = append(f.Like, stuck.ObjectOf(other))
			f.LikeLater = f.LikeLater || in.snapshot.Since(other.CreationTimestamp.Time) > f.Since+aSecond
		}
		return []Finding{*f}
	}
	return nil
}

// explainPod returns the finding of the first rule that applies to a pod, or nil.
func explainPod(s *stuck.Snapshot, earlier stuck.Earlier, pod *corev1.Pod) *Finding {
	for i, find := range podRules {
		f := find(s, earlier, pod)
		if f == nil {
			continue
		}
		f.PodRule, f.Owner = i+1, s.OwnerOf(pod)
		for _, add := range podNotes {
			add(s, pod, f)
		}
		return new(stuck.Complete(s, stuck.ObjectOf(pod), *f))
	}
	return nil
}

func addPredecessor(s *stuck.Snapshot, pod *corev1.Pod, f *Finding) {
	f.From = append(f.From, s.Before(pod), databases.MachineOf(s, s.Before(pod)))
}

func addDiskFault(s *stuck.Snapshot, pod *corev1.Pod, f *Finding) {
	if bad, claim := storage.DiskFault(s, pod); bad != nil && pod.Spec.NodeName != "" {
		f.From = append(f.From, bad.Seq)
		f.Details = append(f.Details,
			"the disk behind its claim "+claim+" "+story.DiskState(bad)+" (since "+s.Instant(bad.At)+")")
	}
}

func addPastBudget(s *stuck.Snapshot, pod *corev1.Pod, f *Finding) {
	if past := pods.PastItsBudget(s, pod); past != "" {
		f.Details = append(f.Details, past)
	}
}

func markNotReady(_ *stuck.Snapshot, pod *corev1.Pod, f *Finding) {
	if snapshot.RunsUnready(pod) && f.State == snapshot.StateOf(pod) {
		f.Symptom = NotReady
	}
}
