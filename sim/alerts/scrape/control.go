package scrape

import (
	"slices"
	"time"

	"statefulsim/scenarios"
	"statefulsim/sim"
	"statefulsim/sim/alerts/ksm"
	"statefulsim/sim/alerts/series"
)

const (
	ksmJob    = "kube-state-metrics"
	buildInfo = "kubernetes_build_info"
)

// renewDeadline is how long the scheduler and the controller manager go on without the API server.
const renewDeadline = 10 * time.Second

// controlPlane returns the targets that stand in or beside the control plane, with the labels that kube-prometheus gives them.
func (w *world) controlPlane() []*target {
	all := []*target{
		w.component(apiServer, "job", "apiserver", "instance", "10.0.0.1:6443", "namespace", "default", "service", "kubernetes"),
		w.component("kube-scheduler", "job", "kube-scheduler", "instance", "10.0.0.1:10259", "namespace", "kube-system", "service", "kube-scheduler"),
		w.component("kube-controller-manager", "job", "kube-controller-manager", "instance", "10.0.0.1:10257", "namespace", "kube-system", "service", "kube-controller-manager"),
	}
	for _, t := range all {
		t.samples = func(_ *instant, emit series.Emit) { w.version(emit) }
	}
	all = append(all, w.component("coredns", "job", "kube-dns", "instance", "10.0.0.1:9153", "namespace", "kube-system", "service", "kube-dns"))
	if !w.ksmPods {
		t := w.component(ksmJob, "job", ksmJob, "instance", "10.0.0.1:8443")
		all = append(all, w.stateMetrics(t, func(*instant) sim.Place { return w.center() }))
	}
	if backups := w.backups(); backups != nil {
		t := w.component("velero", "job", "velero", "instance", "10.0.0.1:8085", "namespace", "velero", "service", "velero")
		t.samples, all = backups.samples, append(all, t)
	}
	return all
}

func (w *world) version(emit series.Emit) {
	emit(buildInfo, 1, "git_version", "v"+w.rec.Scenario.Kubernetes.Number()+".0")
}

// component returns the target of a process at the place of the control plane.
func (w *world) component(name string, labels ...string) *target {
	t, elected := newTarget(labels...), name == "kube-scheduler" || name == "kube-controller-manager"
	t.answers = func(now *instant) bool {
		return now.reaches(w.center()) && !now.stoppedFor(name, 0) && now.slowness(name) < timeout && !(elected && now.stoppedFor(apiServer, renewDeadline))
	}
	return t
}

// stoppedFor reports whether a component has been stopped for at least some time.
func (now *instant) stoppedFor(component string, least time.Duration) bool {
	return slices.ContainsFunc(now.faults, func(f fault) bool {
		return f.does == scenarios.Stop{Component: component} && f.Has(now.state) && now.state-f.From >= least
	})
}

func (now *instant) slowness(component string) (by time.Duration) {
	for _, f := range now.faults {
		if slow, is := f.does.(scenarios.Slow); is && slow.Component == component && f.Has(now.state) {
			by += slow.By
		}
	}
	return by
}

// stateMetrics makes a target a kube-state-metrics. That answers from its cache, also without the API server.
func (w *world) stateMetrics(t *target, place func(*instant) sim.Place) *target {
	e := ksm.New(w.wanted)
	t.same = func(now *instant) bool { return e.Same(now.seenFrom(place(now))) }
	t.samples = func(now *instant, emit series.Emit) { e.Project(now.seenFrom(place(now)), emit) }
	return t
}
