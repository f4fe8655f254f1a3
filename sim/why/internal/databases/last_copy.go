package databases

import (
	"fmt"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/store"
	"statefulsim/controller/words"
	"statefulsim/sim/internal/snapshot"
	"statefulsim/sim/record"
	"statefulsim/sim/why/internal/membership"
	"statefulsim/sim/why/internal/storage"
	"statefulsim/sim/why/internal/stuck"
)

// KeepLastCopy takes back the fixes that give a member an empty volume, unless its data are safe on other members. The only member of a
// database has no others to wait for. It keeps such a fix, which says that the data are lost, unless it only lacks room.
func KeepLastCopy(s *Snapshot, pod *corev1.Pod, f *Finding) {
	claims, set := snapshot.ClaimsOf(pod), s.SetOf(pod)
	empties := func(c Cure) bool { // one that applies a file brings a copy back, or replaces claims that were never used
		deleted := func(claim string) bool { return c.Shell().Deletes(store.PersistentVolumeClaim, claim) }
		return c.File() == "" && slices.ContainsFunc(claims, deleted)
	}
	at := slices.IndexFunc(f.Cure, empties)
	if at < 0 || set == nil || !mayHaveData(s, pod) {
		return
	}
	others, members := soundOthers(s, pod)
	risk := unshared(s, pod, others, members)
	if risk == "" {
		return
	}
	var instead []Cure
	bad, claim := storage.DiskFault(s, pod)
	full := bad != nil && storage.DiskFull(bad)
	if bad != nil && storage.DiskCorrupt(bad) {
		instead = append(instead, stuck.Manual("copy the volume of "+claim+", then move away the damaged files that the log of "+pod.Name+" names",
			"what only those files have is lost", "the database's manual says which files can go"))
	}
	if members > 1 && !full {
		instead = append(instead, stuck.Manual("get the other members to serve without "+pod.Name,
			"if they need it as their seed or primary, give that role to one of them"))
	}
	if members > 1 || full {
		f.Cure = slices.DeleteFunc(f.Cure, empties)
		f.Details = append(f.Details, "do not delete "+words.And(claims)+" now: that can lose data for good, because "+risk)
	}
	f.Cure = slices.Insert(f.Cure, at, instead...)
}

// mayHaveData reports whether a database has run on the volumes of a pod, and these still have its files.
func mayHaveData(s *Snapshot, pod *corev1.Pod) bool {
	if bad, _ := storage.DiskFault(s, pod); s.DiskGone(pod) || bad != nil && storage.DiskLost(bad) {
		return false
	}
	ran := slices.ContainsFunc(s.Rec.Lives, func(l record.Life) bool { return l.Pod == snapshot.NameOf(pod) && l.From <= s.At })
	runs := s.Rec.Scenario.Runs.Of(s.SetOf(pod))
	return runs.Stores() && !runs.Watches() && (ran || s.Rec.Scenario.From != nil)
}

// soundOthers returns the other members of a pod's database that serve from sound disks, and how many members it should have in all.
func soundOthers(s *Snapshot, pod *corev1.Pod) (others []record.MemberState, members int) {
	scenario := s.Rec.Scenario
	database := scenario.DatabaseOf(pod.Namespace, s.SetOf(pod).Name)
	for set := range store.In[*appsv1.StatefulSet](s.View, pod.Namespace) {
		if scenario.DatabaseOf(set.Namespace, set.Name) != database || scenario.Runs.Of(set).Watches() {
			continue
		}
		members += int(stuck.WantedBy(set))
		for _, other := range s.PodsOf(set) {
			m := stuck.MemberIn(s.Frame, snapshot.NameOf(other))
			if bad, _ := storage.DiskFault(s, other); other.Name != pod.Name && m != nil && m.Trouble == nil &&
				bad == nil {
				others = append(others, *m)
			}
		}
	}
	return others, members
}

// unshared says why the other members may lack some of the data of a pod; "" if they have all. Each finding is read by itself, so it does
// not count on members that are down, too: they may be emptied next.
func unshared(s *Snapshot, pod *corev1.Pod, others []record.MemberState, members int) string {
	leads, without := s.Rec.Scenario.Runs.Of(s.SetOf(pod)).Leads(), &record.Frame{Members: others}
	switch {
	case members == 1:
		return "the database has no other member"
	case len(others) == 0:
		return "no other member serves from a sound disk"
	case 2*len(others) < members:
		return fmt.Sprintf("%d of the %d members are down or have a bad disk", members-len(others), members)
	case !slices.ContainsFunc(others, func(m record.MemberState) bool { return membership.Serving(without, m.Set, leads) }):
		return "no other member has taken over"
	}
	for _, part := range record.Survey(others, nil) {
		if len(part.InSync) == 0 && slices.Contains(part.Copies, snapshot.NameOf(pod)) {
			return "no other member has an up-to-date copy of " + part.Name
		}
	}
	return ""
}
