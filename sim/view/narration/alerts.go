package narration

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"statefulsim/controller/words"
	"statefulsim/sim/alerts/verdict"
)

// Told is the answer to "would anybody have been told?".
type Told struct {
	Text string // one or two sentences
	Tone Tone
}

// ToldOf returns the answer of a verdict, which may be nil.
func ToldOf(v *verdict.Verdict) Told {
	if v == nil {
		return Told{}
	}
	told := Told{words.Short(words.Printable(v.Answer())), Good}
	switch f := v.Gravest(); {
	case f == nil && len(v.False) == 0:
		told.Tone = Plain
	case f != nil && f.Hurts && !f.Unknown && (f.PagedAfter == nil || f.Unsaid):
		told.Tone = Bad
	case f == nil || f.PagedAfter == nil || f.Unsaid || f.Late:
		told.Tone = Warn
	}
	return told
}

// withAlerts adds what monitoring does, during the run and after it.
func (n *Narration) withAlerts(v *verdict.Verdict) *Narration {
	if v == nil {
		return n
	}
	n.Outcome.Told = ToldOf(v)
	for _, m := range slices.Concat(firings(v), firstPage(v)) {
		if m.At > n.end {
			n.Later = append(n.Later, m)
		} else {
			n.Moments = append(n.Moments, m)
		}
	}
	for _, list := range [][]Moment{n.Moments, n.Later} {
		slices.SortStableFunc(list, func(a, b Moment) int { return cmp.Compare(a.At, b.At) })
	}
	return n
}

// mostFirings is how many alerts a story names, besides those that are the first to tell of a failure.
const mostFirings = 6

// firings returns a moment for the first time that each alert for people fires.
func firings(v *verdict.Verdict) (all []Moment) {
	for _, same := range v.FiredByName() {
		a := &same[0]
		first := slices.ContainsFunc(v.Failures, func(f verdict.Failure) bool { return f.ToldBy == a.Alert })
		if !a.Counts || len(all) >= mostFirings && !first {
			continue
		}
		text := a.Alert + " fires"
		if objects := verdict.Objects(slices.DeleteFunc(slices.Clone(same), func(b verdict.Alert) bool { return *b.FiredAt != *a.FiredAt })); len(objects) > 0 {
			text += " for " + nodeWord(a, objects) + list(objects)
		}
		if a.Cluster != "" {
			text = within(a.Cluster, text)
		}
		if v.IsFalse(a) {
			text += ": a false alarm"
		}
		all = append(all, Moment{At: a.FiredAt.Duration(), Tone: Warn, Alert: true, Text: finished(text)})
	}
	return all
}

// nodeWord returns the word before the names of nodes that do not say what they are, such as "big". It is "" for other objects.
func nodeWord(a *verdict.Alert, names []string) string {
	if a.Labels["node"] != a.Object || strings.HasPrefix(a.Object, "node") {
		return ""
	}
	return words.Plural(len(names), "node ", "nodes ")
}

// firstPage returns the moment at which a phone rings for the first time, if one does.
func firstPage(v *verdict.Verdict) []Moment {
	if len(v.Pages) == 0 {
		return nil
	}
	p := v.Pages[0]
	text := "The first page goes out: " + list(p.Alerts)
	if v.Alertmanager != "" {
		text = "The first page goes to " + p.To() + ": " + list(p.Alerts)
	}
	return []Moment{{At: p.At.Duration(), Tone: Warn, Alert: true, Text: finished(text)}}
}

// LateClock returns an instant in the form that those of Later have.
func (n *Narration) LateClock(at time.Duration) string {
	length := n.end
	if len(n.Later) > 0 {
		length = n.Later[len(n.Later)-1].At
	}
	return words.Clock(at, length)
}

// LaterTitle introduces Later.
func (n *Narration) LaterTitle() string { return "After the run ends at " + n.LateClock(n.end) }
