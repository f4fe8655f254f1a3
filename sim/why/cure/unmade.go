package cure

import (
	"maps"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/condition"
	"statefulsim/controller/store"
	"statefulsim/controller/words"
	"statefulsim/scenarios"
	"statefulsim/scenarios/lang"
	"statefulsim/sim/internal/fix"
	"statefulsim/sim/internal/kubecmd"
	"statefulsim/sim/why"
)

// makePods completes the cures that have a command for a member without a pod. Under OrderedReady a set does not create that pod while a lower
// one is stuck, so the cure that starts all pods at once has to come first.
func (s *origin) makePods(f *why.Finding) {
	f.Cure = slices.Clone(f.Cure)
	for i, c := range f.Cure {
		pods := s.unmade(c.Actions())
		if len(pods) == 0 {
			continue
		}
		maker, set, files := s.maker(pods[0])
		if set == nil {
			continue
		}
		both := maker.With(c)
		both.Fix = maker.Then(fix.ByHand("", running(set.Namespace, pods)...), c.Fix)
		both.Note, both.Remarks = maker.Note+"; wait for "+words.And(pods)+" once the StatefulSet is back; "+c.Note, c.Remarks
		maps.Copy(files, f.Files)
		f.Cure[i], f.Files = both, files
	}
}

// unmade returns the members that a cure has commands for, and whose pods are missing or have ended. What follows a kubectl command does not
// count, as that may create the pod.
func (s *origin) unmade(actions []scenarios.Action) (names []string) {
	for _, do := range actions {
		admin, is := do.(scenarios.Admin)
		if !is {
			break
		}
		there := slices.Contains(names, admin.Target.Name)
		for pod := range store.All[*corev1.Pod](s.View) {
			there = there || lang.Means(admin.Target.Name, pod.Namespace, pod.Name) && !condition.PodTerminal(pod)
		}
		if !there {
			names = append(names, admin.Target.Name)
		}
	}
	return names
}

// maker returns the cure of any finding that makes the set of a pod Parallel, with that set and a copy of the files. The set is nil if there is none.
func (s *origin) maker(pod string) (why.Cure, *appsv1.StatefulSet, map[string][]scenarios.Manifest) {
	of := pod[:max(strings.LastIndex(pod, "-"), 0)]
	for _, f := range why.At(s.Rec, s.At) {
		for _, c := range f.Cure {
			for _, m := range f.Files[c.File()] {
				set, is := m.Object.(*appsv1.StatefulSet)
				if is && set.Spec.PodManagementPolicy == appsv1.ParallelPodManagement && lang.Means(of, set.Namespace, set.Name) {
					return c, set, maps.Clone(f.Files)
				}
			}
		}
	}
	return why.Cure{}, nil, nil
}

// running waits until pods exist and run.
func running(namespace string, pods []string) (waits []scenarios.Action) {
	runs := kubecmd.Has(string(corev1.PodRunning), "status", "phase")
	for _, written := range pods {
		_, pod := lang.CutNamespace(written)
		waits = append(waits, kubecmd.Named(store.Pod, namespace, pod).Wait(kubecmd.Patiently, kubecmd.Created, runs).Actions()...)
	}
	return waits
}
