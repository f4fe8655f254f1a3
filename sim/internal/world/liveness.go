package world

import (
	"iter"
	"slices"
	"time"

	"statefulsim/scenarios"
	"statefulsim/sim/internal/cluster"
	"statefulsim/sim/record"
	"statefulsim/sim/trace"
)

// recovers is the invariant of a scenario's recovers key: after the last fault, everything is healthy again in time.
const (
	recovers    = "recovers"
	whyRecovers = "A cluster must recover by itself after a fault: if it stays down, someone has to intervene."
)

// liveness checks whether the cluster recovers after its last fault: all pods of all StatefulSets are Ready and updated, each set that needs
// a primary has exactly one, and every client is served. A cluster that has lost its power is left out, since the others have to do without it.
//
// This must last for a while: just after a machine has died everything looks healthy, because its failure has not been detected.
type liveness struct {
	w *world

	calm    time.Duration // when the last step began, or its fault was healed
	whole   time.Duration // since when pods and primaries are healthy, or never
	reached time.Duration // since when the clients have succeeded too, or never
	moved   time.Duration // when a pod or a claim last changed
	stale   bool          // a change may affect these times
	decided bool
	late    lateness // the zero value: it recovered in time, or that is undecided

	stopsAtStandstill bool // see Options.StopAtStandstill
}

// lateness records that the cluster did not recover in time. A later step may fix this, so it is reported only when no more steps can come:
// the events at a time must not depend on later steps.
type lateness struct {
	at      time.Duration
	when    string
	missing record.Timed // nil if the cluster is not late
}

const never = time.Duration(-1)

// How long the cluster must stay healthy. While a fault is active or a machine is down, it may not have been detected yet: the node lifecycle
// controller detects a dead kubelet within 50 s (pkg/controller/nodelifecycle/config/v1alpha1/defaults.go:NodeMonitorGracePeriod). Otherwise
// the time in which kubelets and probes detect problems is enough.
const (
	steady     = time.Minute
	steadyOnce = 15 * time.Second
)

// trial returns how long the cluster must stay healthy at present.
func (l *liveness) trial() time.Duration {
	if len(l.w.faults) > 0 || slices.ContainsFunc(l.w.clusters, (*watched).hasMachineDown) {
		return steady
	}
	return steadyOnce
}

func (c *watched) hasMachineDown() bool {
	return slices.ContainsFunc(c.Machines, func(m *cluster.Machine) bool { return m.Down != nil && !m.Gone })
}

// newLiveness returns nil for a scenario without recovers. Its methods do nothing on nil.
func newLiveness(w *world) *liveness {
	if w.Scenario.Recovers == 0 {
		return nil
	}
	l := &liveness{w: w}
	l.disturbed() // the start of the run
	return l
}

// disturbed is called when a step begins, or when its fault is healed.
func (l *liveness) disturbed() {
	if l == nil {
		return
	}
	now := l.w.Now()
	l.calm, l.whole, l.reached, l.stale, l.decided, l.late = now, never, never, true, false, lateness{}
	l.w.rec.RecoveredAt = 0
	l.w.Loop.Push(now+l.w.Scenario.Recovers, func() { l.stale = true })
}

// look checks the latest step of the loop. changed are the variables that it may have changed.
func (l *liveness) look(changed variables) {
	if l != nil && changed&claims != 0 { // each change of a pod touches them too
		l.moved = l.w.Now()
	}
	if l == nil || l.decided || !l.stale && changed&(pods|sets|clients) == 0 || slices.ContainsFunc(l.w.steps, l.w.goesOn) {
		return
	}
	l.stale = false
	l.measure()
	now := l.w.Now()
	switch {
	case l.reached != never && now >= l.reached+l.trial() && l.forsaken():
		l.whole, l.reached = now, never
	case l.reached != never && now >= l.reached+l.trial():
		l.recovered()
	case l.reached == never && now >= l.calm+l.w.Scenario.Recovers && len(l.w.judge.waiting) == 0:
		l.decided, l.late = true, l.lateFor(trace.Seconds(l.w.Scenario.Recovers)+l.since())
	case l.whole == never && l.atStandstill():
		l.decided, l.late = true, l.lateFor(trace.Seconds(l.w.Scenario.Recovers)+l.since())
		l.late.at = l.calm + l.w.Scenario.Recovers
	}
}

// measure updates since when everything is healthy.
func (l *liveness) measure() {
	now := l.w.Now()
	switch {
	case slices.ContainsFunc(l.w.clusters, func(c *watched) bool { return !c.Powerless() && !c.allPresent() }):
		l.whole, l.reached = never, never
		return
	case l.whole == never:
		l.whole = now
	}
	if l.reached != never {
		return
	}
	if some(l.unserved()) {
		return
	}
	l.reached = now
	l.w.Loop.Push(now+l.trial(), func() { l.stale = true })
}

func (l *liveness) recovered() {
	l.decided = true
	w := l.w
	w.rec.RecoveredAt = l.reached
	w.Because(w.healed, "liveness", func() {
		told := "everything is healthy since " + trace.Seconds(l.reached)
		if l.w.disrupted {
			told += ", " + trace.Seconds(l.reached-l.calm) + " after the last fault was over"
		}
		w.Tell(Event{Verb: trace.VerbRecover, Kind: trace.KindWorld, Name: w.Scenario.Name, Reason: trace.ReasonRecovered, Level: Headline, Detail: told})
	})
}

// since names the time from which the cluster had to recover.
func (l *liveness) since() string {
	if l.w.disrupted {
		return " after the last fault was over, "
	}
	return " after the start, "
}

// lateFor returns the present lateness, with what is not healthy.
func (l *liveness) lateFor(when string) lateness { return lateness{l.w.Now(), when, l.lacking()} }

// lost reports whether the cluster did not recover in time, and no later step can fix this.
func (l *liveness) lost() bool { return l != nil && l.late.missing != nil && !l.w.stepsToCome() }

// stuck reports lateness as a violation.
func (l *liveness) stuck(late lateness) {
	w := l.w
	message := record.Text(late.when).And(late.missing)
	w.breach(Violation{Invariant: recovers, Why: whyRecovers, At: late.at, Message: message.String(), Timed: message, Missing: late.missing.String()})
	w.Because(w.healed, "invariant", func() {
		w.Tell(Event{Verb: trace.VerbViolate, Kind: trace.KindInvariant, Name: recovers, Reason: trace.ReasonViolated, Detail: message.String(), Level: Headline})
	})
}

// end sets the verdict at the end of the run, and reports lateness.
func (l *liveness) end() {
	switch {
	case l == nil:
	case l.late.missing != nil:
		l.stuck(l.late)
	case l.decided:
	case l.w.stepsToCome():
		l.stuck(l.lateFor("the run ended before the last fault was over: "))
	case l.reached != never:
		l.recovered()
	default:
		l.stuck(l.lateFor("when the run ended, " + trace.Seconds(l.w.Now()-l.calm) + l.since()))
	}
}

// mayStop reports whether the rest of the run cannot matter: everything is healthy, and there are no more steps or checks.
func (l *liveness) mayStop() bool {
	if l == nil || !l.decided || l.w.rec.RecoveredAt == 0 || len(l.w.judge.waiting) > 0 || l.w.stepsToCome() {
		return false
	}
	for _, p := range l.w.judge.pending {
		if p.Mode == scenarios.AtInstant && p.At > l.w.Now() || p.Mode == scenarios.Eventually {
			return false
		}
	}
	return true
}

// active reports whether a client should succeed now.
func (c *client) active() bool {
	now := c.in.Now()
	return c.spec.From <= now && (c.spec.Until == 0 || now < c.spec.Until)
}

// forsaken reports whether a client no longer succeeds, although it did when the cluster seemed healthy. It allows the time of three
// operations for slow clients.
func (l *liveness) forsaken() bool {
	now := l.w.Now()
	return slices.ContainsFunc(l.w.clients, func(c *client) bool {
		slow := time.Duration(3 / c.spec.Rate * float64(time.Second))
		if l.w.Scenario.Served {
			slow = 3 * l.w.paceOf(c)
		}
		return c.active() && !c.stranded() && now-c.served > max(l.trial()/2, slow)
	})
}

// stepsToCome reports whether it is certain that a step begins later, or that a fault ends at a set time.
func (w *world) stepsToCome() bool {
	return slices.ContainsFunc(w.steps, func(s *stepState) bool {
		// The start of a future step is known, unless it depends on a condition or on the end of another step.
		return w.goesOn(s) || !s.begun && s.When == nil && s.waits == 0
	})
}

// goesOn reports whether the step will certainly do something later: it is about to begin, it is repeated, or its fault ends at a set time.
func (w *world) goesOn(s *stepState) bool {
	if s.begun {
		return s.next != nil || s.For > 0 && w.underWay(s.name) || w.works(s.name)
	}
	return s.due || len(s.Follows) > 0 && s.waits == 0
}

// lacking describes what is not healthy.
func (l *liveness) lacking() (text record.Timed) {
	const most = 5 // enough to understand the problem
	count, joint := 0, ""
	var lists []iter.Seq[problem]
	var where []string
	for _, c := range l.w.clusters {
		if !c.Powerless() {
			lists, where = append(lists, c.absent()), append(where, c.ClusterName)
		}
	}
	for i, all := range append(lists, l.unserved()) {
		for p := range all {
			if i < len(where) {
				p.name = InCluster(p.name, where[i])
			}
			if count++; count > most {
				return text.Text("; and more")
			}
			text, joint = text.Text(joint+p.what+" "+p.name+" ").And(p.state), "; "
		}
	}
	if count == 0 {
		return record.Text("the cluster had not been healthy for " + trace.Seconds(l.trial()))
	}
	return text
}

// unserved returns the active clients that have not succeeded since pods and primaries became healthy or, if they are not, since the last
// fault was over.
func (l *liveness) unserved() iter.Seq[problem] {
	return func(yield func(problem) bool) {
		for _, c := range l.w.clients {
			switch {
			case !c.active() || c.stranded() || c.served >= max(l.whole, l.calm) && c.result.Acknowledged > 0:
			case c.result.Acknowledged == 0 && !yield(problem{"client", c.spec.Name, record.Text("has never succeeded")}):
				return
			case c.result.Acknowledged > 0 && !yield(problem{"client", c.spec.Name, record.Text("has not succeeded since ").At(c.served)}):
				return
			}
		}
	}
}
