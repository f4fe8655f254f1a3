package tui

import (
	"fmt"
	"time"

	"statefulsim/controller/words"
	"statefulsim/sim/view/describe"
	"statefulsim/sim/view/inspect"
	"statefulsim/sim/view/narration"
	"statefulsim/sim/view/story"
)

// view is what panes are drawn from: a story, an instant, and the selection.
type view struct {
	story    *story.Story
	moments  []narration.Moment  // may be nil
	outages  []narration.Outages // by client; may be nil
	ledgers  []story.Ledger      // nil unless the run has logs
	scene    *story.Scene        // the state of the world at that instant
	at       time.Duration
	seq      int // the selected event: the last one that has happened, or the one jumped to
	selected inspect.Thing
	playing  bool // time is advancing by itself
	pictures pictures
	theme    *theme
	proofs   *prover           // the results of trying cures; nil if none are tried
	memo     *memo             // cached results of the panes; may be nil
	picture  bool              // it is drawn for learners, without the hashes of revisions
	words    map[string]string // replace the English words of the cluster and the clients; nil keeps them
}

// drawing is the contents of a pane: styled lines, each at most as wide as the pane, and the areas that can be clicked.
type drawing struct {
	lines []string
	spots []spot
	stops []stop // of partitions
}

// spot is the area of a thing in a drawing, in cells from the upper left corner.
type spot struct {
	inspect.Thing
	x, y, width int
}

// clock formats an instant of the story as people read it: "76.7 s", "2:29:58".
func (v *view) clock(at time.Duration) string { return words.Clock(at, v.story.Rec.Virtual) }

// stamp formats the instant of an event to the millisecond. All stamps of a story have the same width, so they line up.
func (v *view) stamp(at time.Duration) string {
	end := v.story.Rec.Virtual
	return fmt.Sprintf("%*s", len(describe.Stamp(end, end)), describe.Stamp(at, end))
}
