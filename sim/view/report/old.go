package report

import (
	"time"

	"statefulsim/controller/words"
	"statefulsim/sim/invariants"
	"statefulsim/sim/record"
)

// OldReads are the reads of one client that missed a write which was acknowledged before they began.
type OldReads struct {
	Client        string  `json:"client"`
	Reads         int     `json:"reads"`
	FirstSeconds  float64 `json:"firstSeconds"`  // when the first of them began
	LastSeconds   float64 `json:"lastSeconds"`   // … and the last
	BehindSeconds float64 `json:"behindSeconds"` // the longest time from the acknowledgement of a write to a read that missed it
}

// oldReads sums up the old reads of each client that has any, in the order of the scenario.
func oldReads(rec *record.Recording) (all []OldReads) {
	of := make([]OldReads, len(rec.Clients))
	for i := range rec.Old {
		of[rec.Old[i].Client].add(&rec.Old[i])
	}
	for i, o := range of {
		if o.Client = rec.Clients[i].Name; o.Reads > 0 {
			all = append(all, o)
		}
	}
	return all
}

func (o *OldReads) add(read *invariants.OldRead) {
	at := read.Call.Seconds()
	if o.Reads++; o.Reads == 1 {
		o.FirstSeconds = at
	}
	o.FirstSeconds, o.LastSeconds = min(o.FirstSeconds, at), max(o.LastSeconds, at)
	o.BehindSeconds = max(o.BehindSeconds, (read.Call - read.Missed.Return).Seconds())
}

// String returns "reader read an old value 12 times, from 61 s to 75 s, up to 3 s after a newer one was acknowledged".
func (o OldReads) String() string {
	at := func(seconds float64) string { return words.Seconds(duration(seconds)) }
	behind := words.Length(max(duration(o.BehindSeconds), time.Millisecond)) + " after a newer one was acknowledged"
	if o.Reads == 1 {
		return o.Client + " read an old value once, at " + at(o.FirstSeconds) + ", " + behind
	}
	return o.Client + " read an old value " + words.Thousands(o.Reads) + " times, from " + at(o.FirstSeconds) + " to " + at(o.LastSeconds) + ", up to " + behind
}

// oldReads writes a line for each client that read old values.
func (p *page) oldReads(rec *record.Recording) {
	for i, o := range oldReads(rec) {
		if i == 0 {
			p.heading("Old reads")
		}
		p.put(plain("  "), plain(o.String()))
	}
}

func (s *section) oldReads(rec *record.Recording) {
	for _, o := range oldReads(rec) {
		s.line("")
		s.line("**Old reads** ", escaped(o.String()))
	}
}
