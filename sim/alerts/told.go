//go:build !slim

package alerts

import (
	"cmp"
	"slices"
	"strings"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/store"
	"statefulsim/sim/alerts/internal/paging"
	"statefulsim/sim/alerts/rules"
	"statefulsim/sim/alerts/scrape"
	"statefulsim/sim/alerts/verdict"
)

// alert is an episode of a rule on its way into the verdict.
type alert struct {
	verdict.Alert
	about    []map[string]string    // its labels, and those that its rule implies
	standing bool                   // it was there before anything happened
	firing   span                   // if FiredAt is set
	readings func() []rules.Reading // what its rule read when it fired
}

// counts reports whether an alert is meant for people.
func counts(labels map[string]string) bool {
	return !slices.Contains([]string{"Watchdog", "InfoInhibitor", "DeadMansSwitch"}, labels["alertname"]) &&
		!slices.Contains([]string{"none", "info"}, strings.ToLower(labels["severity"]))
}

func (o *Observation) alertsOf(p *Prometheus, episodes []rules.Episode) (all []*alert) {
	for _, e := range episodes {
		a := &alert{about: append(implied(e.Rule.Expr, e.Labels, p.DB), e.Labels, unexported(e.Labels)), Alert: verdict.Alert{Alert: e.Rule.Alert, Severity: e.Labels["severity"],
			Labels: e.Labels, Text: e.Text, Cluster: p.Cluster, Object: objectOf(unexported(e.Labels)), Counts: counts(e.Labels),
			For: verdict.Time(e.Rule.For), PendingAt: verdict.Time(e.PendingAt), PendingFor: verdict.Time(e.LastAt - e.PendingAt)}}
		a.firing, a.readings = span{e.FiredAt, forever}, e.Readings
		if e.Resolved {
			a.ResolvedAt, a.firing.until = verdict.At(e.ResolvedAt), e.ResolvedAt
		}
		if e.Fired {
			a.FiredAt, a.PendingFor = verdict.At(e.FiredAt), verdict.Time(e.FiredAt-e.PendingAt)
		}
		if a.standing = e.PendingAt <= o.steady; o.steady == 0 {
			a.standing = e.PendingAt <= o.From+scrape.Interval && !e.Resolved && !hasAny(e.Labels, objectLabels)
		}
		all = append(all, a)
	}
	return all
}

// page passes the alerts of one cluster through its Alertmanager.
func (o *Observation) page(v *verdict.Verdict, p *Prometheus, all []*alert) {
	fired := slices.DeleteFunc(slices.Clone(all), func(a *alert) bool { return a.FiredAt == nil })
	sent := make([]paging.Alert, len(fired))
	for i, a := range fired {
		sent[i] = paging.Alert{Labels: a.Labels, FiredAt: a.firing.from, Resolved: a.ResolvedAt != nil, ResolvedAt: a.firing.until}
	}
	outcome := o.paging.Notify(sent, startOf(o.rec), o.Until)
	v.Assumptions = append(v.Assumptions, outcome.Assumptions...)
	for i, fate := range outcome.Fates {
		if fired[i].NotPaged = fate.Why; fate.First != nil && fired[i].Counts {
			fired[i].PagedAt = verdict.At(fate.First.At)
		}
	}
	for _, n := range outcome.Notifications {
		var names []string
		for _, i := range n.New {
			if a := fired[i]; a.Counts && !o.background(a) {
				names = append(names, a.Alert.Alert)
			}
		}
		if slices.Sort(names); len(names) > 0 {
			v.Pages = append(v.Pages, verdict.Page{At: verdict.Time(n.At), Receiver: n.Receiver, Via: n.By(), Alerts: slices.Compact(names), Cluster: p.Cluster})
		}
	}
}

// background reports whether an alert fires whatever happens, so that it tells nobody anything.
func (o *Observation) background(a *alert) bool {
	return a.standing && !slices.ContainsFunc(o.failures, func(f *failure) bool { return o.during(a, f) && a.pointsAt(f) })
}

func (a *alert) pointsAt(f *failure) bool { return slices.ContainsFunc(a.about, f.subject.meantBy) }

// lag is how long after a failure its first sign may still reach a rule: Kubernetes notices it, then Prometheus scrapes and evaluates.
const lag = unnoticed + 2*scrape.Interval

// during reports whether an alert can be due to a failure: it lasted beyond its beginning, and began before anything else happened after its end.
func (o *Observation) during(a *alert, f *failure) bool {
	if a.Cluster != f.cluster || a.firing.until <= f.from || a.standing && f.from > max(o.steady, o.From) && f.kind != verdict.NoBackup {
		return false
	}
	over := cmp.Or(f.last, f.until)
	next := forever
	if i, _ := slices.BinarySearch(o.causes, over+1); i < len(o.causes) {
		next = o.causes[i]
	}
	for _, other := range o.failures {
		if other.from > over+lag {
			next = min(next, other.from)
		}
	}
	return a.PendingAt.Duration() <= max(over+lag, next)
}

// tell fills in the failures and the alerts of a verdict.
func (o *Observation) tell(v *verdict.Verdict, all []*alert) {
	all = slices.DeleteFunc(all, func(a *alert) bool {
		if o.background(a) && a.FiredAt != nil {
			v.Always = append(v.Always, a.Alert.Alert)
		}
		return o.background(a)
	})
	slices.Sort(v.Always)
	v.Always = slices.Compact(v.Always)
	slices.SortStableFunc(all, func(a, b *alert) int { return cmp.Compare(a.order(), b.order()) })
	v.Fired, v.Pending, v.False, v.Failures = []verdict.Alert{}, []verdict.Alert{}, []verdict.Alert{}, []verdict.Failure{}
	for _, a := range all {
		explained := o.explain(a)
		if a.FiredAt == nil {
			v.Pending = append(v.Pending, a.Alert)
		} else if v.Fired = append(v.Fired, a.Alert); a.Counts && !explained && !o.stuck(a) {
			a.Reason = o.reasonFor(a)
			v.False = append(v.False, a.Alert)
		}
	}
	for _, f := range o.failures {
		v.Failures = append(v.Failures, f.toldBy(slices.DeleteFunc(slices.Clone(all), func(a *alert) bool { return !a.Counts || !o.during(a, f) })))
	}
}

// stuck reports whether an alert lasts in a cluster in which something is left undone, such as a rollout or a drain.
func (o *Observation) stuck(a *alert) bool {
	rec := o.of(a.Cluster)
	view := viewAt(rec, rec.Virtual)
	undone := !allWell(view)
	for node := range store.All[*corev1.Node](view) {
		undone = undone || node.Spec.Unschedulable
	}
	for set := range store.All[*appsv1.StatefulSet](view) {
		undone = undone || set.Status.UpdatedReplicas < set.Status.Replicas
	}
	return undone && a.ResolvedAt == nil
}

func (a *alert) order() verdict.Time { return *cmp.Or(a.FiredAt, &a.PendingAt) }

// explain relates an alert to the failures before it, and reports whether there are any.
func (o *Observation) explain(a *alert) (explained bool) {
	var since *failure // the first one at which it points, or else the first one
	for _, f := range o.failures {
		if !o.during(a, f) {
			continue
		}
		if points := a.pointsAt(f); f.from <= a.order().Duration() && (since == nil || points && !a.Tells) {
			since = f
		}
		explained, a.Tells = true, a.Tells || a.pointsAt(f)
	}
	if since != nil && a.FiredAt != nil {
		a.After = verdict.At(a.firing.from - since.from)
	}
	return explained
}

// toldBy returns the failure with what some alerts, in their order, made of it.
func (f *failure) toldBy(alerts []*alert) verdict.Failure {
	is := verdict.Failure{Kind: f.kind, What: f.what, Object: f.object, Namespace: f.namespace, Cluster: f.cluster, Hurts: f.hurts, From: verdict.Time(f.from)}
	is.OnAndOff = f.onAndOff
	if f.until != forever {
		is.Until = verdict.At(f.until)
	}
	var first, closest *alert
	for _, a := range alerts {
		switch points := a.pointsAt(f); {
		case a.FiredAt == nil:
			if related := points || !hasAny(a.Labels, objectLabels); related && (closest == nil || a.closerThan(closest, f)) {
				closest = a
			}
		case !points && first == nil && is.Elsewhere == nil && a.firing.from >= f.from:
			is.Elsewhere = &a.Alert
		case points:
			first = cmp.Or(first, a)
			if a.PagedAt != nil && (is.PagedAfter == nil || f.after(a.PagedAt.Duration()) < *is.PagedAfter) {
				is.PagedBy, is.PagedAfter = a.Alert.Alert, new(f.after(a.PagedAt.Duration()))
			}
		}
	}
	if first != nil {
		is.ToldBy, is.ToldAfter = first.Alert.Alert, new(f.after(first.firing.from))
		is.Late, is.Unsaid = first.firing.from > f.until, f.unmeasured() != ""
	} else if closest != nil {
		is.Closest = &closest.Alert
	}
	is.Note = f.note(&is, first, len(alerts) > 0)
	return is
}

// after returns how long after the beginning of the failure an instant is. What was known before counts as known at once.
func (f *failure) after(at time.Duration) verdict.Time { return verdict.Time(max(at-f.from, 0)) }

// closerThan reports whether a pending alert came closer to telling of a failure than another one.
func (a *alert) closerThan(b *alert, f *failure) bool {
	if a.pointsAt(f) != b.pointsAt(f) {
		return a.pointsAt(f)
	}
	share := func(a *alert) float64 { return float64(a.PendingFor) / float64(max(a.For, 1)) }
	return share(a) > share(b) || share(a) == share(b) && a.For < b.For
}

// unmeasured says that no metric shows a kind of failure, or returns "".
func (f *failure) unmeasured() string {
	return map[verdict.Kind]string{verdict.LostWrites: "lost writes have no metric", verdict.BadBackup: "the content of a backup has no metric"}[f.kind]
}

// note words what the alerts made of a failure. first is the alert that told of it, or nil. others says whether there were any at all.
func (f *failure) note(is *verdict.Failure, first *alert, others bool) string {
	var parts []string
	switch {
	case first != nil && is.Unsaid:
		parts = append(parts, is.ToldBy+" fired, but it did not say this")
	case first != nil && first.firing.from < f.from:
		parts = append(parts, is.ToldBy+" was firing already")
	case first != nil && is.Late:
		parts = append(parts, is.ToldBy+", "+verdict.Time(first.firing.from-f.until).String()+" after "+is.End())
	case first != nil:
		parts = append(parts, is.ToldBy)
	case f.unwatched:
		parts = append(parts, "Prometheus was down, too")
	case is.Elsewhere == nil && is.Closest == nil && others:
		parts = append(parts, "nothing about it was even pending")
	case is.Elsewhere == nil && is.Closest == nil:
		parts = append(parts, "nothing was even pending")
	}
	if first == nil && is.Elsewhere != nil {
		parts = append(parts, is.Elsewhere.Alert+" fired after "+f.after(is.Elsewhere.FiredAt.Duration()).String()+", but points elsewhere")
	}
	if is.Closest != nil {
		parts = append(parts, is.Closest.Alert+": "+is.Closest.Progress())
	}
	if first != nil && is.PagedAfter == nil {
		parts = append(parts, "it paged nobody: "+first.NotPaged)
	}
	if first == nil && f.unmeasured() != "" {
		parts = append(parts, f.unmeasured())
	}
	return strings.Join(parts, "; ")
}
