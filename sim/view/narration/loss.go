package narration

import (
	"cmp"
	"slices"
	"time"

	"statefulsim/controller/words"
	"statefulsim/scenarios/lang"
	"statefulsim/sim/internal/measure"
	"statefulsim/sim/record"
)

// withLoss makes sure that the moments which views list first tell of lost writes. It adds one for those that no change of the primary accounts for.
// No editing may drop it, so it comes last.
func (t *teller) withLoss(all []Moment) []Moment {
	untold, more := t.Rec.Lost, ""
	if first := slices.IndexFunc(all, func(m Moment) bool { return m.loses }); first >= 0 {
		all[first].rating, more = essential, "more "
		untold = record.Only(untold, func(w record.LostWrite) bool {
			return t.splitAt(w) == nil && !slices.ContainsFunc(all, func(m Moment) bool { return m.loses && w.At <= m.At })
		})
	}
	if len(untold) == 0 {
		return all
	}
	fate := " lost"
	if t.downAtEnd() { // as in the headline
		fate = " missing"
	}
	at, why := t.lossOf(slices.MaxFunc(untold, func(a, b record.LostWrite) int { return cmp.Compare(a.At, b.At) }))
	says := join(amount(words.Count(len(untold), more+"confirmed write")), words.Plural(len(untold), " is", " are"), fate, why)
	all = append(all, Moment{At: at, Tone: Bad, Text: finished(says.String()), About: says.names(), gist: says.without(figures), rating: essential})
	slices.SortStableFunc(all, func(a, b Moment) int { return cmp.Compare(a.At, b.At) })
	return all
}

// splitAt returns the split brain in which a write was confirmed, or nil.
func (t *teller) splitAt(w record.LostWrite) *record.SplitBrain {
	for _, s := range t.splitBrains() {
		if s.Writes > 0 && s.From <= w.At && w.At <= s.From+t.lasted(s) && (s.Sides != nil || s.Set == measure.DatabaseOfKey(w.Key) && s.Cluster == w.Cluster) {
			return s
		}
	}
	return nil
}

// lossOf returns when the newest of some lost writes went, and the end of a sentence that says why. Only what happened after it was confirmed can
// be to blame. If the recording has no such thing, the sentence stands at the end and names no cause.
func (t *teller) lossOf(w record.LostWrite) (time.Duration, wording) {
	if s := t.splitAt(w); s != nil {
		return s.From + t.lasted(s), join(": only one side of the split brain keeps its writes")
	}
	for i := range t.Rec.Steps {
		if step := &t.Rec.Steps[i]; step.Began && step.Failed == "" && step.From >= w.At {
			switch t.Rec.Scenario.Steps[i].Do.(type) {
			case lang.DropTable:
				return step.From, join(": the table is gone, and that data is not restored")
			case lang.LoseStorage:
				return step.From, join(": the storage is gone, and that data is not restored")
			}
		}
	}
	for i := range t.Rec.Lives {
		l := &t.Rec.Lives[i]
		if l.From < w.At || l.Cluster != w.Cluster || t.databaseOf(l.Set) != measure.DatabaseOfKey(w.Key) {
			continue
		}
		switch who := join(": ", ref(l.Pod), record.InCluster("", l.Cluster)); {
		case l.Emptied && l.Volume == "":
			return l.From, join(who, " is back without its data, which was on no volume")
		case l.Emptied:
			return l.From, join(who, " is back, but finds no data on its volume")
		case l.Behind:
			return l.From, join(who, " is back with an older copy of its data")
		}
	}
	return t.Rec.Virtual, join(" by the end; the newest was confirmed at ", amount(words.Clock(w.At, t.Rec.Virtual)))
}
