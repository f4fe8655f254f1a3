package story

import (
	"cmp"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/types"

	"statefulsim/controller/identity"
	"statefulsim/sim/record"
	"statefulsim/sim/trace"
)

// stray is a process that is still running although its pod no longer exists in the API server. This happens on nodes that are cut off, where the
// kubelet is not told to stop it.
type stray struct {
	pod, node   string
	from, until time.Duration
	seq         int // the event that removed the pod, or that started the process if that was later
}

// removal says when a pod was removed from the API server, and by which event.
type removal struct {
	at  time.Duration
	seq int
}

// straysOf finds the strays among all processes, in the order in which they began. It merges those of the same pod.
func straysOf(processes []record.Process, removed map[types.UID]removal) (all []stray) {
	places := map[types.UID]int{}
	for i := range processes {
		p := &processes[i]
		gone, is := removed[p.UID]
		if !is || p.Until <= gone.at {
			continue
		}
		s := stray{p.Pod, p.Node, gone.at, p.Until, gone.seq}
		if p.From > gone.at {
			s.from, s.seq = p.From, p.Began
		}
		if at, is := places[p.UID]; is && s.from <= all[at].until {
			all[at].until = max(all[at].until, s.until)
			continue
		}
		places[p.UID] = len(all)
		all = append(all, s)
	}
	return all
}

// noticed is how long a process must outlive its pod to get its own lane. Processes that are just ending do not.
const noticed = 2 * time.Second

// drawStrays draws the strays that last, with a lane for each pod and node.
func (b *laneBuilder) drawStrays(strays []stray) {
	for _, s := range strays {
		if s.until-s.from < noticed {
			continue
		}
		name := s.pod + " on " + s.node
		b.drawn[name] = s
		b.pods.named(name).become(Span{From: s.from, State: Broken, Text: "still runs on " + s.node + ", though its pod is deleted", Seq: s.seq})
		b.pods.named(name).end(s.until)
	}
}

// about returns the pod that a lane is about, and the node if it is about a stray.
func (b *laneBuilder) about(lane string) (pod, node string) {
	if s, is := b.drawn[lane]; is {
		return s.pod, s.node
	}
	return lane, ""
}

// compareLanes puts the lanes of strays below that of their pod.
func (b *laneBuilder) compareLanes(x, y string) int {
	podX, nodeX := b.about(x)
	podY, nodeY := b.about(y)
	return cmp.Or(CompareNames(podX, podY), CompareNames(nodeX, nodeY))
}

// podLanes returns the lanes of the pods, with the periods in which a pod ran twice marked as Broken.
func (b *laneBuilder) podLanes() []Lane {
	lanes := b.pods.appendTo(nil, PodLane)
	slices.SortStableFunc(lanes, func(x, y Lane) int { return b.compareLanes(x.Name, y.Name) })
	twice := twiceOf(b.rec.Doubles)
	for i := range lanes {
		pod, _ := b.about(lanes[i].Name)
		if above := twice[pod]; above != nil {
			lanes[i].Spans = over(lanes[i].Spans, above)
		}
	}
	return lanes
}

// doubled is a period in which two processes of the same pod name ran, with the event that ended it.
type doubled struct {
	Span
	ended int
}

// twiceOf returns the periods in which two processes of the same pod name ran at once, by pod. It merges adjacent ones.
func twiceOf(doubles []record.Double) map[string][]doubled {
	all := map[string][]doubled{}
	for i := range doubles {
		d := &doubles[i]
		spans := all[d.Pod]
		if n := len(spans); n > 0 && spans[n-1].Until >= d.From {
			if last := &spans[n-1]; d.Until > last.Until {
				last.Until, last.ended = d.Until, d.Ended
			}
			continue
		}
		if d.From < d.Until {
			all[d.Pod] = append(spans, doubled{Span{From: d.From, Until: d.Until, State: Broken, Text: "runs twice, " + d.Where(), Seq: d.Began}, d.Ended})
		}
	}
	return all
}

// over draws the spans in above over the others, and keeps the uncovered parts of those.
func over(spans []Span, above []doubled) (all []Span) {
	for _, s := range spans {
		for _, top := range above {
			if top.Until <= s.From || top.From >= s.Until {
				continue
			}
			if s.From < top.From {
				before := s
				before.Until = top.From
				all = append(all, before)
			}
			s.From, s.Seq = min(top.Until, s.Until), top.ended
		}
		if s.From < s.Until {
			all = append(all, s)
		}
	}
	for _, top := range above {
		all = append(all, top.Span)
	}
	slices.SortFunc(all, func(a, b Span) int { return cmp.Compare(a.From, b.From) })
	return all
}

// straysOn returns the strays on a node at the instant.
func (now *instant) straysOn(node string) (all []Stray) {
	for _, s := range now.story.strays {
		if s.node == node && now.within(s.from, s.until) {
			namespace, name := trace.SplitName(s.pod)
			all = append(all, Stray{namespace, name, s.from})
		}
	}
	return all
}

// twice returns the nodes on which processes of a pod name run at once, or nil.
func (now *instant) twice(pod string) (nodes []string) {
	for i := range now.story.Rec.Doubles {
		d := &now.story.Rec.Doubles[i]
		if d.Pod != pod || !now.within(d.From, d.Until) {
			continue
		}
		for _, node := range d.Nodes {
			if !slices.Contains(nodes, node) {
				nodes = append(nodes, node)
			}
		}
	}
	return nodes
}

// rivals returns the other pods that accept writes at the same time as a pod, with their nodes. Only one pod should.
func (now *instant) rivals(pod string) (others []string) {
	for i := range now.story.Rec.SplitBrains {
		s := &now.story.Rec.SplitBrains[i]
		until := s.Until
		if until == 0 {
			until = now.story.Rec.Virtual
		}
		namespace, name := trace.SplitName(pod)
		set, _ := identity.OfName(name)
		own := trace.Name(namespace, now.story.Rec.Scenario.DatabaseOf(namespace, set)) == s.Set
		if !own || !now.within(s.From, until) || !slices.Contains(s.Names, pod) {
			continue
		}
		for i, name := range s.Names {
			if name != pod {
				others = append(others, s.Pods[i])
			}
		}
		return others
	}
	return nil
}

// within reports whether the instant is in a period. A period that lasts until the end of the run includes the end.
func (now *instant) within(from, until time.Duration) bool {
	return from <= now.scene.At && (now.scene.At < until || until == now.story.Rec.Virtual)
}
