package report

import (
	"reflect"
	"slices"
	"strconv"
	"strings"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"

	"statefulsim/controller/store"
	"statefulsim/controller/words"
	"statefulsim/sim/record"
	"statefulsim/sim/trace"
	"statefulsim/sim/view/story"
)

// entry is a line of the timeline: one event, or several equal ones in a row.
type entry struct {
	event *record.Event // the first one
	text  string
	times int
	until time.Duration
	like  []string // what the others say, if that is not quite the same
}

// timeline writes the events with time, actor and cause. If it shows more than the headlines, each line has its number and that of its cause.
func (p *page) timeline(rec *record.Recording, level record.Level) {
	entries := entriesOf(rec.Events, level)
	if len(entries) == 0 {
		return
	}
	p.heading("Timeline")
	p.entries(entries, level)
}

func (p *page) entries(entries []*entry, level record.Level) {
	times, actors, numbers := 0, 0, 0
	for _, e := range entries {
		times = max(times, len(clock(e.event.At)))
		actors = max(actors, columns(words.Printable(actorOf(e.event))))
		numbers = max(numbers, len(strconv.Itoa(e.event.Seq)))
	}
	for _, e := range entries {
		at := clock(e.event.At)
		line := []piece{faint(strings.Repeat(" ", times-len(at)+2) + at + "  ")}
		if level > record.Headline {
			number := strconv.Itoa(e.event.Seq)
			line = append(line, faint("#"+padded(number, numbers)+"  "))
		}
		line = append(line, plain(padded(words.Printable(actorOf(e.event)), actors)+"  "), e.piece(level))
		p.put(line...)
	}
}

// entriesOf converts the events of this level and more important ones to lines, and combines consecutive equal ones.
func entriesOf(events []record.Event, level record.Level) []*entry {
	var all []*entry
	for i := range events {
		e := &events[i]
		if e.Level > level || level == record.Headline && (told(e) || i > 0 && endsAfter(e, &events[i-1])) {
			continue
		}
		text := story.Sentence(e, level)
		if same := again(all, e, text, level); same != nil {
			same.times++
			same.until = e.At
			if text != same.text && !slices.Contains(same.like, text) {
				same.like = append(same.like, text)
			}
			continue
		}
		all = append(all, &entry{event: e, text: text, times: 1, until: e.At})
	}
	return all
}

// again finds the line that an event repeats; nil if there is none. That is the last one, or else one of the last ones of the same actor that are about
// the same object for the same reason: a controller tries again and again to create one pod after the other, whatever happens elsewhere, two logs
// that differ do so in every later entry, and a member gives up at each start.
func again(all []*entry, e *record.Event, text string, level record.Level) *entry {
	if len(all) == 0 {
		return nil
	}
	if last := all[len(all)-1]; last.text == text && actorOf(last.event) == actorOf(e) {
		return last
	}
	if e.Verb != trace.VerbEvent && e.Verb != trace.VerbViolate && (e.Kind != trace.KindMember || e.Verb != trace.VerbHalt) || level > record.Headline {
		return nil
	}
	for _, line := range slices.Backward(all) {
		was := line.event
		switch {
		case actorOf(was) != actorOf(e):
		case was.Verb != e.Verb || was.Kind != e.Kind || was.Name != e.Name || was.Reason != e.Reason:
			return nil
		case sortOf(was) == sortOf(e):
			return line
		}
	}
	return nil
}

// sortOf tells apart events that have the same reason. Names of pods and amounts do not.
func sortOf(e *record.Event) any {
	switch data := e.Data.(type) {
	case store.Unschedulable:
		return data.Obstacles
	case store.Failure:
		return apierrors.ReasonForError(data.Err)
	case store.Rescaled:
		return data.Why
	case *trace.Trouble:
		return data.Source
	}
	return reflect.TypeOf(e.Data)
}

// told reports whether a later part of the report repeats the event, as for an expectation that held.
func told(e *record.Event) bool { return e.Verb == trace.VerbJudge && e.Reason == trace.ReasonPassed }

// endsAfter reports whether an event is the end of a container whose member has just said that it gives up.
func endsAfter(e, before *record.Event) bool {
	return e.Verb == trace.VerbExit && e.Cause == before.Seq && before.Kind == trace.KindMember && before.Verb == trace.VerbHalt
}

func (e *entry) piece(level record.Level) piece {
	text := e.text
	if e.times > 1 {
		text += " (" + words.Thousands(e.times) + " times"
		if len(e.like) > 0 {
			text += " in " + words.Count(len(e.like)+1, "variation")
		}
		text += ", until " + clock(e.until) + ")"
	}
	if level > record.Headline && e.event.Cause > 0 {
		text += "  ← #" + strconv.Itoa(e.event.Cause)
	}
	switch {
	case e.event.Level != record.Headline:
		return faintIfDetail(text, e.event.Level)
	case slices.Contains([]string{"violate", "lose"}, e.event.Verb), e.event.Kind == trace.KindMember && e.event.Verb == trace.VerbHalt, e.event.Verb == trace.VerbJudge && e.event.Reason == trace.ReasonFailed:
		return bad(text)
	case e.event.Verb == trace.VerbRecover, e.event.Verb == trace.VerbRestore:
		return good(text)
	case e.event.Kind == trace.KindStep:
		return bold(text)
	}
	return plain(text)
}

func faintIfDetail(text string, level record.Level) piece {
	if level == record.Detail {
		return faint(text)
	}
	return plain(text)
}

// clock returns a time of the run, as "61.204s".
func clock(d time.Duration) string { return strconv.FormatFloat(d.Seconds(), 'f', 3, 64) + "s" }
