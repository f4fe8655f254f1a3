package story

import "time"

// LaneKind is the kind of thing that a lane is about.
type LaneKind string

// The kinds of lanes.
const (
	NodeLane   LaneKind = "node"
	PodLane    LaneKind = "pod"
	VolumeLane LaneKind = "volume" // of a claim
	LeaderLane LaneKind = "leader" // for a StatefulSet whose pods elect a leader
	FaultLane  LaneKind = "fault"  // a step of the scenario with a lasting effect
)

// Lane shows one thing over the course of a run.
type Lane struct {
	Kind  LaneKind
	Name  string // of the node, pod, claim, StatefulSet or step; prefixed with its namespace unless that is "default"
	Spans []Span // in order, without overlaps; in the gaps the thing does not exist
}

// Span is a period during which a thing was in one state.
type Span struct {
	From, Until time.Duration
	State       State
	Text        string // shown to users: "Running on node-b, not Ready", "mysql-0 leads in term 2", "attached to node-b"
	Short       string // in a pod lane: its status and its node
	Seq         int    // the event that started it
	Leader      string // the leading pod, in a leader lane; "" while there are several
	Term        uint64 // the leader's term
}

// State is a state that has its own colour and sign in pictures.
type State string

// The states.
const (
	Waiting  State = "waiting"  // a pod that is Pending; a claim that is not bound
	Starting State = "starting" // a pod on a node that has not been Ready since its containers started
	Serving  State = "serving"  // a Ready pod; a Ready node; an attached volume; a leader
	Primary  State = "primary"  // a Ready pod whose label says that it is the primary
	Unready  State = "unready"  // a pod that is no longer Ready; a node that is not Ready, even if its machine is fine but unreachable
	Ending   State = "ending"   // a pod or claim that is being deleted; a completed pod
	Failed   State = "failed"   // a pod that failed or is crash-looping; a machine without power; a claim that lost its volume
	Apart    State = "apart"    // a cordoned node; a volume that is not attached
	Broken   State = "broken"   // a fault in force; two leaders that both accept writes
)
