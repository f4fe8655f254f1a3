package pods

import (
	"errors"
	"fmt"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/condition"
	"statefulsim/controller/kubelet"
	"statefulsim/controller/words"
	"statefulsim/sim/internal/kubecmd"
	"statefulsim/sim/internal/snapshot"
	"statefulsim/sim/record"
	"statefulsim/sim/trace"
	"statefulsim/sim/view/inspect"
	"statefulsim/sim/view/story"
	"statefulsim/sim/why/internal/membership"
	"statefulsim/sim/why/internal/nodes"
	"statefulsim/sim/why/internal/storage"
	"statefulsim/sim/why/internal/stuck"
)

// OnSilentNode explains a pod that is not Ready because its node is not heard of, before anybody has deleted it.
func OnSilentNode(s *Snapshot, pod *corev1.Pod) *Finding {
	q := s.SilenceOf(pod.Spec.NodeName)
	if q == nil || q.Booting || pod.DeletionTimestamp != nil || condition.PodReady(pod) || condition.PodTerminal(pod) {
		return nil
	}
	f := &Finding{
		State: snapshot.StateOf(pod), Since: q.Since, Forever: true, From: []int{q.Seq},
		Source: "pkg/controller/nodelifecycle/node_lifecycle_controller.go:processTaintBaseEviction; pkg/controller/tainteviction/taint_eviction.go:processPodOnNode",
		Links:  []string{"https://github.com/kubernetes/kubernetes/issues/54368"},
	}
	f.Cite(inspect.SilentNode, "; ", q.Describe(s)+".")
	nodes.CureLostNode(s, f, pod, q)
	if at, due := nodes.EvictionTime(s, pod); due {
		f.Rule += " The pod is deleted when its toleration expires. It then stays Terminating until that kubelet confirms."
		f.Forever, f.Due, f.Until = false, at, "taint-based eviction deletes the pod"+s.When(" at ", at)+", which leaves it Terminating"
	} else if nodes.ToleratesForever(pod, corev1.TaintNodeUnreachable) {
		f.Rule += " Nothing evicts the pod: it tolerates the node's taint (" + corev1.TaintNodeUnreachable + ") indefinitely."
	} else {
		f.Rule += " Nothing evicts the pod yet: its node has no NoExecute taint. The nodes of a zone are tainted one at a time. No node is tainted while all zones are silent."
	}
	return f
}

// NeverReady explains any other pod that runs and does not get Ready.
func NeverReady(s *Snapshot, pod *corev1.Pod) *Finding {
	f, says := stuck.NotReadyDraft(s, pod)
	if f == nil {
		return nil
	}
	f.Cite(inspect.Readiness, ".", "")
	if notProbedYet(s, pod, f) {
		return f
	}
	f.From = append(f.From, s.FaultEvents(SlowFaults...)...)
	bad, claim := storage.DiskFault(s, pod)
	switch {
	case bad != nil:
		f.Rule += " Its process waits for the disk behind claim " + claim + ", which " + story.DiskState(bad) + "."
	case errors.Is(says.Err, trace.ErrStarting):
		started := fmt.Sprintf(" has started, which takes %s (the latency processStart)%s", s.Rec.Scenario.Latency("processStart").Words(), slowed(s))
		f.Hoped, f.Forever, f.Until, f.UntilOf = true, false, "its process"+started, "the process of "+pod.Name+started
	case errors.Is(says.Err, trace.ErrBehind):
		const caught = " has caught up with its leader"
		f.Hoped, f.Forever, f.Until, f.UntilOf = true, false, "it"+caught, pod.Name+caught
	}
	if u := (trace.Unready{}); errors.As(says.Err, &u) {
		membership.AddProblem(s, u.Trouble, f)
	}
	mend := stuck.Repair("fix what the probe reports, or relax the probe if it is too strict")
	if errors.Is(says.Err, trace.ErrStarting) {
		mend = stuck.Repair("find out why its process takes so long to start")
		if spec := hurried(s, pod); spec != nil {
			f.Details = append(f.Details, "its liveness probe does not wait for startup and fails too: "+spec.Name+" is killed if it takes longer than this probe allows, at least "+words.Length(allowance(spec.LivenessProbe)))
			f.Cure = append(f.Cure, probeCure(s, pod, spec, "liveness")...)
			f.Goal = stuck.PodGoal{SlowStart: slowedBy(s)}
		}
	}
	if bad != nil {
		mend = stuck.Repair("repair the disk or its storage backend")
		f.Cure = append(storage.LargerClaims(s, pod), storage.EmptyCure(s, pod)...)
	}
	if i := slices.IndexFunc(pod.Spec.Containers, func(c corev1.Container) bool { return c.ReadinessProbe != nil }); i >= 0 && bad == nil && says.Late() && !hangs(s, pod, pod.Spec.Containers[i].Name) {
		e := &ProbeKill{Spec: &pod.Spec.Containers[i], probe: pod.Spec.Containers[i].ReadinessProbe, Kind: "readiness"}
		f.Rule += fmt.Sprintf(" An answer that takes longer than timeoutSeconds, here %d, counts as a failure.", max(e.probe.TimeoutSeconds, 1))
		f.Cure = append(f.Cure, patienceCure(s, pod, e))
	}
	f.Cure = append(append(stuck.Renewal(s, pod), mend), f.Cure...)
	if !errors.Is(says.Err, trace.ErrStarting) { // which would begin again
		f.Cure = append(f.Cure, stuck.Typed(kubecmd.On(pod).Delete(), "helps only if a restart clears the problem"))
	}
	return f
}

// notProbedYet completes a finding about a pod whose probes have not failed, because one of them is still in its initial delay.
func notProbedYet(s *Snapshot, pod *corev1.Pod, f *Finding) bool {
	if _, failed := s.Told(pod, "Unhealthy"); failed != nil {
		return false
	}
	for i := range pod.Status.ContainerStatuses {
		c := &pod.Status.ContainerStatuses[i]
		for _, p := range ProbesOf(stuck.Container(pod, c.Name)) {
			if c.Ready || c.State.Running == nil || p.Probe == nil || p.Kind == kubelet.LivenessProbe {
				continue
			}
			if due := s.Since(c.State.Running.StartedAt.Time) + time.Duration(p.Probe.InitialDelaySeconds)*time.Second; due > s.At {
				f.Rule += fmt.Sprintf(" The kubelet has not run the %s of %s yet: its initialDelaySeconds is %d.", p.Field, c.Name, p.Probe.InitialDelaySeconds)
				f.Hoped, f.Forever, f.Until = true, false, "the "+p.Field+" of "+pod.Name+" succeeds"+s.When(", at ", due)+" at the earliest"
				f.Cure = stuck.Renewal(s, pod)
				return true
			}
		}
	}
	return false
}

// hurried is a container whose liveness probe has failed since its start because it still starts; nil if there is none. A startup probe would keep it from asking.
func hurried(s *Snapshot, pod *corev1.Pod) *corev1.Container {
	at := slices.IndexFunc(pod.Spec.Containers, func(c corev1.Container) bool { return c.LivenessProbe != nil && c.StartupProbe == nil })
	started := s.LastStart(pod)
	if at < 0 || !slices.ContainsFunc(s.Life(pod), func(e *record.Event) bool {
		fact, is := e.Data.(kubelet.ProbeFailed)
		return is && e.Seq > started.Seq && fact.Kind == kubelet.LivenessProbe && errors.Is(fact.Err, trace.ErrStarting)
	}) {
		return nil
	}
	return &pod.Spec.Containers[at]
}

// hangs reports whether a container's process has stopped without ending: no probe can wait for that.
func hangs(s *Snapshot, pod *corev1.Pod, name string) bool {
	hang := s.LastAbout(trace.KindContainer, snapshot.NameOf(pod)+"/"+name, trace.VerbHang, "")
	return hang != nil && !s.EndedSince(pod, name, hang)
}

// NotStarted explains any other pod whose containers do not start.
func NotStarted(s *Snapshot, pod *corev1.Pod) *Finding {
	if !stuck.Starting(pod) || !s.NodeReports(pod) || storage.Moving(s, pod) {
		return nil
	}
	_, bound := s.Told(pod, "Scheduled")
	_, pulling := s.Told(pod, "Pulling")
	_, pulled := s.Told(pod, "Pulled")
	if bound == nil || s.At-bound.At < 4*s.Patience() || pulling != nil && (pulled == nil || pulled.Seq < pulling.Seq) {
		return nil
	}
	if f := storage.Mounting(s, pod, bound); f != nil {
		return f
	}
	return &Finding{
		State: snapshot.StateOf(pod), Since: bound.At, Forever: true, From: []int{bound.Seq},
		Rule:   "The kubelet on a pod's node starts its containers. It has not done so yet and gives no reason.",
		Source: "pkg/kubelet/kubelet.go:SyncPod",
		Cure:   []Cure{stuck.Manual("check whether the kubelet of " + pod.Spec.NodeName + " can reach the API server")},
	}
}
