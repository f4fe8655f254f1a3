package narration

import (
	"cmp"
	"slices"

	"statefulsim/scenarios/lang"
	"statefulsim/sim/view/story"
)

// Timeline tells a run with one cluster to the person who has typed its steps from the index firstTyped on. Besides the
// major moments, it has every cause and both ends of every outage, however often they recur.
func Timeline(s *story.Story, firstTyped int) []Moment {
	t := newTeller(s, nil)
	all := t.typedByReader(firstTyped)
	typed := map[int]bool{}
	for _, m := range all {
		typed[m.Seq] = true
	}
	var outages []Moment
	for _, d := range t.drafts {
		if !neverOmitted(d.Moment) || d.withdrawn || typed[d.Seq] {
			continue
		}
		if d.Text = finished(d.sentence().String()); d.Cause {
			all = append(all, d.Moment)
		} else {
			outages = append(outages, d.Moment)
		}
	}
	// Within an instant, causes come first, and what clients feel comes last.
	all = slices.Concat(all, slices.DeleteFunc(Major(Of(s).Moments), neverOmitted), outages)
	slices.SortStableFunc(all, func(a, b Moment) int { return cmp.Compare(a.At, b.At) })
	return all
}

func neverOmitted(m Moment) bool {
	return m.Cause || slices.ContainsFunc(m.affairs, func(affair any) bool {
		_, is := affair.(*outage)
		return is
	})
}

// typedByReader quotes the commands from a step on, so that the reader recognizes them.
func (t *teller) typedByReader(first int) (all []Moment) {
	scenario := t.Rec.Scenario
	for i := first; i < len(scenario.Steps); i++ {
		if !t.Rec.Steps[i].Began {
			continue
		}
		e := t.Event(t.beginning([]string{story.StepName(scenario, i)}))
		if e == nil {
			continue
		}
		var what wording
		switch do := scenario.Steps[i].Do.(type) {
		case lang.Kubectl:
			what = quotedKubectl(do)
		case lang.Admin:
			what = join("“", withoutLongBody(do.Command), "” on ", t.target(e, do.Target))
		default: // a fault keeps its own sentence
			continue
		}
		all = append(all, Moment{At: e.At, Seq: e.Seq, Tone: Plain, Cause: true, Text: finished("You run " + what.String())})
	}
	return all
}
