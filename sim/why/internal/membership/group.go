package membership

import (
	"fmt"
	"slices"
	"strings"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/identity"
	"statefulsim/controller/store"
	"statefulsim/scenarios/lang"
	"statefulsim/sim/internal/snapshot"
	"statefulsim/sim/record"
	"statefulsim/sim/trace"
	"statefulsim/sim/why/internal/stuck"
)

// Group is the database in a set's pods, if its members know each other.
type Group struct {
	Set     *appsv1.StatefulSet
	Runs    lang.Process
	Voters  []string             // the pods that its own configuration counts; if no running member knows it, those that belonged to it and are wanted
	podless []string             // those of them that are no pods
	Needs   int                  // how many of them must answer; 0 if no member says
	Live    []record.MemberState // those of them whose process runs
	Members []record.MemberState // those that run in the set, whether they count or not
	Leader  string               // "" for none
	Serves  bool                 // it has a member that serves, and a leader if it needs one
	Since   time.Duration        // since when there has been no leader
	Seq     int                  // the event that reports it
}

// GroupOf is nil for a set without such a database, or if that was never founded.
func GroupOf(s *Snapshot, set *appsv1.StatefulSet) *Group {
	if set == nil || !s.RunsRaft(set) && !s.ReportsState(set) {
		return nil
	}
	name := snapshot.NameOf(set)
	g := &Group{Set: set, Runs: s.Rec.Scenario.Runs.Of(set)}
	if lost := s.LastAbout(trace.KindPrimary, name, trace.VerbLose, ""); lost != nil {
		g.Since, g.Seq = lost.At, lost.Seq
	}
	if g.Voters, g.Needs = configured(s, set); len(g.Voters) == 0 {
		g.Voters = opened(s, set)
	}
	for _, m := range s.Frame.Members {
		if m.Set == name {
			g.Members, g.podless = append(g.Members, m), append(g.podless, m.Podless...)
		}
		if slices.Contains(g.Voters, m.Pod) {
			g.Live = append(g.Live, m)
		}
		if m.Leads && (slices.Contains(g.Voters, m.Pod) || m.Set == name && s.ReportsState(set)) {
			g.Leader = m.Pod
		}
	}
	if len(g.Voters) == 0 {
		return nil
	}
	g.Serves = g.Leader != ""
	if s.ReportsState(set) {
		g.Serves = Serving(s.Frame, name, g.Runs.Leads())
	}
	return g
}

// configured returns the voters, and how many of them are needed, as the member of a set knows them that has most of the log.
func configured(s *Snapshot, set *appsv1.StatefulSet) (voters []string, needs int) {
	most := uint64(0)
	for _, m := range s.Frame.Members {
		if m.Set == snapshot.NameOf(set) && len(m.Voters) > 0 && m.LastIndex >= most {
			voters, needs, most = m.Voters, m.Needs, m.LastIndex
		}
	}
	return voters, needs
}

// opened returns the pods that a set wants, and in which a member has ever run.
func opened(s *Snapshot, set *appsv1.StatefulSet) (names []string) {
	opens := func(e *record.Event) bool {
		return e.Verb == trace.VerbBootstrap || e.Verb == trace.VerbOpen || e.Kind == trace.KindMember
	}
	for i := range identity.Replicas(set) {
		name := trace.Name(set.Namespace, identity.PodName(set, identity.Start(set)+i))
		if s.Last(trace.KindPeer, name, opens) != nil || s.Last(trace.KindMember, name, opens) != nil {
			names = append(names, name)
		}
	}
	return names
}

// Dismissed are the voters that are missing because their set does not want their pods any more.
func (g *Group) Dismissed() (names []string) {
	for _, name := range g.Missing() {
		if of, n := identity.OfName(name); of == snapshot.NameOf(g.Set) && !identity.Wants(g.Set, n) {
			names = append(names, name)
		}
	}
	return names
}

// Dismissal describes that there are such voters.
func (g *Group) Dismissal() string {
	return fmt.Sprintf("With replicas: %d the set no longer creates %s, but the others still count them as members: they were not removed from the database before the scale-down",
		identity.Replicas(g.Set), strings.Join(g.Dismissed(), ", "))
}

// Quorum is how many voters have to run. If no member says so, it is a majority where they vote, and all of them
// elsewhere.
func (g *Group) Quorum() int {
	switch {
	case g.Needs > 0:
		return g.Needs
	case g.Runs.Is().Family == lang.Quorum:
		return len(g.Voters)/2 + 1
	}
	return len(g.Voters)
}

// Enough reports whether so many run.
func (g *Group) Enough() bool { return len(g.Live) >= g.Quorum() }

// Missing are the voters whose processes do not run. It leaves out those that are no pods, such as "the former db-2".
func (g *Group) Missing() []string {
	return slices.DeleteFunc(slices.Clone(g.Voters), func(name string) bool {
		return slices.Contains(g.podless, name) || slices.ContainsFunc(g.Live, func(p record.PeerState) bool { return p.Pod == name })
	})
}

// PrimaryOf is the pod that leads a set's members; nil if none does, or if they do not know each other.
func PrimaryOf(s *Snapshot, set *appsv1.StatefulSet) *corev1.Pod {
	if g := GroupOf(s, set); g != nil {
		namespace, name := trace.SplitName(g.Leader)
		primary, _ := store.Get[*corev1.Pod](s.View, namespace, name)
		return primary
	}
	for _, pod := range s.PodsOf(set) {
		if s.Rec.Scenario.Runs.Of(set).Kind == lang.Replicated && pod.Labels["role"] == "primary" {
			return pod
		}
	}
	return nil
}

// Stranded are the pods that have to begin empty together with one whose disk is gone: all of a quorum that have lost theirs, if it has no majority. But if a member
// still has its volumes, kept, it is that pod alone: several empty ones could be a majority, and begin without the data (apache/kafka: docs/ops.html, "Provisioning Nodes").
// running counts the voters that run, if there is such a member.
func Stranded(s *Snapshot, pod *corev1.Pod) (pods []*corev1.Pod, kept *corev1.Pod, running int) {
	set := s.SetOf(pod)
	g := GroupOf(s, set)
	if g == nil || !s.NeedsQuorum(set) || len(g.Live) >= g.Quorum() {
		return []*corev1.Pod{pod}, nil, 0
	}
	runs := func(pod *corev1.Pod) bool {
		return slices.ContainsFunc(g.Live, func(p record.PeerState) bool { return p.Pod == snapshot.NameOf(pod) })
	}
	for _, other := range s.PodsOf(set) {
		if s.DiskGone(other) {
			pods = append(pods, other)
		} else if kept == nil || runs(other) {
			kept = other
		}
	}
	if kept != nil {
		return []*corev1.Pod{pod}, kept, len(g.Live)
	}
	return pods, nil, 0
}

// Serving reports whether a member of a set serves clients in a frame. With leads, it has to be a leader that serves, or to follow one.
func Serving(now *record.Frame, set string, leads bool) bool {
	return slices.ContainsFunc(now.Members, func(m record.MemberState) bool {
		if m.Set != set || m.Trouble != nil {
			return false
		}
		if !leads || m.Leads || len(m.Parts) > 0 {
			return true
		}
		leader := stuck.MemberIn(now, m.Leader)
		return leader != nil && leader.Leads && leader.Trouble == nil
	})
}
