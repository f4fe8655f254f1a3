package whatif

import (
	"time"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/condition"
	"statefulsim/controller/store"
	"statefulsim/sim"
	"statefulsim/sim/internal/measure"
	"statefulsim/sim/trace"
	"statefulsim/sim/whatif/workloads"
)

// Read returns the outcome of a run of Play. Without steps, it is what happens if nobody does anything.
func Read(rec *sim.Recording) *Outcome {
	databases, _ := workloads.Of(rec.Scenario.From).Databases(workloads.Options{}) // only options can be wrong
	return ReadWith(rec, databases, 0)
}

// ReadWith is Read for given databases, and for a question that follows so many steps of preparation.
func ReadWith(rec *sim.Recording, databases []*workloads.Database, preparations int) *Outcome {
	var asked time.Duration
	if preparations < len(rec.Steps) {
		asked = rec.Steps[preparations].From
	}
	r := reader{measure.PodsOf(rec, asked, groupsOf(databases)), rec}
	o := &Outcome{Pods: r.Pods, Drawn: rec.Draws > 0, Lost: losses(rec.Frames, databases)}
	if preparations > 0 {
		o.LostEarly = losses(rec.Frames[:measure.FrameAt(rec, asked-1)+1], databases)
	}
	for _, pod := range r.Unserving {
		o.Unready = append(o.Unready, Unready{
			Pod: store.KeyOf(pod), Of: measure.OwnerOf(pod, r.End), Status: condition.PodStatus(pod),
			Node: pod.Spec.NodeName, NodeSilent: !measure.OnReadyNode(pod, r.End),
		})
	}
	r.pending(o)
	r.steps(o)
	return o
}

// groupsOf returns the databases that need a majority or a primary.
func groupsOf(databases []*workloads.Database) (all []measure.Group) {
	for _, d := range databases {
		g := measure.Group{Voters: d.Voters, Primary: d.Primary.Pod}
		for _, m := range d.Members {
			if d.Needs == workloads.Primary || d.Needs == workloads.Majority && m.Votes {
				g.Members = append(g.Members, measure.Ref{Namespace: m.Namespace, Kind: m.Kind, Name: m.Name})
			}
		}
		if g.Members != nil {
			all = append(all, g)
		}
	}
	return all
}

// reader finds why the pods and the steps of a run have ended as they have.
type reader struct {
	*measure.Pods
	rec *sim.Recording
}

func (r *reader) viewAt(at time.Duration) *store.View {
	return r.rec.Frames[measure.FrameAt(r.rec, at)].Store
}

// pending lists the pods that have no node at the end.
func (r *reader) pending(o *Outcome) {
	obstacles := map[string]store.Obstacle{}
	for i := range r.rec.Events {
		if why, is := r.rec.Events[i].Data.(store.Unschedulable); is {
			obstacles[r.rec.Events[i].Name] = why.Obstacles
		}
	}
	for _, pod := range r.Unscheduled {
		p := Pending{Pod: store.KeyOf(pod), Of: measure.OwnerOf(pod, r.End)}
		p.Obstacles = obstacles[trace.Name(pod.Namespace, pod.Name)]
		p.Since = pod.CreationTimestamp.Sub(r.rec.Scenario.Begins) - r.Since
		if c := condition.Pod(&pod.Status, corev1.PodScheduled); c != nil {
			p.Message = c.Message
		}
		if old, there := store.Get[*corev1.Pod](r.Before, pod.Namespace, pod.Name); there && old.Spec.NodeName == "" {
			o.AlreadyPending = append(o.AlreadyPending, p)
		} else {
			p.Since = max(p.Since, 0)
			o.Pending = append(o.Pending, p)
		}
	}
}
