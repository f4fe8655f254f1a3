package report

import (
	"statefulsim/sim/record"
	"statefulsim/sim/view/story"
)

// Parting is the point at which two runs diverge.
type Parting struct {
	Alike int        `json:"alike"` // how many events the runs have in common before it
	Last  *Moment    `json:"last"`  // the last of these, from the first run; null if there are none
	Then  [2]*Moment `json:"then"`  // what follows in each run; null if the run is over
}

// Moment is an event as text.
type Moment struct {
	Seq       int      `json:"seq"` // in the trace of its run
	AtSeconds float64  `json:"atSeconds"`
	Actor     string   `json:"actor"`
	Text      string   `json:"text"`
	Because   []Moment `json:"because,omitempty"` // the events that caused it, the nearest first
}

// partings finds where two runs diverge: see Comparison.
func partings(first, second *record.Recording, level record.Level) (drift, parting *Parting) {
	at := partingOf(first, second, level, sameMoment)
	if at == nil || at.event[0] == nil || at.event[1] == nil || !sameAction(at.event[0], at.event[1]) {
		return nil, at.told(first, second, level)
	}
	return at.told(first, second, level), partingOf(first, second, level, sameAction).told(first, second, level)
}

// divergence has the data of a Parting.
type divergence struct {
	alike int
	last  *record.Event
	event [2]*record.Event
}

// partingOf finds the first events that differ between two runs. It returns nil if there are none.
func partingOf(first, second *record.Recording, level record.Level, same func(a, b *record.Event) bool) *divergence {
	var at divergence
	for i, j := 0, 0; ; i, j = i+1, j+1 {
		i, j = shown(first.Events, i, level), shown(second.Events, j, level)
		at.event = [2]*record.Event{eventAt(first.Events, i), eventAt(second.Events, j)}
		switch a, b := at.event[0], at.event[1]; {
		case a == nil && b == nil:
			return nil
		case a == nil || b == nil || !same(a, b):
			return &at
		default:
			at.last = a
			at.alike++
		}
	}
}

// shown returns the index of the first event from i with this level or a more important one.
func shown(events []record.Event, i int, level record.Level) int {
	for i < len(events) && events[i].Level > level {
		i++
	}
	return i
}

func eventAt(events []record.Event, i int) *record.Event {
	if i < len(events) {
		return &events[i]
	}
	return nil
}

// sameAction reports whether two events are equal except for their times.
func sameAction(a, b *record.Event) bool {
	return a.Cluster == b.Cluster && a.Actor == b.Actor && a.Verb == b.Verb && a.Kind == b.Kind && a.Name == b.Name && a.Reason == b.Reason && a.Detail == b.Detail
}

func sameMoment(a, b *record.Event) bool { return a.At == b.At && sameAction(a, b) }

// told converts a divergence to a Parting.
func (d *divergence) told(first, second *record.Recording, level record.Level) *Parting {
	if d == nil {
		return nil
	}
	p := &Parting{Alike: d.alike, Last: moment(d.last, level)}
	for i, rec := range []*record.Recording{first, second} {
		if p.Then[i] = moment(d.event[i], level); p.Then[i] != nil {
			p.Then[i].Because = causes(rec, d.event[i], level)
		}
	}
	return p
}

func moment(e *record.Event, level record.Level) *Moment {
	if e == nil {
		return nil
	}
	return &Moment{Seq: e.Seq, AtSeconds: e.At.Seconds(), Actor: actorOf(e), Text: story.Sentence(e, level)}
}

// mostCauses is the most causes of an event to list.
const mostCauses = 3

// causes returns the nearest causes of an event that have this level or a more important one.
func causes(rec *record.Recording, e *record.Event, level record.Level) (all []Moment) {
	for cause := rec.Event(e.Cause); cause != nil && len(all) < mostCauses; cause = rec.Event(cause.Cause) {
		if cause.Level <= level {
			all = append(all, *moment(cause, level))
		}
	}
	return all
}
