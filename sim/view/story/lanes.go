package story

import (
	"time"

	"k8s.io/apimachinery/pkg/types"

	"statefulsim/controller/store"
	"statefulsim/sim/record"
	"statefulsim/sim/trace"
)

// lanesOf builds the lanes in one pass over the events. For each event it looks at the object after the step of that event: in the first frame at or
// after the event or, if the step changed nothing, in the last frame before it.
func lanesOf(rec *record.Recording) ([]Lane, []stray) {
	b, frame, primaries := newLaneBuilder(rec), -1, rec.Primaries
	for i := range rec.Events {
		e := &rec.Events[i]
		for ; len(primaries) > 0 && primaries[0].From < e.At; primaries = primaries[1:] {
			b.resume(&primaries[0])
		}
		for frame+1 < len(rec.Frames) && rec.Frames[frame+1].At <= e.At && (frame < 0 || rec.Frames[frame].Seq < e.Seq) {
			frame++
			b.view = rec.Frames[frame].Store
			b.peers(frame)
		}
		b.at, b.seq = e.At, e.Seq
		b.add(e)
	}
	b.finish()
	strays := straysOf(rec.Processes, b.removed)
	b.drawStrays(strays)
	return b.lanes(), strays
}

// laneBuilder builds the lanes, event by event.
type laneBuilder struct {
	rec  *record.Recording
	at   time.Duration
	seq  int         // the current event
	view *store.View // the objects after its step

	nodes, pods, claims, leaders, faults spanLists

	down        map[string]string    // by node: why its machine is down; "" if it is running
	cutBy       map[string]string    // by node: the step that keeps its machine without power
	lives       map[string]life      // by pod
	uids        map[string]types.UID // by pod; only of existing pods
	removed     map[types.UID]removal
	drawn       map[string]stray // those that have a lane, by its name
	attachments attachments
	leading     map[string]*leadership // by set
	served      map[string]lead        // by instance: the last time it led
	lasting     map[string]bool        // the names of the steps with lasting effects
}

func newLaneBuilder(rec *record.Recording) *laneBuilder {
	return &laneBuilder{
		rec: rec, view: &store.View{},
		nodes: spanLists{}, pods: spanLists{}, claims: spanLists{}, leaders: spanLists{}, faults: spanLists{},
		down: map[string]string{}, cutBy: map[string]string{}, lives: map[string]life{}, uids: map[string]types.UID{}, removed: map[types.UID]removal{}, drawn: map[string]stray{},
		attachments: attachments{claims: map[string]string{}, of: map[string][]string{}},
		leading:     map[string]*leadership{}, served: map[string]lead{},
		lasting: lastingSteps(rec.Scenario),
	}
}

// add handles an event.
func (b *laneBuilder) add(e *record.Event) {
	switch e.Kind {
	case "Pod":
		b.pod(e.Name)
	case trace.KindContainer:
		b.container(e)
	case "Node":
		b.node(e.Name)
	case trace.KindMachine:
		b.machine(e)
	case "PersistentVolumeClaim":
		b.claim(e.Name)
	case "PersistentVolume":
		b.volume(e.Name)
	case "VolumeAttachment":
		b.attachment(e.Name)
	case trace.KindInstance, trace.KindPrimary:
		b.leader(e)
	case trace.KindStep:
		b.step(e)
	}
}

// become changes the state of a thing, as of the current event.
func (b *laneBuilder) become(kind spanLists, name string, state State, text string) {
	kind.named(name).become(Span{From: b.at, State: state, Text: text, Seq: b.seq})
}

// end ends the lane of a thing, as of the current event.
func (b *laneBuilder) end(kind spanLists, name string) {
	if t := kind[name]; t != nil {
		t.end(b.at)
	}
}

// finish ends all lanes at the end of the run.
func (b *laneBuilder) finish() {
	for _, all := range []spanLists{b.nodes, b.pods, b.claims, b.leaders, b.faults} {
		for _, t := range all {
			t.end(b.rec.Virtual)
		}
	}
}

// lanes returns the finished lanes.
func (b *laneBuilder) lanes() (lanes []Lane) {
	lanes = b.nodes.appendTo(lanes, NodeLane)
	lanes = append(lanes, b.podLanes()...)
	lanes = b.claims.appendTo(lanes, VolumeLane)
	lanes = b.leaders.appendTo(lanes, LeaderLane)
	return b.faults.appendTo(lanes, FaultLane)
}
