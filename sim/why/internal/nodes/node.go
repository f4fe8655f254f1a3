package nodes

import (
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/store"
	"statefulsim/controller/words"
	"statefulsim/scenarios/lang"
	"statefulsim/sim/internal/kubecmd"
	"statefulsim/sim/record"
	"statefulsim/sim/view/inspect"
	"statefulsim/sim/why/internal/stuck"
)

// IsOutOfService reports whether a node has the out-of-service taint.
func IsOutOfService(s *Snapshot, name string) bool {
	node, ok := store.Get[*corev1.Node](s.View, "", name)
	if !ok {
		return false
	}
	for i := range node.Spec.Taints {
		if node.Spec.Taints[i].Key == corev1.TaintNodeOutOfService {
			return true
		}
	}
	return false
}

// SilentNodes reports nodes whose kubelets are not heard of, if anything waits because of that or the node is a real one.
func SilentNodes(s *Snapshot, earlier Earlier) (found []Finding) {
	for node := range store.All[*corev1.Node](s.View) {
		q := s.SilenceOf(node.Name)
		follows := func(f Finding) bool { return slices.Contains(f.From, q.Seq) }
		waits := q != nil && (q.Unknown || earlier.Any(follows) || slices.ContainsFunc(found, follows))
		if !waits || q.Booting || !s.Impatient(q.Since) {
			continue
		}
		f := Finding{
			State: "NotReady", Since: q.Since, Forever: true, From: []int{q.Seq},
			Source: inspect.NodeReady.Source,
			Links:  []string{"https://github.com/kubernetes/kubernetes/issues/54368"},
		}
		f.Cite(inspect.NodeReady, "; ", q.Describe(s)+". Nothing in Kubernetes repairs a node.")
		if q.Off {
			f.Cure = []Cure{poweredOn(s, node.Name),
				stuck.Typed(kubecmd.On(node).Delete(), "if the machine is off for good")}
		} else {
			mend := stuck.Repair("repair the network between " + node.Name + " and the API server: its kubelet then catches up")
			f.Cure = []Cure{mend,
				stuck.Typed(kubecmd.On(node).Delete(), "only after its machine is shut down: otherwise its containers may still be running when their replacements start")}
		}
		found = append(found, stuck.Complete(s, stuck.ObjectOf(node), f))
	}
	return found
}

// poweredOn is the cure of a node whose machine is down, with what its kubelet then does.
func poweredOn(s *Snapshot, name string) Cure {
	if s.SilenceOf(name).Unknown {
		back := stuck.Manual("bring " + name + " back: check its machine, its network and its kubelet, which then catches up")
		if back.Stays = true; len(s.Rec.Scenario.Steps) == 0 { // the silent nodes are the only faults
			back.Simulate(lang.Heal{})
		}
		for node := range store.All[*corev1.Node](s.View) {
			if node.Name != name && s.SilenceOf(node.Name) != nil {
				back.Note = "and the other silent nodes too"
			}
		}
		return back
	}
	then := "restarts the pods there"
	for pod := range store.PodsOn(s.View, name) {
		if _, due := EvictionTime(s, pod); pod.DeletionTimestamp != nil || due {
			then = "finishes terminating the deleted pods"
		}
	}
	c := stuck.Repair("power on the machine of " + name + ": its kubelet then " + then)
	if others := downWith(s, name); len(others) > stuck.Few { // the trial ends the whole fault
		c.Note = "also power on the " + words.Count(len(others), "other node") + " that went down with it"
	} else if len(others) > 0 {
		c.Note = "also power on " + words.And(others)
	}
	return c
}

// downWith returns the other nodes that the same step has silenced.
func downWith(s *Snapshot, name string) (others []string) {
	type key int
	step := s.BegunBy(s.SilenceOf(name).Seq)
	if step == nil {
		return nil
	}
	all := stuck.Cached(s, key(step.Seq), func() (names []string) {
		for node := range store.All[*corev1.Node](s.View) {
			if q := s.SilenceOf(node.Name); q != nil && s.BegunBy(q.Seq) == step {
				names = append(names, node.Name)
			}
		}
		return names
	})
	return record.Only(all, func(other string) bool { return other != name })
}

// EvictionTime is when a pod's toleration of its node's NoExecute taints is used up.
func EvictionTime(s *Snapshot, pod *corev1.Pod) (at time.Duration, due bool) {
	node, ok := store.Get[*corev1.Node](s.View, "", pod.Spec.NodeName)
	if !ok {
		return 0, false
	}
	for i := range node.Spec.Taints {
		taint := &node.Spec.Taints[i]
		if taint.Effect != corev1.TaintEffectNoExecute || taint.TimeAdded == nil {
			continue
		}
		for _, t := range pod.Spec.Tolerations {
			if (t.Key == taint.Key || t.Key == "") && t.TolerationSeconds != nil {
				return s.Since(taint.TimeAdded.Time) + time.Duration(*t.TolerationSeconds)*time.Second, true
			}
		}
	}
	return 0, false
}

// ToleratesForever reports whether a pod may stay on a node with such a NoExecute taint for as long as that has it.
func ToleratesForever(pod *corev1.Pod, key string) bool {
	taint := corev1.Taint{Key: key, Effect: corev1.TaintEffectNoExecute}
	return slices.ContainsFunc(pod.Spec.Tolerations, func(t corev1.Toleration) bool { return t.TolerationSeconds == nil && covers(&t, &taint) })
}

// OutOfService is the taint that frees the pods of nodes whose machines are off.
func OutOfService(nodes ...string) Cure {
	return stuck.Typed(kubecmd.Nodes(nodes...).OutOfService(), words.Plural(len(nodes),
		"only if the machine is definitely off: removes its pods and detaches their volumes at once; remove the taint when the node is back",
		"only if the machines are definitely off: removes their pods and detaches the volumes at once; remove the taint when the nodes are back"))
}

// CureLostNode gives a finding about a pod on a silent node its cures. Which are safe depends on whether the machine is down or cut off.
func CureLostNode(s *Snapshot, f *Finding, pod *corev1.Pod, q *stuck.SilentNode) {
	taint := OutOfService(q.Node)
	force := kubecmd.On(pod).Delete(kubecmd.Force)
	node := kubecmd.Nodes(q.Node).Delete()
	if q.Off {
		f.Cure = []Cure{
			taint,
			stuck.Typed(force, "only if the machine is definitely off; a volume still waits up to 6 minutes for its force detach"),
			stuck.Typed(node, "the pod garbage collector then removes its pods; the machine registers again when it boots"),
			poweredOn(s, q.Node),
		}
		if q.Unknown {
			f.Cure[2].Note = "only if the machine is definitely off; " + f.Cure[2].Note
		}
		if pod.DeletionTimestamp == nil && ToleratesForever(pod, corev1.TaintNodeOutOfService) {
			f.Cure = f.Cure[1:]
		}
		return
	}
	f.Cure = []Cure{
		stuck.Repair("repair the network of " + q.Node + ": its kubelet then stops the pod and confirms the deletion"),
		stuck.Typed(force).Warned("the old process may keep running alongside its replacement and both would write"),
		stuck.Typed(taint.Shell()).Warned("shut the machine down first; it may still be running and writing to the volume being detached"),
		stuck.Typed(node).Warned("shut the machine down first, for the same reason"),
	}
}
