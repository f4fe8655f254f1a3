package cure

import (
	"context"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/store"
	"statefulsim/sim"
	"statefulsim/sim/internal/snapshot"
	"statefulsim/sim/trace"
	"statefulsim/sim/why"
	"statefulsim/sim/why/internal/stuck"
)

// Proof is what there is to try for the findings about one instant of a run. Its attempts are numbered and know nothing of each other: processes that made
// the same run can share them.
type Proof struct {
	findings []why.Finding
	clusters []*proof // of each cluster that has findings; their attempts are numbered in a row
}

// NewProof looks for what can be tried for findings that At made for that instant of the run.
func NewProof(rec *sim.Recording, at time.Duration, findings []why.Finding) *Proof {
	p := &Proof{findings: findings}
	var names []string
	for i := range findings {
		if !slices.Contains(names, findings[i].Cluster) {
			names = append(names, findings[i].Cluster)
		}
	}
	for _, name := range names {
		own := slices.DeleteFunc(slices.Clone(findings), func(f why.Finding) bool { return f.Cluster != name })
		p.clusters = append(p.clusters, newProof(rec.Of(name), at, own, mostEvents/len(names)))
	}
	return p
}

// Telling makes the proof call tell after each attempt, with how many were made and how many there are. Not all of them may be needed.
func (p *Proof) Telling(tell func(done, of int)) *Proof {
	done := 0
	for _, c := range p.clusters {
		c.attempted = func() { done++; tell(done, max(done, p.Len())) }
	}
	return p
}

// Len is how many attempts there are.
func (p *Proof) Len() (n int) {
	for _, c := range p.clusters {
		n += len(c.attempts)
	}
	return n
}

// Affordable is how many attempts there can be work for, the first ones. What they come to shows whether there is for all of these.
func (p *Proof) Affordable() (n int) {
	for _, c := range p.clusters {
		if n += c.affordable(); c.affordable() < len(c.attempts) {
			break
		}
	}
	return n
}

// Attempt makes the run again and lets it go on, with a cure or, as the first attempt for each cluster, without any.
func (p *Proof) Attempt(ctx context.Context, number int) Result {
	for _, c := range p.clusters {
		if number < len(c.attempts) {
			return c.attempt(ctx, number)
		}
		number -= len(c.attempts)
	}
	return Result{}
}

// Conclude is what Prove returns, from the results of attempts by their numbers. Those that are missing are made here.
func (p *Proof) Conclude(ctx context.Context, results map[int]Result) []why.Finding {
	return p.conclude(ctx, results, false)
}

func (p *Proof) conclude(ctx context.Context, results map[int]Result, one bool) []why.Finding {
	first, each := 0, map[string][]why.Finding{}
	for _, c := range p.clusters {
		own := map[int]Result{}
		for number, r := range results {
			own[number-first] = r
		}
		each[c.findings[0].Cluster], first = c.conclude(ctx, own, one), first+len(c.attempts)
	}
	all := slices.Clone(p.findings)
	for i := range all {
		name := all[i].Cluster
		all[i], each[name] = each[name][0], each[name][1:]
	}
	return all
}

// bootsIn is how long clients ask after the loss of a cluster: long enough for its machines, its control plane and its pods to start.
const bootsIn = 5 * time.Minute

// clusterGoal is that the clients of a lost cluster are served, there or elsewhere. Without clients it is that the cluster's pods run again.
func (s *origin) clusterGoal(f *why.Finding, want stuck.ClusterGoal, name string) goal {
	if len(want.Clients) > 0 {
		g := s.servedGoal(f, stuck.ServedGoal{Clients: want.Clients}, "the application")
		g.words, g.still, g.asks = "is served", "still gets no answer", bootsIn
		g.holds = func(now *sim.Frame) bool { return now.At >= s.At+bootsIn-steady }
		return g
	}
	return goal{name: name, words: "runs its pods again", still: "is still down", holds: func(now *sim.Frame) bool {
		return !slices.ContainsFunc(s.wellPods(), func(was *corev1.Pod) bool {
			pod, there := store.Get[*corev1.Pod](now.Store, was.Namespace, was.Name)
			return there && (!snapshot.Settled(pod) || pod.UID == was.UID && restarts(pod) == restarts(was))
		})
	}, proven: func(rec *sim.Recording) bool { return !rec.Powerless(name, rec.Virtual) }}
}

// linkGoal is that the fault which cuts a link has ended.
func (s *origin) linkGoal(want stuck.LinkGoal) goal {
	until := max(s.At, s.EndOf(want.CutBy))
	return goal{name: "the link", words: "carries messages", still: "is still cut", holds: func(now *sim.Frame) bool { return now.At >= until },
		when: func(rec *sim.Recording) time.Duration {
			if healed := snapshot.At(rec, rec.Virtual).LastAbout(trace.KindStep, want.CutBy, trace.VerbHeal, ""); healed != nil && healed.At > s.At {
				return healed.At
			}
			return never
		}}
}
