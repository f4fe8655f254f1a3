package databases

import (
	"errors"
	"fmt"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/identity"
	"statefulsim/controller/store"
	"statefulsim/controller/words"
	"statefulsim/sim/internal/database/release"
	"statefulsim/sim/internal/snapshot"
	"statefulsim/sim/record"
	"statefulsim/sim/trace"
	"statefulsim/sim/why/internal/backups"
	"statefulsim/sim/why/internal/pods"
	"statefulsim/sim/why/internal/stuck"
)

// unfounded is the first deletion of a claim since which no member of a set with Patroni has data; nil if one has, or gets it from an archive. No member
// becomes the primary then.
func unfounded(s *Snapshot, set *appsv1.StatefulSet) *record.Event {
	if !release.Patroni(&set.Spec.Template.Spec) || s.Rec.Scenario.Runs.Of(set).Replication.Recovers != "" {
		return nil
	}
	return backups.EmptiedSince(s, snapshot.NameOf(set))
}

// notFounded explains a set with Patroni whose members all wait for one that has the data.
func notFounded(s *Snapshot, set *appsv1.StatefulSet, gone *record.Event, f *Finding) {
	f.Rule = fmt.Sprintf("The data of %s was lost with its claims: %s was deleted%s and no volume has the earlier data. Patroni initializes an empty database only for a new cluster, and its state in Kubernetes says that this cluster already exists. So every member waits for a leader that does not exist.",
		set.Name, gone.Name, s.When(" at ", gone.At))
	f.Source = "patroni/patroni patroni/ha.py:bootstrap"
	f.From, f.Accused = append(f.From, gone.Seq), gone.Seq
	f.Cure = []Cure{
		stuck.Manual("restore a base backup", "into the volume of the first member while "+set.Name+" is scaled to 0; the other members then copy it"),
		stuck.Manual("or, if there is only a dump or nobody needs the data, remove the cluster from Patroni's store with patronictl", "Patroni then initializes a new, empty cluster: load the dump before clients write"),
	}
}

// NoData explains a pod whose database has lost its data, and waits for a member that has them.
func NoData(s *Snapshot, pod *corev1.Pod) *Finding {
	f, _ := stuck.NotReadyDraft(s, pod)
	set, halted := s.SetOf(pod), stuck.LastOfDatabase(s.Events, snapshot.NameOf(pod))
	if f == nil || set == nil || halted == nil || halted.Verb != trace.VerbHalt || !errors.Is(halted.Err(), record.ErrNoData) {
		return nil
	}
	f.Rule, f.From = "The data of "+pod.Name+" is gone", append(f.From, halted.Seq)
	if deleted := pods.EmptiedWith(s, pod, f); deleted != nil {
		_, claim := trace.SplitName(deleted.Name)
		f.Rule += " with its claim " + claim + ", which was deleted" + s.When(" at ", deleted.At)
	}
	f.Rule += ". The database there does not start empty: it waits until it can copy from a member that has the data"
	switch held := heldBack(s, set); {
	case unfounded(s, set) != nil:
		f.Rule += ". No member has it."
		f.Cure = []Cure{stuck.FixFirst(stuck.ObjectOf(set), " (has no primary)")}
	case len(held) > 0:
		f.Rule += ". " + words.And(held) + " may have it, but OrderedReady creates these pods only once " + pod.Name + " is Ready."
		again, files := stuck.AllAtOnce(s, set, identity.Replicas(set), nil)
		f.Cure, f.Files = []Cure{again}, files
	default:
		f.Rule += "."
		f.Cure = []Cure{stuck.Manual("bring back a member that has the data"), stuck.Manual("or restore the data of " + pod.Name + " from a backup while its pod does not exist")}
	}
	return f
}

// heldBack are the pods of a set that it creates only when those before them are Ready, and that have claims already.
func heldBack(s *Snapshot, set *appsv1.StatefulSet) []string {
	if stuck.Parallel(set) {
		return nil
	}
	return slices.DeleteFunc(s.Absent(set), func(pod string) bool {
		return !slices.ContainsFunc(set.Spec.VolumeClaimTemplates, func(t corev1.PersistentVolumeClaim) bool {
			_, there := store.Get[*corev1.PersistentVolumeClaim](s.View, set.Namespace, t.Name+"-"+pod)
			return there
		})
	})
}
