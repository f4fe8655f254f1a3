package pods

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"

	"statefulsim/controller/kubelet"
	"statefulsim/controller/words"
	"statefulsim/scenarios/lang"
	"statefulsim/sim/internal/kubecmd"
	"statefulsim/sim/internal/snapshot"
	"statefulsim/sim/record"
	"statefulsim/sim/trace"
	"statefulsim/sim/why/internal/stuck"
)

// ProbeKill is a container's last end, which a probe brought.
type ProbeKill struct {
	Spec  *corev1.Container
	probe *corev1.Probe
	Kind  string // liveness or startup
	Kills []*record.Event
	says  kubelet.ProbeFailed // the probe's last word before that
}

// EndedByProbe returns what a probe did to a pod's container again and again; nil if that ended by itself the last time.
func EndedByProbe(s *Snapshot, pod *corev1.Pod) *ProbeKill {
	var e ProbeKill
	ends := 0 // of the container, since the last kill
	failures := map[kubelet.ProbeKind]kubelet.ProbeFailed{}
	for _, event := range s.Life(pod) {
		switch fact := event.Data.(type) {
		case kubelet.ProbeFailed:
			failures[fact.Kind] = fact
		case kubelet.GivenUp:
			name, kind, probe := stuck.GaveUp(pod, event)
			if probe == nil || !fact.Restarts {
				continue
			}
			if e.Spec != nil && e.Spec.Name != name {
				e.Kills = nil
			}
			e.Spec, e.probe, e.Kind, e.Kills, ends = stuck.Container(pod, name), probe, kind, append(e.Kills, event), 0
			e.says = failures[fact.Kind]
		case kubelet.Exited:
			if e.Spec != nil && fact.Container == e.Spec.Name {
				ends++
			}
		}
	}
	if e.Spec == nil || ends > 1 {
		return nil
	}
	return &e
}

// killedAsItStarted reports whether the last thing that a probe heard of a pod's container before it gave up was that this is still starting.
func killedAsItStarted(s *Snapshot, pod *corev1.Pod) bool {
	ending := EndedByProbe(s, pod)
	return ending != nil && (errors.Is(ending.says.Err, trace.ErrStarting) || errors.Is(ending.says.Err, trace.ErrBehind))
}

// AnswersTooLate explains a pod whose container is killed again and again although it has started: by a probe that does not wait long enough for its
// answer, or that finds something wrong. KilledByProbe explains those that are killed while they start.
func AnswersTooLate(s *Snapshot, pod *corev1.Pod) *Finding {
	since := s.Unready(pod)
	if since == nil || StaysReady(s, pod) || pod.DeletionTimestamp != nil || !s.NodeReports(pod) {
		return nil
	}
	e := EndedByProbe(s, pod)
	if e == nil || len(e.Kills) < 2 || killedAsItStarted(s, pod) &&
		(Crashing(s, pod) == nil || len(kills(s, pod)) > 1) {
		return nil
	}
	first, last := e.Kills[0], e.Kills[len(e.Kills)-1]
	f := &Finding{
		State: snapshot.StateOf(pod), Since: since.At, Forever: true, From: append(s.FaultEvents(SlowFaults...), since.Seq),
		Rule: fmt.Sprintf("When a container's %s probe fails failureThreshold times in a row, here %d, the kubelet kills the container. It restarts the container after a back-off that doubles from 10 s up to 5 minutes.",
			e.Kind, e.probe.FailureThreshold),
		Source: "pkg/kubelet/prober/worker.go:doProbe; pkg/kubelet/kuberuntime/kuberuntime_manager.go:computePodActions, doBackOff",
		Probe:  e.says.String(),
		Details: []string{"its probe says: " + e.says.String(),
			fmt.Sprintf("killed %d times since %s, most recently at %s", len(e.Kills), s.Instant(first.At), s.Instant(last.At))},
	}
	mend := stuck.Repair("fix what makes " + e.Spec.Name + " fail its " + e.Kind + " probe")
	f.Cure = stuck.Renewal(s, pod)
	if e.says.Late() {
		f.Rule += fmt.Sprintf(" An answer that takes longer than timeoutSeconds, here %d, counts as a failure. %s answers too late.", max(e.probe.TimeoutSeconds, 1), e.Spec.Name)
		mend = stuck.Repair("fix what makes " + e.Spec.Name + " slow")
		f.Cure = append(f.Cure, patienceCure(s, pod, e))
	}
	f.Cure = append(f.Cure, mend)
	if status := Crashing(s, pod); status != nil {
		if details := lastEnd(s, status); len(details) > 1 {
			f.Details = append(f.Details, details[1:]...)
		}
	}
	return f
}

// patienceCure lets a probe wait longer for its answer, and with it those that come too late as well: the pod is healthy only with all of them.
func patienceCure(s *Snapshot, pod *corev1.Pod, e *ProbeKill) Cure {
	longer := max(10, 5*e.probe.TimeoutSeconds)
	set, late := s.SetOf(pod), lateProbes(s, pod, e)
	for _, p := range ProbesOf(e.Spec) {
		if slices.Contains(late, p.Field) { // none may wait less than it does now
			longer = max(longer, p.Probe.TimeoutSeconds)
		}
	}
	if set == nil {
		return stuck.Manual(fmt.Sprintf("raise the timeoutSeconds of the %s of %s to about %d", words.And(late), e.Spec.Name, longer))
	}
	var patches []string
	for _, probe := range late {
		patches = append(patches, fmt.Sprintf(`"%s":{"timeoutSeconds":%d}`, probe, longer))
	}
	return Reprobed(set, pod, e.Spec, patches, words.Plural(len(late), "the probe waits", "the probes wait")+" longer for an answer")
}

// startAllowed is how many seconds a cure allows for the start of a container: ten minutes, twice what its probes allow now, or half as much again as
// the start is delayed, whichever is most. No cure may make a probe less patient.
func startAllowed(s *Snapshot, spec *corev1.Container) int32 {
	allowed := max(10*time.Minute, slowedBy(s)*3/2)
	for _, probe := range []*corev1.Probe{spec.StartupProbe, spec.LivenessProbe} {
		if probe != nil {
			allowed = max(allowed, 2*(allowance(probe)+time.Duration(probe.PeriodSeconds)*time.Second))
		}
	}
	return int32((allowed + time.Minute - 1).Truncate(time.Minute).Seconds())
}

// slowedBy is the longest delay of a start among the faults that last.
func slowedBy(s *Snapshot) (by time.Duration) {
	for _, f := range s.FaultsOf("slowStart") {
		if slow, is := f.Step.Do.(lang.SlowStart); is {
			by = max(by, slow.By)
		}
	}
	return by
}

// lateProbes are the probes of a container that get their answers too late: the one that ended it, those that ask the same, and those that said so.
func lateProbes(s *Snapshot, pod *corev1.Pod, e *ProbeKill) (fields []string) {
	late := map[kubelet.ProbeKind]bool{}
	for _, event := range s.Life(pod) {
		if says, is := event.Data.(kubelet.ProbeFailed); is && says.Late() {
			late[says.Kind] = true
		}
	}
	for _, p := range ProbesOf(e.Spec) {
		if p.Probe != nil && (p.Probe == e.probe || late[p.Kind] || equality.Semantic.DeepEqual(p.Probe.ProbeHandler, e.probe.ProbeHandler)) {
			fields = append(fields, p.Field)
		}
	}
	return fields
}

// NamedProbe is a probe of a container, which may be nil, with its names.
type NamedProbe struct {
	Field string
	Kind  kubelet.ProbeKind
	Probe *corev1.Probe
}

// ProbesOf lists the three probes of a container, also those that it does not have.
func ProbesOf(c *corev1.Container) []NamedProbe {
	return []NamedProbe{
		{"livenessProbe", kubelet.LivenessProbe, c.LivenessProbe}, {"readinessProbe", kubelet.ReadinessProbe, c.ReadinessProbe},
		{"startupProbe", kubelet.StartupProbe, c.StartupProbe},
	}
}

// Reprobed changes the probes of a container in a set's template, and lets a pod be created again from it.
func Reprobed(set *appsv1.StatefulSet, pod *corev1.Pod, c *corev1.Container, patches []string, note string) Cure {
	return stuck.Typed(stuck.Recontained(set, c.Name, strings.Join(patches, ",")).Then(kubecmd.On(pod).Delete()), note, stuck.OthersWait(set))
}

// Asking is a piece of a patch that lets the probe ask another port.
func (p NamedProbe) Asking(port int32) string {
	handler := "tcpSocket"
	switch {
	case p.Probe.HTTPGet != nil:
		handler = "httpGet"
	case p.Probe.GRPC != nil:
		handler = "grpc"
	}
	return fmt.Sprintf(`"%s":{"%s":{"port":%d}}`, p.Field, handler, port)
}
