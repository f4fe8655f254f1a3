package narration

import (
	"slices"
	"strings"
	"time"

	"statefulsim/controller/words"
	"statefulsim/sim/internal/measure"
	"statefulsim/sim/invariants"
	"statefulsim/sim/record"
	"statefulsim/sim/trace"
)

// tellMember tells what a member of a database does to its data, or why it gives up.
func (t *teller) tellMember(e *record.Event, halts map[string]*draft) {
	switch e.Verb {
	case trace.VerbPanic:
		t.sayOf(e, Warn, ref(e.Name), phrase{one: " crashes: " + clipped(e.Brief()), many: " crash: " + clipped(e.Brief())})
	case trace.VerbHalt:
		p := phrase{one: " exits: " + clipped(e.Detail), many: " exit: " + clipped(e.Detail)}
		if e.Kind == trace.KindInstance {
			p = phrase{one: " cannot go on: " + clipped(e.Detail)}
		}
		halts[e.Name] = t.sayOf(e, Warn, ref(e.Name), p)
		halts[e.Name].teething = !t.begun(e.At)
	case trace.VerbServe:
		if d := halts[e.Name]; d != nil && e.Kind == trace.KindInstance && e.At-d.At < tolerable { // its operator has told it to go on
			d.withdrawn = true
		}
	case trace.VerbRelax:
		t.say(e, Warn, ref(e.Name), " stops waiting for its replicas and confirms writes alone")
	case trace.VerbRecover:
		t.say(e, Plain, ref(e.Name), " is recovered from the archive", t.age(e, e.At))
	case trace.VerbFail:
		if e.Reason == trace.ReasonArchiveFailed {
			t.say(e, Warn, ref(e.Name), " can no longer archive its log, which piles up on its volume")
		}
	case trace.VerbBootstrap:
		if t.begun(e.At) && e.Kind == trace.KindInstance && e.Detail != "" {
			t.sayOf(e, Warn, ref(e.Name), phrase{one: " starts with no data", many: " start with no data"})
		} else if t.begun(e.At) && e.Kind == trace.KindMember {
			t.say(e, Plain, ref(e.Name), " bootstraps the cluster")
		}
	case trace.VerbRewind, trace.VerbLog:
		if entries, _ := e.Data.(trace.Discarded); entries > 0 {
			t.sayOf(e, Warn, ref(e.Name), phrase{one: " throws away data that the " + t.office(setOf(e.Name)) + " does not have",
				many: " throw away data that the " + t.office(setOf(e.Name)) + " does not have"})
		}
	}
}

// tellPrimaries tells how sets lose and find their primaries.
func (t *teller) tellPrimaries() {
	for i := range t.Rec.Events {
		if e := &t.Rec.Events[i]; e.Kind == trace.KindPrimary && !t.staged(e.At) && t.sizeOfAll(e, e.Name) > 0 {
			t.tellPrimary(e)
		}
	}
	last := map[string]string{}
	for i := range t.Rec.Primaries {
		p := &t.Rec.Primaries[i]
		if p.Part != "" || p.Until-p.From < 100*time.Millisecond && p.Until < t.Rec.Virtual { // nobody has met such a primary
			continue
		}
		if old := last[p.Set]; old != "" && !t.staged(p.From) && !t.promoted(p) {
			t.tellSuccessor(p, old)
		}
		last[p.Set] = p.Pod
	}
	for _, e := range t.SplitVotes() {
		if t.begun(e.At) {
			t.say(e, Warn, "The vote is split, so the members vote again")
		}
	}
}

// staged reports whether something happens because a step has put the primary in place.
func (t *teller) staged(at time.Duration) bool {
	return !t.begun(at) && slices.ContainsFunc(t.staging, func(from time.Duration) bool { return from <= at && at < from+tolerable })
}

// tellPrimary tells that a set has lost its primary, unless an earlier sentence has just said what happened to that pod.
func (t *teller) tellPrimary(e *record.Event) {
	lost, _ := e.Data.(trace.Lost)
	who := join(aside("the ", t.office(e.Name), " "), ref(lost.Pod))
	switch e.Verb {
	case trace.VerbLose:
		switch {
		case lost.Operator, t.justCaused(e.At), lost.Cause == trace.LossReplaced:
		case t.told(e.At-100*time.Millisecond, e.At, func(d *draft) bool {
			cause := t.Event(d.Seq)
			return d.isAbout(lost.Pod) || cause != nil && cause.Kind == trace.KindOperator && cause.Name == e.Name
		}):
		case t.told(e.At-noticeable, e.At, func(d *draft) bool { return d.freezes && d.isAbout(lost.Pod) }):
		case lost.Cause == trace.LossShutdown:
			t.say(e, Plain, who, " shuts down")
		case lost.Cause == trace.LossStepDown:
			t.say(e, Warn, who, " steps down")
		default:
			t.say(e, Warn, who, " stops taking writes: ", lost.Why)
		}
	case trace.VerbMiss:
		if f := t.failoverAt(e); f != nil && strings.HasSuffix(f.OldPrimary, lost.Pod) {
			t.say(e, Plain, "The operator gives up on ", ref(f.OldPrimary), ": ", lost.Why)
		}
	case trace.VerbRefuse:
		if t.sizeOfAll(e, e.Name) > 1 && t.failoverAt(e) != nil {
			t.say(e, Warn, "The operator promotes nobody: ", e.Detail)
		}
	}
}

// failoverAt returns the failover that the set of an event is in, or nil.
func (t *teller) failoverAt(e *record.Event) *record.Failover {
	for i := range slices.Backward(t.Rec.Failovers) {
		if f := &t.Rec.Failovers[i]; f.Set == e.Name && f.At <= e.At+noticeable {
			if f.Failed() || f.EndedBy == record.Overtaken || f.Recovered && e.At <= f.At+f.Recovery {
				return f
			}
			break
		}
	}
	return nil
}

// tellSuccessor tells that a pod becomes the primary after another, and what it lacks.
func (t *teller) tellSuccessor(p *record.Primary, old string) {
	text, tone := join(ref(p.Pod), " takes over as the ", t.office(p.Set)), Good
	if p.Pod == old {
		text = join(ref(p.Pod), " is the ", t.office(p.Set), " again")
	}
	for i := range slices.Backward(t.Rec.Failovers) {
		if f := &t.Rec.Failovers[i]; f.Set == p.Set && f.At <= p.From {
			if f.LostWrites == 0 || f.NewPrimary != p.Pod {
				break
			}
			if lacks := t.lostAt(p.Set, p.From); lacks > 0 {
				text, tone = join(text, ", without ", amount(words.Count(lacks, "confirmed write"))), Bad
			}
			break
		}
	}
	if e := t.Event(p.Because); tone == Bad || p.Pod != old || e == nil || t.sizeOfAll(e, p.Set) > 1 { // a lone pod is the primary whenever it runs
		t.add(Moment{At: p.From, Seq: p.Because, Tone: tone, rating: succession, loses: tone == Bad}, text)
	}
}

// lostAt counts the writes that a change of the primary has cost: the last ones that a set confirmed before an instant, as far as they are missing at
// the end. If all later ones are missing too, something later may be to blame for both, and it counts none.
func (t *teller) lostAt(set string, at time.Duration) (n int) {
	lost := map[[2]string]bool{}
	for _, w := range t.Rec.Lost {
		lost[[2]string{w.Key, w.Value}] = true
	}
	var kept time.Duration // the last write until then that has survived
	later, survives := false, false
	for i := range t.Rec.History {
		switch op := &t.Rec.History[i]; {
		case !op.Write || op.Outcome != invariants.Acknowledged || measure.DatabaseOfKey(op.Key) != set || op.Cluster != t.here():
		case op.Return > at:
			later, survives = true, survives || !lost[[2]string{op.Key, op.Value}]
		case !lost[[2]string{op.Key, op.Value}]:
			kept = max(kept, op.Return)
		}
	}
	for _, w := range t.Rec.Lost {
		if kept < w.At && w.At <= at && measure.DatabaseOfKey(w.Key) == set && w.Cluster == t.here() && (survives || !later) {
			n++
		}
	}
	return n
}
