package why

import (
	"fmt"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/addon/propagation/federation"
	"statefulsim/controller/identity"
	"statefulsim/controller/store"
	"statefulsim/controller/words"
	"statefulsim/scenarios/lang"
	"statefulsim/sim/internal/snapshot"
	"statefulsim/sim/invariants"
	"statefulsim/sim/record"
	"statefulsim/sim/trace"
	"statefulsim/sim/why/internal/backups"
	"statefulsim/sim/why/internal/databases"
	"statefulsim/sim/why/internal/network"
	"statefulsim/sim/why/internal/nodes"
	"statefulsim/sim/why/internal/storage"
	"statefulsim/sim/why/internal/stuck"
)

// Missing describes how many acknowledged writes each set lacks at the end of a run, and what has happened to its data since the first of them. Nothing is stuck
// by that, and so no finding reports it. With a name it is only about what that stands for. rec is of one cluster.
func Missing(rec *record.Recording, about *About) []string {
	if s := stuck.At(rec, rec.Virtual); s != nil {
		return backups.MissingWrites(s, about.covers)
	}
	return nil
}

// Overruled describes which restored copies were discarded: the member that opened one followed another member, which has none. Only a member that leads gives its data to the others.
func Overruled(rec *record.Recording) []Reason {
	if s := stuck.At(rec, rec.Virtual); s != nil {
		return backups.DiscardedRestores(s)
	}
	return nil
}

// FailedCopies returns Velero's backups and restores that have failed, or are partial, with their errors. The latest stands for all with the same errors.
func FailedCopies(rec *record.Recording) []Reason {
	if s := stuck.At(rec, rec.Virtual); s != nil {
		return backups.VeleroFailures(s)
	}
	return nil
}

// LeftBehind describes which claims began empty although a volume has what the last claim of that name had. Nothing is stuck by that, and so no finding
// reports it. It is nil where there are none. With a name it is only about what that stands for.
func LeftBehind(rec *record.Recording, at time.Duration, about *About) []string {
	if s := stuck.At(rec, at); s != nil {
		return storage.ReleasedData(s, about.covers)
	}
	return nil
}

// Unrestored returns why data is missing at the end of a run although Velero has restored it.
func Unrestored(rec *record.Recording) []Reason {
	if s := stuck.At(rec, rec.Virtual); s != nil {
		return backups.RestoreGaps(s)
	}
	return nil
}

// LostByCutovers describes the writes that moves to another set have lost in the cluster of rec. Each line names that cluster.
func LostByCutovers(rec *record.Recording) (lines []string) {
	if s := stuck.At(rec, rec.Virtual); s != nil {
		lines, _ = backups.LostInCutover(s)
	}
	return lines
}

// Copies says which copies from before a disaster a restore could have used: that it took an older one than there was, or that none was left when it was tried.
func Copies(rec *record.Recording, disaster, tried time.Duration) (all []Reason) {
	var sets []string
	for i := range rec.Copies {
		for _, held := range rec.Copies[i].Copies {
			if !slices.Contains(sets, held.Of) {
				sets = append(sets, held.Of)
			}
		}
	}
	for _, set := range sets {
		var loaded *record.Event
		until := time.Duration(0)
		for i := range rec.Events {
			e := &rec.Events[i]
			if e.At < disaster || e.Kind != trace.KindContainer || e.Verb != trace.VerbLoad || e.Reason != trace.ReasonCompleted {
				continue
			}
			if load, is := e.Data.(trace.Loaded); is && !load.Log && load.Of == set {
				loaded, until = e, load.Until
			}
		}
		at := tried
		if loaded != nil {
			at = loaded.At
		}
		if s := stuck.At(rec, at); s != nil {
			all = append(all, backups.BetterCopy(s, set, disaster, loaded, until)...)
		}
	}
	return all
}

// Unprotected describes which drains took a member of a database while so many others were away that the rest was no majority, and no budget held the drain up.
func Unprotected(rec *record.Recording, about *About) (lines []string) {
	told := map[string]bool{}
	for i := range rec.Events {
		e := &rec.Events[i]
		if e.Kind != store.Pod.String() || e.Verb != trace.VerbDelete || told[e.Name] {
			continue
		}
		namespace, name := trace.SplitName(e.Name)
		if of, _ := identity.OfName(name); rec.Scenario.Runs.In(namespace, of).Is().Family != lang.Quorum {
			continue
		}
		drain := nodes.DrainBehind(rec, e)
		if drain == "" {
			continue
		}
		s := stuck.At(rec, e.At-time.Nanosecond)
		pod, there := store.Get[*corev1.Pod](s.View, namespace, name)
		if !there || s.SetOf(pod) == nil || !about.covers(stuck.ObjectOf(pod)) && !about.covers(stuck.ObjectOf(s.SetOf(pod))) {
			continue
		}
		if away := nodes.LeavesNoMajority(s, s.SetOf(pod), pod); len(away) > 0 && len(nodes.BudgetsOf(s, pod)) == 0 {
			told[e.Name] = true
			set := s.SetOf(pod)
			lines = append(lines, fmt.Sprintf("at %s, %s evicted %s while %s %s not Ready, so %s had no majority. No PodDisruptionBudget selects these pods: with one that has maxUnavailable: 1, the drain waits",
				rec.Clock.At(e.At), drain, snapshot.NameOf(pod), words.And(away), words.Plural(len(away), "was", "were"), snapshot.NameOf(set)))
		}
	}
	return lines
}

// ReadsOld reports whether a read after an instant misses a write that the member in a pod has missed.
func ReadsOld(rec *record.Recording, pod string, after time.Duration) bool {
	s := stuck.At(rec, rec.Virtual)
	namespace, name := trace.SplitName(pod)
	is, there := store.Get[*corev1.Pod](s.View, namespace, name)
	return there && slices.ContainsFunc(databases.MissedBy(s, is), func(read *invariants.OldRead) bool { return read.Call > after })
}

// Divided returns the databases of a cluster that are only a part of a set at Karmada's hub at the end of a run.
func Divided(rec *record.Recording) []Division {
	if rec.Scenario.Hub.Tool != federation.Karmada {
		return nil
	}
	if s := stuck.At(rec, rec.Virtual); s != nil {
		return network.Divisions(s)
	}
	return nil
}
