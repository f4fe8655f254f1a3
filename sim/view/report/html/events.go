package html

import (
	"bytes"
	"compress/flate"
	"encoding/base64"
	"strings"

	"statefulsim/controller/words"
	"statefulsim/sim/record"
	"statefulsim/sim/trace"
	"statefulsim/sim/view/story"
)

// columns holds events in the form that the page's script reads: the n-th entry of each list belongs to the n-th event. Increasing numbers are stored
// as differences, and repeated texts as indexes into a table.
type columns struct {
	Seq    []int    `json:"seq"`   // as differences
	At     []int64  `json:"at"`    // in microseconds, as differences
	Back   []int    `json:"back"`  // the distance to the number of its cause; 0 if it has none
	Actor  []int    `json:"actor"` // index in Actors
	Text   []int    `json:"text"`  // index in Texts
	Level  string   `json:"level"` // one digit per event: record.Level
	Actors []string `json:"actors"`
	Texts  []string `json:"texts"`
}

// told has the events of a run. Rest is a columns in JSON, compressed with deflate and encoded in base64. The page
// also works without it.
type told struct {
	Events columns `json:"events"` // the events that matter to readers, with all their causes
	Rest   string  `json:"rest"`   // messages, probes and requests that caused none of those
	More   int     `json:"more"`   // the number of events in Rest
}

// tell splits the events of a run into the two parts. asked are the numbers of further events that the page refers to.
func tell(rec *record.Recording, asked []int) told {
	kept := keep(rec, asked)
	var events, rest []*record.Event
	for i := range rec.Events {
		if e := &rec.Events[i]; kept[i] {
			events = append(events, e)
		} else {
			rest = append(rest, e)
		}
	}
	return told{columnsOf(events), packed(columnsOf(rest)), len(rest)}
}

// keep marks, by index, the events that matter to most readers, those in asked, and the causes of both.
func keep(rec *record.Recording, asked []int) []bool {
	kept := make([]bool, len(rec.Events))
	mark := func(seq int) {
		for e := rec.Event(seq); e != nil && !kept[rec.Place(e.Seq)]; e = rec.Event(e.Cause) {
			kept[rec.Place(e.Seq)] = true
		}
	}
	for i := range rec.Events {
		if e := &rec.Events[i]; e.Level < record.Detail {
			mark(e.Seq)
		}
	}
	for _, seq := range asked {
		mark(seq)
	}
	return kept
}

func columnsOf(events []*record.Event) columns {
	c := columns{Actors: []string{}, Texts: []string{}}
	actors, texts := map[string]int{}, map[string]int{}
	var level strings.Builder
	seq, at := 0, int64(0)
	for _, e := range events {
		now := e.At.Microseconds()
		c.Seq, c.At = append(c.Seq, e.Seq-seq), append(c.At, now-at)
		seq, at = e.Seq, now
		back := 0
		if e.Cause > 0 {
			back = e.Seq - e.Cause
		}
		c.Back = append(c.Back, back)
		c.Actor = append(c.Actor, place(&c.Actors, actors, record.InCluster(e.Actor, e.Cluster)))
		c.Text = append(c.Text, place(&c.Texts, texts, story.Sentence(e, record.Detail)))
		level.WriteByte('0' + byte(e.Level))
	}
	c.Level = level.String()
	return c
}

// place returns the index of a text in a table, and adds the text if it is new.
func place(table *[]string, places map[string]int, text string) int {
	at, known := places[text]
	if !known {
		at = len(*table)
		places[text] = at
		*table = append(*table, words.Printable(text))
	}
	return at
}

// packed compresses the events that few readers need.
func packed(c columns) string {
	var b bytes.Buffer
	out, err := flate.NewWriter(&b, flate.BestCompression)
	if err != nil {
		panic(err) // the level is valid
	}
	out.Write(marshalled(c)) // a bytes.Buffer never returns an error
	out.Close()
	return base64.StdEncoding.EncodeToString(b.Bytes())
}

// line is an event in the short words of a headline.
type line struct {
	Seq  int    `json:"seq"`
	Text string `json:"text"`
	Tone string `json:"tone,omitempty"` // "good", "bad" or "step"
}

// headlines returns the events that a reader sees first.
func headlines(rec *record.Recording) (lines []line) {
	for i := range rec.Events {
		if e := &rec.Events[i]; e.Level <= record.Headline {
			lines = append(lines, line{e.Seq, words.Printable(story.Sentence(e, record.Headline)), tone(e)})
		}
	}
	return lines
}

// tone classifies an event as good or bad news, so that both stand out in a long list.
func tone(e *record.Event) string {
	switch e.Verb {
	case trace.VerbViolate, trace.VerbLose, trace.VerbSplit:
		return "bad"
	case trace.VerbJudge:
		return map[bool]string{true: "good", false: "bad"}[e.Reason == trace.ReasonPassed]
	case trace.VerbRecover, trace.VerbRestore, trace.VerbUnite:
		return "good"
	case trace.VerbBegin, trace.VerbHeal:
		return "step"
	case trace.VerbFail:
		if e.Kind == trace.KindStep {
			return "bad"
		}
	}
	return ""
}

// tabbed escapes a line, except for its tabs.
func tabbed(s string) string {
	cells := strings.Split(s, "\t")
	for i := range cells {
		cells[i] = words.Printable(cells[i])
	}
	return strings.Join(cells, "\t")
}
