package stuck

import (
	"slices"
	"strings"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/condition"
	"statefulsim/controller/kubelet"
	"statefulsim/scenarios/lang"
	"statefulsim/sim/internal/kubecmd"
	"statefulsim/sim/internal/snapshot"
	"statefulsim/sim/record"
	"statefulsim/sim/trace"
)

// Stopping is what made the kubelet begin to end a deleted pod's containers, and the grace period that it gives them: the deletion, or a probe that had
// given one up before. It is nil if the kubelet has not begun.
func (s *Snapshot) Stopping(pod *corev1.Pod) (begun *record.Event, grace time.Duration) {
	for _, e := range s.Life(pod) {
		given, deletes := e.Data.(trace.Grace)
		switch {
		case deletes && begun != nil && begun.Verb == trace.VerbEvent:
			return begun, grace
		case deletes:
			begun, grace = e, time.Duration(given)*time.Second
		case e.Reason != "Killing":
		case begun != nil && begun.Verb == trace.VerbDelete:
			return begun, grace
		default:
			begun, grace = s.givesUp(pod, e)
		}
	}
	return nil, 0
}

// givesUp returns the event by which a probe gives up a container, with the time that this has to end; nil if it is no such event, or if the container
// has been started since.
func (s *Snapshot) givesUp(pod *corev1.Pod, kill *record.Event) (*record.Event, time.Duration) {
	name, _, probe := GaveUp(pod, kill)
	if probe == nil || s.EndedSince(pod, name, kill) {
		return nil, 0
	}
	return kill, GraceOf(pod, probe)
}

// GaveUp reads which probe has given up which container in an event; the probe is nil if it is no such event.
func GaveUp(pod *corev1.Pod, e *record.Event) (name, kind string, probe *corev1.Probe) {
	given, up := e.Data.(kubelet.GivenUp)
	spec := Container(pod, given.Container)
	if !up || spec == nil || given.Init {
		return "", "", nil
	}
	probe = map[kubelet.ProbeKind]*corev1.Probe{kubelet.LivenessProbe: spec.LivenessProbe, kubelet.StartupProbe: spec.StartupProbe}[given.Kind]
	return given.Container, strings.ToLower(string(given.Kind)), probe
}

// EndedSince reports whether a container's process has ended after an event.
func (s *Snapshot) EndedSince(pod *corev1.Pod, name string, e *record.Event) bool {
	started := s.LastAbout(trace.KindContainer, snapshot.NameOf(pod)+"/"+name, trace.VerbStart, "")
	return started != nil && started.Seq > e.Seq
}

// GraceOf is how long a container has to end that a probe gave up: the probe's own time, or else its pod's.
func GraceOf(pod *corev1.Pod, probe *corev1.Probe) time.Duration {
	switch {
	case probe.TerminationGracePeriodSeconds != nil:
		return time.Duration(*probe.TerminationGracePeriodSeconds) * time.Second
	case pod.Spec.TerminationGracePeriodSeconds != nil:
		return time.Duration(*pod.Spec.TerminationGracePeriodSeconds) * time.Second
	}
	return 30 * time.Second
}

// NotReadyDraft returns since when a pod that runs has not been Ready, if that is long, and the last word of its
// probes.
func NotReadyDraft(s *Snapshot, pod *corev1.Pod) (f *Finding, says kubelet.ProbeFailed) {
	if pod.DeletionTimestamp != nil || pod.Status.Phase != corev1.PodRunning || condition.PodReady(pod) || !s.NodeReports(pod) {
		return nil, says
	}
	since, started := s.Unready(pod), s.LastStart(pod)
	if since == nil || started == nil || !s.Impatient(max(since.At, started.At)) {
		return nil, says
	}
	f = &Finding{State: snapshot.StateOf(pod), Since: since.At, Forever: true, From: []int{since.Seq}, Source: "pkg/kubelet/prober/worker.go:doProbe"}
	if _, last := s.Told(pod, "Unhealthy"); last != nil {
		f.Probe, f.Details = last.Detail, []string{"its probe says: " + last.Detail}
		says, _ = last.Data.(kubelet.ProbeFailed)
	}
	if _, dated := s.Rec.Clock.Date(0); dated { // only the dump's Events have the words of the real probe
		f.Details = []string{"the dump does not show what its probe says: see " + s.Command(kubecmd.On(pod).Describe())}
		for _, e := range s.Life(pod) {
			if e.Seq < 0 && e.Reason == "Unhealthy" {
				f.Details = []string{"its probe says: " + e.Detail}
			}
		}
	}
	return f, says
}

// LastStart is the last start of one of a pod's containers, or nil.
func (s *Snapshot) LastStart(pod *corev1.Pod) *record.Event {
	var latest *record.Event
	for _, list := range [][]corev1.Container{pod.Spec.InitContainers, pod.Spec.Containers} {
		for i := range list {
			if e := s.LastAbout(trace.KindContainer, snapshot.NameOf(pod)+"/"+list[i].Name, trace.VerbStart, ""); e != nil && (latest == nil || e.Seq > latest.Seq) {
				latest = e
			}
		}
	}
	return latest
}

// Listener is the container of a pod that runs the process of its set, with the ports at which that listens.
func (s *Snapshot) Listener(set *appsv1.StatefulSet, spec *corev1.PodSpec) (*corev1.Container, lang.Ports) {
	runs := s.Rec.Scenario.Runs.Of(set)
	return &spec.Containers[max(0, slices.IndexFunc(spec.Containers, func(c corev1.Container) bool { return c.Name == runs.Container }))], runs.Listens
}
