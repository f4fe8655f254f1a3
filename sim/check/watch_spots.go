package check

import (
	"context"
	"slices"
	"strings"
	"time"

	batchv1 "k8s.io/api/batch/v1"

	"statefulsim/scenarios"
	"statefulsim/sim"
	"statefulsim/sim/alerts"
	alerting "statefulsim/sim/alerts/rules"
	"statefulsim/sim/alerts/scrape"
	"statefulsim/sim/alerts/series"
	"statefulsim/sim/alerts/verdict"
	"statefulsim/sim/internal/propose"
	"statefulsim/sim/trace"
	"statefulsim/sim/view/story"
)

// subject is the StatefulSet or the CronJob that a proposed rule is about.
type subject struct {
	propose.Object
	title string // "StatefulSet mysql"
	set   string // with its namespace; "" for a CronJob
	at    scenarios.Pos
}

func subjectOf(kind string, m scenarios.Manifest) *subject {
	s := &subject{Object: propose.Object{Name: m.Object.GetName(), Namespace: namespaceAsWritten(m)}, at: m.Pos}
	s.title = kind + " " + trace.Name(m.Object.GetNamespace(), s.Name)
	return s
}

// namespaceAsWritten returns the namespace of an object, or "" if its manifest leaves that to whoever applies it.
func namespaceAsWritten(m scenarios.Manifest) string {
	if namespace := m.Object.GetNamespace(); namespace != "default" || m.Source() != nil && m.Source().TextAt("metadata", "namespace") != "" {
		return namespace
	}
	return ""
}

// spot is a failure that no manifest prevents, so it is no drill. Somebody should still be told.
type spot struct {
	about *subject
	name  string        // behind "catches": "scaling mysql to zero"
	state string        // behind the object's name: "scaled to zero"
	gap   time.Duration // the longest between two Jobs of a CronJob; 0 for a set
}

// spotting stands for the drill in the run of a spot.
var spotting = Drill{ID: "blind-spot"}

func (w *watch) probe(in *Suite, s *spot, length time.Duration, steps ...step) {
	w.spots[len(w.runs)] = s
	w.runs = append(w.runs, run{in: in, drill: &spotting, steps: steps, at: in.began, length: length, patience: time.Minute})
}

// watchSets adds the candidates for each set, its slow rollout, and the runs in which it is scaled to zero or deleted. An operator would undo those two.
func (b *Suite) watchSets() {
	w := b.watch
	for _, t := range eachSet(b) {
		about := subjectOf("StatefulSet", t.set.Manifest)
		about.set = t.name
		set := propose.Set{Object: about.Object, Replicas: t.set.Replicas}
		for i := range t.set.Spec.VolumeClaimTemplates {
			set.Claims = append(set.Claims, t.set.Spec.VolumeClaimTemplates[i].Name)
		}
		w.consider(about, false, func(l propose.Labels) []propose.Rule { return propose.ForSet(set, l) })
		w.consider(about, true, func(l propose.Labels) []propose.Rule { return []propose.Rule{propose.Gone(about.Object, l)} })
		in := b.worldOf(t.set)
		played := in != b || !b.apart()
		if played {
			w.rollSlowly(in, t, about)
		}
		switch {
		case t.set.Operated() != nil:
			w.notTried = append(w.notTried, "not tried: whether an alert fires when "+t.name+" is scaled to zero or deleted, because its operator manages the pods")
		case !played:
			w.notTried = append(w.notTried, "not tried: whether an alert fires when "+t.name+" is scaled to zero or deleted")
		default:
			w.probe(in, &spot{about: about, name: "scaling " + t.name + " to zero", state: "scaled to zero"}, blip, in.kubectl(0, t, scaleTo(t.set, 0)))
			w.probe(in, &spot{about: about, name: "deleting " + t.name, state: "deleted"}, blip, in.kubectl(0, t, "delete statefulset "+t.what+" --wait=false"))
		}
	}
}

// watchCronJobs adds a candidate and a run for each CronJob. In the run it makes a Job at the next full minute, so that it has had a success when it stops.
func (b *Suite) watchCronJobs() {
	const finishes = 5 * time.Minute
	for _, m := range b.base.Objects {
		job, is := m.Object.(*batchv1.CronJob)
		if !is || job.Spec.Suspend != nil && *job.Spec.Suspend || longestGap(job.Spec.Schedule) == 0 {
			continue
		}
		about, gap := subjectOf("CronJob", m), longestGap(job.Spec.Schedule)
		schedule := func(later time.Duration, to string) step {
			return b.step(later, kubectl(`patch cronjob %s -n %s --type=merge -p '{"spec":{"schedule":%q}}'`, job.Name, job.Namespace, to))
		}
		b.watch.consider(about, true, func(l propose.Labels) []propose.Rule { return []propose.Rule{propose.Stopped(about.Object, gap, l)} })
		b.watch.probe(b, &spot{about: about, name: "a stop of the " + about.title, state: "no longer making Jobs", gap: gap}, finishes,
			schedule(0, "* * * * *"), schedule(61*time.Second, job.Spec.Schedule), schedule(finishes, job.Spec.Schedule))
	}
}

// later judges a CronJob that makes no more Jobs, as when a quota refuses them. Nothing changes then, so the last state of the run is held, and rules are
// evaluated only around two instants: when the candidate is due, and long after any rule should have fired.
func (w *watch) later(ctx context.Context, s *spot, r *run, rec *sim.Recording, seen *alerts.Observation) (*Watched, error) {
	const week = 7 * 24 * time.Hour
	sorted, _, err := seen.Evaluate(ctx, seen.Clusters[0], seen.Clusters[0].Rules.Map(aboutJobs))
	if err != nil {
		return nil, err
	}
	is, told := &Watched{Tried: map[int]verdict.Alert{}}, story.Of(rec)
	from := rec.Virtual + max(week, 4*s.gap)
	fired, err := heldAlerts(ctx, told, sorted.Judged, from, from+sorted.Judged.Horizon().For+2*time.Minute, rec.Seed)
	if err != nil {
		return nil, err
	}
	is.Told = slices.ContainsFunc(fired, s.toldBy)
	from = r.at + propose.Overdue(s.gap) - time.Minute
	own := w.read(func(c *candidate) bool { return c.about == s.about })
	fired, err = heldAlerts(ctx, told, own, max(from, rec.Virtual), max(from, rec.Virtual)+15*time.Minute, rec.Seed)
	if len(fired) > 0 {
		is.Tried[candidateOf(fired[0].Rule.Alert)] = verdict.Alert{Tells: true, FiredAt: verdict.At(fired[0].FiredAt)}
	}
	return is, err
}

// aboutJobs reports whether a rule can depend on a CronJob. A name with a colon is that of a recording rule.
func aboutJobs(r *alerting.Rule) bool {
	return r.Record != "" || strings.Contains(r.Expr, "kube_cronjob_") || strings.Contains(r.Expr, "kube_job_") || strings.Contains(r.Expr, ":")
}

// toldBy reports whether an alert is meant for people, and names the CronJob or one of its Jobs.
func (s *spot) toldBy(e alerting.Episode) bool {
	name := s.about.Name
	names := e.Labels["cronjob"] == name || e.Labels["owner_name"] == name || strings.HasPrefix(e.Labels["job_name"], name+"-") || strings.Contains(e.Rule.Expr, `"`+name)
	return names && e.Labels["severity"] != "info" && e.Labels["severity"] != "none"
}

// heldAlerts returns the alerts that fire between two instants if the world stays as it is at the end of a story.
func heldAlerts(ctx context.Context, told *story.Story, set *alerting.Set, from, until time.Duration, seed uint64) ([]alerting.Episode, error) {
	db := series.New(alerts.Start)
	if err := scrape.Fill(ctx, db, told, scrape.Plan{Seed: seed, Steady: from, History: set.Horizon().Range + time.Minute, Until: until, Wanted: set.Wants}); err != nil {
		return nil, err
	}
	result, err := alerting.Evaluate(ctx, set, db, from, until, seed)
	return slices.DeleteFunc(result.Episodes, func(e alerting.Episode) bool { return !e.Fired }), err
}
