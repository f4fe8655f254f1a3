package scrape

import (
	"cmp"
	"math"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/identity"
	"statefulsim/controller/store"
	"statefulsim/scenarios"
	"statefulsim/sim"
	"statefulsim/sim/trace"
	"statefulsim/sim/view/story"
)

// Period is a stretch of a run. Until is Forever if it lasts to the end of the run.
type Period struct{ From, Until time.Duration }

// Forever is later than any instant.
const Forever time.Duration = math.MaxInt64

const never time.Duration = math.MinInt64

// Has reports whether an instant is in the period.
func (p Period) Has(at time.Duration) bool { return p.From <= at && at < p.Until }

func during(periods []Period, at time.Duration) bool {
	return slices.ContainsFunc(periods, func(p Period) bool { return p.Has(at) })
}

// fault is a period in which a step is in force.
type fault struct {
	Period
	step string
	does scenarios.Action
}

// world has what scrapes need to know about a run, besides its frames.
type world struct {
	story  *story.Story
	rec    *sim.Recording
	plan   Plan
	wanted func(metric string) bool
	clock  func(time.Duration) time.Time

	faults []fault
	off    map[string][]Period // by node: when its machine is down
	full   map[string][]Period // by PersistentVolume

	pods       []sighting     // every pod that ran, and those that are there at the end
	prometheus []*sim.Process // empty if it stands beside the control plane
	ksmPods    bool           // kube-state-metrics runs in pods
	monitors   []*monitor
	invalid    []string  // what is wrong with other monitors
	standing   []*target // those that are always there

	// Caches.
	kubelets  map[string][]*target
	services  []*corev1.Service
	inPods    map[*corev1.Pod][]*target // for these Services
	leaders   map[string][]time.Duration
	evictions map[string][]eviction
}

// sighting is a pod, with the objects at a time when it was there.
type sighting struct {
	pod  *corev1.Pod
	view *store.View
}

func worldOf(s *story.Story, p Plan) *world {
	w := &world{story: s, rec: s.Rec, plan: p, wanted: p.Wanted, off: map[string][]Period{}, full: map[string][]Period{},
		kubelets: map[string][]*target{}, inPods: map[*corev1.Pod][]*target{}}
	if w.wanted == nil {
		w.wanted = func(string) bool { return true }
	}
	w.readMonitors()
	w.readLanes()
	w.readDisks()
	w.readPods()
	w.standing = append(w.controlPlane(), w.kafkaExporters()...)
	return w
}

// readLanes finds the faults, and the machines that are down.
func (w *world) readLanes() {
	actions := map[string]scenarios.Action{}
	for i := range w.rec.Scenario.Steps {
		actions[story.StepName(w.rec.Scenario, i)] = w.rec.Scenario.Steps[i].Do
	}
	for _, lane := range w.story.Lanes {
		for _, span := range lane.Spans {
			p := Period{span.From, span.Until}
			if p.Until >= w.rec.Virtual {
				p.Until = Forever
			}
			if lane.Kind == story.FaultLane {
				w.faults = append(w.faults, fault{p, lane.Name, actions[lane.Name]})
			} else if lane.Kind == story.NodeLane && span.State == story.Failed {
				w.off[lane.Name] = append(w.off[lane.Name], p)
			}
		}
	}
}

// readDisks finds the volumes that are full, until the fault ends or they grow.
func (w *world) readDisks() {
	for i := range w.rec.Events {
		switch e := &w.rec.Events[i]; {
		case e.Kind != trace.KindDisk:
		case e.Data == trace.DiskFault("full"):
			until := Forever
			if step := w.rec.Event(e.Cause); step != nil {
				until = cmp.Or(w.faultOf(step.Name, e.At).Until, Forever)
			}
			w.full[e.Name] = append(w.full[e.Name], Period{e.At, until})
		case e.Verb == trace.VerbGrow:
			for j, p := range w.full[e.Name] {
				w.full[e.Name][j].Until = min(p.Until, e.At)
			}
		}
	}
}

// faultOf returns the fault of a step at an instant, or the zero value.
func (w *world) faultOf(step string, at time.Duration) fault {
	for _, f := range w.faults {
		if f.step == step && f.Has(at) {
			return f
		}
	}
	return fault{}
}

// readPods finds the pods of the run, and among them Prometheus and kube-state-metrics. These count only if they ever ran.
func (w *world) readPods() {
	for i := range w.rec.Processes {
		p := &w.rec.Processes[i]
		view := w.frameAt(p.From).Store
		pod := podNamed(view, p.Pod)
		if pod == nil || pod.UID != p.UID {
			continue
		}
		if n := len(w.pods); n == 0 || w.pods[n-1].pod != pod {
			w.pods = append(w.pods, sighting{pod, view})
		}
		if c := containerNamed(pod, p.Container); c != nil && imageName(c) == "prometheus" {
			w.prometheus = append(w.prometheus, p)
		} else if c != nil && imageName(c) == ksmJob {
			w.ksmPods = true
		}
	}
	last := w.frameAt(w.rec.Virtual).Store
	for pod := range store.All[*corev1.Pod](last) {
		w.pods = append(w.pods, sighting{pod, last})
	}
}

// runsOf returns what the pods of a set run. A pod of anything else runs a plain process.
func (w *world) runsOf(pod *corev1.Pod) scenarios.Process {
	return w.rec.Scenario.Runs.In(pod.Namespace, identity.SetOf(pod))
}
