package narration

import (
	"cmp"
	"slices"
	"time"

	"statefulsim/controller/words"
)

// moments edits the drafts into a story that one can read: without the same thing said twice, and with the author's own sentences.
func (t *teller) moments() []Moment {
	drafts := slices.DeleteFunc(slices.Clone(t.drafts), func(d *draft) bool { return d.withdrawn })
	slices.SortStableFunc(drafts, func(a, b *draft) int {
		return cmp.Or(cmp.Compare(a.At, b.At), cmp.Compare(rank(a), rank(b)))
	})
	return t.withLoss(shortened(t.withOwn(unrepeated(joined(drafts)))))
}

// rank puts a cause before what follows from it at the same instant.
func rank(d *draft) int {
	if d.Cause {
		return 0
	}
	return 1
}

// joined makes one sentence of those that say the same about several things at nearly the same time. It stands where the first did, so that it
// precedes its consequences. One that states a condition stands where it is true of all. So does one that can wait, which takes in more.
func joined(drafts []*draft) []*draft {
	type group struct {
		index int
		from  time.Duration
	}
	type key struct {
		phrase
		cluster string
	}
	open := map[key]group{}
	for i, d := range drafts {
		if len(d.who) == 0 {
			continue
		}
		same := key{d.phrase, d.Cluster}
		g, is := open[same]
		if !is || d.At-g.from > d.patience() {
			open[same] = group{i, d.At}
			continue
		}
		earlier := drafts[g.index]
		if !slices.ContainsFunc(earlier.who, func(who wording) bool { return slices.Equal(who, d.who[0]) }) {
			earlier.who = append(earlier.who, d.who...)
		}
		earlier.affairs = append(earlier.affairs, d.affairs...)
		if !d.waits && !d.states {
			drafts[i] = nil
			continue
		}
		d.who, d.affairs, drafts[g.index] = earlier.who, earlier.affairs, nil
		open[same] = group{i, g.from}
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

// linesOf returns the lines by which drafts count as the same. If something keeps happening to one pod after another, it does not matter to which.
func linesOf(drafts []*draft) []line {
	const often = 4
	lines, anyPod, count := make([]line, len(drafts)), make([]line, len(drafts)), map[line]int{}
	known, chapter := map[string]bool{}, 0
	for i, d := range drafts {
		says := d.sentence()
		if text, cause := says.String(), says.without(ordinals); d.Cause && (!known[cause] || !known[text] && d.Tone == Plain) {
			known[cause], known[text] = true, true
			chapter++
		}
		lines[i] = line{chapter, says.without(figures)}
		anyPod[i] = line{chapter, says.without(figures | ordinals)}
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
		says := d.sentence()
		text := says.String()
		d.About, d.gist = says.names(), says.without(figures|asides)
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
	says := join("The story skips ", amount(words.Count(len(all)-first-last, "moment")), " in the next ", span(rest[0].At-all[first].At), ".")
	gap := Moment{At: all[first].At, Seq: all[first].Seq, Tone: Plain, Text: says.String(), gist: says.without(figures)}
	return slices.Concat(all[:first], []Moment{gap}, rest)
}
