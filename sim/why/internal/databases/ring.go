package databases

import (
	"slices"
	"sort"
	"strconv"
	"time"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/store"
	"statefulsim/scenarios/lang"
	"statefulsim/sim/record"
	"statefulsim/sim/trace"
	"statefulsim/sim/why/internal/membership"
	"statefulsim/sim/why/internal/pods"
	"statefulsim/sim/why/internal/stuck"
)

// gossipMeets is ample time for two members of a ring to meet, if one has the address of the other.
const gossipMeets = 15 * time.Second

// LoneSeeds reports seeds of Cassandra that have come back without their data, and have bootstrapped a second ring.
func LoneSeeds(s *Snapshot, earlier Earlier) (found []Finding) {
	next := sort.Search(len(s.Rec.Frames), func(i int) bool { return s.Rec.Frames[i].At > s.At-gossipMeets })
	then := &s.Rec.Frames[max(next-1, 0)]
	for i := range s.Frame.Members {
		own := &s.Frame.Members[i]
		object, other := store.Pod.String()+" "+own.Pod, leftBehind(s.Frame, own.Pod)
		explained := earlier.Of(object) != nil || stuck.Explains(found, object)
		if other == nil || leftBehind(then, own.Pod) == nil || explained {
			continue
		}
		f := Finding{State: "is a ring of its own", Forever: true, Goal: stuck.OneRingGoal{},
			Source: "apache/cassandra: gms/Gossiper.java",
			Rule: own.Pod + " came back without its data and found no other seed, so it bootstrapped a second, empty ring. " +
				"The others still try its old address: they look up the seeds only when they start.",
			Cure: []Cure{membership.RemedyCure(s, repairOf(s, own, other))}}
		if opened := s.Last(trace.KindMember, own.Pod, func(e *record.Event) bool { return e.Verb == trace.VerbOpen }); opened != nil {
			f.Since, f.From = opened.At, []int{opened.Seq}
		}
		namespace, name := trace.SplitName(own.Pod)
		if pod, there := store.Get[*corev1.Pod](s.View, namespace, name); there {
			pods.EmptiedWith(s, pod, &f)
		}
		found = append(found, stuck.Complete(s, object, f))
	}
	return found
}

// leftBehind returns a member that misses a pod, while the member in that pod serves in a ring that has nobody else; or nil.
func leftBehind(frame *record.Frame, pod string) *record.MemberState {
	own := stuck.MemberIn(frame, pod)
	if own == nil || own.Kind != "ring" || own.Trouble != nil || len(own.Voters) != 1 {
		return nil
	}
	for i := range frame.Members {
		if m := &frame.Members[i]; m.Trouble == nil && slices.Contains(m.Missing, pod) {
			return m
		}
	}
	return nil
}

// repairOf returns the remedy for a member that lacks rows, by the ring as another member knows it, or as it does itself. A repair fails
// while an owner is down, so dead host IDs have to go first.
func repairOf(s *Snapshot, m, via *record.MemberState) (remedy trace.Remedy) {
	former, up := via.Former, len(via.Voters)-len(via.Former)
	var apart []string
	if via != m {
		former, up = append(slices.Clone(former), m.Pod), up-1
		apart = slices.DeleteFunc(slices.Clone(via.Voters), func(pod string) bool { return pod == m.Pod || stuck.MemberIn(s.Frame, pod) == nil })
	}
	for _, pod := range apart {
		remedy.Steps = append(remedy.Steps, trace.Order{Pod: pod, Command: "nodetool reloadseeds"})
	}
	for _, dead := range former {
		_, pod := trace.SplitName(dead)
		remedy.Steps = append(remedy.Steps, trace.Order{Pod: via.Pod, Command: "nodetool removenode " + pod})
	}
	remedy.Steps = append(remedy.Steps, trace.Order{Pod: m.Pod, Command: "nodetool repair --full"})
	remedy.Action = trace.Action{Runbook: "cassandra/repair", Roles: trace.Roles{trace.Subject: {m.Pod}, "via": {via.Pod}, "apart": apart},
		Given: map[string]string{"up": strconv.Itoa(up), "dead": strconv.Itoa(len(former))}}
	if s.Rec.Scenario.Runs.Named(m.Set).Preset == lang.Scylla {
		remedy.Action.Runbook = "scylladb/repair"
	}
	return remedy
}
