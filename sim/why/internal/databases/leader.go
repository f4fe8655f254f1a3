package databases

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/condition"
	"statefulsim/controller/store"
	"statefulsim/controller/words"
	"statefulsim/scenarios/lang"
	"statefulsim/sim/internal/kubecmd"
	"statefulsim/sim/internal/snapshot"
	"statefulsim/sim/record"
	"statefulsim/sim/trace"
	"statefulsim/sim/why/internal/membership"
	"statefulsim/sim/why/internal/nodes"
	"statefulsim/sim/why/internal/stuck"
)

// trouble describes why there is no leader.
func trouble(s *Snapshot, g *membership.Group) string {
	have := fmt.Sprintf("%d of %d members running (%d needed)", len(g.Live), len(g.Voters), g.Quorum())
	if gone := g.Missing(); len(g.Live) < g.Quorum() {
		lost := have + "; missing: " + strings.Join(gone, ", ")
		if len(g.Dismissed()) > 0 {
			lost += ". " + g.Dismissal()
		}
		return lost
	}
	if changes := membership.Renumbered(s, g); len(changes) > 0 {
		return have + ", but they know each other by IP addresses that have changed: " + strings.Join(changes, "; ")
	}
	if faults := s.NetworkFaults(); len(faults) > 0 {
		return have + ", but none gets a majority of the votes while " + stuck.StillLast(faults)
	}
	return have + ", but none gets a majority of the votes"
}

const quorumSource = "github.com/hashicorp/raft raft.go:runCandidate, quorumSize"

// NoLeader reports raft groups that have no leader, and get none.
func NoLeader(s *Snapshot, earlier Earlier) (found []Finding) {
	for set := range store.All[*appsv1.StatefulSet](s.View) {
		g := membership.GroupOf(s, set)
		if g == nil || !s.RunsRaft(set) || g.Leader != "" || g.Seq == 0 || !s.Impatient(g.Since) || len(g.Voters) == 1 && earlier.Of("Pod "+g.Voters[0]) != nil { // what holds up the only member says it all
			continue
		}
		f := Finding{
			State: "no leader", Symptom: stuck.NoLeader, Goal: stuck.QuorumGoal{},
			Since: g.Since, Forever: true, From: append(stuck.FaultStarts(s.DNSFaults()), g.Seq), Source: quorumSource,
			Rule: "A database whose members elect a leader takes writes only while a majority of them is available: " +
				trouble(s, g) + ".",
		}
		if !nodes.CrowdedOut(earlier, g.Missing()...) { // else the others come by themselves once it has its place
			f.Cure, f.Files = membership.VotersCure(s, g)
		}
		if len(g.Live) < g.Quorum() && comes(s, earlier, g) {
			f.Forever, f.Hoped, f.Until = false, true, "enough of its members have started"
		}
		if shared := membership.SharedNode(s, g); shared != "" {
			f.Details = append(f.Details, shared)
		}
		if len(g.Voters) == 1 && len(g.Live) == 0 {
			f.Rule = "The only member is not running, so nothing can take over."
		}
		for _, name := range g.Missing() {
			if b := earlier.Of("Pod " + name); b != nil {
				f.From = append(f.From, b.From...)
			}
			if e := s.LastAbout("Pod", name, trace.VerbDelete, ""); e != nil {
				f.From = append(f.From, e.Seq)
			}
		}
		if len(g.Live) < g.Quorum() {
			f.Cure = append(append(f.Cure, membership.ReturnCure(s, g.Missing())...),
				peersFileCure(s, g, "only if a majority is lost for good"))
		} else {
			f.Cure = append(f.Cure, meetCure(s, g))
			for _, p := range g.Live {
				if b := earlier.Of("Pod " + p.Pod); b != nil && len(b.Cure) > 0 && b.Cure[0].Typed() {
					f.Cure = []Cure{stuck.FixFirst("Pod "+p.Pod, " ("+b.State+")")}
				}
			}
		}
		found = append(found, stuck.Complete(s, stuck.ObjectOf(set), f))
	}
	return found
}

// peersFileCure goes on with the running member that has the most. only says when to do that.
func peersFileCure(s *Snapshot, g *membership.Group, only string) Cure {
	c := stuck.Manual(only + ": recover from one peer with peers.json; acknowledged writes may be lost")
	c.Loses = true
	if g.Runs.Preset != "" && len(g.Live) > 0 {
		best := slices.MaxFunc(g.Live, func(a, b record.MemberState) int { return cmp.Compare(a.LastIndex, b.LastIndex) }).Pod
		others := slices.DeleteFunc(slices.Clone(g.Voters), func(pod string) bool { return pod == best })
		wanted := slices.DeleteFunc(slices.Clone(others), func(pod string) bool { return slices.Contains(g.Dismissed(), pod) })
		roles := trace.Roles{trace.Subject: {best}, "others": others, "wanted": wanted}
		c = membership.RemedyCure(s, trace.Remedy{Action: trace.Action{Runbook: g.Runs.Preset + "/peers-json", Roles: roles}, Note: only, Loses: true})
		if len(others) > 0 {
			c.Note = stuck.Clauses(c.Note, "it gives up the data of "+words.And(others))
		}
	}
	return c.WithRemarks(stuck.Remark{Topic: stuck.NeedsPeersFile})
}

// needsLeader reports whether a member is Ready only with a leader. A probe that opens a connection asks only whether its process listens.
func needsLeader(s *Snapshot, pod *corev1.Pod) bool {
	runs := s.Rec.Scenario.Runs.Of(s.SetOf(pod))
	if s.ReportsState(s.SetOf(pod)) {
		return probedTrouble(s, pod)
	}
	server, _ := s.Listener(s.SetOf(pod), &pod.Spec)
	return runs.Ready == lang.ReadyLeader || runs.Ready == "" && (server.ReadinessProbe == nil || server.ReadinessProbe.TCPSocket == nil)
}

// comes reports whether enough members for a leader are on their way: their pods start, or the set creates them then.
func comes(s *Snapshot, earlier Earlier, g *membership.Group) bool {
	coming := len(g.Live)
	for _, name := range g.Missing() {
		namespace, short := trace.SplitName(name)
		pod, there := store.Get[*corev1.Pod](s.View, namespace, short)
		if !there {
			pod = s.LowestUnready(g.Set) // for which the set waits before it creates others
		}
		if pod == nil || pod.DeletionTimestamp != nil {
			continue
		}
		if found := earlier.Of(stuck.ObjectOf(pod)); found == nil && !snapshot.Settled(pod) ||
			found != nil && found.Hoped {
			coming++
		}
	}
	return coming >= g.Quorum()
}

// Deadlocked explains a pod whose readiness asks for a quorum, in a set that creates the other voters only when it is Ready.
func Deadlocked(s *Snapshot, pod *corev1.Pod) *Finding {
	set := s.SetOf(pod)
	f, says := stuck.NotReadyDraft(s, pod)
	if f == nil || set == nil || stuck.Parallel(set) || errors.Is(says.Err, trace.ErrStarting) || !needsLeader(s, pod) {
		return nil
	}
	g := membership.GroupOf(s, set)
	if g == nil || g.Serves || g.Enough() || !s.NeedsQuorum(set) {
		return nil
	}
	absent := membership.Unmade(s, g)
	if len(absent) == 0 || len(g.Dismissed()) > 0 || s.LowestUnready(set) != pod {
		return nil
	}
	needs := "with a leader. A leader needs"
	if !g.Runs.Leads() {
		needs = "while it serves. For that it needs"
	}
	f.Rule = fmt.Sprintf("This is a deadlock. %s is Ready only %s %d of %d members. Under OrderedReady the set creates %s only when %s is Ready.",
		pod.Name, needs, g.Quorum(), len(g.Voters), words.And(absent), pod.Name)
	if f.Source = "pkg/controller/statefulset/stateful_set_control.go:processReplica"; s.RunsRaft(set) {
		f.Source += "; " + quorumSource
	}
	f.Links = []string{"https://github.com/bitnami/charts/pull/25931", "https://github.com/cockroachdb/cockroach-operator/issues/470", "https://github.com/kubernetes/kubernetes/issues/38418"}
	for _, name := range absent {
		f.From = append(f.From, lostWith(s, name))
	}
	f.Cure, f.Files = membership.VotersCure(s, g)
	for i := range f.Cure {
		f.Cure[i].Note = "breaks the deadlock: the set no longer waits for any pod; " + f.Cure[i].Note
	}
	f.Cure = append(f.Cure, stuck.Manual("or break the deadlock in the readiness probe: check whether the process is serving, not whether the group has a leader"))
	return f
}

// Leaderless explains any other raft peer that is not Ready because it has no leader.
func Leaderless(s *Snapshot, pod *corev1.Pod) *Finding {
	f, _ := stuck.NotReadyDraft(s, pod)
	g := membership.GroupOf(s, s.SetOf(pod))
	if f == nil || g == nil || !s.RunsRaft(g.Set) {
		return nil
	}
	i := slices.IndexFunc(g.Live, func(p record.PeerState) bool { return p.Pod == snapshot.NameOf(pod) })
	if i < 0 || g.Live[i].Leader != "" {
		return nil
	}
	f.Source = quorumSource
	if g.Leader != "" {
		f.Rule = "A member is Ready when it hears from a leader. " + pod.Name + " does not hear from " + g.Leader +
			", which leads the others."
		f.Cure = []Cure{stuck.Repair("repair the network between " + pod.Name + " and " + g.Leader +
			": the member then follows the leader")}
		return f
	}
	f.Rule = "A member is Ready when it has a leader, but there is none: " + trouble(s, g) + "."
	f.From = append(append(f.From, g.Seq), stuck.FaultStarts(s.DNSFaults())...)
	f.Cure, f.Files = membership.VotersCure(s, g)
	f.Cure = append(f.Cure, membership.ReturnCure(s, g.Missing())...)
	if shared := membership.SharedNode(s, g); shared != "" {
		f.Details = append(f.Details, shared)
	}
	for _, name := range g.Missing() {
		f.From = append(f.From, lostWith(s, name))
	}
	if len(g.Live) >= g.Quorum() {
		f.Cure = []Cure{meetCure(s, g)}
	}
	return f
}

// meetCure lets voters that run find each other again.
func meetCure(s *Snapshot, g *membership.Group) Cure {
	if len(membership.Renumbered(s, g)) > 0 {
		const next = "for next time: have the members use each other's DNS names, which are stable"
		if g.Runs.Preset != "" {
			return peersFileCure(s, g, "only if the pods cannot get their old addresses back").WithRemarks(stuck.Remark{Text: next})
		}
		return stuck.Manual("give each member the current addresses of the others in a file peers.json, and restart them all", next).
			WithRemarks(stuck.Remark{Topic: stuck.NeedsPeersFile})
	}
	if len(s.NetworkFaults()) == 0 {
		return stuck.Repair("check the members' logs to see why no election completes")
	}
	return stuck.Repair("repair the network or DNS between the members: they then elect a leader")
}

// lostWith is the event that a voter's process was lost with: its node's, or its pod's deletion; 0 for none.
func lostWith(s *Snapshot, voter string) int {
	for pod := range store.All[*corev1.Pod](s.View) {
		if q := s.SilenceOf(pod.Spec.NodeName); snapshot.NameOf(pod) == voter && q != nil {
			return q.Seq
		}
	}
	if e := s.LastAbout("Pod", voter, trace.VerbDelete, ""); e != nil {
		return cmp.Or(MachineOf(s, e.Seq), e.Seq)
	}
	return 0
}

// MachineOf returns the event with which the machine of a pod was deleted, if the pod was deleted because of that; 0 if it was not.
func MachineOf(s *Snapshot, deletion int) int {
	e := s.Event(deletion)
	if e == nil || e.Kind != store.Pod.String() || e.Actor != "pod-garbage-collector" {
		return 0
	}
	namespace, name := trace.SplitName(e.Name)
	then := snapshot.At(s.Rec, e.At-time.Nanosecond)
	if pod, there := store.Get[*corev1.Pod](then.View, namespace, name); there {
		if gone := s.LastAbout(trace.KindMachine, pod.Spec.NodeName, trace.VerbTerminate, ""); gone != nil {
			return gone.Seq
		}
	}
	return 0
}

// UnresolvedPeers explains members of a quorum that do not find each other in DNS.
func UnresolvedPeers(s *Snapshot, pod *corev1.Pod) *Finding {
	f, _ := stuck.NotReadyDraft(s, pod)
	set := s.SetOf(pod)
	if f == nil || set == nil || !s.RunsRaft(set) && !(s.NeedsQuorum(set) && probedTrouble(s, pod)) {
		return nil
	}
	if g := membership.GroupOf(s, set); g != nil && (g.Serves && slices.ContainsFunc(g.Live, func(p record.PeerState) bool { return p.Pod == snapshot.NameOf(pod) }) || !g.Serves && !g.Enough()) {
		return nil
	}
	service, there := store.Get[*corev1.Service](s.View, set.Namespace, set.Spec.ServiceName)
	switch {
	case there && service.Spec.PublishNotReadyAddresses:
		return nil
	case there && slices.ContainsFunc(s.PodsOf(set), condition.PodReady):
		return nil
	case there:
		f.Rule = "A headless Service has DNS names only for Ready pods, unless it publishes the others too. A peer of " + set.Name +
			" becomes Ready only when it has found the others by those names."
		f.Cure = []Cure{stuck.Typed(stuck.Publishing(service, true), `harmless for a Service that only provides DNS names`)}
	default:
		f.Rule = "The pods get their DNS names from the Service in the set's serviceName. There is no Service " + set.Spec.ServiceName + ", so the peers of " +
			set.Name + " have no names and cannot find each other."
		file := set.Spec.ServiceName + "-service.yaml"
		f.Files = map[string][]lang.Manifest{file: {{Object: headless(set)}}}
		f.Cure = []Cure{stuck.Typed(kubecmd.Apply(file), "a headless Service (clusterIP: None) named "+set.Spec.ServiceName+" with publishNotReadyAddresses: true and the pods' selector")}
	}
	f.Source = "pkg/controller/endpointslice (ready or publishNotReadyAddresses); kubernetes.io/docs/concepts/workloads/controllers/statefulset/#stable-network-id"
	f.Links = []string{"https://github.com/nats-io/k8s/issues/441", "https://github.com/kubernetes/kubernetes/issues/92559", "https://github.com/qdrant/qdrant-helm/pull/115"}
	f.Details = append(f.Details, fmt.Sprintf("a negative DNS answer is cached for %v (dns.negative)", s.Rec.Scenario.Cluster.DNS.Negative))
	return f
}
