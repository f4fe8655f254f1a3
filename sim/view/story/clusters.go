package story

import (
	"fmt"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/condition"
	"statefulsim/controller/store"
	"statefulsim/scenarios/lang"
	"statefulsim/sim/record"
	"statefulsim/sim/trace"
)

// World has the story of each cluster of a run. Like a Story, it is immutable.
type World struct {
	Rec     *record.Recording // of all clusters
	Stories []*Story          // in the order of the scenario's file

	moves []*record.Event // of clients between clusters
	roles []*record.Event // in which a set follows one in another cluster, or is put in charge
}

// World returns the stories of all clusters of the run, among them s itself.
func (s *Story) World() *World {
	if s.Rec.All == nil {
		return &World{Rec: s.Rec, Stories: []*Story{s}}
	}
	w := &World{Rec: s.Rec.All}
	for _, name := range w.Rec.Scenario.ClusterNames() {
		if name == s.Here() {
			w.Stories = append(w.Stories, s)
		} else {
			w.Stories = append(w.Stories, Of(w.Rec.Of(name)))
		}
	}
	for i := range w.Rec.Events {
		switch e := &w.Rec.Events[i]; {
		case e.Kind == trace.KindClient && e.Verb == trace.VerbMove:
			w.moves = append(w.moves, e)
		case e.Kind == trace.KindSide && (e.Reason == trace.ReasonInCharge || followsAnother(e)):
			w.roles = append(w.roles, e)
		}
	}
	return w
}

// Here returns the cluster of the story; "" in a run with only one.
func (s *Story) Here() string { return s.Rec.Scenario.Here }

// Several reports whether the run has more than one cluster.
func (w *World) Several() bool { return len(w.Stories) > 1 }

// Lanes returns the lanes of all clusters, named with their cluster. A fault of the whole run has one lane, and keeps its name.
func (w *World) Lanes() (all []Lane) {
	if !w.Several() {
		return w.Stories[0].Lanes
	}
	for i, s := range w.Stories {
		for _, lane := range s.Lanes {
			if lane.Kind != FaultLane || !w.global(&lane) {
				lane.Name = record.InCluster(lane.Name, s.Here())
			} else if i > 0 {
				continue
			}
			all = append(all, lane)
		}
	}
	return all
}

func (w *World) global(fault *Lane) bool {
	return slices.ContainsFunc(fault.Spans, func(s Span) bool { e := w.Rec.Event(s.Seq); return e != nil && e.Cluster == "" })
}

// Summary is the state of a cluster or of a link in a few words.
type Summary struct {
	Name    string // "east", or "east-west"
	State   State  // Serving, Unready or Failed; Apart for a cluster without pods
	Text    string // "3/3 Ready", "no power"; "36ms", "cut"
	Clients []string
	Copy    bool // it follows another cluster, so its primary takes no writes of clients
}

// Clusters summarizes each cluster at an instant, with the clients that use it.
func (w *World) Clusters(at time.Duration) (all []Summary) {
	for _, s := range w.Stories {
		sum := s.summary(at)
		if sum.Copy = w.isCopy(s.Here(), at); sum.Copy && sum.State != Failed {
			sum.Text += ", read-only copy"
		}
		for i := range w.Rec.Scenario.Clients {
			if c := &w.Rec.Scenario.Clients[i]; w.clusterOf(c, at) == s.Here() {
				sum.Clients = append(sum.Clients, c.Name)
			}
		}
		all = append(all, sum)
	}
	return all
}

// followsAnother reports whether an event is about a set whose source is in another cluster.
func followsAnother(e *record.Event) bool {
	source, follows := e.Data.(trace.Source)
	return follows && (source.Cluster == "" || source.Cluster != e.Cluster)
}

// isCopy reports whether the set of a cluster that has changed its role last follows one in another cluster.
func (w *World) isCopy(cluster string, at time.Duration) bool {
	for _, e := range slices.Backward(w.roles) {
		if e.At <= at && e.Cluster == cluster {
			return e.Reason != trace.ReasonInCharge
		}
	}
	return false
}

func (w *World) clusterOf(c *lang.Client, at time.Duration) string {
	for _, e := range slices.Backward(w.moves) {
		if e.At <= at && e.Name == c.Name {
			return e.Data.(trace.Move).To
		}
	}
	return w.Rec.Scenario.ClusterOr(c.In)
}

func (s *Story) summary(at time.Duration) Summary {
	if s.Rec.Powerless(s.Here(), at) {
		return Summary{Name: s.Here(), State: Failed, Text: "no power"}
	}
	ready, pods := 0, 0
	if frame := s.frameBy(at); frame >= 0 {
		now := &instant{story: s, scene: &Scene{At: at}}
		for pod := range store.All[*corev1.Pod](s.Rec.Frames[frame].Store) {
			if condition.PodTerminal(pod) {
				continue
			}
			if pods++; condition.PodReady(pod) && now.down(pod.Spec.NodeName) == "" {
				ready++
			}
		}
	}
	switch text := fmt.Sprintf("%d/%d Ready", ready, pods); {
	case pods == 0:
		return Summary{Name: s.Here(), State: Apart, Text: "no pods"}
	case ready < pods:
		return Summary{Name: s.Here(), State: Unready, Text: text}
	default:
		return Summary{Name: s.Here(), State: Serving, Text: text}
	}
}

// Links summarizes the link between each pair of clusters at an instant. One that works shows its latency.
func (w *World) Links(at time.Duration) (all []Summary) {
	for _, l := range w.Rec.Scenario.AllLinks() {
		sum := Summary{Name: l.Name(), State: Serving, Text: l.Latency.String()}
		a, b := record.Place{Cluster: l.Between[0]}, record.Place{Cluster: l.Between[1]}
		for i := range w.Rec.Cuts {
			switch c := &w.Rec.Cuts[i]; {
			case !c.Lasts(at) || !c.Hits(a, b) && !c.Hits(b, a) || sum.State == Failed:
			case c.Action == "degrade":
				sum.State, sum.Text = Unready, "degraded"
			case c.Action == "hold":
				sum.State, sum.Text = Failed, "held"
			case c.OneWay:
				sum.State, sum.Text = Failed, "cut one way"
			default:
				sum.State, sum.Text = Failed, "cut"
			}
		}
		if sum.State == Serving && (w.Rec.Powerless(a.Cluster, at) || w.Rec.Powerless(b.Cluster, at)) {
			sum.State, sum.Text = Apart, "idle"
		}
		all = append(all, sum)
	}
	return all
}

// Changes returns the instants at which a cluster loses or regains power, a link changes, or a client moves.
func (w *World) Changes() (all []time.Duration) {
	for _, b := range w.Rec.Blackouts {
		all = append(all, b.From, b.Until)
	}
	for i := range w.Rec.Cuts {
		all = append(all, w.Rec.Cuts[i].At, w.Rec.Cuts[i].Until)
	}
	for _, e := range w.moves {
		all = append(all, e.At)
	}
	return all
}
