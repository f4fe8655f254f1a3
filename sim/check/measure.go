package check

import (
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/store"
	"statefulsim/sim"
	"statefulsim/sim/check/rules"
	"statefulsim/sim/internal/jobs"
	"statefulsim/sim/internal/measure"
	"statefulsim/sim/trace"
	"statefulsim/sim/why"
)

const (
	recovers    = "recovers"
	nothingLost = "no-acknowledged-write-lost" // what a quorum promises; how much is lost says more
	oneProcess  = "one-process-per-identity"
	notBroken   = "breaks-what-it-says" // said of a world that recovers, although the scenario says that it breaks that
	unnoticed   = 2 * time.Second / pace
	unserved    = 30 * time.Second // without success at the end, it is down
)

// evidence is what a run has left behind. Claims are drawn from it, and change nothing in it.
type evidence struct {
	*Suite
	r        *run
	rec      *sim.Recording
	facts    *Result    // without a verdict
	refusal  *sim.Event // the command that could not be done; nil if all could
	findings []why.Finding
	hits     []hit
}

// measure reads a run's result from its recording.
func (b *Suite) measure(r *run, rec *sim.Recording) Result {
	defer b.base.Remember()()
	result := Result{Drill: r.drill.ID, Target: r.target, Pods: r.pods, Set: r.set, Lost: measure.LostWrites(rec)}
	result.Services, result.Together, result.Parts = b.services(r, rec), b.together(rec), b.parts(r, rec)
	for i := range rec.Failovers {
		f := &rec.Failovers[i]
		if f.Recovered && (f.At < r.at || r.drill.ID == starting.ID) {
			continue // while a cluster is founded its first primary may change
		}
		result.Failovers++
		if f.Recovered {
			result.Recovery = max(result.Recovery, tenths(f.Recovery))
		} else if f.Failed() && rec.Virtual-f.At > unserved { // a run that a broken invariant has ended is no proof
			result.Leaderless = true
		}
	}
	for _, g := range jobs.Gaps(rec.Events) {
		if g.Abandoned() {
			result.Abandoned = append(result.Abandoned, g)
		}
	}
	if r.drill.ID == restoring {
		result.Lost = lostDespite(rec)
	}
	at, findings := b.waiting(r, rec)
	result.Stuck = untried(told(rec, at, findings))
	if rec.RecoveredAt > 0 {
		result.WellAfter = tenths(rec.RecoveredAt - r.at)
	}
	e := &evidence{Suite: b, r: r, rec: rec, facts: &result, refusal: refused(rec), findings: findings, hits: b.hitsOf(r, rec)}
	for _, h := range e.hits {
		for i := range result.Services {
			s := &result.Services[i]
			if delay := b.base.answeredTime(h.Set, askLabelDelay); delay > 0 && s.Outage > 0 && s.Name == trace.Name(h.Namespace, b.base.WantsPrimary(h.Set)) {
				s.Outage += delay.Seconds()
			}
		}
	}
	if seconds, _ := result.down(); seconds >= long {
		result.Waits = waitsIn(rec, r.at)
	}
	result.Omits = e.omits()
	result = result.concluded(e.claims()...)
	result.Cause.ByDesign = result.Verdict == Lost && (result.Accepted != "" || b.forgets(&result))
	b.heedLuck(r, &result, rec)
	return result
}

// claims returns all that can be said of a run.
func (e *evidence) claims() []Claim {
	service, data := e.service(), e.data()
	all := slices.Concat([]Claim{service}, data)
	if h := e.unmodelled(); h != nil {
		all = e.ofPods(h)
	}
	seen := decisive(all).Verdict
	all = slices.Concat(all, e.ofCluster(), e.untold(&service), e.pinned(&service, seen), e.uncovered(seen))
	for i := range e.hits {
		all = slices.Concat(all, e.known(&e.hits[i], seen), e.figures(&e.hits[i]))
	}
	return all
}

// restarted reports whether the pod that a run hits has restarted a container: then something has noticed, however late.
func restarted(r *run, rec *sim.Recording) bool {
	return slices.ContainsFunc(rec.Pods, func(p sim.PodState) bool {
		return p.Name == r.what && trace.Name(p.Namespace, p.Name) == r.target && p.Restarts > 0
	})
}

// tenths is a duration in seconds, to one decimal: more is chance.
func tenths(d time.Duration) float64 {
	return float64(d.Round(100*time.Millisecond).Milliseconds()) / 1000
}

// refused finds the step that could not be done, or nil.
func refused(rec *sim.Recording) *sim.Event {
	for i := range rec.Events {
		if e := &rec.Events[i]; e.Kind == trace.KindStep && (e.Verb == trace.VerbFail || e.Verb == trace.VerbSkip) {
			return e
		}
	}
	return nil
}

// together finds, for each set, two of its pods that share a node at the end although they need not, and likewise two that share a zone.
func (b *Suite) together(rec *sim.Recording) (found []Together) {
	if len(rec.Frames) == 0 {
		return nil
	}
	machines, inZone := 0, map[string]bool{}
	for node := range store.All[*corev1.Node](rec.Frames[len(rec.Frames)-1].Store) {
		machines++
		inZone[node.Labels[corev1.LabelTopologyZone]] = true
	}
	for i := range b.base.Sets {
		s := &b.base.Sets[i]
		where := map[string]place{}
		for j := range rec.Pods {
			if p := &rec.Pods[j]; p.Namespace == s.Namespace {
				where[p.Name] = place{p.Node, p.Zone}
			}
		}
		if pods, at := crowded(s, func(pod string) string { return where[pod].node }, machines); pods != "" {
			found = append(found, Together{trace.Name(s.Namespace, s.Name), pods, at, false})
		}
		if pods, at := crowded(s, func(pod string) string { return where[pod].zone }, len(inZone)); pods != "" {
			found = append(found, Together{trace.Name(s.Namespace, s.Name), pods, at, true})
		}
	}
	return found
}

// crowded finds the first of so many places that has more of the set's pods than it would have if all had the same, and names the last two of them.
func crowded(s *rules.Set, where func(pod string) string, places int) (pods, at string) {
	in := map[string][]string{}
	for m := range s.Replicas {
		pod := s.Pod(m)
		at := where(pod)
		if at == "" {
			continue
		}
		in[at] = append(in[at], pod)
		if n := len(in[at]); n > 1 && (n-1)*places >= s.Replicas {
			return in[at][n-2] + " and " + pod, at
		}
	}
	return "", ""
}
