package narration

import (
	"cmp"
	"math"
	"slices"
	"strconv"
	"strings"
	"time"

	"statefulsim/controller/words"
	"statefulsim/scenarios/lang"
	"statefulsim/sim/record"
	"statefulsim/sim/trace"
)

// withOwn adds the moments that the scenario names. One that names a step replaces the sentence about that step.
func (t *teller) withOwn(all []Moment) []Moment {
	s, until := t.Rec.Scenario, t.changedAt()
	for _, p := range s.Moments {
		noted := &t.Rec.Notes[p.Note]
		if !noted.Holds || noted.At >= until {
			continue
		}
		says := p.Says.In(lang.Languages[0])
		own := Moment{At: noted.At, Own: true, Tone: Plain, Text: words.Printable(strings.Join(strings.Fields(Fill(t.Rec, t.byClient, says, p.Note)), " ")), gist: says}
		own.About = strings.FieldsFunc(strings.TrimSuffix(own.Text, "."), func(r rune) bool { return strings.ContainsRune(" ,:;", r) })
		if i := slices.IndexFunc(all, func(m Moment) bool {
			e, steps := t.Event(m.Seq), s.Notes[p.Note].After
			return m.At == own.At && e != nil && e.Kind == trace.KindStep && len(steps) > 0 && (m.Cause && slices.Contains(steps, e.Name) || e.Verb == trace.VerbHeal && t.heals(steps))
		}); i >= 0 {
			all[i].Text, all[i].About, all[i].gist, all[i].rating = own.Text, own.About, own.gist, authored
			continue
		}
		own.Cause = len(s.Notes[p.Note].After) > 0
		if own.Cause {
			own.Seq = t.beginning(s.Notes[p.Note].After)
		}
		// An outage is dated back to the step that caused it, and is told after that step.
		outageBegins := func(m Moment) bool { return m.At == own.At && m.Seq == 0 && m.Tone == Warn }
		if i := slices.IndexFunc(all, outageBegins); i >= 0 && own.Cause && !t.justCaused(own.At) {
			all = slices.Insert(all, i, own)
			continue
		}
		all = append(all, own)
	}
	slices.SortStableFunc(all, func(a, b Moment) int { return cmp.Compare(a.At, b.At) })
	return all
}

// heals reports whether one of some steps ends the fault of another.
func (t *teller) heals(steps []string) bool {
	return slices.ContainsFunc(t.Rec.Scenario.Steps, func(s lang.Step) bool {
		_, is := s.Do.(lang.Heal)
		return is && slices.Contains(steps, s.Name)
	})
}

// beginning returns the event with which the first of some steps began.
func (t *teller) beginning(steps []string) int {
	for i := range t.Rec.Events {
		if e := &t.Rec.Events[i]; begins(e) && slices.Contains(steps, e.Name) {
			return e.Seq
		}
	}
	return 0
}

// changedAt returns when the first step began that is not from the scenario's file, but from somebody who interferes. From then on the author's
// sentences need not be true.
func (t *teller) changedAt() time.Duration {
	first := time.Duration(math.MaxInt64)
	for i := range t.Rec.Steps {
		if step := &t.Rec.Steps[i]; step.Began && t.Rec.Scenario.Steps[i].Pos.Line == 0 {
			first = min(first, step.From)
		}
	}
	return first
}

// Fill replaces the expressions in an author's text by their values at a note of the run. A client's longest outage is the story's: a condition is
// decided while the world runs, and can only count from the last success.
func Fill(rec *record.Recording, outages []Outages, text string, note int) string {
	return lang.InBraces.ReplaceAllStringFunc(text, func(found string) string {
		for i, c := range rec.Scenario.Clients {
			if found == "{client."+c.Name+".maxOutageSeconds}" && rec.Notes[note].Shown != nil {
				return Value(outages[i].Longest(rec.Notes[note].At).Seconds())
			}
		}
		for i, v := range rec.Scenario.Notes[note].Shows {
			if shown := rec.Notes[note].Shown; v.Text == strings.Trim(found, "{}") && i < len(shown) {
				return Value(shown[i])
			}
		}
		return found
	})
}

// Value returns a value as people read it: a number has one decimal place if it is below 10 and not whole, and none otherwise.
func Value(value any) string {
	switch value := value.(type) {
	case nil:
		return "–"
	case float64:
		if math.Abs(value) < 10 && value != math.Trunc(value) {
			return strconv.FormatFloat(value, 'f', 1, 64)
		}
		return strconv.FormatFloat(math.Round(value), 'f', 0, 64)
	case string:
		return value
	}
	return ""
}
