package story

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"statefulsim/controller/words"
)

// Ailment is a group of parts that are not intact, for the same reason.
type Ailment struct {
	Parts    []string
	Health   Health
	Blocked  string // what keeps their leaders from taking writes, or their copies from leading
	Copies   int    // how many each should have
	InSync   int    // … how many of them run and are in sync
	Needs    int    // … how many a write needs
	Unplaced int    // … and how many no member keeps

	Away   []string // the pods that have a copy of each, and do not run
	Behind []string // those that run, and are behind in any of them
	Last   string   // the one that is away with their only copy that is in sync; "" if there is none
}

// Barred reports whether the parts have leaders that refuse writes whatever copies there are.
func (a *Ailment) Barred() bool { return a.Health == Unwritable && a.Blocked != "" }

// Ailments groups the parts that are not intact. The worst come first, and among those the largest groups.
func (d *Data) Ailments() (all []Ailment) {
	places := map[string]int{}
	for i := range d.Parts {
		if d.Parts[i].Health == Intact {
			continue
		}
		a := d.ailmentOf(i)
		cause := a.cause()
		if _, known := places[cause]; !known {
			places[cause], all = len(all), append(all, a)
		}
		group := &all[places[cause]]
		group.Parts, group.Behind, group.Away = append(group.Parts, d.Parts[i].Name), Union(group.Behind, a.Behind), Union(group.Away, a.Away)
	}
	slices.SortStableFunc(all, func(a, b Ailment) int { return cmp.Or(cmp.Compare(b.Health, a.Health), len(b.Parts)-len(a.Parts)) })
	return all
}

func (d *Data) ailmentOf(part int) Ailment {
	p := &d.Parts[part]
	a := Ailment{Health: p.Health, Blocked: p.Blocked, Copies: max(p.Wants, len(p.Copies)), InSync: len(p.InSync), Needs: p.Needs,
		Unplaced: max(p.Wants-len(p.Copies), 0), Behind: d.With(part, Behind), Away: d.With(part, Away)}
	current := slices.DeleteFunc(slices.Clone(a.Away), func(pod string) bool { return slices.Contains(p.Missing, pod) })
	if a.InSync == 0 && len(a.Behind) > 0 && len(current) == 1 {
		a.Last = current[0]
	}
	return a
}

// cause is the same for parts that ail for the same reason. Who is behind matters only if nobody is away.
func (a *Ailment) cause() string {
	switch {
	case a.Barred():
		return a.Blocked
	case len(a.Away) == 0:
		return fmt.Sprint(a.Health, a.Copies, a.InSync, a.Needs, a.Unplaced, "behind", a.Behind)
	}
	return fmt.Sprint(a.Health, a.Copies, a.InSync, a.Needs, a.Unplaced, a.Away, a.Last)
}

// Union returns the names that are in either list, sorted.
func Union(a, b []string) []string {
	return slices.Compact(slices.SortedFunc(slices.Values(slices.Concat(a, b)), CompareNames))
}

// Names names the parts: "orders-3 and 9 more".
func (a *Ailment) Names() string {
	if len(a.Parts) > 2 {
		return a.Parts[0] + " and " + words.Thousands(len(a.Parts)-1) + " more"
	}
	return words.And(a.Parts)
}

// String describes the parts: "orders-3 and 9 more: not writable; 1 in sync, needs 2; away: kafka-1, kafka-2".
func (a *Ailment) String() string {
	if a.Barred() {
		return a.Names() + ": " + a.Health.String() + ": " + a.Blocked
	}
	facts := []string{a.Names() + ": " + a.Health.String(), fmt.Sprintf("%d in sync", a.InSync)}
	if a.InSync < a.Needs {
		facts[1] += fmt.Sprintf(", needs %d", a.Needs)
	}
	if len(a.Behind) > 0 {
		facts = append(facts, "behind: "+strings.Join(a.Behind, ", "))
	}
	if len(a.Away) > 0 {
		facts = append(facts, "away: "+strings.Join(a.Away, ", "))
	}
	if a.Unplaced > 0 {
		facts = append(facts, fmt.Sprintf("%d on no member", a.Unplaced))
	}
	return strings.Join(facts, "; ")
}
