// Package story presents a recording in the form in which people look at it: lanes over time, marks on the time line, the world at one instant, raft
// groups, the experience of clients, and the causes of events. The terminal, the page and all other pictures of a run are drawn from it, so they
// agree.
package story

import (
	"sync"

	"statefulsim/sim/record"
)

// Story is a recording, prepared for display. It is immutable, and safe for concurrent use.
type Story struct {
	Rec   *record.Recording
	Lanes []Lane // nodes, pods, volumes, leaders and faults, in this order; each kind sorted by name, "web-9" before "web-10"
	Marks []Mark // in chronological order

	index   index
	strays  []stray
	effects effects

	evidence func() evidence // gathered when a view first asks for the subject
}

// Of prepares a recording. The time it takes is proportional to the number of events. A story is about one cluster: see Recording.Of.
func Of(rec *record.Recording) *Story {
	rec = rec.Of("")
	lanes, strays := lanesOf(rec)
	s := &Story{Rec: rec, strays: strays, Lanes: lanes, index: indexOf(rec, lanes), effects: effectsOf(rec)}
	s.Marks = withSplitVotes(marksOf(rec), splitVotes(rec, s.Ballots()))
	s.evidence = sync.OnceValue(s.gatherEvidence)
	return s
}
