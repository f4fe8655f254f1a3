//go:build !slim

package alerts

import (
	"cmp"
	"maps"
	"slices"
	"strings"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/condition"
	"statefulsim/controller/identity"
	"statefulsim/controller/store"
	"statefulsim/controller/words"
	"statefulsim/sim"
	"statefulsim/sim/alerts/verdict"
	"statefulsim/sim/trace"
	"statefulsim/sim/view/story"
)

// noticedWithin is how long after a step the objects may show its effect.
const noticedWithin = 90 * time.Second

// absence is a period in which a set wanted a pod that was not Ready.
type absence struct {
	set, pod string // as events name them
	span
	ending time.Duration // how much of it went by while the old pod was shutting down
	first  bool          // the pod had never been Ready
}

// census follows the sets of a cluster through a run.
type census struct {
	current map[string]*absence      // by pod
	all     []*absence               // in the order of their beginning
	ready   map[string]bool          // the pods that have been Ready
	start   map[string]time.Duration // by set: the longest first start of a pod
	wanted  map[string]time.Duration // by set: when it last wanted pods
	before  time.Duration
	zero    time.Time // the date at which the run began
}

// setsDown returns the sets that are gone, and those with a pod that was away for longer than a restart takes.
func (o *Observation) setsDown(rec *sim.Recording) (all []*failure) {
	c := &census{zero: startOf(rec), current: map[string]*absence{}, ready: map[string]bool{}, start: map[string]time.Duration{}, wanted: map[string]time.Duration{}}
	for at, view := range samples(rec) {
		c.count(at, view)
	}
	pods, served := map[*failure][]string{}, map[*failure]bool{}
	for _, a := range c.all {
		if a.until-a.from-a.ending <= c.start[a.set]+unnoticed || a.first && a.until-a.from < longestStart {
			continue
		}
		f := named(verdict.PodDown, "", a.set, span{o.causeOf(a.from, noticedWithin), a.until})
		if at := slices.IndexFunc(all, func(had *failure) bool { return had.sameObject(f) && had.until+unnoticed > f.from }); at >= 0 {
			f = all[at]
		} else {
			all = append(all, f)
		}
		_, pod := trace.SplitName(a.pod)
		if a.until == forever && f.until != forever { // those that came back are not named beside one that did not
			pods[f], served[f] = nil, false
		}
		if f.until = max(f.until, a.until); f.until != forever || a.until == forever {
			pods[f], served[f] = story.Union(pods[f], []string{pod}), served[f] || !a.first
		}
	}
	for _, f := range all {
		endless := wentDown
		if !served[f] {
			endless = "never became Ready"
		}
		f.what = podsOf(pods[f], f.object) + " " + lasting(f.span, words.Plural(len(pods[f]), "was", "were")+" not Ready", endless)
	}
	return append(all, o.gone(rec, c.wanted)...)
}

func podsOf(pods []string, set string) string {
	if len(pods) <= 3 {
		return words.And(pods)
	}
	return words.Count(len(pods), "pod") + " of " + set
}

func (c *census) count(at time.Duration, view *store.View) {
	absent := map[string]bool{}
	for set := range store.All[*appsv1.StatefulSet](view) {
		for i := range identity.Replicas(set) {
			c.wanted[nameOf(set)] = at
			plain := identity.PodName(set, identity.Start(set)+i)
			name := trace.Name(set.Namespace, plain)
			pod, exists := store.Get[*corev1.Pod](view, set.Namespace, plain)
			if exists && condition.PodReady(pod) {
				c.serves(name, nameOf(set), pod)
				continue
			}
			if !exists && !c.ready[name] && set.Status.Replicas > set.Status.ReadyReplicas {
				continue // it waits for its turn
			}
			if absent[name] = true; c.current[name] == nil {
				c.current[name] = &absence{set: nameOf(set), pod: name, span: span{at, forever}, first: !c.ready[name]}
				c.all = append(c.all, c.current[name])
			} else if exists && pod.DeletionTimestamp != nil && c.zero.Add(at).Before(pod.DeletionTimestamp.Time) {
				c.current[name].ending += at - c.before
			}
		}
	}
	for name, a := range c.current {
		if !absent[name] {
			a.until = at
			delete(c.current, name)
		}
	}
	c.before = at
}

// serves notes that a pod is Ready.
func (c *census) serves(name, set string, pod *corev1.Pod) {
	if !c.ready[name] {
		c.ready[name] = true
		c.start[set] = max(c.start[set], min(condition.ReadySince(pod).Sub(pod.CreationTimestamp.Time), longestStart))
	}
}

// gone returns the sets that had pods, and want none at the end.
func (o *Observation) gone(rec *sim.Recording, wanted map[string]time.Duration) (all []*failure) {
	for _, name := range slices.Sorted(maps.Keys(wanted)) {
		if wanted[name] == rec.Virtual {
			continue
		}
		f := named(verdict.Gone, "", name, span{o.causeOf(wanted[name]+verdict.Threshold, noticedWithin), forever})
		f.what = f.object + " was deleted"
		if _, exists := store.Get[*appsv1.StatefulSet](viewAt(rec, rec.Virtual), f.namespace, f.object); exists {
			f.what = f.object + " was scaled to zero"
		}
		all = append(all, f)
	}
	return all
}

// nodesDown returns the periods in which a node was off or not Ready for longer than it takes to notice that. The first start of a node, and
// maintenance of a cordoned one that comes back, do not count.
func (o *Observation) nodesDown(s *story.Story) (all []*failure) {
	for _, lane := range s.Lanes {
		if lane.Kind != story.NodeLane {
			continue
		}
		var down []span
		for _, p := range lane.Spans {
			if p.State != story.Failed && p.State != story.Unready {
				continue
			}
			if down = append(down, span{p.From, p.Until}); p.Until >= s.Rec.Virtual {
				down[len(down)-1].until = forever
			}
		}
		for _, d := range joined(down) {
			node, exists := store.Get[*corev1.Node](viewAt(s.Rec, d.from), "", lane.Name)
			planned := (exists && node.Spec.Unschedulable || d.from == lane.Spans[0].From) && d.until-d.from < aftermath
			if d.from = o.causeOf(d.from, noticedWithin); !planned && d.until-d.from > unnoticed {
				all = append(all, &failure{kind: verdict.NodeDown, object: lane.Name, span: d, what: nodeWord(lane.Name) + " " + lasting(d, "was down", wentDown)})
			}
		}
	}
	slices.SortStableFunc(all, func(a, b *failure) int { return cmp.Compare(a.from, b.from) })
	return all
}

func nodeWord(name string) string {
	if strings.HasPrefix(name, "node") {
		return name
	}
	return "node " + name
}
