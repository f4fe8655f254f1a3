package recorder

import (
	"slices"

	"statefulsim/sim/internal/cluster"
	"statefulsim/sim/record"
	"statefulsim/sim/trace"
)

// openDouble has the two processes of a double that has not ended.
type openDouble struct {
	old, young *cluster.Process
	index      int // its index in the recording
}

// startedBeside records a started process, and others of its identity that are still running.
func (r *Processes) startedBeside(p *cluster.Process) {
	name := p.Name()
	for _, other := range r.live[name] {
		double := record.Double{
			Cluster: r.cluster.ClusterName, Pod: p.Sandbox.Name(), Container: p.Container, From: r.cluster.Now(),
			Began: p.Birth, Nodes: [2]string{other.Sandbox.Place.Node, p.Sandbox.Place.Node},
			Apart: other.Sandbox.Machine.SilencedBy(),
		}
		r.doubles = append(r.doubles, openDouble{other, p, len(r.rec.Doubles)})
		r.rec.Doubles = append(r.rec.Doubles, double)
	}
	r.live[name] = append(r.live[name], p)
}

// endedBeside records that a process ended because of event seq, and reports each double that this ends.
func (r *Processes) endedBeside(p *cluster.Process, seq int) {
	name := p.Name()
	r.live[name] = slices.DeleteFunc(r.live[name], func(other *cluster.Process) bool { return other == p })
	if len(r.live[name]) == 0 {
		delete(r.live, name)
	}
	r.doubles = slices.DeleteFunc(r.doubles, func(t openDouble) bool {
		if t.old != p && t.young != p {
			return false
		}
		double := &r.rec.Doubles[t.index]
		double.Until, double.Ended = r.cluster.Now(), seq
		left := double.Nodes[0]
		if t.old == p {
			left = double.Nodes[1]
		}
		remains := "runs on node " + left + " only"
		if double.Nodes[0] == double.Nodes[1] {
			remains = "runs only once on node " + left
		}
		r.cluster.Because(seq, r.cluster.Actor, func() {
			r.cluster.Tell(trace.Event{
				Verb: trace.VerbRestore, Kind: trace.KindInvariant, Name: "one-process-per-identity",
				Reason: trace.ReasonRestored, Level: trace.Headline,
				Detail: "container " + p.Container + " of pod " + double.Pod + " " + remains + ", after " +
					trace.Seconds(double.Until-double.From) + " with two processes",
			})
		})
		return true
	})
}

// closeDoubles sets the end of doubles that last until the end of the run.
func (r *Processes) closeDoubles(rec *record.Recording) {
	for _, t := range r.doubles {
		rec.Doubles[t.index].Until = rec.Virtual
	}
}
