package story

import (
	"cmp"
	"slices"

	"statefulsim/scenarios/lang"
	"statefulsim/sim/record"
	"statefulsim/sim/trace"
)

// Part is a part of the data, with its leader, its copies and its health.
type Part = record.PartHealth

// Health says how much a part can do.
type Health = record.Health

// The states of a part, from the best to the worst.
const (
	Intact     = record.Intact
	Degraded   = record.Degraded
	Unwritable = record.Unwritable
	Offline    = record.Offline
)

// Copy is what a member has of a part.
type Copy int

// The states of a copy.
const (
	NoCopy Copy = iota
	Leading
	InSync
	Behind // its member runs
	Away   // its member does not
)

// Data is the data of a database that cuts it into parts, at one instant. The database may consist of several sets. Scenes share it.
type Data struct {
	Name    string // of the set that the others join
	Runs    lang.Process
	Parts   []Part   // in the database's own order; never empty
	Holders []Holder // by name
	Counts  [Offline + 1]int
}

// Holder is a member that keeps copies of parts.
type Holder struct {
	Pod    string
	Runs   bool
	Copies []Copy // by part
	Counts [Away + 1]int
}

// DatabaseOf returns the name of the database that a set belongs to, or "" if that does not cut its data into parts. Both names have their namespace.
func DatabaseOf(s *lang.Scenario, set string) string {
	namespace, name := trace.SplitName(set)
	if !s.Runs.In(namespace, name).Is().Divides {
		return ""
	}
	return trace.Name(namespace, s.DatabaseOf(namespace, name))
}

// Surveyed returns the data of a database as its members among those of a frame report it, or nil if none of them knows any part.
func Surveyed(s *lang.Scenario, database string, members []record.MemberState) *Data {
	return dataOf(s, database, within(s, database, members), nil)
}

// within returns the members of a database.
func within(s *lang.Scenario, database string, members []record.MemberState) (some []record.MemberState) {
	for i := range members {
		if DatabaseOf(s, members[i].Set) == database {
			some = append(some, members[i])
		}
	}
	return some
}

func dataOf(s *lang.Scenario, database string, running, ended []record.MemberState) *Data {
	d := &Data{Name: database, Runs: s.Runs.Named(database), Parts: record.Survey(running, ended)}
	if len(d.Parts) == 0 {
		return nil
	}
	places := map[string]int{}
	for i := range d.Parts {
		p := &d.Parts[i]
		d.Counts[p.Health]++
		for _, pod := range p.Copies {
			if _, known := places[pod]; !known {
				runs := slices.ContainsFunc(running, func(m record.MemberState) bool { return m.Pod == pod })
				places[pod], d.Holders = len(d.Holders), append(d.Holders, Holder{Pod: pod, Runs: runs, Copies: make([]Copy, len(d.Parts))})
			}
			h := &d.Holders[places[pod]]
			h.Copies[i] = h.copyOf(p)
			h.Counts[h.Copies[i]]++
		}
	}
	slices.SortFunc(d.Holders, func(a, b Holder) int { return CompareNames(a.Pod, b.Pod) })
	return d
}

// copyOf returns the state of the member's copy of a part that it keeps.
func (h *Holder) copyOf(p *Part) Copy {
	switch {
	case !h.Runs:
		return Away
	case p.Leader == h.Pod && p.Health != Offline:
		return Leading
	case slices.Contains(p.InSync, h.Pod):
		return InSync
	}
	return Behind
}

// Worst returns the health of the worst part.
func (d *Data) Worst() Health {
	worst := Offline
	for worst > Intact && d.Counts[worst] == 0 {
		worst--
	}
	return worst
}

// Holder returns the member in a pod, or nil if it keeps no copy.
func (d *Data) Holder(pod string) *Holder {
	if i := slices.IndexFunc(d.Holders, func(h Holder) bool { return h.Pod == pod }); i >= 0 {
		return &d.Holders[i]
	}
	return nil
}

// With returns the pods whose copies of a part are in one of some states. The part is given by its index.
func (d *Data) With(part int, states ...Copy) (pods []string) {
	for i := range d.Holders {
		if slices.Contains(states, d.Holders[i].Copies[part]) {
			pods = append(pods, d.Holders[i].Pod)
		}
	}
	return pods
}

// Columns returns the indexes of the parts that a grid with so many columns shows, the worst first, and how many parts each stands for. A column shows the
// worst of its parts, so that a single dark one among a thousand is seen.
func (d *Data) Columns(most int) (parts []int, each int) {
	order := make([]int, len(d.Parts))
	for i := range order {
		order[i] = i
	}
	each = (len(order) + most - 1) / most
	slices.SortStableFunc(order, func(i, j int) int {
		a, b := &d.Parts[i], &d.Parts[j]
		if a.Health != b.Health || each == 1 {
			return cmp.Compare(b.Health, a.Health)
		}
		return cmp.Or(CompareNames(a.Leader, b.Leader), slices.Compare(a.Copies, b.Copies)) // or every third of parts that are placed in turn would have one leader
	})
	for some := range slices.Chunk(order, each) {
		parts = append(parts, some[0])
	}
	return parts, each
}

// Holder returns the member in a pod if it keeps parts of a database, or else nil.
func (s *Scene) Holder(pod string) *Holder {
	for _, d := range s.Data {
		if h := d.Holder(pod); h != nil {
			return h
		}
	}
	return nil
}
