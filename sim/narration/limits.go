package narration

import (
	"cmp"
	"slices"

	"statefulsim/controller/words"
	"statefulsim/sim/limits"
	"statefulsim/sim/record"
)

// doubted returns the headline of a run that has left what a model covers: that first, and then the rest as the model's word. That nothing was
// lost is left out.
func doubted(headline []fact, gaps []limits.Gap) []fact {
	first := "Not simulated: " + gaps[0].Question()
	if len(gaps) > 1 {
		first += ", and " + words.Count(len(gaps)-1, "more situation")
	}
	all := []fact{{tone: Warn, text: first}}
	for _, f := range headline {
		if f == nothingLost || f == noWriteLost {
			continue
		}
		if len(all) == 1 || f.tone != Bad {
			f.text = within("the model", f.text)
		}
		all = append(all, f)
	}
	return all
}

// doubtedFigures marks the figures that the real database may not reach. Bad ones are no promise, and stay.
func doubtedFigures(figures []Figure) []Figure {
	all := slices.Clone(figures)
	for i, f := range all {
		switch {
		case f.Tone == Bad || f.Tone == Plain:
		case f.Label == downtime:
			all[i] = Figure{f.Label, f.Value + " (in the model)", Warn}
		default:
			all[i] = Figure{f.Label, unknown, Warn}
		}
	}
	return all
}

const unknown = "unknown"

// withLimits adds a moment for each situation that is not simulated, and for what a restart rests on. No editing may drop these.
func (n *Narration) withLimits(rec *record.Recording) *Narration {
	for _, a := range limits.Assumptions(rec) {
		n.Moments = append(n.Moments, Moment{At: a.At, Tone: Plain, Text: words.Printable(a.String()), Cluster: a.Cluster, About: []string{a.Pod}, rating: monitoring})
	}
	for _, g := range n.Outcome.NotSimulated {
		n.Moments = append(n.Moments, Moment{At: g.At, Tone: Warn, Text: words.Printable(g.String()), Cluster: g.Cluster, About: g.Pods, rating: essential})
	}
	slices.SortStableFunc(n.Moments, func(a, b Moment) int { return cmp.Compare(a.At, b.At) })
	return n
}
