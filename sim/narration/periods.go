package narration

import (
	"slices"
	"time"

	"statefulsim/sim/record"
)

// Period is a time in which the databases were up (Good), degraded (Warn) or down (Bad). In the time that no period covers they had not started
// yet, or were shut down.
type Period struct {
	From, Until time.Duration
	Tone        Tone
}

// periods returns the findings behind the figure for downtime, the worst last.
func (t *teller) periods() []Period {
	var up, degraded, out []Period
	for _, s := range t.mattering() {
		if s.served > 0 {
			up = append(up, Period{s.served, t.lastUp(s), Good})
		}
		for _, a := range s.absences {
			if t.watched(a.from, a.until) < 0 {
				degraded = append(degraded, Period{a.from, a.until, Warn})
			}
		}
	}
	if len(up) == 0 && t.ofSets().figure.Tone == Bad {
		out = append(out, Period{0, t.Rec.Virtual, Bad})
	}
	for _, o := range t.outages {
		if o.kind == down && o.client == "" && o.share == 0 {
			out = append(out, Period{o.from, o.until, Bad})
		} else {
			degraded = append(degraded, Period{o.from, o.until, Warn})
		}
	}
	for _, s := range t.shortages {
		if s.health > record.Degraded {
			degraded = append(degraded, Period{s.from, s.until, Warn})
		}
	}
	for _, l := range t.lacks() {
		if len(t.outages) == 0 || t.watched(l.from, l.until) < 0 {
			out = append(out, Period{l.from, l.until, Bad})
		}
	}
	return slices.Concat(up, degraded, out)
}

// lastUp returns until when a set had a Ready pod.
func (t *teller) lastUp(s *set) time.Duration {
	if n := len(s.dark); n > 0 && s.dark[n-1].open {
		return s.dark[n-1].from
	}
	return t.Rec.Virtual
}
