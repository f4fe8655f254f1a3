package story

import (
	"cmp"
	"slices"
	"sort"
	"time"

	"statefulsim/controller/identity"
	"statefulsim/controller/words"
	"statefulsim/sim/record"
	"statefulsim/sim/trace"
)

// splitVotes returns a mark for each election in which several peers asked for votes in one term and none won: where the first of them tries
// again. Pre-votes do not count, since nobody gives a vote away in them.
func splitVotes(rec *record.Recording, ballots []Ballot) (marks []Mark) {
	type election struct {
		set  string
		term uint64
	}
	candidates, last := map[election][]string{}, map[election]time.Duration{}
	var order []election
	for _, b := range ballots {
		set, _ := identity.OfName(b.From)
		e := election{set, b.Term}
		if candidates[e] == nil {
			order = append(order, e)
		}
		if !slices.Contains(candidates[e], b.From) {
			candidates[e] = append(candidates[e], b.From)
		}
		last[e] = b.At
	}
	tries, won := map[string][]*record.Event{}, map[election]bool{} // by set, in the order of time
	for i := range rec.Events {
		e := &rec.Events[i]
		if e.Kind != trace.KindPeer || e.Verb != trace.VerbBecome {
			continue
		}
		set, _ := identity.OfName(e.Name)
		switch term, _ := e.Data.(trace.Term); e.Reason {
		case trace.ReasonLeader:
			won[election{set, uint64(term)}] = true
		case trace.ReasonCandidate:
			tries[set] = append(tries[set], e)
		}
	}
	for _, e := range order {
		all := tries[e.set]
		next := sort.Search(len(all), func(i int) bool { return all[i].At > last[e] })
		if len(candidates[e]) < 2 || won[e] || next == len(all) {
			continue
		}
		slices.SortFunc(candidates[e], CompareNames)
		marks = append(marks, Mark{Kind: SplitMark, At: all[next].At, Seq: all[next].Seq,
			Text: "split vote: " + words.And(candidates[e]) + " stood in term " + trace.Number(e.term) + ", and nobody won"})
	}
	return marks
}

// SplitVotes returns, for each election without a winner, the event with which the next one begins.
func (s *Story) SplitVotes() (all []*record.Event) {
	for _, m := range s.Marks {
		if m.Kind == SplitMark {
			all = append(all, s.Event(m.Seq))
		}
	}
	return all
}

// withSplitVotes adds those marks to the others, in the order of time.
func withSplitVotes(marks, splits []Mark) []Mark {
	marks = append(marks, splits...)
	slices.SortStableFunc(marks, func(a, b Mark) int { return cmp.Compare(a.Seq, b.Seq) })
	return marks
}
