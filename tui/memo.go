package tui

import (
	"time"

	"statefulsim/sim/record"
	"statefulsim/sim/view/inspect"
	"statefulsim/sim/view/requests"
	"statefulsim/sim/view/story"
	"statefulsim/sim/view/story/diagram"
	"statefulsim/sim/why"
)

// memo caches results that are slow to compute and often stay the same from frame to frame. Without a memo they are computed each time.
type memo struct {
	clusterRoom clusterRoom
	lineups     struct {
		key   lineupsKey
		found []diagram.Lineup
	}
	diagrams struct {
		story *story.Story
		found *diagram.Diagrams
	}
	clients struct {
		story *story.Story
		width int
		found []requests.Client
	}
	soFar struct {
		story *story.Story
		until time.Duration
		found []requests.Client
	}
	stuck struct {
		story *story.Story
		at    time.Duration
		found []why.Finding
	}
	lanes struct {
		story *story.Story
		found map[inspect.Thing]*story.Lane
	}
	lately struct {
		story *story.Story
		seq   int
		about inspect.Thing
		found []*record.Event
	}
}

// wholeRun returns the requests of each client over the whole run, in as many buckets as the pane is wide.
func (v *view) wholeRun(width int) []requests.Client {
	m := v.kept()
	if known := &m.clients; known.story != v.story || known.width != width {
		known.story, known.width = v.story, width
		known.found = requests.InBuckets(v.story.Rec, 0, v.story.Rec.Virtual, width)
	}
	return m.clients.found
}

// soFar returns what clients went through until now, in one bucket each, without the times. While time goes on it counts only what is new.
func (v *view) soFar() []requests.Client {
	known := &v.kept().soFar
	from, until := time.Duration(0), max(0, min(v.at, v.story.Rec.Virtual-1))+1
	switch {
	case known.story != v.story || until < known.until:
		known.found = nil
	case until == known.until:
		return known.found
	default:
		from = known.until
	}
	more := requests.InBuckets(v.story.Rec, from, until, 1)
	for i := range known.found {
		sum, b := &more[i].Buckets[0], &known.found[i].Buckets[0]
		sum.OK, sum.Failed, sum.Unknown, sum.Lost = sum.OK+b.OK, sum.Failed+b.Failed, sum.Unknown+b.Unknown, sum.Lost+b.Lost
	}
	known.story, known.until, known.found = v.story, until, more
	return more
}

// stuck returns what is stuck now. In a large world this can take longer than a frame, so during playback it is updated once per virtual second.
func (v *view) stuck() []why.Finding {
	m := v.kept()
	same := func(a, b time.Duration) bool {
		return a == b || v.playing && a.Truncate(time.Second) == b.Truncate(time.Second)
	}
	if known := &m.stuck; known.story != v.story || !same(known.at, v.at) {
		known.story, known.at = v.story, v.at
		known.found = why.At(v.story.Rec.Clocked(), v.at)
	}
	return m.stuck.found
}

// lately returns the latest events of the selected thing, the newest first.
func (v *view) lately() []*record.Event {
	m := v.kept()
	if known := &m.lately; known.story != v.story || known.seq != v.scene.Seq || known.about != v.selected {
		known.story, known.seq, known.about = v.story, v.scene.Seq, v.selected
		known.found = inspect.LastEvents(v.story.Rec, v.scene.Seq, v.selected)
	}
	return m.lately.found
}

// lane returns the lane of a thing, or nil.
func (v *view) lane(t inspect.Thing) *story.Lane {
	m := v.kept()
	if known := &m.lanes; known.story != v.story {
		known.story, known.found = v.story, map[inspect.Thing]*story.Lane{}
		for i := range v.story.Lanes {
			lane := &v.story.Lanes[i]
			known.found[inspect.Thing{Kind: string(lane.Kind), Name: lane.Name}] = lane
		}
	}
	return m.lanes.found[t]
}

func (v *view) kept() *memo {
	if v.memo == nil {
		return &memo{}
	}
	return v.memo
}
