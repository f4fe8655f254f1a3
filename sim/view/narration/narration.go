// Package narration tells what happened to the databases of a run: the moments that matter, each in one plain sentence, and the outcome. The
// terminal, the page, the reports and the picture files all show these sentences, so they agree.
//
// The sentences are about the user's database. Expectations, invariants and the keys of steps are the simulator's affairs, and appear only in
// Outcome.Word, Outcome.Shown and Outcome.Aside.
package narration

import (
	"sort"
	"time"

	"statefulsim/sim/view/story"
)

// Tone says how welcome something is to the people who run the database.
type Tone string

// The tones. Views show them in no colour, green, amber and red.
const (
	Plain Tone = "plain"
	Good  Tone = "good"
	Warn  Tone = "warn"
	Bad   Tone = "bad"
)

// Moment is something that mattered in a run.
type Moment struct {
	At    time.Duration
	Seq   int // the event; 0 if there is none
	Tone  Tone
	Cause bool   // a fault or somebody's command, rather than a consequence
	Own   bool   // the scenario's author wrote it
	Alert bool   // monitoring did it
	Minor bool   // it is not among the MostMoments that matter most
	Text  string // one sentence, with its full stop

	Cluster string   // where it happened, if the sentence says so
	About   []string // the pods, nodes and sets that the sentence is about

	gist string // what sentences about the same thing have in common; "" if that is the whole text

	loses   bool   // it counts confirmed writes that are lost
	rating  rating // 0 if it follows from the fields above
	affairs []any  // what it begins or ends, such as a fault or an outage; each is comparable
}

// Narration is the story of a run in words. It is immutable.
type Narration struct {
	Moments []Moment // in order of time; may be empty
	Later   []Moment // what monitoring does after the end of the run
	Outcome Outcome
	Periods []Period // later ones cover earlier ones

	// LongestOutage is the longest of the clients' outages, measured as the figure for downtime measures them; 0 if they had none.
	LongestOutage time.Duration
	Outages       []Outages // of each client of the scenario

	// Undecided is when the latest wait began that lasts until the end, but is too short to count as stuck; 0 if there is none. A longer run decides it.
	Undecided time.Duration

	end time.Duration // of the run
}

// Of narrates a run, with all its clusters.
func Of(s *story.Story) *Narration {
	if s.Rec.All != nil {
		return ofClusters(s).withLimits(s.Rec).withAlerts(s.Rec.All.Alerts).folded()
	}
	t := newTeller(s, nil)
	t.byClient = outagesOf(t)
	n := &Narration{Moments: t.moments(), Outcome: t.outcome(), Periods: t.periods(), LongestOutage: t.longestOutage(),
		Outages: t.byClient, Undecided: t.undecided, end: s.Rec.Virtual}
	return n.withLimits(s.Rec).withAlerts(s.Rec.Alerts).folded()
}

// Next returns the first moment after an instant, or with back the last one before it.
func (n *Narration) Next(at time.Duration, back bool) (Moment, bool) {
	i := n.until(at)
	if back {
		i = n.until(at-1) - 1
	}
	if i < 0 || i >= len(n.Moments) {
		return Moment{}, false
	}
	return n.Moments[i], true
}

// Current returns the latest moment at or before an instant, with the others that share its instant.
func (n *Narration) Current(at time.Duration) []Moment {
	last := n.until(at)
	if last == 0 {
		return nil
	}
	return n.Moments[n.until(n.Moments[last-1].At-1):last:last]
}

// until counts the moments at or before an instant.
func (n *Narration) until(at time.Duration) int {
	return sort.Search(len(n.Moments), func(i int) bool { return n.Moments[i].At > at })
}

// Start returns where a view begins: just before the first fault or sign of trouble, unless the story has begun by then.
func (n *Narration) Start() time.Duration {
	for i := range n.Moments {
		if m := &n.Moments[i]; m.Cause || !m.Alert && (m.Tone == Warn || m.Tone == Bad) {
			before, _ := n.Next(m.At, true)
			return max(before.At, m.At-time.Second)
		}
	}
	return 0
}

// Pace returns how many virtual seconds a view plays per second at an instant. It falls as the distance to the nearest moment shrinks, so
// an hour of quiet takes little longer than a minute of it.
func (n *Narration) Pace(at time.Duration) float64 {
	const slowest, perSecondAway = 1, 4
	away := n.end
	if next, ok := n.Next(at, false); ok {
		away = next.At - at
	}
	if last := n.Current(at); last != nil {
		away = min(away, at-last[0].At)
	}
	return slowest + perSecondAway*away.Seconds()
}
