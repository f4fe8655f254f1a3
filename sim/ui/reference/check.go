package reference

import (
	"statefulsim/sim/check"
	advising "statefulsim/sim/check/rules"
)

func drills() (all []Entry) {
	for _, d := range check.Drills() {
		e := Entry{Kind: Drill, Name: d.ID, Text: paragraphs(d.What, d.Why)}
		for _, r := range advising.All {
			if r.Drill == d.ID {
				e.See = append(e.See, Ref{Advice, r.ID})
			}
		}
		all = append(all, e)
	}
	return all
}

func advice() (all []Entry) {
	for _, r := range advising.All {
		e := Entry{Kind: Advice, Name: r.ID, Text: append(paragraphs(r.When), r.Reason()), ShownBy: r.Drill, See: []Ref{{Term, "severity"}}}
		e.Severity, e.Varies = severity(&r)
		all = append(all, e)
	}
	return all
}

// severity returns that of a rule, and when a card shows another. A rule can find a milder or graver case in the manifests.
func severity(r *advising.Rule) (usual, varies string) {
	switch {
	case r.Rescues:
		return advising.Must, ""
	case r.Doubtful && r.Severity == advising.Must:
		return r.Severity, " if a drill or the manifests prove the harm; otherwise should, or less"
	case r.Severity == advising.Could:
		return r.Severity, " by default; should if a drill passes only with the change"
	}
	return r.Severity, " by default; the card rates each case"
}
