package backups

import (
	"cmp"
	"fmt"
	"path"
	"slices"

	"statefulsim/controller/words"
	"statefulsim/sim/record"
	"statefulsim/sim/trace"
)

// ownLosses returns the missing writes that this cluster has acknowledged and should still have.
func ownLosses(s *Snapshot) []record.LostWrite {
	if s.Here() == "" {
		return s.Rec.Lost
	}
	return slices.DeleteFunc(slices.Clone(s.Rec.Lost), func(w record.LostWrite) bool { return w.Cluster != s.Here() || s.ClusterOf(w.Client) != s.Here() })
}

// leftHere describes the writes that this cluster has acknowledged, and that are missing in the cluster to which their clients have moved.
func leftHere(s *Snapshot, asked func(object string) bool) (lines []string) {
	type move struct{ set, to string }
	var moves []move
	left := map[move][]record.LostWrite{}
	for _, w := range s.Rec.Lost {
		m := move{trace.Name(trace.SplitName(path.Dir(w.Key))), s.ClusterOf(w.Client)}
		if w.Cluster != s.Here() || m.to == s.Here() || !asked("StatefulSet "+m.set) {
			continue
		}
		if left[m] = append(left[m], w); len(left[m]) == 1 {
			moves = append(moves, m)
		}
	}
	for _, m := range moves {
		writes := left[m]
		last := slices.MaxFunc(writes, func(a, b record.LostWrite) int { return int(a.At - b.At) })
		if !slices.ContainsFunc(s.Rec.Cutovers, func(c record.Cutover) bool { return c.From.Cluster == s.Here() && c.Lost >= len(writes) }) { // else LostInCutover says it
			lines = append(lines, fmt.Sprintf("%s acknowledged %s that %s missing in %s, where %s now; the last is from %s", m.set, words.Count(len(writes), "write"),
				words.Plural(len(writes), "is", "are"), m.to, words.Plural(len(writes), "its client is", "their clients are"), s.Instant(last.At)))
		}
		lines = append(lines, keptHere(s, m.set, writes)...)
	}
	return lines
}

// keptHere names the claim that has the most of some writes.
func keptHere(s *Snapshot, set string, writes []record.LostWrite) []string {
	sought := make(map[record.LostWrite]bool, len(writes))
	for _, w := range writes {
		sought[w] = true
	}
	for i := range s.Rec.Holders {
		h := &s.Rec.Holders[i]
		n := len(slices.DeleteFunc(slices.Clone(h.Writes), func(w record.LostWrite) bool { return !sought[w] }))
		if h.Set != set || h.Claim == "" || n == 0 {
			continue
		}
		has := words.Thousands(n) + " of them"
		if n == len(writes) {
			has = words.Plural(n, "it", "all of them")
		}
		return []string{fmt.Sprintf("the claim %s of %s still has %s: copy its data before you rebuild %s", h.Claim, h.Pod, has, set)}
	}
	return nil
}

// LostInCutover describes the writes that cut-overs have lost in this cluster, and reports whether all missing writes of the run were lost by cut-overs.
func LostInCutover(s *Snapshot) (lines []string, all bool) {
	rec, lost := s.Rec, 0
	for i := range rec.Cutovers {
		c := &rec.Cutovers[i]
		if lost += c.Lost; c.Lost == 0 || c.From.Cluster != s.Here() {
			continue
		}
		how := map[string]string{record.WithoutToken: "was promoted without the token", record.ByForce: "was promoted by force"}[c.How]
		lines = append(lines, fmt.Sprintf("%s that %s acknowledged from %s to %s %s missing at the end: %s %s at %s, and never got them", words.Count(c.Lost, "write"), c.From,
			s.Instant(c.LostFrom), s.Instant(c.LostFrom+c.LostSpan), words.Plural(c.Lost, "is", "are"), c.To, cmp.Or(how, "was put in charge"), s.Instant(c.Ended)))
	}
	return lines, lost > 0 && lost == len(rec.Lost)
}
