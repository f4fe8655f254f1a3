package parser

import (
	"slices"

	"statefulsim/controller/words"
	"statefulsim/scenarios/lang"
	"statefulsim/scenarios/source"
)

// checkSide refuses a step that needs sets which follow each other, if its set is none of them.
func (r *reader) checkSide(n *source.Node, a lang.Action) {
	side := lang.Side{Cluster: r.scenario.Here}
	switch a := a.(type) {
	case lang.Demote:
		side.Set = a.Set
	case lang.Promote:
		side.Set = a.Set
	case lang.Follow:
		side.Set = a.Set
	case lang.CutOver:
		side.Set = a.Set
	default:
		return
	}
	side.Set = r.scenario.Runs.Find(side.Set)
	all := slices.Concat(r.scenario.Followed()...)
	if slices.Contains(all, side) {
		return
	}
	cure := "give the set that begins as a copy the key follows, as in runs: {green: {process: replicated, follows: blue}}"
	if at := slices.IndexFunc(all, func(other lang.Side) bool { return other.Set == side.Set }); at >= 0 {
		cure = "add in: " + all[at].Cluster + " to the step, or give this set the key follows under runs"
	}
	r.Wrong(n, words.Printable(side.String())+" follows no set, and none follows it", cure)
}
