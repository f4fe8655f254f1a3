package check

import (
	"cmp"
	"fmt"
	"strings"

	"statefulsim/scenarios"
	"statefulsim/scenarios/lang"
	"statefulsim/scenarios/software/profile/fact"
	"statefulsim/sim/check/rules"
	"statefulsim/sim/check/software"
)

// guess returns the process for what the set is recognised to run, and notes the assumption; "" if it is not recognised.
func (b *baseScenario) guess(s *rules.Set, restores bool) string {
	p, kind := b.Recognised(s)
	if p == nil {
		return ""
	}
	runs, missed := b.timed(s, b.nearest(s, restores))
	called, but := p.Called(rules.MainContainer(s).Image), b.caveats(s, runs)+missed
	otherwise := fmt.Sprintf("(override with --runs %s=…)", s.Name)
	switch alone := s.Replicas == 1 && (len(b.Ensemble(s)) == 1 || !software.IsModel(runs)); {
	case strings.Contains(runs, ",roles="):
		b.suppose(nil, "%s runs %s (%s): simulated as %s, with the timeouts from the manifests %s%s", s.Name, called, strings.Join(b.Duty(s).Roles, ", "), rules.KindOf(runs), otherwise, but)
	case alone && kind != software.Standbys: // how members stand to each other is no matter
		b.suppose(nil, "%s runs %s: simulated as %s %s%s", s.Name, called, b.stands(s, runs), otherwise, b.initialised(s, kind))
	case kind == software.Alone && b.ToldElsewhere(s):
		b.suppose(nil, "%s runs %s: these files do not say whether its members replicate, so each pod is assumed to have its own separate data %s", s.Name, called, otherwise)
	case software.IsModel(runs) && missed == "":
		b.suppose(nil, "%s runs %s, %s: simulated as %s, with the timeouts from the manifests %s%s", s.Name, cmp.Or(kind.Name, called), kind.Clause(), rules.KindOf(runs), otherwise, but)
	default:
		b.suppose(nil, "%s runs %s, %s: simulated as %s %s%s", s.Name, cmp.Or(kind.Name, called), kind.Clause(), rules.KindOf(runs), otherwise, but)
	}
	return runs
}

// nearest returns the model of what a set runs, or else the process that is most like it.
func (b *baseScenario) nearest(s *rules.Set, restores bool) string {
	_, kind := b.Recognised(s)
	if model := b.Model(s); model != "" && !(restores && b.NeedsFiles(s)) {
		return model
	}
	return Fallback(kind, s.Replicas)
}

// Fallback returns the process that is most like so many members of a kind, for those that have no model or that it does not fit.
func Fallback(kind software.Kind, members int) string {
	switch {
	case members == 1 && kind.BeginsAnew(): // whose scripts may only make backups
		return software.Unrelieved.Runs
	case !software.IsModel(kind.Runs):
		return kind.Runs
	case rules.ProcessOf(kind.Runs).Is().Family == lang.Primary:
		return software.Guessed + ",fencing=lease"
	}
	return scenarios.Raft
}

// timed gives raft peers and operators the timers of the program, and returns a clause about them. Other models read their timers themselves.
func (b *baseScenario) timed(s *rules.Set, runs string) (with, says string) {
	if rules.ProcessOf(runs).Is().Divides {
		return runs, ""
	}
	raft := rules.ProcessOf(runs).Kind == scenarios.Raft
	if first := b.Founders(s); first > 0 && raft {
		runs += fmt.Sprintf(",bootstrapExpect=%d", first)
	}
	if timers := b.Timers(s); timers != nil {
		s.Timed = true
		return runs + "," + timers.Settings, "; an unresponsive member is detected after " + timers.Says
	}
	if raft {
		runs += rules.Untimed
	}
	return runs, ""
}

// caveats returns what else is assumed of a set with several members, as clauses.
func (b *baseScenario) caveats(s *rules.Set, runs string) (but string) {
	_, kind := b.Recognised(s)
	if kind.But != "" && b.Parted(s) == "" {
		but = "; " + kind.But
	}
	if once := b.Once(s); once != "" && b.Scripted(s) {
		but += "; the image's scripts are assumed to form the cluster"
	} else if once != "" {
		but += "; someone is assumed to form the cluster after the first start (" + once + ")"
	}
	if host, is := b.AsksNobody(s); is && kind != software.Standbys { // the primary is in another set
		but += "; its pods ask " + cmp.Or(host, "a "+b.fact(s, fact.MonitorCalled)) + " for the primary, but that is not in these files: no failover is assumed"
	}
	if rules.KindOf(runs) == software.Watched.Runs {
		if b.WantsPrimary(s) == "" { // else a Service leads them there
			but += "; clients are assumed to ask the " + b.fact(s, fact.MonitorCalled) + "s for the primary"
		}
		if b.SentinelsApart(s) {
			but += "; sim runs one " + b.fact(s, fact.MonitorCalled) + " in each pod"
		}
	}
	if assumed := b.Assumes(s); assumed != "" {
		but += "; " + assumed
	}
	if kind.Preset != "" && b.Parted(s) == "" && b.Shares(s) == "" {
		but += "; its own model needs both the members that elect and those that hold data, in sets whose settings lead to each other"
	}
	return but
}

// stands says what the only pod of a set is simulated as.
func (b *baseScenario) stands(s *rules.Set, runs string) string {
	switch {
	case b.Follows(s):
		return "a standby that replicates from another set's primary and takes no writes"
	case rules.KindOf(runs) == scenarios.Plain:
		return "a standalone server"
	case software.IsModel(runs):
		return rules.KindOf(runs) + ", a single-member database"
	}
	return "a single-member database"
}

// initialised returns a clause about what someone has to do before the only pod of a set serves; "" if that is nothing.
func (b *baseScenario) initialised(s *rules.Set, kind software.Kind) string {
	if once := b.Initiated(s); once != "" && !kind.BeginsAnew() {
		return "; someone is assumed to have initialised it (" + once + ")"
	}
	return ""
}
