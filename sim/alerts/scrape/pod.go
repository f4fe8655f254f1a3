package scrape

import (
	"cmp"
	"slices"
	"strings"

	"statefulsim/scenarios/software/settings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/condition"
	"statefulsim/controller/identity"
	"statefulsim/controller/lazy"
	"statefulsim/controller/store"
	"statefulsim/scenarios"
	"statefulsim/sim"
	"statefulsim/sim/alerts/internal/exporter"
	"statefulsim/sim/alerts/series"
	"statefulsim/sim/trace"
)

// stateMetricsIn finds kube-state-metrics in a pod. As in kube-prometheus, the target has no labels that its series could take for theirs.
func (w *world) stateMetricsIn(pod *corev1.Pod) []finding {
	for _, c := range containersOf(pod) {
		if w.ksmPods && imageName(&c) == ksmJob {
			return []finding{{port: port{container: c.Name, number: 8080}, endpoint: endpoint{HonorLabels: true}, labels: []string{"job", ksmJob}, via: &corev1.Service{}}}
		}
	}
	return nil
}

// podTarget returns the target of a finding. A later pod with the same name and address is the same target.
func (w *world) podTarget(pod *corev1.Pod, f finding, labels []string) *target {
	t, name := newTarget(labels...), nameOf(pod)
	t.scrapeAs(f)
	current := func(now *instant) *corev1.Pod { return podNamed(now.discovered(), name) }
	t.listed = func(now *instant) bool {
		pod := current(now)
		return pod != nil && scrapable(pod) && slices.ContainsFunc(w.targetsIn(pod), func(other *target) bool { return other.key == t.key })
	}
	t.answers = func(now *instant) bool {
		pod := current(now)
		return now.process(pod, f.container) != nil && now.reaches(now.placeOf(pod))
	}
	c := containerNamed(pod, f.container)
	if imageName(c) == ksmJob {
		return w.stateMetrics(t, func(now *instant) sim.Place { return now.placeOf(current(now)) })
	}
	if ask := w.setUp(t, pod, c); ask != nil {
		metrics, _ := t.setup.Feeds()
		t.ticks = slices.ContainsFunc(metrics, func(metric string) bool { return exporter.Ticks(metric) && w.wanted(metric) })
		t.samples = func(now *instant, emit series.Emit) { t.setup.Scrape(ask(now, current(now)), emit) }
	}
	return t
}

// asker returns the server that the exporter in a pod asks.
type asker func(now *instant, pod *corev1.Pod) *exporter.Server

// setUp gives a target the exporter in a container, with its database. It returns nil if that is none of the simulated ones.
func (w *world) setUp(t *target, pod *corev1.Pod, c *corev1.Container) asker {
	server, runs, e := w.serverOf(pod), w.runsOf(pod), exporter.In(c)
	builtIn := e == nil && c.Name == server.Name
	if builtIn {
		e = exporter.Of(server, runs)
	}
	switch {
	case e == nil:
		return nil
	case builtIn || c.Name != server.Name && e.Watches(server, runs):
		t.setup = &exporter.Setup{Exporter: e, Runs: runs, Image: server.Image, Flags: flagsOf(pod, c)}
		return func(now *instant, pod *corev1.Pod) *exporter.Server { return now.server(e, pod) }
	}
	database, svc := w.watchedBy(e, pod.Namespace, flagsOf(pod, c))
	if database == nil {
		return nil
	}
	w.watch(t, pod, c, database)
	return func(now *instant, pod *corev1.Pod) *exporter.Server {
		return now.remote(e, now.placeOf(pod), database, svc)
	}
}

// watch gives a target the exporter in a container, which asks the set of another pod.
func (w *world) watch(t *target, pod *corev1.Pod, c *corev1.Container, database *corev1.Pod) {
	t.setup = &exporter.Setup{Exporter: exporter.In(c), Runs: w.runsOf(database), Image: w.serverOf(database).Image, Flags: flagsOf(pod, c)}
	t.watches = trace.Name(database.Namespace, identity.SetOf(database))
}

var hostNames = lazy.Regexp(`[a-z0-9][a-z0-9-]*`)

// watchedBy returns a pod of the database that an exporter in a pod of its own watches, and the Service that its flags name. If they name
// none, it is the first database in its namespace that fits.
func (w *world) watchedBy(e *exporter.Exporter, namespace string, flags *settings.Config) (database *corev1.Pod, via *corev1.Service) {
	values := slices.Clone(flags.Operands)
	for _, e := range flags.Entries {
		values = append(values, e.Value)
	}
	hosts := hostNames.FindAllString(strings.Join(values, " "), -1)
	for _, s := range w.pods {
		if identity.SetOf(s.pod) == "" || !e.Watches(w.serverOf(s.pod), w.runsOf(s.pod)) {
			continue
		}
		for _, svc := range w.services {
			if slices.Contains(hosts, svc.Name) && selects(svc, s.pod) {
				return s.pod, svc
			}
		}
		if s.pod.Namespace == namespace {
			database = cmp.Or(database, s.pod)
		}
	}
	return database, nil
}

// remote returns the first server that answers an exporter among the Ready pods of a Service, or else of the set of a pod.
func (now *instant) remote(e *exporter.Exporter, from sim.Place, database *corev1.Pod, svc *corev1.Service) *exporter.Server {
	for pod := range store.In[*corev1.Pod](now.frame.Store, database.Namespace) {
		member := svc == nil && identity.SetOf(pod) == identity.SetOf(database) || svc != nil && selects(svc, pod)
		if !member || !condition.PodReady(pod) && (svc == nil || !svc.Spec.PublishNotReadyAddresses) {
			continue
		}
		if s := now.server(e, pod); s.Answers && now.partedSince(from, now.placeOf(pod)) == Forever {
			return s
		}
	}
	return &exporter.Server{MemberState: sim.MemberState{Pod: nameOf(database)}}
}

// operated reports whether the set of a pod stands for the resource of an operator.
func (w *world) operated(pod *corev1.Pod) bool {
	return slices.ContainsFunc(w.rec.Scenario.Objects, func(m scenarios.Manifest) bool {
		set, is := m.Object.(*appsv1.StatefulSet)
		return is && m.MadeFor != nil && trace.Name(set.Namespace, set.Name) == trace.Name(pod.Namespace, identity.SetOf(pod))
	})
}
