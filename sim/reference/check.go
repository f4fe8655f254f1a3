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
		all = append(all, Entry{Kind: Advice, Name: r.ID, Text: append(paragraphs(r.When), r.Reason()), Severity: r.Severity, ShownBy: r.Drill})
	}
	return all
}
