package nodes

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/condition"
	"statefulsim/controller/store"
	"statefulsim/controller/words"
	"statefulsim/sim/internal/kubecmd"
	"statefulsim/sim/internal/snapshot"
	"statefulsim/sim/record"
	"statefulsim/sim/trace"
	"statefulsim/sim/why/internal/stuck"
)

// asCreated is a pod as it was when it was created: only a resize changes what its containers request. It is nil if that was forgotten.
func asCreated(s *Snapshot, pod *corev1.Pod) *corev1.Pod {
	born := s.LastAbout("Pod", snapshot.NameOf(pod), trace.VerbCreate, "")
	if born == nil {
		return nil
	}
	at, _ := slices.BinarySearchFunc(s.Rec.Frames, born.Seq, func(frame record.Frame, seq int) int { return frame.Seq - seq })
	for _, frame := range s.Rec.Frames[at:] {
		if was, there := store.Get[*corev1.Pod](frame.Store, pod.Namespace, pod.Name); there && was.UID == pod.UID {
			return was
		}
	}
	return nil
}

// accuseResize completes a finding about a pod that found no room, if a pod was resized on a node that would have room otherwise. It says whether one was.
func accuseResize(s *Snapshot, f *Finding, pod *corev1.Pod, nodes []*corev1.Node) bool {
	for _, node := range nodes {
		if lacks := len(Shortage(s, pod, node)); lacks == 0 || lacks != len(Refusals(s, pod, node)) {
			continue
		}
		for other := range store.PodsOn(s.View, node.Name) {
			if was := asCreated(s, other); !condition.PodTerminal(other) && was != nil &&
				fitsWithout(s, pod, node, other, was) {
				f.Rule += fmt.Sprintf(" %s would have room if %s had not been resized there %s.", node.Name, snapshot.NameOf(other), resizedFrom(was, other))
				f.Accused = resizedBy(s, other)
				f.Cure = append([]Cure{stuck.Typed(resizeTo(other, was), "undoes the resize")}, f.Cure...)
				return true
			}
		}
	}
	return false
}

// fitsWithout reports whether a pod would fit on a node if another one there had its first size.
func fitsWithout(s *Snapshot, pod *corev1.Pod, node *corev1.Node, other, was *corev1.Pod) bool {
	for _, name := range []corev1.ResourceName{corev1.ResourceCPU, corev1.ResourceMemory} {
		free := free(s, node, name)
		free.Add(Requested(other, name))
		free.Sub(Requested(was, name))
		if free.Cmp(Requested(pod, name)) < 0 {
			return false
		}
	}
	return true
}

// resizedBy is the first event about the last resize of a pod, 0 if there is none. A resize that had to wait was asked for long before it is granted.
func resizedBy(s *Snapshot, pod *corev1.Pod) (first int) {
	generation := ""
	s.Last("Pod", snapshot.NameOf(pod), func(e *record.Event) bool {
		if e.Verb != trace.VerbEvent || !strings.HasPrefix(e.Reason, "Resize") {
			return e.Verb == trace.VerbCreate
		}
		_, of, _ := strings.Cut(e.Detail, `"generation":`)
		of = of[:len(of)-len(strings.TrimLeft(of, "0123456789"))]
		if generation == "" {
			generation = of
		}
		if of == generation {
			first = e.Seq
		}
		return of != generation
	})
	return first
}

// resizedFrom describes how what a pod requests has changed: "from 1 to 3 cpu".
func resizedFrom(was, is *corev1.Pod) string {
	var parts []string
	for _, name := range []corev1.ResourceName{corev1.ResourceCPU, corev1.ResourceMemory} {
		if before, now := Requested(was, name), Requested(is, name); before.Cmp(now) != 0 {
			parts = append(parts, fmt.Sprintf("from %s to %s %s", before.String(), now.String(), name))
		}
	}
	return words.And(parts)
}

// resizeTo gives a pod's containers the resources that they have in another version of it.
func resizeTo(pod, version *corev1.Pod) kubecmd.Line {
	return kubecmd.On(pod).Resize(`{"spec":{"containers":[` + resourcesOf(pod, version) + "]}}")
}

// resourcesOf is the part of a patch with the resources of another version, for the containers in which they differ.
func resourcesOf(pod, version *corev1.Pod) string {
	var containers []string
	for i := range version.Spec.Containers {
		c := &version.Spec.Containers[i]
		now, then := pod.Spec.Containers[i].Resources, c.Resources
		if fields := slices.Concat(changedAmounts("requests", now.Requests, then.Requests), changedAmounts("limits", now.Limits, then.Limits)); fields != nil {
			containers = append(containers, fmt.Sprintf(`{"name":"%s","resources":{%s}}`, c.Name, strings.Join(fields, ",")))
		}
	}
	return strings.Join(containers, ",")
}

func changedAmounts(key string, now, then corev1.ResourceList) []string {
	changed := corev1.ResourceList{}
	for name, amount := range then {
		if has := now[name]; has.Cmp(amount) != 0 {
			changed[name] = amount
		}
	}
	if len(changed) == 0 {
		return nil
	}
	text, _ := json.Marshal(changed) // quantities can be encoded
	return []string{fmt.Sprintf(`"%s":%s`, key, text)}
}
