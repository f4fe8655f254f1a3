package scrape

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"statefulsim/controller/store"
	"statefulsim/sim/alerts/internal/exporter"
	"statefulsim/sim/alerts/ksm"
	"statefulsim/sim/trace"
	"statefulsim/sim/view/story"
)

// Feed says what the monitoring of a world has.
type Feed struct {
	Metrics     []string // sorted; a metric can be fed without having a series in this run
	Jobs        []string // the values of the label job, sorted: a rule that selects only other jobs cannot be judged
	Assumptions []string // sentences
	Away        []Period // in order: when Prometheus does not run, and so neither scrapes nor evaluates
	Warnings    []string // sentences without their last full stop

	Watchers map[string][]string // by set, as events name it: the pods of its exporters, if those are not its own

	exporters  []*exporter.Exporter
	fillsDisks bool
	monitored  bool // the manifests have monitors
	operated   bool // and a resource of an operator, which may add an exporter that is not simulated
}

// Fed returns what Fill feeds for a story.
func Fed(s *story.Story) *Feed {
	w := worldOf(s, Plan{})
	f := &Feed{Away: w.away(), fillsDisks: w.fillsDisks(), Jobs: []string{"kubelet", ksmJob},
		Metrics: append([]string{"up", buildInfo, nodeName, runningPods, evictions, volumeCapacity}, ksm.Names()...)}
	f.Watchers, f.monitored, f.operated = map[string][]string{}, len(w.monitors) > 0, w.mayAddExporters()
	f.assume(w.whereMonitoringRuns())
	f.assume(w.invalid...)
	if !f.fillsDisks {
		f.Metrics = append(f.Metrics, volumeUsed, volumeAvailable)
		f.assume("A volume holds what the option data says, or else is a tenth full; only a disk fault fills it.")
	}
	if w.hasMemory() {
		f.Metrics = append(f.Metrics, workingSet)
		f.assume("Only the processes that the scenario gives memory have a working set.")
	}
	for _, t := range w.standing {
		f.add(t)
	}
	if slices.Contains(f.Jobs, "velero") {
		f.Metrics = slices.Concat(f.Metrics, backupCounters, []string{backupTotal, backupLastStatus, backupLastSuccess})
		f.assume("Prometheus scrapes Velero, with the job velero.")
	}
	f.addPods(w)
	slices.Sort(f.Metrics)
	slices.Sort(f.Jobs)
	f.Metrics, f.Jobs = slices.Compact(f.Metrics), slices.Compact(f.Jobs)
	return f
}

func (f *Feed) addPods(w *world) {
	var view *store.View
	for _, s := range w.pods {
		if s.view != view {
			view = s.view
			w.noteServices(view)
		}
		for _, t := range w.targetsIn(s.pod) {
			if f.add(t); view.Len(store.NetworkPolicy) > 0 {
				f.assume("NetworkPolicies let Prometheus through.")
			}
		}
	}
}

func (f *Feed) add(t *target) {
	if job := t.label("job"); !slices.Contains(f.Jobs, job) {
		f.Jobs = append(f.Jobs, job)
	}
	f.assume(t.found, t.assumes)
	if t.setup != nil {
		metrics, assumptions := t.setup.Feeds()
		if f.Metrics = append(f.Metrics, metrics...); !slices.Contains(f.exporters, t.setup.Exporter) {
			f.exporters = append(f.exporters, t.setup.Exporter)
		}
		f.assume(assumptions...)
		f.addExporter(t)
	}
}

func (f *Feed) addExporter(t *target) {
	if t.watches != "" {
		f.Watchers[t.watches] = story.Union(f.Watchers[t.watches], []string{t.label("pod")})
	}
	if t.found == byItself && f.monitored {
		f.Warnings = story.Union(f.Warnings, []string{"No monitor or annotation in the manifests selects " + t.setup.Name + " of " + t.label("job") +
			". The verdict assumes that Prometheus scrapes it anyway"})
	}
}

// Assumes returns what must hold for a real cluster to have some of the metrics, as sentences.
func (f *Feed) Assumes(wanted func(metric string) bool) (all []string) {
	for _, metric := range f.Metrics {
		if sentence := ksm.Assumes(metric); sentence != "" && !slices.Contains(all, sentence) && wanted(metric) {
			all = append(all, sentence)
		}
	}
	return all
}

func (f *Feed) assume(sentences ...string) {
	for _, s := range sentences {
		if s != "" && !slices.Contains(f.Assumptions, s) {
			f.Assumptions = append(f.Assumptions, s)
		}
	}
}

func (w *world) whereMonitoringRuns() string {
	const spared = " beside the control plane, where the loss of a node or a zone does not stop "
	switch {
	case len(w.prometheus) == 0 && !w.ksmPods:
		return "Prometheus and kube-state-metrics run" + spared + "them."
	case len(w.prometheus) == 0:
		return "Prometheus runs" + spared + "it."
	}
	where := "The Prometheus of the manifests evaluates these rules, and scrapes what kube-prometheus does."
	if !w.ksmPods {
		where += " kube-state-metrics runs" + spared + "it."
	}
	return where
}

// away returns the periods in which no Prometheus runs.
func (w *world) away() (all []Period) {
	changes := []time.Duration{0}
	for _, b := range w.rec.Blackouts {
		changes = append(changes, b.From, b.Until)
	}
	for _, p := range w.prometheus {
		changes = append(changes, p.From, p.Until)
	}
	for i := 0; len(w.prometheus) > 0 && i < len(w.rec.Events); i++ {
		if e := &w.rec.Events[i]; e.Verb == trace.VerbHang || e.Verb == trace.VerbHeal {
			changes = append(changes, e.At)
		}
	}
	slices.Sort(changes)
	for _, at := range changes {
		if was, is := during(all, at), w.at(at).away; is && !was {
			all = append(all, Period{at, Forever})
		} else if was && !is {
			all[len(all)-1].Until = at
		}
	}
	return all
}

// Has reports whether a metric is fed.
func (f *Feed) Has(metric string) bool {
	_, has := slices.BinarySearch(f.Metrics, metric)
	return has
}

// WhyNot says why a metric is not fed: "the manifests do not show mysqld_exporter". It returns "" for one that is.
func (f *Feed) WhyNot(metric string) string {
	if f.Has(metric) {
		return ""
	}
	gone, _ := Gone(metric)
	_, absent := ksm.Absent(metric)
	return cmp.Or(gone, absent, f.unexported(metric), f.withheld(metric))
}

// unexported returns "" for a metric that belongs to no database.
func (f *Feed) unexported(metric string) string {
	owners := exporter.Owners(metric)
	if len(owners) == 0 {
		return ""
	}
	e := owners[0]
	switch {
	case !e.Knows(metric):
		return "the simulated database does not have this value"
	case !slices.Contains(f.exporters, e) && f.operated && !e.BuiltIn:
		return "no container of the manifests runs " + e.Name + ", and one that the operator adds is not simulated"
	case !slices.Contains(f.exporters, e):
		return "the manifests do not show " + e.Name
	}
	return "the flags of " + e.Name + ", the database's version or its simulated process do not give this metric"
}

func (f *Feed) withheld(metric string) string {
	switch {
	case metric == volumeUsed || metric == volumeAvailable:
		return "the run does not record how far the ingest has filled the disks"
	case metric == workingSet:
		return "the scenario gives no process any memory"
	case strings.HasPrefix(metric, "velero_backup_") && !slices.Contains(f.Jobs, "velero"):
		return "the run has no Backup or Schedule of Velero"
	case strings.HasPrefix(metric, "node_"):
		return "node-exporter is not simulated"
	}
	return "the simulated cluster does not have this value"
}
