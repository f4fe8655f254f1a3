package databases

import (
	"fmt"
	"path"
	"slices"
	"sort"
	"time"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/store"
	"statefulsim/controller/words"
	"statefulsim/scenarios/lang"
	"statefulsim/sim/internal/snapshot"
	"statefulsim/sim/invariants"
	"statefulsim/sim/record"
	"statefulsim/sim/trace"
	"statefulsim/sim/why/internal/membership"
	"statefulsim/sim/why/internal/stuck"
)

// stillOld is for how long after an old read clients count as still getting old values: only some of their reads ask for a row that a member lacks.
const stillOld = 2 * time.Minute

// Repaired reports whether a member of a ring reports that it has finished a repair.
func Repaired(e *record.Event) bool { return trace.Has[trace.Repaired](e) }

// StaleReads reports members of Cassandra and ScyllaDB that serve without writes which no hint will bring them, while clients read old values.
// The other kinds catch up by themselves.
func StaleReads(s *Snapshot, earlier Earlier) (found []Finding) {
	if len(s.Rec.Old) == 0 {
		return nil
	}
	for pod := range store.All[*corev1.Pod](s.View) {
		if !needsRepairs(s, pod) || earlier.Of(stuck.ObjectOf(pod)) != nil {
			continue
		}
		reads := MissedBy(s, pod)
		if len(reads) == 0 {
			continue
		}
		first, last := reads[0], reads[len(reads)-1]
		repaired := s.Last(trace.KindMember, snapshot.NameOf(pod), Repaired)
		if s.At-last.Return > stillOld || repaired != nil && repaired.At > last.Call {
			continue
		}
		f := Finding{State: "lacks data", Since: first.Return, Forever: true, Goal: stuck.RepairedGoal{},
			Source:  "cassandra.apache.org/doc/latest/cassandra/managing/operating/repair.html",
			Details: []string{fmt.Sprintf("%s returned an old value, most recently at %s to client %s", words.Count(len(reads), "read"), s.Instant(last.Return), s.Rec.Scenario.Clients[last.Client].Name)}}
		f.Rule = "Clients read old values because " + pod.Name + " is missing some of its rows. " +
			gap(s, pod, last.Missed.Return, &f) +
			" A read that queries only this replica does not notice and triggers no read repair."
		own := stuck.MemberIn(s.Frame, snapshot.NameOf(pod))
		f.Cure = []Cure{membership.RemedyCure(s, repairOf(s, own, own)),
			stuck.Manual("until then, read and write with QUORUM")}
		found = append(found, stuck.Complete(s, stuck.ObjectOf(pod), f))
	}
	return found
}

// needsRepairs reports whether only a repair can bring the member in a pod up to date: it serves in a whole ring, and no hints or streams are under way.
func needsRepairs(s *Snapshot, pod *corev1.Pod) bool {
	set, own := s.SetOf(pod), stuck.MemberIn(s.Frame, snapshot.NameOf(pod))
	if set == nil || own == nil || own.Trouble != nil {
		return false
	}
	runs := s.Rec.Scenario.Runs.Of(set)
	return runs.Kind == "ring" && slices.Contains([]string{"", lang.Cassandra, lang.Scylla}, runs.Preset) &&
		!slices.ContainsFunc(s.Frame.Members, func(m record.MemberState) bool {
			return m.Set == own.Set && (slices.Contains(m.Missing, own.Pod) || slices.Contains(m.HintsFor, own.Pod) || m.Pod == own.Pod && m.Owes != "")
		})
}

// MissedBy returns the old reads so far that the member in a pod accounts for, by their ends: it has lost the write or was away for it, and had long been back.
// A deleted row that has returned is none of them, since a repair spreads it.
func MissedBy(s *Snapshot, pod *corev1.Pod) (reads []*invariants.OldRead) {
	set, name, empty := s.SetOf(pod), snapshot.NameOf(pod), emptySince(s, pod)
	for i := range s.Rec.Old {
		read := &s.Rec.Old[i]
		if set == nil || read.Return > s.At || read.Missed.Deletes || path.Dir(read.Key) != set.Namespace+"/"+set.Name {
			continue
		}
		lacks := empty != nil && read.Missed.Return < empty.At && empty.At < read.Call ||
			away(s, name, read.Missed.Return)
		if lacks && !away(s, name, read.Call) && !away(s, name, read.Call-stuck.UsualPatience) {
			reads = append(reads, read)
		}
	}
	sort.SliceStable(reads, func(i, j int) bool { return reads[i].Return < reads[j].Return })
	return reads
}

// emptySince returns the last event with which the member in a pod lost its files, if it then joined without streaming; else nil.
func emptySince(s *Snapshot, pod *corev1.Pod) (lost *record.Event) {
	claims := snapshot.ClaimsOf(pod)
	if len(claims) == 0 {
		lost = s.LastAbout(store.Pod.String(), snapshot.NameOf(pod), trace.VerbDelete, "")
	}
	for _, claim := range claims {
		if deleted := s.Predecessor(pod.Namespace, claim); deleted != nil {
			lost = deleted
		}
	}
	if lost == nil || s.Last(trace.KindMember, snapshot.NameOf(pod), func(e *record.Event) bool {
		return e.Seq > lost.Seq && trace.Has[trace.Bootstrapped](e)
	}) != nil {
		return nil
	}
	return lost
}

// away reports whether the others counted the member in a pod at an instant, and it did not run, or one of them did not hear from it.
func away(s *Snapshot, pod string, at time.Duration) bool {
	next := sort.Search(len(s.Rec.Frames), func(i int) bool { return s.Rec.Frames[i].At > at })
	then := &s.Rec.Frames[max(next-1, 0)]
	own := stuck.MemberIn(then, pod)
	return slices.ContainsFunc(then.Members, func(m record.MemberState) bool {
		return slices.Contains(m.Voters, pod) && (own == nil || slices.Contains(m.Missing, pod) && len(m.Missing) <= len(own.Missing))
	})
}

// gap says why the member in a pod lacks a write of an instant, and puts the finding down to that.
func gap(s *Snapshot, pod *corev1.Pod, written time.Duration, f *Finding) string {
	if lost := emptySince(s, pod); lost != nil && written < lost.At {
		f.From, f.Accused = append(f.From, lost.Seq), lost.Seq
		return "It lost its data" + s.When(" at ", lost.At) + " and came back empty. A seed does not stream data when it joins."
	}
	name := snapshot.NameOf(pod)
	for i := range s.Events {
		if e := &s.Events[i]; e.At <= written && (e.Data == trace.MarkedDown(name) || e.Name == name && e.Reason == trace.ReasonNotReady) {
			f.From = []int{e.Seq}
		}
	}
	return "It was unavailable" + s.When(" at ", written) + " and has received no hints for the writes it missed. The others store hints only for max_hint_window and only with hinted handoff."
}
