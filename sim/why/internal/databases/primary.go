package databases

import (
	"fmt"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/condition"
	"statefulsim/controller/identity"
	"statefulsim/controller/store"
	"statefulsim/controller/words"
	"statefulsim/scenarios/lang"
	"statefulsim/sim/internal/snapshot"
	"statefulsim/sim/record"
	"statefulsim/sim/trace"
	"statefulsim/sim/why/internal/membership"
	"statefulsim/sim/why/internal/stuck"
)

// LostPrimary is the event with which a set lost its primary, and that pod's name; nil if it has one, or needs none.
func LostPrimary(s *Snapshot, set *appsv1.StatefulSet) (*record.Event, trace.Lost) {
	lost := s.LastAbout(trace.KindPrimary, snapshot.NameOf(set), trace.VerbLose, "")
	back := s.LastAbout(trace.KindPrimary, snapshot.NameOf(set), trace.VerbRecover, "")
	leads := func(p record.Primary) bool { // also one that restarted after somebody had stopped the whole set
		return p.Set == snapshot.NameOf(set) && p.From <= s.At && (s.At < p.Until || p.Until == s.Rec.Virtual)
	}
	if lost == nil || back != nil && back.Seq > lost.Seq || slices.ContainsFunc(s.Rec.Primaries, leads) ||
		isCopy(s, set) {
		return nil, trace.Lost{}
	}
	primary, _ := lost.Data.(trace.Lost)
	return lost, primary
}

// Fenced explains a set whose primary takes no writes because it cannot renew its lease. Its pods are healthy, and no failover is needed.
func Fenced(s *Snapshot, set *appsv1.StatefulSet, f *Finding) bool {
	lost, primary := LostPrimary(s, set)
	faults := s.FaultsOf("partition", "degrade", "hold")
	if down := s.OutageOf(stuck.ApiServer); down != nil {
		faults = append([]snapshot.Fault{down.Fault}, faults...)
	}
	if lost == nil || primary.Cause != trace.LossLease || len(faults) == 0 {
		return false
	}
	f.Rule = fmt.Sprintf("A primary that is fenced by a lease takes writes only while it keeps renewing the lease with the API server. %s could not renew it for %s and became read-only%s, in case another member had replaced it. It takes writes again as soon as it reaches the API server.",
		primary.Pod, words.Length(s.Rec.Scenario.Runs.Of(set).Replication.LeaseDuration), s.When(" at ", lost.At))
	f.Details = []string{faults[0].Words() + " is still active"}
	f.Source = "patroni.readthedocs.io/en/latest/dcs_failsafe_mode.html"
	f.From = []int{faults[0].Begun.Seq, lost.Seq}
	f.Cure = []Cure{
		stuck.Repair("restore the API server or the network path to it: " + primary.Pod + " then renews its lease; no failover is needed"),
		stuck.Manual("for next time, with Patroni: failsafe_mode: true keeps the primary writable as long as it reaches all members"),
	}
	return true
}

// NotPromoted explains a set without a primary that its operator does not give another one.
func NotPromoted(s *Snapshot, set *appsv1.StatefulSet, f *Finding) bool {
	lost, primary := LostPrimary(s, set)
	if lost == nil {
		return false
	}
	f.Source, f.From = "cloudnative-pg.io/documentation/current/failover", []int{lost.Seq}
	if gone := unfounded(s, set); gone != nil {
		notFounded(s, set, gone, f)
		return true
	}
	if !s.HasFailover(set) {
		return beginsEmpty(s, set, lost, primary.Pod, f)
	}
	f.Rule = fmt.Sprintf("%s has had no primary%s, when %s was lost (%s). The operator promotes the next one", set.Name, s.When(" since ", lost.At), primary.Pod, primary.Why)
	if failoverPaused(s, set, f) || awaitsSpace(s, set, primary.Pod, f) {
		return true
	}
	if idle := s.OutageOf("database-operator"); idle != nil {
		f.Rule += ", but the operator is not working: " + idle.Words() + " is still active."
		f.From = append(f.From, idle.Begun.Seq)
		f.Cure = []Cure{stuck.Repair("restart the operator: it then promotes a replica")}
		return true
	}
	run, missing := instances(s, set)
	needs := identity.Replicas(set) - copies(s, set) + 1
	if s.Rec.Scenario.Runs.Of(set).Replication.Mode != lang.Sync || run >= needs {
		refused := refusedPrimary(s, set)
		if refused != nil {
			noSuccessor(s, set, refused, primary.Pod, f)
		}
		return refused != nil
	}
	f.Rule += fmt.Sprintf(" only when %d answer, since one of these then has every acknowledged write. %d running; missing: %s.", needs, run, strings.Join(missing, ", "))
	f.Cure = membership.ReturnCure(s, missing)
	return true
}

// LacksCopies explains a primary whose writes wait for more instances than run.
func LacksCopies(s *Snapshot, set *appsv1.StatefulSet, f *Finding) bool {
	run, missing := instances(s, set)
	if s.Rec.Scenario.Runs.Of(set).Replication.Mode != lang.Sync || run >= copies(s, set) {
		return false
	}
	f.Rule = fmt.Sprintf("With synchronous replication a write is acknowledged when %d instances have it. %d running; missing: %s.", copies(s, set), run, strings.Join(missing, ", "))
	f.Source = "postgresql.org/docs/current/warm-standby.html#SYNCHRONOUS-REPLICATION"
	f.Cure = append(membership.ReturnCure(s, missing), stuck.Manual("until then, require fewer synchronous copies: acknowledged writes are then on fewer disks"))
	for _, name := range missing {
		f.From = append(f.From, lostWith(s, name))
	}
	return true
}

// copies is how many instances have to have a write before it is acknowledged, with synchronous replication.
func copies(s *Snapshot, set *appsv1.StatefulSet) int {
	if n := s.Rec.Scenario.Runs.Of(set).Replication.SyncReplicas; n > 0 {
		return n
	}
	return identity.Replicas(set)/2 + 1
}

// instances counts the instances of a set that run, and names the others.
func instances(s *Snapshot, set *appsv1.StatefulSet) (run int, missing []string) {
	for i := range identity.Replicas(set) {
		name := identity.PodName(set, identity.Start(set)+i)
		if pod, there := store.Get[*corev1.Pod](s.View, set.Namespace, name); there && pod.DeletionTimestamp == nil && pod.Status.Phase == corev1.PodRunning && !condition.PodTerminal(pod) && s.NodeReports(pod) {
			run++
		} else {
			missing = append(missing, trace.Name(set.Namespace, name))
		}
	}
	return run, missing
}
