package judge

import (
	"slices"
	"time"

	"statefulsim/scenarios"
	"statefulsim/sim/internal/core"
	"statefulsim/sim/internal/world/client"
	"statefulsim/sim/internal/world/recorder"
	"statefulsim/sim/internal/world/site"
	"statefulsim/sim/internal/world/steps"
	"statefulsim/sim/internal/world/variable"
	"statefulsim/sim/record"
	"statefulsim/sim/trace"
)

// recovers is the invariant of a scenario's recovers key: after the last fault, everything is healthy again in time.
const (
	recovers    = "recovers"
	whyRecovers = "A cluster must recover by itself after a fault: if it stays down, someone has to intervene."
)

// Liveness checks whether the cluster recovers after its last fault: all pods of all StatefulSets are Ready and
// updated, each set that needs a primary has exactly one, and every client is served. A cluster that has lost its power
// is left out, since the others have to do without it.
//
// This must last for a while: just after a machine has died everything looks healthy, because its failure has not been
// detected.
type Liveness struct {
	run        *core.Run
	scenario   *scenarios.Scenario
	rec        *record.Recording
	sites      []*site.Site
	clients    *client.Pool
	schedule   *steps.Schedule
	conditions *Conditions

	calm    time.Duration // when the last step began, or its fault was healed
	whole   time.Duration // since when pods and primaries are healthy, or never
	reached time.Duration // since when the clients have succeeded too, or never
	moved   time.Duration // when a pod or a claim last changed
	stale   bool          // a change may affect these times
	healed  int           // the event that last healed a fault
	decided bool
	late    lateness // the zero value: it recovered in time, or that is undecided

	stopsAtStandstill bool
}

// lateness records that the cluster did not recover in time. A later step may fix this, so it is reported only when no
// more steps can come: the events at a time must not depend on later steps.
type lateness struct {
	at      time.Duration
	when    string
	missing record.Timed // nil if the cluster is not late
}

const never = time.Duration(-1)

// How long the cluster must stay healthy. While a fault is active or a machine is down, it may not have been detected
// yet: the node lifecycle controller detects a dead kubelet within 50 s
// (pkg/controller/nodelifecycle/config/v1alpha1/defaults.go:NodeMonitorGracePeriod). Otherwise the time in which
// kubelets and probes detect problems is enough.
const (
	steady     = time.Minute
	steadyOnce = 15 * time.Second
)

// trial returns how long the cluster must stay healthy at present.
func (l *Liveness) trial() time.Duration {
	if l.schedule.HasFaults() || slices.ContainsFunc(l.sites, (*site.Site).HasMachineDown) {
		return steady
	}
	return steadyOnce
}

// NewLiveness returns nil for a scenario without recovers. Its methods do nothing on nil.
func NewLiveness(sites []*site.Site, clients *client.Pool, schedule *steps.Schedule, conditions *Conditions) *Liveness {
	if conditions.scenario.Recovers == 0 {
		return nil
	}
	l := &Liveness{
		run: conditions.run, scenario: conditions.scenario, rec: conditions.rec,
		sites: sites, clients: clients, schedule: schedule, conditions: conditions,
	}
	l.Disturbed() // the start of the run
	return l
}

// Disturbed is called when a step begins, or when its fault is healed.
func (l *Liveness) Disturbed() {
	if l == nil {
		return
	}
	now := l.run.Now()
	l.calm, l.whole, l.reached, l.stale, l.decided, l.late = now, never, never, true, false, lateness{}
	l.rec.RecoveredAt = 0
	l.run.Loop.Push(now+l.scenario.Recovers, func() { l.stale = true })
}

// Healed is called when event seq heals a fault.
func (l *Liveness) Healed(seq int) {
	if l != nil {
		l.healed = seq
		l.Disturbed()
	}
}

// Check checks the latest step of the loop. changed are the variables that it may have changed.
func (l *Liveness) Check(changed variable.Set) {
	if l == nil {
		return
	}
	if changed.HasAny(variable.Claims) { // each change of a pod touches them too
		l.moved = l.run.Now()
	}
	affected := l.stale || changed.HasAny(variable.Pods|variable.Sets|variable.Clients)
	if l.decided || !affected || l.schedule.Busy() {
		return
	}
	l.stale = false
	l.measure()
	now := l.run.Now()
	switch {
	case l.reached != never && now >= l.reached+l.trial() && l.forsaken():
		l.whole, l.reached = now, never
	case l.reached != never && now >= l.reached+l.trial():
		l.recovered()
	case l.reached == never && now >= l.calm+l.scenario.Recovers && len(l.conditions.waiting) == 0:
		l.decided, l.late = true, l.lateFor(trace.Seconds(l.scenario.Recovers)+l.since())
	case l.whole == never && l.atStandstill():
		l.decided, l.late = true, l.lateFor(trace.Seconds(l.scenario.Recovers)+l.since())
		l.late.at = l.calm + l.scenario.Recovers
	}
}

// measure updates since when everything is healthy.
func (l *Liveness) measure() {
	now := l.run.Now()
	switch {
	case slices.ContainsFunc(l.sites, func(c *site.Site) bool { return !c.Powerless() && !allPresent(c) }):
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
	l.run.Loop.Push(now+l.trial(), func() { l.stale = true })
}

func (l *Liveness) recovered() {
	l.decided = true
	l.rec.RecoveredAt = l.reached
	l.run.Because(l.healed, "liveness", func() {
		told := "everything is healthy since " + trace.Seconds(l.reached)
		if l.schedule.AnyBegun() {
			told += ", " + trace.Seconds(l.reached-l.calm) + " after the last fault was over"
		}
		l.run.Tell(trace.Event{
			Verb: trace.VerbRecover, Kind: trace.KindWorld, Name: l.scenario.Name, Reason: trace.ReasonRecovered,
			Level: trace.Headline, Detail: told,
		})
	})
}

// since names the time from which the cluster had to recover.
func (l *Liveness) since() string {
	if l.schedule.AnyBegun() {
		return " after the last fault was over, "
	}
	return " after the start, "
}

// lateFor returns the present lateness, with what is not healthy.
func (l *Liveness) lateFor(when string) lateness { return lateness{l.run.Now(), when, l.lacking()} }

// Failed reports whether the cluster did not recover in time, and no later step can fix this.
func (l *Liveness) Failed() bool {
	return l != nil && l.late.missing != nil && !l.schedule.MoreToCome()
}

// stuck reports lateness as a violation.
func (l *Liveness) stuck(late lateness) {
	message := record.Text(late.when).And(late.missing)
	recorder.AddViolation(l.rec, record.Violation{
		Invariant: recovers, Why: whyRecovers, At: late.at, Message: message.String(), Timed: message,
		Missing: late.missing.String(),
	})
	l.run.Because(l.healed, "invariant", func() {
		l.run.Tell(trace.Event{
			Verb: trace.VerbViolate, Kind: trace.KindInvariant, Name: recovers, Reason: trace.ReasonViolated,
			Detail: message.String(), Level: trace.Headline,
		})
	})
}

// Finish sets the verdict at the end of the run, and reports lateness.
func (l *Liveness) Finish() {
	switch {
	case l == nil:
	case l.late.missing != nil:
		l.stuck(l.late)
	case l.decided:
	case l.schedule.MoreToCome():
		l.stuck(l.lateFor("the run ended before the last fault was over: "))
	case l.reached != never:
		l.recovered()
	default:
		l.stuck(l.lateFor("when the run ended, " + trace.Seconds(l.run.Now()-l.calm) + l.since()))
	}
}

// MayStop reports whether the rest of the run cannot matter: everything is healthy, and there are no more steps or
// checks.
func (l *Liveness) MayStop() bool {
	if l == nil || !l.decided || l.rec.RecoveredAt == 0 || len(l.conditions.waiting) > 0 || l.schedule.MoreToCome() {
		return false
	}
	for _, p := range l.conditions.pending {
		if p.Mode == scenarios.AtInstant && p.At > l.run.Now() || p.Mode == scenarios.Eventually {
			return false
		}
	}
	return true
}

// forsaken reports whether a client no longer succeeds, although it did when the cluster seemed healthy. It allows the
// time of three operations for slow clients.
func (l *Liveness) forsaken() bool {
	now := l.run.Now()
	return slices.ContainsFunc(l.clients.All(), func(c *client.Client) bool {
		slow := time.Duration(3 / c.Spec.Rate * float64(time.Second))
		if l.scenario.Served {
			slow = 3 * c.Pace()
		}
		return c.Active() && !c.Stranded() && now-c.LastServed() > max(l.trial()/2, slow)
	})
}
