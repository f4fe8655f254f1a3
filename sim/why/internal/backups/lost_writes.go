package backups

import (
	"cmp"
	"fmt"
	"path"
	"slices"
	"strings"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/identity"
	"statefulsim/controller/store"
	"statefulsim/controller/words"
	"statefulsim/sim/internal/snapshot"
	"statefulsim/sim/record"
	"statefulsim/sim/trace"
	"statefulsim/sim/view/story"
	"statefulsim/sim/why/internal/stuck"
)

// happened is something that may have cost data.
type happened struct {
	at   time.Duration
	what string
}

// mostHappened is the maximum number of events in a note.
const mostHappened = 4

// MissingWrites describes the acknowledged writes that the sets which were asked about lack.
func MissingWrites(s *Snapshot, asked func(object string) bool) (lines []string) {
	_, all := LostInCutover(s)
	if lines = leftHere(s, asked); all {
		return lines
	}
	lost := ownLosses(s)
	for set := range store.All[*appsv1.StatefulSet](s.View) {
		if !slices.ContainsFunc(append(s.PodsAndServices(set), stuck.ObjectOf(set)), asked) {
			continue
		}
		n, first, last := 0, time.Duration(-1), time.Duration(0)
		for _, w := range lost {
			if path.Dir(w.Key) != set.Namespace+"/"+set.Name {
				continue
			}
			if n++; first < 0 {
				first = w.At
			}
			first, last = min(first, w.At), max(last, w.At)
		}
		if n == 0 {
			continue
		}
		line := fmt.Sprintf("%s of %s %s missing at the end, the last from %s", words.Count(n, "acknowledged write"), snapshot.NameOf(set), words.Plural(n, "is", "are"), s.Instant(last))
		if identity.Replicas(set) == 0 {
			line += ". It is scaled to 0"
		}
		if all := since(s, set, first); len(all) > 0 {
			line += ". What happened to the data since the first of them:"
			for i, h := range all[:min(len(all), mostHappened)] {
				line += map[bool]string{true: " ", false: "; "}[i == 0] + "at " + s.Instant(h.at) + ", " + h.what
			}
		}
		lines = append(lines, line)
		lines = append(lines, unpromised(s, set)...)
		lines = append(lines, stillHave(s, set, n)...)
		lines = append(lines, copiesOf(s, set)...)
		if len(overruled(s, set, first)) > 0 {
			lines = append(lines, restoreAlone)
		}
	}
	return lines
}

// unpromised says so if a database does not promise to keep the writes that it has lost.
func unpromised(s *Snapshot, set *appsv1.StatefulSet) []string {
	runs := s.Rec.Scenario.Runs.Of(set)
	for _, w := range ownLosses(s) {
		level := s.Rec.Scenario.Clients[w.Client].Consistency
		if !s.ReportsState(set) || path.Dir(w.Key) != set.Namespace+"/"+set.Name || runs.Promises(level, "").Durable {
			continue
		}
		with := "these settings"
		if level != "" {
			with += " and the consistency level " + level
		}
		return []string{"with " + with + ", " + runs.Software() + " does not promise that an acknowledged write survives every failure"}
	}
	return nil
}

// endsAbruptly reports whether an event ends a member of a set without giving it time to write: its machine loses power, or its container is killed.
func endsAbruptly(s *Snapshot, e *record.Event, set *appsv1.StatefulSet) bool {
	if e.Kind == store.Pod.String() && e.Verb == trace.VerbKill {
		of, _ := identity.OfName(e.Name)
		return of == snapshot.NameOf(set)
	}
	if e.Kind != trace.KindMachine || e.Verb != trace.VerbCrash && e.Verb != trace.VerbTerminate {
		return false
	}
	for pod := range store.PodsOn(snapshot.At(s.Rec, e.At).View, e.Name) {
		if pod.Namespace == set.Namespace && identity.SetOf(pod) == set.Name {
			return true
		}
	}
	return false
}

// stillHave lists the holders of a set's missing writes and what would destroy those copies.
func stillHave(s *Snapshot, set *appsv1.StatefulSet, missing int) (lines []string) {
	for i := range s.Rec.Holders {
		h := &s.Rec.Holders[i]
		if h.Set != snapshot.NameOf(set) {
			continue
		}
		has := words.Thousands(len(h.Writes)) + " of them"
		if len(h.Writes) == missing {
			has = map[bool]string{true: "it", false: "all of them"}[missing == 1]
		}
		namespace, name := trace.SplitName(h.Pod)
		_, ordinal := identity.OfName(name)
		claim, there := store.Get[*corev1.PersistentVolumeClaim](s.View, namespace, h.Claim)
		switch {
		case h.Claim == "":
			lines = append(lines, h.Pod+" still has "+has+": save its data before it stops")
		case !there || claim.Spec.VolumeName != h.Volume:
			lines = append(lines, fmt.Sprintf("the volume %s of the former claim %s still has %s: copy its data before you delete or bind it", h.Volume, h.Claim, has))
		case !s.Rec.Scenario.Runs.Of(set).Leads() && !identity.Wants(set, ordinal):
			lines = append(lines, fmt.Sprintf("the claim %s of %s, which was scaled away, still has %s: keep it until the other members have that data", h.Claim, h.Pod, has))
		case !s.Rec.Scenario.Runs.Of(set).Leads():
			lines = append(lines, fmt.Sprintf("the claim %s of %s still has %s: keep it until the other members have that data", h.Claim, h.Pod, has))
		case !identity.Wants(set, ordinal):
			lines = append(lines, fmt.Sprintf("the claim %s of %s, which was scaled away, still has %s. Do not scale %s up before you have copied the data: %s would then discard what its primary lacks",
				h.Claim, h.Pod, has, snapshot.NameOf(set), h.Pod))
		default:
			lines = append(lines, fmt.Sprintf("the claim %s of %s still has %s: copy its data before %s follows the primary and discards what the primary lacks", h.Claim, h.Pod, has, h.Pod))
		}
	}
	return lines
}

// copiesOf describes which copies there are from before a set lost its data.
func copiesOf(s *Snapshot, set *appsv1.StatefulSet) (lines []string) {
	lost := lossOf(s, set)
	if lost == nil {
		return nil
	}
	if snap, _ := snapshotBefore(s, set, lost.At); snap != nil {
		lines = append(lines, "the VolumeSnapshot "+snapshot.NameOf(snap)+" has the data as of "+s.Instant(s.Since(snap.Status.CreationTime.Time)))
	}
	if last := copyBefore(s, snapshot.NameOf(set), lost.At); last != nil {
		lines = append(lines, last.tellsOf(s, set.Name, lost.At))
	}
	if n := copiesSince(s, set, lost); n > 0 && lacking(s, set) != nil {
		lines = append(lines, "Jobs have made "+words.Count(n, "newer dump")+" of "+snapshot.NameOf(set)+" since, without that data: do not restore the newest one")
	}
	return lines
}

// copiesSince counts the dumps of a set after an event.
func copiesSince(s *Snapshot, set *appsv1.StatefulSet, after *record.Event) (n int) {
	for i := range s.Events {
		if dump, is := s.Events[i].Data.(trace.Dumped); is && s.Events[i].Seq > after.Seq && dump.Of == snapshot.NameOf(set) {
			n++
		}
	}
	return n
}

// since lists what has happened to the data of a set since an instant.
func since(s *Snapshot, set *appsv1.StatefulSet, at time.Duration) (all []happened) {
	again := map[happened][]string{} // claims, by what is true of them
	for _, pod := range s.PodsOf(set) {
		for _, name := range snapshot.ClaimsOf(pod) {
			if claim, there := store.Get[*corev1.PersistentVolumeClaim](s.View, pod.Namespace, name); there && s.Since(claim.CreationTimestamp.Time) > at {
				h := happened{s.Since(claim.CreationTimestamp.Time), s.BeganWith(claim)}
				again[h] = append(again[h], name)
			}
		}
	}
	all = append(all, overruled(s, set, at)...)
	for h, names := range again {
		all = append(all, happened{h.at, words.And(names) + words.Plural(len(names), " was", " were") + " recreated, " + h.what})
	}
	for i := range s.Rec.Failovers {
		f := &s.Rec.Failovers[i]
		if f.Set != snapshot.NameOf(set) || f.LostWrites == 0 || f.NewPrimary == "" {
			continue
		}
		became := f.NewPrimary + " replaced the primary " + f.OldPrimary
		if f.NewPrimary == f.OldPrimary {
			became = f.NewPrimary + " became the primary again"
		}
		all = append(all, happened{tookOver(f), became + ", without " + words.Thousands(f.LostWrites) + " of its writes"})
	}
	for i := range s.Events {
		e := &s.Events[i]
		if e.At <= at {
			continue
		}
		_, pod := trace.SplitName(e.Name)
		member := (e.Kind == trace.KindInstance || e.Kind == trace.KindPeer || e.Kind == trace.KindMember) && strings.HasPrefix(pod, set.Name+"-") &&
			slices.Contains([]string{trace.VerbDrop, trace.VerbRewind, trace.VerbRecover}, e.Verb)
		if e.Kind == trace.KindInstance && e.Verb == trace.VerbBootstrap && strings.HasPrefix(pod, set.Name+"-") && len(again) == 0 { // else its claim says it
			all = append(all, happened{e.At, pod + " started with an empty database"})
		}
		switch {
		case member && e.Kind == trace.KindMember:
			all = append(all, happened{e.At, story.Alone(e)})
		case member || loadsInto(e, set.Name) || s.ReportsState(set) && endsAbruptly(s, e, set):
			all = append(all, happened{e.At, story.Sentence(e, record.Headline)})
		}
	}
	slices.SortFunc(all, func(a, b happened) int { return cmp.Or(cmp.Compare(a.at, b.at), strings.Compare(a.what, b.what)) })
	return slices.CompactFunc(all, func(a, b happened) bool { return a == b })
}

// tookOver is when a failover gave a set its next primary.
func tookOver(f *record.Failover) (at time.Duration) {
	at = f.At
	for _, phase := range f.Phases[:min(len(f.Phases), 2)] { // noticed and elected
		at += phase.Took
	}
	return at
}
