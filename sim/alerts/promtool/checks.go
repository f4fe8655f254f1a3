package promtool

import (
	"cmp"
	"slices"
	"time"

	"statefulsim/sim/alerts/rules"
)

// check is an entry of alert_rule_test: exactly these alerts of a name fire at an instant.
type check struct {
	at     time.Duration
	alert  string
	firing []rules.Episode
	note   string
}

// mostBursts is how many times that an alert begins to fire are checked.
const mostBursts = 3

// checksOf returns the checks of the named alerts: first those that fire, and then those that never do. One that is not even pending is checked
// at the instant quiet.
func checksOf(names []string, episodes []rules.Episode, quiet time.Duration) []check {
	var loud, silent []check
	for _, name := range names {
		own := slices.DeleteFunc(slices.Clone(episodes), func(e rules.Episode) bool { return e.Rule.Alert != name })
		fired := slices.DeleteFunc(slices.Clone(own), func(e rules.Episode) bool { return !e.Fired })
		switch {
		case len(fired) > 0:
			loud = append(loud, bursts(name, fired)...)
		case len(own) > 0:
			longest := slices.MaxFunc(own, func(a, b rules.Episode) int { return cmp.Compare(a.LastAt-a.PendingAt, b.LastAt-b.PendingAt) })
			silent = append(silent, check{at: longest.LastAt, alert: name, note: "only pending, for " + clock(longest.LastAt-longest.PendingAt)})
		default:
			silent = append(silent, check{at: max(quiet, 0), alert: name})
		}
	}
	return append(loud, silent...)
}

// bursts checks the instants at which an alert begins to fire and ends. promtool compares annotations too, and an episode has only those of the
// instant at which it fired, so alerts that join a burst later are not checked.
func bursts(name string, fired []rules.Episode) (all []check) {
	slices.SortStableFunc(fired, func(a, b rules.Episode) int { return cmp.Compare(a.FiredAt, b.FiredAt) })
	for count := 0; len(fired) > 0 && count < mostBursts; count++ {
		begins := check{at: fired[0].FiredAt, alert: name, note: "fires"}
		ends, lasts := begins.at, false
		for ; len(fired) > 0 && (lasts || fired[0].FiredAt <= ends); fired = fired[1:] {
			if fired[0].FiredAt == begins.at {
				begins.firing = append(begins.firing, fired[0])
			}
			ends, lasts = max(ends, fired[0].ResolvedAt), lasts || !fired[0].Resolved
		}
		if count == 0 && begins.at > 0 {
			all = append(all, check{at: begins.at - step, alert: name, note: "not yet"})
		}
		if all = append(all, begins); !lasts {
			all = append(all, check{at: ends, alert: name, note: "resolved"})
		}
	}
	return all
}
