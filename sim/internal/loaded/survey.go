package loaded

import (
	"time"

	corev1 "k8s.io/api/core/v1"
	discoveryv1 "k8s.io/api/discovery/v1"
	"k8s.io/apimachinery/pkg/types"

	"statefulsim/controller/endpoints"
	"statefulsim/controller/store"
	"statefulsim/controller/workload"
	"statefulsim/sim/record"
)

// Reconciler is a controller, as the cluster runs it.
type Reconciler interface {
	Keys(change store.Change, cache *store.View) []store.Key
	Reconcile(key store.Key, cache *store.View, api *store.Client) (again time.Duration, err error)
}

// Survey is what our controllers make of the cluster before anything has happened.
type Survey struct {
	Differences []record.Difference
	Busy        map[string][]store.Key // by controller: the keys for which it writes, warns, fails or waits. It is done with all others
	Held        map[types.UID]bool     // the pods that our scheduler must leave Pending

	cluster *Cluster
	gates   store.Gates
	differs map[store.Key]bool
	warned  map[store.Key]bool
}

// Survey returns the survey for a version of Kubernetes with its gates. The first time, take has to Try all controllers.
func (c *Cluster) Survey(version string, gates store.Gates, take func(*Survey)) *Survey {
	found, _ := c.surveys.LoadOrStore(version, &once[*Survey]{})
	return found.(*once[*Survey]).get(func() *Survey {
		s := &Survey{Busy: map[string][]store.Key{}, cluster: c, gates: gates, differs: map[store.Key]bool{}, warned: map[store.Key]bool{}}
		take(s)
		s.hold()
		s.cluster = nil // it is part of a run
		return s
	})
}

// yielding is the longest wait by which a controller only lets other keys go first.
const yielding = time.Millisecond

// Try lets a controller reconcile each key once, with an API server of its own.
func (s *Survey) Try(name string, r Reconciler, keys []store.Key) {
	c, busy := s.cluster, false
	server := store.New()
	server.Begin(c.View)
	server.Gates, server.OnChange = s.gates, func(change store.Change) {
		busy = true
		if key := change.Key(); !s.differs[key] && !c.Supplied[key] && !reworded(change) {
			s.differs[key], s.Differences = true, append(s.Differences, difference(name, change))
		}
	}
	api := server.At(c.Taken, func(about store.Object, eventtype, _ string, _ any) {
		if eventtype == corev1.EventTypeWarning {
			busy, s.warned[store.KeyOf(about)] = true, true
		}
	})
	for first := true; len(keys) > 0; first = false {
		var later []store.Key
		for _, key := range keys {
			busy = false
			again, err := r.Reconcile(key, c.View, api)
			if first && (busy || again > 0 || err != nil) {
				s.Busy[name] = append(s.Busy[name], key)
			}
			if 0 < again && again <= yielding {
				later = append(later, key)
			}
		}
		if len(later) == len(keys) {
			return
		}
		keys = later
	}
}

// longestQueue is how long a pod may wait although it fits: until the scheduler tries all again
// (pkg/scheduler/backend/queue/scheduling_queue.go:DefaultPodMaxInUnschedulablePodsDuration).
const longestQueue = 5 * time.Minute

// hold finds the pods that have waited for longer although our scheduler sees no obstacle. The real one has a reason that is not simulated.
func (s *Survey) hold() {
	s.Held = map[types.UID]bool{}
	for pod := range store.All[*corev1.Pod](s.cluster.View) {
		waits := pod.Spec.NodeName == "" && len(pod.Spec.SchedulingGates) == 0 && s.cluster.Taken.Sub(pod.CreationTimestamp.Time) > longestQueue
		if waits && !s.warned[store.KeyOf(pod)] {
			s.Held[pod.UID] = true
		}
	}
}

// settle lets our controllers make what follows from the rest: the statuses of supplied owners, and EndpointSlices where the dump has none.
func (l *loader) settle() {
	server := store.New()
	server.Begin(l.View)
	server.Gates = store.GatesOf(0) // the oldest version has no field that another lacks
	server.OnChange = func(change store.Change) {
		made := change.Old == nil && change.Kind == store.EndpointSlice
		if change.New != nil && (made || l.Supplied[change.Key()]) {
			obj := store.Loaded(change.New)
			l.View, l.Supplied[change.Key()] = l.View.WithLoaded(obj), true
		}
	}
	unsettled, slices := l.Cluster, endpoints.New()
	slices.Labelled = unsettled.Labelled
	api, view := server.At(l.Dump.Taken, nil), l.View
	controllers := map[store.Kind]Reconciler{store.ReplicaSet: workload.NewReplicaSets(), store.DaemonSet: workload.NewDaemonSets(), store.Service: slices}
	for _, obj := range l.all {
		key := store.KeyOf(obj)
		if r := controllers[key.Kind]; r != nil && (l.Supplied[key] || key.Kind == store.Service && !hasSlices(obj, view)) {
			_, _ = r.Reconcile(key, view, api) // what fails now is tried again in the run
		}
	}
}

func hasSlices(service store.Object, view *store.View) bool {
	for range store.ControlledBy[*discoveryv1.EndpointSlice](view, service.GetUID()) {
		return true
	}
	return false
}
