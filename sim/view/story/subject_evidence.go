package story

import (
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"

	"statefulsim/controller/condition"
	"statefulsim/controller/identity"
	"statefulsim/controller/store"
	"statefulsim/sim/record"
	"statefulsim/sim/trace"
)

// evidence is what happens in a run, as far as that decides its subject.
type evidence struct {
	hasSets    bool
	updates    bool // a StatefulSet has two revisions or a partition
	votes      bool // members elect their leader
	contested  bool // after the first leader, a vote is split or leaders change again and again
	backsUp    bool
	losesNodes bool
}

// manyElections is the number of elections in one run from which they are its subject.
const manyElections = 4

func (s *Story) gatherEvidence() evidence {
	seen := evidence{votes: len(s.ElectingSets()) > 0}
	seen.backsUp = slices.ContainsFunc(s.Rec.Copies, func(file trace.Kept) bool { return len(file.Copies) > 0 })
	if n := len(s.Rec.Frames); n > 0 {
		for set := range store.All[*appsv1.StatefulSet](s.Rec.Frames[n-1].Store) {
			seen.addSet(set)
		}
	}
	for i := range s.Rec.Events {
		switch e := &s.Rec.Events[i]; e.Kind {
		case "StatefulSet":
			namespace, name := trace.SplitName(e.Name)
			if set, exists := store.Get[*appsv1.StatefulSet](ViewAfter(s.Rec, e), namespace, name); exists {
				seen.addSet(set)
			}
		case "VolumeSnapshot", "Backup":
			seen.backsUp = true
		case "Job", "CronJob":
			seen.backsUp = seen.backsUp || NamesBackup(e.Name)
		}
	}
	elections := 0
	for _, mark := range s.Marks {
		if mark.Kind == ElectionMark {
			elections++
		}
		splitAfterStart := mark.Kind == SplitMark && elections > 0
		seen.contested = seen.contested || seen.votes && (splitAfterStart || elections >= manyElections)
	}
	seen.losesNodes = slices.ContainsFunc(s.Lanes, func(lane Lane) bool {
		serves := slices.IndexFunc(lane.Spans, func(span Span) bool { return span.State == Serving })
		return lane.Kind == NodeLane && serves < len(lane.Spans)-1
	})
	return seen
}

func (seen *evidence) addSet(set *appsv1.StatefulSet) {
	seen.hasSets = true
	seen.updates = seen.updates || updating(set) || identity.Partition(set) > 0
}

// updating reports whether a StatefulSet has yet to finish an update.
func updating(set *appsv1.StatefulSet) bool {
	return set.Status.CurrentRevision != set.Status.UpdateRevision
}

// NamesBackup reports whether the name of a Job or a CronJob says that it takes backups.
// The name is the only evidence for a Job whose pod never starts.
func NamesBackup(name string) bool {
	_, name = trace.SplitName(name)
	return strings.Contains(name, "backup") || strings.Contains(name, "dump")
}

// subjectsUnderWay returns what is going on in a frame.
func subjectsUnderWay(frame *record.Frame) (all []Subject) {
	for set := range store.All[*appsv1.StatefulSet](frame.Store) {
		if updating(set) || identity.Partition(set) > 0 {
			all = append(all, Update)
		}
		wanted := int32(identity.Replicas(set))
		if set.Status.Replicas != wanted || set.Status.ReadyReplicas != wanted {
			all = append(all, Ordering)
		}
	}
	if slices.ContainsFunc(frame.Members, func(m record.MemberState) bool { return m.Role == trace.ReasonCandidate }) {
		all = append(all, Election)
	}
	for job := range store.All[*batchv1.Job](frame.Store) {
		if NamesBackup(job.Name) && condition.JobFinished(job) == nil {
			all = append(all, Backups)
		}
	}
	return all
}
