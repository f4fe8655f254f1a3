package membership

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"statefulsim/controller/words"
	"statefulsim/sim/record"
)

// ShortParts returns the parts for which a member hears from too few copies or, with leads, knows no leader.
func ShortParts(m *record.MemberState, leads bool) (short []record.PartState) {
	for _, part := range m.Parts {
		if len(part.Copies)-len(part.Missing) < max(part.Needs, 1) || leads && part.Leader == "" {
			short = append(short, part)
		}
	}
	return short
}

// Unheard returns the members that do not run, or that one of those that run does not hear from.
func (g *Group) Unheard() []string {
	names := g.Missing()
	for i := range g.Members {
		names = append(names, g.Members[i].Missing...)
	}
	slices.Sort(names)
	return slices.Compact(names)
}

// AbsentFor returns the voters that do not answer a member.
func (g *Group) AbsentFor(m *record.MemberState) []string {
	gone := g.Missing()
	return slices.DeleteFunc(slices.Clone(g.Voters), func(name string) bool {
		return !slices.Contains(gone, name) && !slices.Contains(m.Missing, name)
	})
}

// Witness returns the member whose view explains the shortage: of those that cannot serve everything, the one that
// hears from the most. If all can, it is
// the one that hears from the fewest.
func (g *Group) Witness() *record.MemberState {
	byAbsent := func(a, b record.MemberState) int { return cmp.Compare(len(g.AbsentFor(&a)), len(g.AbsentFor(&b))) }
	short := slices.DeleteFunc(slices.Clone(g.Members), func(m record.MemberState) bool { return g.Serves && len(ShortParts(&m, g.Runs.Leads())) == 0 })
	if len(short) == 0 {
		return new(slices.MaxFunc(g.Members, byAbsent))
	}
	return new(slices.MinFunc(short, byAbsent))
}

// Idleness describes that no member serves although enough of them answer.
func (g *Group) Idleness() string {
	gone, does := g.Missing(), "serves no clients"
	if g.Runs.Leads() {
		does = "has no serving leader"
	}
	run := len(g.Voters) - len(gone)
	text := fmt.Sprintf("%s %s, although %d of its %d members %s", g.Set.Name, does, run, len(g.Voters),
		words.Plural(run, "runs", "run"))
	if len(gone) > 0 {
		text += "; missing: " + strings.Join(gone, ", ")
	}
	return text + "."
}

// NeedsPerson reports whether a member names a remedy: then it does not expect its trouble to end by itself.
func (g *Group) NeedsPerson() bool {
	return slices.ContainsFunc(g.Members, func(m record.MemberState) bool { return m.Trouble != nil && len(m.Trouble.Remedies) > 0 })
}
