package repo

import (
	"path"
	"slices"
	"strings"
)

// helmIgnore has the rules of a .helmignore.
//
// Source: helm, pkg/ignore/rules.go. Unlike in git, a rule with "!" ignores all that it does not match.
type helmIgnore []string

func parseHelmIgnore(text []byte) helmIgnore {
	rules := helmIgnore{"templates/.?*"}
	for line := range strings.Lines(string(text)) {
		if line = strings.TrimSpace(line); line != "" && line[0] != '#' {
			rules = append(rules, line)
		}
	}
	return rules
}

func (rules helmIgnore) matches(name string, isDir bool) bool {
	return slices.ContainsFunc(rules, func(rule string) bool {
		rule, negated := strings.CutPrefix(rule, "!")
		rule, onlyDirs := strings.CutSuffix(rule, "/")
		subject := name
		if !strings.Contains(rule, "/") {
			subject = path.Base(name)
		}
		matched, _ := path.Match(strings.TrimPrefix(rule, "/"), subject)
		return (matched && (isDir || !onlyDirs)) != negated
	})
}
