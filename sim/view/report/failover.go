package report

import (
	"cmp"
	"math"
	"slices"
	"strings"
	"time"

	"statefulsim/controller/words"
	"statefulsim/sim/record"
	"statefulsim/sim/view/story"
)

// barWidth is the width of the whole recovery in the picture of a failover, in columns.
const barWidth = 40

// failover writes a failover: its cause, the new primary, the length of each phase, and the lost writes.
func (p *page) failover(rec *record.Recording, f *record.Failover) {
	p.heading("Failover of " + subjectOf(f) + " at " + words.Seconds(f.At))
	p.put(plain("  "), plain("cause  "), plain(f.Cause))
	if e := headlineOf(rec, f.CauseSeq); e != nil {
		p.put(plain("         "), faint(clock(e.At)+"  "), faint(actorOf(e)+"  "), faint(story.Sentence(e, record.Headline)))
	}
	p.put(plain("  "), plain(succession(f)))
	p.gap()
	p.phases(rec, f)
	switch {
	case f.LostWrites > 0:
		p.put(plain("  "), bad(words.Count(f.LostWrites, "acknowledged write")+" lost"))
	case f.Altered:
		p.put(plain("  "), plain(NoneLost(f)))
	default:
		p.put(plain("  "), good(NoneLost(f)))
	}
}

// worstFailover writes the phases of the failover that did not recover, or else of the one that lost most, or else of the slowest. A primary that
// only came back has not failed over.
func (p *page) worstFailover(rec *record.Recording) {
	var worst *record.Failover
	all := slices.DeleteFunc(slices.Clone(rec.Failovers), func(f record.Failover) bool { return f.NewPrimary == f.OldPrimary })
	for i := range all {
		f := &all[i]
		if len(f.Phases) > 0 && (f.Failed() || f.Recovered) && (worst == nil || worse(f, worst)) {
			worst = f
		}
	}
	if worst == nil {
		return
	}
	among := ""
	if len(all) > 1 {
		among = " (the worst of " + words.Thousands(len(all)) + ")"
	}
	p.heading("Failover of " + subjectOf(worst) + " at " + words.Clock(worst.At, rec.Virtual) + ": " + succession(worst) + among)
	p.phases(rec, worst)
}

func worse(a, b *record.Failover) bool {
	return !b.Failed() && (a.Failed() || cmp.Or(cmp.Compare(a.LostWrites, b.LostWrites), cmp.Compare(a.Recovery, b.Recovery)) > 0)
}

// succession names the old primary and the new one.
func succession(f *record.Failover) string {
	return f.OldPrimary + " → " + cmp.Or(f.NewPrimary, "none")
}

// Subject names what has a primary: a set, or a part of its data.
func Subject(set, part string) string {
	if part == "" {
		return set
	}
	return part + " of " + set
}

// NoneLost says that a failover has lost no writes, or that nobody can tell.
func NoneLost(f *record.Failover) string {
	if f.Altered {
		return "lost writes not counted: the data was deleted or restored meanwhile"
	}
	return record.InCluster("no acknowledged write lost", f.Cluster)
}

// phases draws the phases one below the other, each starting where the previous one ended.
func (p *page) phases(rec *record.Recording, f *record.Failover) {
	sum := "recovery time"
	if !f.Recovered {
		sum = Unrecovered(f)
	}
	var whole time.Duration
	names := 0
	if f.Recovered || f.Failed() {
		names = columns(sum)
	}
	for _, phase := range f.Phases {
		whole += phase.Took
		names = max(names, columns(words.Printable(phase.Name)))
	}
	numbers := len(words.Millis(whole))
	line := func(name, duration string) string {
		return "  " + padded(words.Printable(name), names) + "  " + strings.Repeat(" ", numbers-len(duration)) + duration + "  "
	}
	width := min(barWidth, p.room()-len(line("", "")))
	var passed time.Duration
	for _, phase := range f.Phases {
		p.cut(plain(line(phase.Name, words.Millis(phase.Took))), faint(bar(passed, phase.Took, whole, width)))
		passed += phase.Took
	}
	switch {
	case f.Recovered:
		p.cut(bold(line(sum, words.Millis(whole))))
	case f.Failed():
		p.cut(bad(line(sum, "")))
	default:
		p.put(plain("  " + sum))
	}
	if note := NoDowntime(rec, f); note != "" {
		p.put(plain("  "), faint(note+"."))
	}
}

// NoDowntime explains why a recovery can be much longer than the downtime, in a sentence without its full stop, or returns "".
func NoDowntime(rec *record.Recording, f *record.Failover) string {
	if !f.Recovered || !slices.ContainsFunc(rec.SplitBrains, func(s record.SplitBrain) bool {
		return s.Writes > 0 && s.Cluster == f.Cluster && s.Set == f.Set && s.Part == f.Part && f.At <= s.From && s.From < f.End()
	}) {
		return ""
	}
	return "Not all of the recovery time is downtime: the old primary went on confirming writes"
}

// Unrecovered says how a failover ended that did not recover the set.
func Unrecovered(f *record.Failover) string {
	if f.Failed() {
		return "not recovered"
	}
	return "ended early: " + f.EndedBy
}

// bar draws a period within a whole of this width. It is at least one column wide.
func bar(from, long, whole time.Duration, width int) string {
	if width < 1 || whole <= 0 {
		return ""
	}
	column := func(d time.Duration) int { return int(math.Round(d.Seconds() / whole.Seconds() * float64(width))) }
	begin := min(column(from), width-1)
	end := max(column(from+long), begin+1)
	return strings.Repeat(" ", begin) + strings.Repeat("█", end-begin)
}

// headlineOf returns the event with this number, or its nearest cause, that a short timeline shows, or nil.
func headlineOf(rec *record.Recording, seq int) *record.Event {
	e := rec.Event(seq)
	for e != nil && e.Level != record.Headline {
		e = rec.Event(e.Cause)
	}
	return e
}
