package why

import (
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"statefulsim/controller/store"
	"statefulsim/sim/record"
	"statefulsim/sim/why/internal/backups"
	"statefulsim/sim/why/internal/databases"
	"statefulsim/sim/why/internal/network"
	"statefulsim/sim/why/internal/nodes"
	"statefulsim/sim/why/internal/storage"
	"statefulsim/sim/why/internal/stuck"
)

// Findings, their cures, and what else the rules return.
type (
	Finding  = stuck.Finding
	Symptom  = stuck.Symptom
	Trial    = stuck.Trial
	Step     = stuck.Step
	Cure     = stuck.Cure
	Comment  = stuck.Comment
	Proof    = stuck.Proof
	Loss     = stuck.Loss
	Cost     = stuck.Cost
	Remark   = stuck.Remark
	Topic    = stuck.Topic
	Reason   = backups.Reason
	Owed     = databases.Owed
	Division = network.Division

	AsRequestedGoal = stuck.AsRequestedGoal
)

// Values that callers compare with, or wait for.
const (
	OtherSymptom     = stuck.OtherSymptom
	NoLeader         = stuck.NoLeader
	FailsRequests    = stuck.FailsRequests
	ServesNobody     = stuck.ServesNobody
	SeveralPrimaries = stuck.SeveralPrimaries
	NotReady         = stuck.NotReady
	ForcedDetach     = stuck.ForcedDetach
	LossUnstated     = stuck.LossUnstated
	NothingLost      = stuck.NothingLost
	NothingMoreLost  = stuck.NothingMoreLost
	SomeLost         = stuck.SomeLost
	OtherTopic       = stuck.OtherTopic
	KeepsVolume      = stuck.KeepsVolume
	FillsFromPeers   = stuck.FillsFromPeers
	NeedsVolumes     = stuck.NeedsVolumes
	VacantClaims     = stuck.VacantClaims
	NeedsReplication = stuck.NeedsReplication
	NeedsPeersFile   = stuck.NeedsPeersFile
	WritesAtRisk     = stuck.WritesAtRisk
	EvictionRetry    = nodes.EvictionRetry
)

// Broken reports whether something is so at an instant that does more harm the longer it lasts: two primaries of a set, two processes
// of one pod, or data that is lost already.
func Broken(rec *record.Recording, at time.Duration) bool { return databases.Broken(rec, at) }

// LogsDiffer reports whether an invariant is about what the simulated members of a database have in their logs.
func LogsDiffer(invariant string) bool { return databases.LogsDiffer(invariant) }

// ParseClock reads an instant as it is shown ("76.7 s", "7:00", "2:29:58") or as a duration ("90s", "5m").
func ParseClock(text string) (time.Duration, error) { return stuck.ParseClock(text) }

// Connected says which simulated clients have kept a database from being deleted since an instant although somebody had scaled a
// Deployment to 0: these do not belong to any.
func Connected(rec *record.Recording, since time.Duration) (all []string) {
	return backups.Connected(rec, since)
}

// AsReasons returns facts that are whole sentences.
func AsReasons(facts []string) (all []Reason) { return backups.AsReasons(facts) }

// Wait is the cure of what ends by itself.
func Wait() Cure { return stuck.Wait() }

// Lines are the cures as text.
func Lines(cures []Cure) []string { return stuck.Lines(cures) }

// Expanded reports whether a claim has the size that it requests.
func Expanded(claim *corev1.PersistentVolumeClaim) bool { return storage.Expanded(claim) }

// LastOfDatabase returns the last event that the database in a pod caused, or nil if there has been none since the pod was created.
func LastOfDatabase(events []record.Event, pod string) *record.Event {
	return stuck.LastOfDatabase(events, pod)
}

// Unpropagated reports whether the status of a Federated object says that a cluster lacks it.
func Unpropagated(o *unstructured.Unstructured) bool { return network.Unpropagated(o) }

// DiskGone reports whether a volume is the disk of a machine that no longer exists.
func DiskGone(view *store.View, volume *corev1.PersistentVolume) bool {
	return stuck.DiskGone(view, volume)
}

// Sufficing reports whether a set is Serving, and one of its members hears from enough copies of each part.
func Sufficing(now *record.Frame, set string, leads bool) bool {
	return databases.Sufficing(now, set, leads)
}

// MemberIn returns the member that runs in a pod, or nil.
func MemberIn(now *record.Frame, pod string) *record.MemberState { return stuck.MemberIn(now, pod) }

// Repaired reports whether a member of a ring reports that it has finished a repair.
func Repaired(e *record.Event) bool { return databases.Repaired(e) }

// OwedTo returns what the operator of a set still has to do, in the order in which it does that.
func OwedTo(view *store.View, set *appsv1.StatefulSet) (all []Owed) {
	return databases.OwedTo(view, set)
}

// MayLead reports whether a pod has the label of a primary, or labels that its operator does not manage.
func MayLead(pod *corev1.Pod) bool { return databases.MayLead(pod) }
