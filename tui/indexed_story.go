package tui

import (
	"sort"
	"time"

	"statefulsim/sim/record"
	"statefulsim/sim/view/narration"
	"statefulsim/sim/view/story"
)

const second = time.Second

// indexedStory is a story with its narration and its lists of events.
type indexedStory struct {
	*story.Story
	told   *narration.Narration
	shown  [record.Detail + 1][]int // by level: the numbers of the events at this level or a more important one
	marked map[int]story.MarkKind   // by event number

	world    *story.World
	ledgers  []story.Ledger
	lineup   string          // what runs
	clusters []*indexedStory // the stories of all clusters of the run, among them this one

	running bool // its world has not ended

	longest struct{ width, lines int } // of its captions, at the width last asked for
}

// indexStory prepares all clusters of a run, and returns the story of the first.
func indexStory(rec *record.Recording) *indexedStory {
	first := story.Of(rec)
	world, told := first.World(), narration.Of(first)
	ledgers, lineup := story.Ledgers(rec), world.Rec.Scenario.Lineup().String()
	all := make([]*indexedStory, len(world.Stories))
	for i, s := range world.Stories {
		all[i] = indexCluster(s)
		all[i].told, all[i].world, all[i].clusters, all[i].ledgers, all[i].lineup = told, world, all, ledgers, lineup
	}
	return all[0]
}

func indexCluster(s *story.Story) *indexedStory {
	t, rec := &indexedStory{Story: s, marked: map[int]story.MarkKind{}}, s.Rec
	for _, mark := range t.Marks {
		t.marked[mark.Seq] = mark.Kind
	}
	for i := range rec.Events {
		for level := rec.Events[i].Level; level <= record.Detail; level++ {
			t.shown[level] = append(t.shown[level], rec.Events[i].Seq)
		}
	}
	return t
}

// Stories implements session.Run.
func (s *indexedStory) Stories() *story.World { return s.world }

// Narration implements session.Run.
func (s *indexedStory) Narration() *narration.Narration { return s.told }

// end returns the last instant that can be shown.
func (s *indexedStory) end() time.Duration {
	if all := s.world.Rec.Events; len(all) > 0 {
		return max(s.Rec.Virtual, all[len(all)-1].At)
	}
	return s.Rec.Virtual
}

// last returns the number of the last event up to an instant, or 0 if there is none.
func (s *indexedStory) last(at time.Duration) int {
	events := s.Rec.Events
	i := sort.Search(len(events), func(i int) bool { return events[i].At > at })
	if i == 0 {
		return 0
	}
	return events[i-1].Seq
}

// row returns the index, in the list of a level, of the last event up to a number, or -1 if there is none.
func (s *indexedStory) row(level record.Level, seq int) int {
	return sort.SearchInts(s.shown[level], seq+1) - 1
}
