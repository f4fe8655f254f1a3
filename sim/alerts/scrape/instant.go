package scrape

import (
	"slices"
	"sort"
	"time"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/store"
	"statefulsim/scenarios"
	"statefulsim/sim"
	"statefulsim/sim/trace"
)

const apiServer = "kube-apiserver"

// instant is the world as a scrape finds it.
type instant struct {
	*world
	state time.Duration // the instant of the run whose state it has
	shows time.Duration // what the clock shows: another time in the history, and after the run
	frame *sim.Frame
	from  sim.Place // where Prometheus is
	away  bool      // Prometheus does not run
}

func (w *world) at(at time.Duration) *instant {
	now := &instant{world: w, state: at, shows: at, frame: w.frameAt(at), from: w.center()}
	now.away = w.rec.Powerless(w.story.Here(), at)
	if len(w.prometheus) == 0 {
		return now
	}
	for _, p := range w.prometheus {
		if running, frozen := w.story.Running(p.UID, p.Container, at); running == p && !frozen {
			namespace, name := trace.SplitName(p.Pod)
			now.from = now.nodePlace(p.Node)
			now.from.Pod = namespace + "/" + name
			return now
		}
	}
	now.away = true
	return now
}

// framesBy returns the frames up to an instant.
func (w *world) framesBy(at time.Duration) []sim.Frame {
	return w.rec.Frames[:sort.Search(len(w.rec.Frames), func(i int) bool { return w.rec.Frames[i].At > at })]
}

func (w *world) frameAt(at time.Duration) *sim.Frame {
	if frames := w.framesBy(at); len(frames) > 0 {
		return &frames[len(frames)-1]
	}
	return &sim.Frame{Store: &store.View{}}
}

// center is the place of the control plane.
func (w *world) center() sim.Place { return sim.Place{Cluster: w.story.Here(), ControlPlane: true} }

func (now *instant) nodePlace(name string) sim.Place {
	place := sim.Place{Cluster: now.story.Here(), Node: name}
	if node, ok := store.Get[*corev1.Node](now.frame.Store, "", name); ok {
		place.Zone = node.Labels[corev1.LabelTopologyZone]
	}
	return place
}

func (now *instant) placeOf(pod *corev1.Pod) sim.Place {
	place := now.nodePlace(pod.Spec.NodeName)
	place.Pod = pod.Namespace + "/" + pod.Name
	return place
}

// partedSince returns since when a network fault has kept two places from talking, or Forever if none does. TCP needs both directions.
func (now *instant) partedSince(a, b sim.Place) time.Duration {
	if a == b {
		return Forever
	}
	for i := range now.rec.Cuts { // the oldest comes first
		if c := &now.rec.Cuts[i]; c.Lasts(now.state) && (c.Hits(a, b) || c.Hits(b, a)) && now.severs(c) {
			return c.At
		}
	}
	return Forever
}

// severs reports whether a fault lets no request through in time. A request is assumed to take two round trips, and to fail if half of the
// packets are lost.
func (now *instant) severs(c *sim.Cut) bool {
	d, degrades := now.faultOf(c.Step, now.state).does.(scenarios.Degrade)
	return !degrades || d.Loss >= 0.5 || 4*d.Latency >= timeout
}

// reaches reports whether Prometheus gets an answer from a place.
func (now *instant) reaches(place sim.Place) bool { return now.partedSince(now.from, place) == Forever }

// seenFrom returns the objects as a watch shows them at a place. It keeps what it had when it lost the API server.
func (now *instant) seenFrom(place sim.Place) *store.View {
	since := now.partedSince(place, now.center())
	for _, f := range now.faults {
		if f.does == (scenarios.Stale{Component: apiServer}) && f.Has(now.state) {
			since = min(since, f.From-1) // before whatever else happens at that instant
		}
	}
	if since == Forever {
		return now.frame.Store
	}
	return now.frameAt(since).Store
}

// discovered returns the objects as Prometheus' service discovery has them.
func (now *instant) discovered() *store.View { return now.seenFrom(now.from) }

// process returns the process of a container, or nil if none runs or it hangs.
func (now *instant) process(pod *corev1.Pod, container string) *sim.Process {
	if p, frozen := now.story.Running(pod.UID, container, now.state); !frozen {
		return p
	}
	return nil
}

// runs reports whether any container of a pod runs.
func (now *instant) runs(pod *corev1.Pod) bool {
	return slices.ContainsFunc(containersOf(pod), func(c corev1.Container) bool {
		p, _ := now.story.Running(pod.UID, c.Name, now.state)
		return p != nil
	})
}
