package verdict

import (
	"fmt"
	"strings"
)

// Reason says why a rule was not judged: "needs mysql_up (the manifests do not show mysqld_exporter)".
func (r Rule) Reason() string {
	const most = 3
	if r.Unmatched || len(r.Metrics) == 0 || len(r.Metrics) == 1 && strings.Contains(r.Why, r.Metrics[0]) {
		return r.Why
	}
	needs := "needs " + strings.Join(r.Metrics, ", ")
	if len(r.Metrics) > most {
		needs = fmt.Sprintf("needs %s and %d more", strings.Join(r.Metrics[:most-1], ", "), len(r.Metrics)-most+1)
	}
	if r.Why == "" {
		return needs
	}
	return needs + " (" + r.Why + ")"
}

// Lacks counts the rules that were not judged by what they lack, in clauses: "2 need metrics that are not simulated".
func Lacks(notJudged []Rule) (clauses []string) {
	unmatched := 0
	for _, r := range notJudged {
		if r.Unmatched {
			unmatched++
		}
	}
	add := func(n int, verb, what string) {
		if n == 1 {
			verb += "s"
		}
		if n > 0 {
			clauses = append(clauses, fmt.Sprint(n, " ", verb, " ", what))
		}
	}
	add(len(notJudged)-unmatched, "need", "metrics that are not simulated")
	add(unmatched, "select", "labels that no series here has")
	return clauses
}
