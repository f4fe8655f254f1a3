package paging

import (
	"cmp"
	"slices"
	"time"

	"statefulsim/controller/words"
)

// Notify plays the alerts of a run through Alertmanager, up to and including until. start is the date and time at which the run began; only
// time intervals need it. Pass every alert that fired: one that nobody cares for can still inhibit others, or delay them in its group.
func (c *Config) Notify(alerts []Alert, start time.Time, until time.Duration) Outcome {
	d := &dispatch{config: c, alerts: alerts, start: start, until: until, why: make([]string, len(alerts))}
	d.prepare()
	timed := false
	for _, g := range d.groups() {
		g.run()
		timed = timed || g.route.hasPeriods()
	}
	slices.SortStableFunc(d.sent, func(a, b Notification) int { return cmp.Compare(a.At, b.At) })
	out := Outcome{Notifications: d.sent, Fates: d.fates(), Assumptions: slices.Clone(c.assumed)}
	if timed {
		out.Assumptions = append(out.Assumptions, "Alertmanager's time intervals are read as if the run began on "+
			start.UTC().Format("Monday, 2 January 2006, at 15:04 UTC."))
	}
	return out
}

// dispatch is one call of Notify.
type dispatch struct {
	config *Config
	alerts []Alert
	start  time.Time
	until  time.Duration

	identities []string
	inhibitors [][]int         // for each alert, those that silence it while they fire
	changes    []time.Duration // when an alert fired or resolved, sorted

	sent []Notification
	why  []string // for each alert, the first thing that held it back
}

func (d *dispatch) prepare() {
	d.inhibitors = make([][]int, len(d.alerts))
	for _, a := range d.alerts {
		d.identities = append(d.identities, identity(a.Labels))
		d.changes = append(d.changes, a.FiredAt)
		if a.Resolved {
			d.changes = append(d.changes, a.ResolvedAt)
		}
	}
	slices.Sort(d.changes)
	for _, rule := range d.config.inhibitions {
		sources := map[string][]int{}
		for i, a := range d.alerts {
			if key := valuesOf(a.Labels, rule.equal); rule.source.match(a.Labels) {
				sources[key] = append(sources[key], i)
			}
		}
		for i, a := range d.alerts {
			for _, source := range sources[valuesOf(a.Labels, rule.equal)] {
				if rule.inhibits(d.alerts[source].Labels, a.Labels) {
					d.inhibitors[i] = append(d.inhibitors[i], source)
				}
			}
		}
	}
}

// groups sorts the alerts into the groups of their routes.
func (d *dispatch) groups() (all []*group) {
	type key struct {
		route  *route
		labels string
	}
	known := map[key]*group{}
	for i, a := range d.alerts {
		for _, r := range d.config.root.match(a.Labels) {
			if len(r.receiver.integrations) == 0 {
				continue
			}
			k := key{r, r.groupOf(a.Labels)}
			if known[k] == nil {
				known[k] = &group{dispatch: d, route: r, logs: make([]log, len(r.receiver.integrations))}
				all = append(all, known[k])
			}
			known[k].coming = append(known[k].coming, i)
		}
	}
	return all
}

// inhibitor returns the name of an alert that silences another at a time, if there is one.
func (d *dispatch) inhibitor(alert int, at time.Duration) (string, bool) {
	for _, source := range d.inhibitors[alert] {
		if d.alerts[source].firesAt(at) {
			return d.alerts[source].Labels["alertname"], true
		}
	}
	return "", false
}

func (d *dispatch) holdBack(alert int, why string) { d.why[alert] = cmp.Or(d.why[alert], why) }

func (d *dispatch) fates() []Fate {
	fates := make([]Fate, len(d.alerts))
	for i := range d.sent {
		n := &d.sent[i]
		for _, alert := range n.Firing {
			fates[alert].First = cmp.Or(fates[alert].First, n)
		}
	}
	for i := range fates {
		if fates[i].First == nil {
			fates[i].Why = cmp.Or(d.why[i], d.deadEnd(i), "Alertmanager was still waiting to send it at the end")
		}
	}
	return fates
}

// deadEnd says that all routes of an alert end at receivers without an integration, or returns "".
func (d *dispatch) deadEnd(alert int) string {
	var names []string
	for _, r := range d.config.root.match(d.alerts[alert].Labels) {
		if len(r.receiver.integrations) > 0 {
			return ""
		}
		if name := words.Quoted(r.receiver.name); !slices.Contains(names, name) {
			names = append(names, name)
		}
	}
	if why := d.config.outOfScope(d.alerts[alert].Labels); why != "" {
		return why
	}
	if len(names) > 1 {
		return "the receivers " + words.And(names) + " lead nowhere"
	}
	return "the receiver " + names[0] + " leads nowhere"
}
