package pods

import (
	"fmt"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/condition"
	"statefulsim/controller/words"
	"statefulsim/scenarios/lang"
	"statefulsim/scenarios/software/handlers"
	"statefulsim/scenarios/software/profile"
	"statefulsim/sim/internal/kubecmd"
	"statefulsim/sim/internal/snapshot"
	"statefulsim/sim/record"
	"statefulsim/sim/trace"
	"statefulsim/sim/why/internal/nodes"
	"statefulsim/sim/why/internal/stuck"
)

// UsesItsGrace explains a deleted pod whose grace period is long, and not over.
func UsesItsGrace(s *Snapshot, pod *corev1.Pod) *Finding {
	if pod.DeletionTimestamp == nil || pod.Spec.NodeName == "" || !s.NodeReports(pod) ||
		nodes.IsOutOfService(s, pod.Spec.NodeName) {
		return nil
	}
	since, seq := deletionOf(s, pod)
	due := s.Since(pod.DeletionTimestamp.Time)
	running, shortened := s.StillRunning(pod), false
	if begun, grace := s.Stopping(pod); begun != nil && len(running) > 0 {
		since, seq = begun.At, begun.Seq
		shortened, due = begun.At+grace > due+time.Second, max(due, begun.At+grace)
	}
	if due <= s.At || !s.Impatient(since) {
		return nil
	}
	f := &Finding{State: snapshot.StateOf(pod), Since: since, From: []int{seq}, Due: due, Until: "its grace period expires" + s.When(" at ", due),
		Source: "pkg/kubelet/kuberuntime/kuberuntime_container.go:killContainer"}
	f.Rule = fmt.Sprintf("A deleted pod stays until its containers have stopped. They get the pod's grace period to do so, here %s. ", words.Length(due-since))
	inHook, forCopies := false, hookWaits(s, pod, seq)
	for _, c := range running {
		if hook := hookOf(c); hook != "" && forCopies {
			inHook = true
			f.Rule += fmt.Sprintf("The preStop hook of %s waits until the database can do without this member: %s. Ending it causes the outage that the hook prevents.", c.Name, hook)
		} else if hook != "" && since+hookLength(s, pod, c) > s.At {
			inHook = true
			f.Rule += fmt.Sprintf("The preStop hook of %s runs first and has not finished: %s.", c.Name, hook)
			f.Links = []string{"https://github.com/rabbitmq/cluster-operator/issues/622"}
		} else {
			f.Rule += fmt.Sprintf("%s was sent SIGTERM and has not exited.", c.Name)
		}
	}
	if shortened {
		f.Rule += fmt.Sprintf(" Shortening the period later, to end at %s, changes nothing: the kubelet keeps the period that it started with.", s.Instant(s.Since(pod.DeletionTimestamp.Time)))
		f.Source += "; pkg/kubelet/kubelet.go:SyncTerminatingPod"
	}
	if forCopies {
		f.Cure = append(f.Cure, stuck.Manual("bring the other members back, or move the copies off "+pod.Name+": then the hook ends"))
		return f
	}
	CureProcess(f, pod, running, inHook)
	f.Cure = append(f.Cure, stuck.Typed(kubecmd.On(pod).Delete(kubecmd.Force)).Warned("the old process may keep running alongside its replacement"),
		stuck.Manual("for next time: a shorter terminationGracePeriodSeconds, or a preStop hook that gives up when nothing answers"))
	return f
}

// hookWaits reports whether the member in a pod has said, since an event, that its preStop hook waits for the copies of its data.
func hookWaits(s *Snapshot, pod *corev1.Pod, seq int) bool {
	return slices.ContainsFunc(s.Rec.Events, func(e record.Event) bool {
		return e.Seq > seq && e.At <= s.At && e.Name == snapshot.NameOf(pod) && trace.Has[trace.HookWaits](&e)
	})
}

// hookOf describes a container's preStop hook.
func hookOf(c *corev1.Container) string {
	if c.Lifecycle == nil || c.Lifecycle.PreStop == nil {
		return ""
	}
	switch hook := c.Lifecycle.PreStop; {
	case hook.Exec != nil:
		return strings.Join(hook.Exec.Command, " ")
	case hook.HTTPGet != nil:
		return "GET " + hook.HTTPGet.Path
	case hook.Sleep != nil:
		return fmt.Sprintf("sleep %d", hook.Sleep.Seconds)
	}
	return ""
}

// hookLength is how long a container's preStop hook takes, as far as that is simulated.
func hookLength(s *Snapshot, pod *corev1.Pod, c *corev1.Container) time.Duration {
	switch hook := c.Lifecycle.PreStop; {
	case hook.Exec != nil:
		read := profile.ForHook(stuck.ForReader(s, pod), c.Name, hook.Exec.Command)
		return handlers.ReadHook(read, c.Name, hook.Exec.Command).Takes
	case hook.Sleep != nil:
		return time.Duration(hook.Sleep.Seconds) * time.Second
	}
	return 0
}

// CureProcess adds that somebody ends a pod's containers on its node. While a hook runs, no process was asked to end yet, and so each gets the time for that.
func CureProcess(f *Finding, pod *corev1.Pod, running []*corev1.Container, inHook bool) {
	for _, c := range running {
		end := stuck.Manual(fmt.Sprintf("on node %s: crictl stop --timeout=0 with the ID of container %s", pod.Spec.NodeName, c.Name))
		if inHook {
			end = stuck.Manual(fmt.Sprintf("on node %s: crictl stop --timeout=30 with the ID of container %s", pod.Spec.NodeName, c.Name), "the container gets SIGTERM, then SIGKILL after 30 s; nothing waits for the hook")
		}
		end.Simulate(lang.Kill{Target: stuck.PodTarget(pod.Namespace, pod.Name), Container: c.Name})
		f.Cure = append(f.Cure, end)
	}
}

// GivenUp explains a container that a probe has given up, and that uses its grace period before it is killed.
func GivenUp(s *Snapshot, pod *corev1.Pod) *Finding {
	if pod.DeletionTimestamp != nil || condition.PodReady(pod) || !s.NodeReports(pod) {
		return nil
	}
	kill := s.LastAbout("Pod", snapshot.NameOf(pod), trace.VerbEvent, "Killing")
	if kill == nil || !s.Impatient(kill.At) || len(kills(s, pod)) > 1 { // that happens again and again: KilledByProbe says why
		return nil
	}
	name, kind, probe := stuck.GaveUp(pod, kill)
	running := slices.DeleteFunc(s.StillRunning(pod), func(c *corev1.Container) bool { return c.Name != name })
	if probe == nil || len(running) == 0 || s.EndedSince(pod, name, kill) {
		return nil
	}
	grace := stuck.GraceOf(pod, probe)
	f := &Finding{State: snapshot.StateOf(pod), Since: kill.At, Due: kill.At + grace, Until: name + " is killed" + s.When(" at ", kill.At+grace), From: []int{kill.Seq},
		Source: "pkg/kubelet/kuberuntime/kuberuntime_container.go:killContainer, setTerminationGracePeriod",
		Links:  []string{"https://github.com/kubernetes/kubernetes/issues/64715"}}
	f.Rule = fmt.Sprintf("When a container's %s probe fails too often, the kubelet asks the container to stop and kills it only after the grace period, here %s. %s hangs and does not exit.", kind, words.Length(grace), name)
	if hang := s.LastAbout(trace.KindContainer, snapshot.NameOf(pod)+"/"+name, trace.VerbHang, ""); hang != nil {
		f.From = append(f.From, hang.Seq)
	}
	CureProcess(f, pod, running, false)
	f.Cure = append(f.Cure, stuck.Typed(kubecmd.On(pod).Delete(), "does not shorten a grace period that has already started"),
		stuck.Typed(kubecmd.On(pod).Delete(kubecmd.Force)).Warned("the old process may keep running alongside its replacement"),
		stuck.Manual("for next time: give the "+kind+"Probe its own terminationGracePeriodSeconds of a few seconds"))
	return f
}
