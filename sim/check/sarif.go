package check

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
	"unicode/utf8"

	"statefulsim/sim/check/origin"
	"statefulsim/sim/check/rules"
	"statefulsim/sim/internal/format/sarif"
	"statefulsim/sim/trace"
)

// levels are those of SARIF, by severity. A finding is an error if it fails the card.
var levels = map[string]string{rules.Must: sarif.Error, rules.Should: sarif.Warning, rules.Could: sarif.Note}

// SARIF returns the findings of the card for a code host: advice at its line, and each drill that is not survived at its StatefulSet. What is
// accepted is left out, since GitHub shows suppressed findings like all others. version is that of the program.
func (c *Card) SARIF(version string, in origin.Repository) sarif.Log {
	log := sarif.Log{Version: version, Verdict: c.Verdict, Unfinished: c.Interrupted, Bugs: c.Bugs}
	for i := range c.Advice {
		if a := &c.Advice[i]; a.Accepted == "" && (a.Severity != rules.Could || a.Proved || c.Detailed) {
			log.Findings = append(log.Findings, a.Finding(in))
		}
	}
	for _, r := range c.rows() {
		for i := range c.sets {
			if worst := c.worstFor(&c.sets[i], r.runs); worst != nil {
				log.Findings = append(log.Findings, c.failure(r.drill, worst, &c.sets[i], in))
			}
		}
	}
	log.Findings = append(log.Findings, c.alertFindings(in)...)
	return log
}

// Finding returns the advice as a code host shows it.
func (a *Advice) Finding(in origin.Repository) sarif.Finding {
	at, note := in.Locate(a.place)
	if note != "" && a.Path != "" {
		note += " Look for " + a.Path + "."
	}
	told := []sarif.Paragraph{{Text: a.Object + ": " + a.What + "."}, {Text: strings.TrimSpace(a.Why + " " + a.heed)}, {Text: sentence(a.Proof)}, {Text: note}}
	if a.Source != "" {
		told = append(told, sarif.Paragraph{Text: "Source: " + a.Source})
	}
	return sarif.Finding{Rule: a.rule(), Level: levels[a.Severity], Message: append(told, a.Steps()...), At: at, About: a.Object + " " + a.Path}
}

// Steps says how to follow the advice.
func (a *Advice) Steps() (all []sarif.Paragraph) {
	if a.later {
		return []sarif.Paragraph{{Text: "Follow the other advice first, then check again: what to write here depends on it."}}
	}
	all = append(all, sarif.Paragraph{Text: a.saving, Code: a.Save})
	if a.tip != nil && a.tip.Unknown != "" && a.YAML != "" {
		all = append(all, sarif.Paragraph{Text: "This is an example: only you know " + a.tip.Unknown + "."})
	}
	for _, part := range a.Parts() {
		where := part.Place
		if part.Where != a.place.String() {
			where += ", at " + part.Where
		}
		if where != "" {
			where = " (" + where + ")"
		}
		if part.YAML != "" {
			all = append(all, sarif.Paragraph{Text: "What to write" + where + ":", Code: part.YAML})
		}
	}
	if a.Command != "" {
		all = append(all, sarif.Paragraph{Text: "Run this once when all pods are up, unless someone already has:", Code: a.Command})
	}
	if a.tip != nil {
		all = append(all, sarif.Paragraph{Text: a.tip.Then()})
	}
	return append(all, sarif.Paragraph{Text: a.how, Code: a.Anew})
}

// rule describes that of the advice, which may be one of a team's profile.
func (a *Advice) rule() sarif.Rule {
	if a.tip != nil {
		return sarifRule(a.tip.Rule)
	}
	return ruleOf(a.Rule)
}

// ruleOf describes a built-in rule.
func ruleOf(id string) sarif.Rule {
	return sarifRule(&rules.All[slices.IndexFunc(rules.All, func(r rules.Rule) bool { return r.ID == id })])
}

func sarifRule(r *rules.Rule) sarif.Rule {
	title := firstParts(firstParts(r.When, ". ", 1), "; ", 1)
	return sarif.Rule{ID: r.ID, Level: levels[r.Severity], Title: sentence(title), When: sentence(r.When), Why: r.Reason()}
}

// Rule describes the drill as a kind of finding. Its id has a prefix, since drills and advice are named independently.
func (d *Drill) Rule() sarif.Rule {
	return sarif.Rule{ID: "drill/" + d.ID, Level: sarif.Error, Title: "The database does not survive the drill " + d.ID + ".", When: sentence(d.What), Why: d.Why}
}

// worstFor returns the worst of the runs that a set fails, or nil.
func (c *Card) worstFor(s *rules.Set, runs []*Result) (worst *Result) {
	for _, r := range runs {
		if r.fails() && c.blamed(r) == s && (worst == nil || worse(r, worst)) {
			worst = r
		}
	}
	return worst
}

// blamed returns the set at which to show a run. A drill on a node may hit several: then it is the first one that the outcome names.
func (c *Card) blamed(r *Result) *rules.Set {
	var hit *rules.Set
	for i := range c.sets {
		if s := &c.sets[i]; r.hits(s) {
			named := regexp.MustCompile(`(^|[^\w-])` + regexp.QuoteMeta(s.Name) + `(-[0-9]+)?($|[^\w-])`)
			if slices.ContainsFunc(r.Cause.About, named.MatchString) || slices.ContainsFunc(r.Stuck, func(stuck Stuck) bool { return named.MatchString(stuck.Object) }) {
				return s
			}
			hit = cmp.Or(hit, s)
		}
	}
	return cmp.Or(hit, &c.sets[0])
}

// failure returns a run that is not survived as a finding about a set.
func (c *Card) failure(d *Drill, r *Result, s *rules.Set, in origin.Repository) sarif.Finding {
	at, note := in.Locate(origin.Of(c.files, s.Manifest.Pos))
	object := "StatefulSet " + trace.Name(s.Namespace, s.Name)
	told := []sarif.Paragraph{{Text: object + " does not survive the drill " + d.ID + ": " + d.What + "."}, {Text: r.because(map[string]string{})}}
	if by := c.curedBy(d.ID); by < len(c.Advice) {
		a := &c.Advice[by]
		told = append(told, sarif.Paragraph{Text: "The advice " + a.Rule + " for " + a.Object + " fixes this: see " + a.place.String() + "."})
	}
	return sarif.Finding{Rule: d.Rule(), Level: sarif.Error, Message: append(told, sarif.Paragraph{Text: note}), At: at, About: object}
}

// sentence makes one of a clause that begins with an ordinary word.
func sentence(clause string) string {
	if clause == "" {
		return ""
	}
	return capital(strings.TrimSuffix(clause, ".")) + "."
}

func capital(text string) string {
	_, size := utf8.DecodeRuneInString(text)
	return strings.ToUpper(text[:size]) + text[size:]
}
