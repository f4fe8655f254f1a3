package backups

import (
	"fmt"
	"slices"
	"strings"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/identity"
	"statefulsim/controller/store"
	"statefulsim/sim/internal/snapshot"
	"statefulsim/sim/record"
	"statefulsim/sim/trace"
	"statefulsim/sim/why/internal/stuck"
)

// LastCopies reports CronJobs that are about to replace or delete the last good copy of a database whose data went with its claims. The next copy would be
// one of an empty database, or an empty file.
func LastCopies(s *Snapshot) (found []Finding) {
	known := map[string]bool{}
	for i := range s.Rec.Copies {
		for _, held := range s.Rec.Copies[i].Copies {
			if known[held.Of] || s.Rec.Copies[i].At > s.At {
				continue
			}
			known[held.Of] = true
			if gone := EmptiedSince(s, held.Of); gone != nil {
				found = append(found, lastCopyOf(s, held.Of, gone)...)
			}
		}
	}
	return found
}

// lastCopyOf reports the CronJob that endangers the last copy of a set from before its data was lost.
func lastCopyOf(s *Snapshot, name string, gone *record.Event) []Finding {
	last := copyBefore(s, name, gone.At)
	if last == nil || last.gone != nil {
		return nil
	}
	cron, why, _ := endangered(s, last)
	if cron == nil {
		return nil
	}
	f := Finding{
		State: "endangers the last copy of " + name, Since: gone.At, Forever: true, From: []int{gone.Seq}, Accused: gone.Seq,
		Rule: fmt.Sprintf("The data of %s was lost with its claims: %s was deleted%s and no volume of %s has the earlier data. %s The last copy was taken at %s.",
			name, gone.Name, s.When(" at ", gone.At), name, sentence(why), s.Instant(last.taken)),
		Source: "kubernetes.io/docs/concepts/workloads/controllers/cron-jobs/#schedule-suspension",
		Cure:   []Cure{stuck.Urgent(stuck.Suspend(cron), "right away, before anything else: "+why), stuck.Manual("then restore " + locate(s, last) + " into " + name)},
	}
	f.Cure[1].Stays = true
	namespace, short := trace.SplitName(name)
	if set, there := store.Get[*appsv1.StatefulSet](s.View, namespace, short); there {
		f.Related = append(s.PodsAndServices(set), stuck.ObjectOf(set))
	}
	return []Finding{stuck.Complete(s, stuck.ObjectOf(cron), f)}
}

// sentence makes a sentence of a clause.
func sentence(clause string) string { return stuck.Capital(clause) + "." }

// EmptiedSince is the first deletion of a claim since which no member of a set has data from before; nil if one has. A member has none if its claim is gone
// or was created again with an empty volume, or if it has dropped its log to follow such a one.
func EmptiedSince(s *Snapshot, set string) (first *record.Event) {
	namespace, name := trace.SplitName(set)
	deleted := map[string]*record.Event{} // the last deletion of each claim
	for i := range s.Events {
		e := &s.Events[i]
		ns, claim := trace.SplitName(e.Name)
		if of, _ := identity.OfName(claim); e.Kind == store.PersistentVolumeClaim.String() && e.Verb == trace.VerbDelete && ns == namespace && strings.HasSuffix(of, "-"+name) {
			deleted[claim] = e
		}
	}
	for _, e := range deleted {
		if first == nil || e.Seq < first.Seq {
			first = e
		}
	}
	if first == nil {
		return nil
	}
	for claim := range store.In[*corev1.PersistentVolumeClaim](s.View, namespace) {
		of, ordinal := identity.OfName(claim.Name)
		if !strings.HasSuffix(of, "-"+name) {
			continue
		}
		pod := trace.Name(namespace, fmt.Sprintf("%s-%d", name, ordinal))
		if RenewedEmpty(s, claim, deleted[claim.Name]) || droppedSince(s, pod, first.At) {
			continue
		}
		return nil
	}
	return first
}

// RenewedEmpty reports whether a claim was created again after its deletion, with an empty volume.
func RenewedEmpty(s *Snapshot, claim *corev1.PersistentVolumeClaim, deleted *record.Event) bool {
	born := s.LastAbout(store.PersistentVolumeClaim.String(), snapshot.NameOf(claim), trace.VerbCreate, "")
	return deleted != nil && born != nil && born.Seq > deleted.Seq && slices.Contains([]string{stuck.BeganEmpty, stuck.WaitsEmpty}, s.BeganWith(claim))
}

// droppedSince reports whether a member has discarded entries of its log since an instant.
func droppedSince(s *Snapshot, pod string, since time.Duration) bool {
	return s.Last(trace.KindInstance, pod, func(e *record.Event) bool { return e.At >= since && e.Verb == trace.VerbRewind }) != nil
}
