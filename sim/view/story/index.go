package story

import (
	"sort"
	"time"

	"statefulsim/sim/record"
)

// index holds what a scene needs but no frame contains, so that building a scene reads no events.
type index struct {
	facts
	lanes    map[LaneKind]map[string]*Lane // by name
	absent   map[string]Absence            // by step: its effect on a component of the control plane
	ends     map[string]map[string][]int   // by set and pod: the last frame of each of its lives as a raft peer
	requests map[string][]requestLog       // by set

	placements map[string]*Placements // by database
}

// indexOf builds the index in a single pass over the frames and events.
func indexOf(rec *record.Recording, lanes []Lane) index {
	x := index{facts: factsOf(rec), lanes: map[LaneKind]map[string]*Lane{}, absent: absences(rec.Scenario), ends: endsOf(rec.Frames), requests: voteRequestsOf(rec)}
	x.placements = PlacementsOf(rec)
	for i := range lanes {
		lane := &lanes[i]
		if x.lanes[lane.Kind] == nil {
			x.lanes[lane.Kind] = map[string]*Lane{}
		}
		x.lanes[lane.Kind][lane.Name] = lane
	}
	return x
}

// at returns the span of a lane at an instant, or nil if there is none. Spans that last until the end of the run include the end.
func (s *Story) at(lane *Lane, at time.Duration) *Span {
	if lane == nil {
		return nil
	}
	i := sort.Search(len(lane.Spans), func(i int) bool { return lane.Spans[i].From > at }) - 1
	if i < 0 || lane.Spans[i].Until <= at && lane.Spans[i].Until < s.Rec.Virtual {
		return nil
	}
	return &lane.Spans[i]
}
