package narration

import (
	"cmp"
	"slices"
	"time"

	"statefulsim/controller/lazy"
	"statefulsim/controller/words"
)

// moments edits the drafts into a story that one can read: without the same thing said twice, and with the author's own sentences.
func (t *teller) moments() []Moment {
	drafts := slices.DeleteFunc(slices.Clone(t.drafts), func(d *draft) bool { return d.withdrawn })
	slices.SortStableFunc(drafts, func(a, b *draft) int {
		return cmp.Or(cmp.Compare(a.At, b.At), cmp.Compare(rank(a), rank(b)))
	})
	return shortened(t.withOwn(unrepeated(joined(drafts))))
}

// rank puts a cause before what follows from it at the same instant.
func rank(d *draft) int {
	if d.Cause {
		return 0
	}
	return 1
}

// joined makes one sentence of those that say the same about several things at nearly the same time. It stands where the first did, so that it
// precedes its consequences. A sentence that can wait takes in more, and stands where it is true of all.
func joined(drafts []*draft) []*draft {
	type group struct {
		index int
		from  time.Duration
	}
	open := map[phrase]group{}
	for i, d := range drafts {
		if len(d.who) == 0 {
			continue
		}
		g, is := open[d.phrase]
		if !is || d.At-g.from > d.patience() {
			open[d.phrase] = group{i, d.At}
			continue
		}
		earlier := drafts[g.index]
		if !slices.Contains(earlier.who, d.who[0]) {
			earlier.who = append(earlier.who, d.who...)
		}
		if !d.waits {
			drafts[i] = nil
			continue
		}
		d.who, drafts[g.index] = earlier.who, nil
		open[d.phrase] = group{i, g.from}
	}
	return slices.DeleteFunc(drafts, func(d *draft) bool { return d == nil })
}

// patience returns for how long a sentence takes in further subjects.
func (d *draft) patience() time.Duration {
	switch {
	case d.waits:
		return 20 * time.Second
	case d.Tone == Plain: // the order of routine work is often the point
		return time.Second
	}
	return 5 * time.Second
}

// line is a sentence within a chapter of the story. Each new cause begins a chapter.
type line struct {
	chapter int
	text    string
}

// ordinals matches the ordinals in the names of pods.
var ordinals = lazy.Regexp(`-\d+\b`)

// linesOf returns the lines by which drafts count as the same. If something keeps happening to one pod after another, it does not matter to which.
func linesOf(drafts []*draft) []line {
	const often = 4
	lines, anyPod, count := make([]line, len(drafts)), make([]line, len(drafts)), map[line]int{}
	known, chapter := map[string]bool{}, 0
	for i, d := range drafts {
		text := d.sentence()
		if cause := ordinals.ReplaceAllString(text, ""); d.Cause && (!known[cause] || !known[text] && d.Tone == Plain) {
			known[cause], known[text] = true, true
			chapter++
		}
		lines[i] = line{chapter, withoutFigures(text)}
		anyPod[i] = line{chapter, ordinals.ReplaceAllString(lines[i].text, "")}
		count[anyPod[i]]++
	}
	for i, d := range drafts {
		if d.Tone != Plain && count[anyPod[i]] >= often {
			lines[i] = anyPod[i]
		}
	}
	return lines
}

// unrepeated keeps only the first and the last of a sentence that recurs within a chapter.
func unrepeated(drafts []*draft) (all []Moment) {
	lines, total, seen := linesOf(drafts), map[line]int{}, map[line]int{}
	for _, l := range lines {
		total[l]++
	}
	for i, d := range drafts {
		seen[lines[i]]++
		text := d.sentence()
		switch n := seen[lines[i]]; {
		case n > 1 && n < total[lines[i]]:
			continue
		case n > 2 && (d.Cause || d.Tone == Warn || d.Tone == Bad):
			text += " (" + words.Thousands(n) + " times in all)"
		}
		if d.Text = finished(text); len(all) == 0 || all[len(all)-1].Text != d.Text || d.At-all[len(all)-1].At > time.Second {
			all = append(all, d.Moment)
		}
	}
	return all
}

// shortened leaves out the middle of a story that is too long to read.
func shortened(all []Moment) []Moment {
	const first, last = 44, 15
	if len(all) <= first+1+last {
		return all
	}
	rest := all[len(all)-last:]
	gap := Moment{At: all[first].At, Seq: all[first].Seq, Tone: Plain,
		Text: "The story skips " + words.Count(len(all)-first-last, "moment") + " in the next " + words.Span(rest[0].At-all[first].At) + "."}
	return slices.Concat(all[:first], []Moment{gap}, rest)
}
