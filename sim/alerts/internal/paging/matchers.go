package paging

import (
	"errors"
	"regexp"
	"strings"

	"statefulsim/controller/lazy"
	"statefulsim/controller/words"
	"statefulsim/scenarios/source"
)

// matcher tests one label. A label that an alert lacks is empty.
type matcher struct {
	name, value string
	pattern     *regexp.Regexp
	negated     bool
}

type matchers []matcher

func (all matchers) match(labels map[string]string) bool {
	for _, m := range all {
		value := labels[m.name]
		if holds := m.pattern == nil && value == m.value || m.pattern != nil && m.pattern.MatchString(value); holds == m.negated {
			return false
		}
	}
	return true
}

func newMatcher(name, operator, value string) (matcher, error) {
	m := matcher{name: name, value: value, negated: operator[0] == '!'}
	if strings.HasSuffix(operator, "~") {
		var err error
		if m.pattern, err = regexp.Compile("^(?:" + value + ")$"); err != nil {
			return m, errors.New(words.Quoted(value) + " is not a regular expression")
		}
	}
	return m, nil
}

const inQuotes = `"(?:[^"\\]|\\.)*"`

var (
	firstMatcher = lazy.Regexp(`(?s)^\s*(` + inQuotes + `|[^\s{}!=~,"'\\]+)\s*(=~|!~|!=|=)\s*(` + inQuotes + `|[^",]*?)\s*(?:,|$)`)
	escapes      = strings.NewReplacer(`\n`, "\n", `\"`, `"`, `\\`, `\`)
)

// parseMatchers reads a text such as `severity = critical` or `{team="db", "k8s.zone"=~"a|b"}`. Like Alertmanager, it takes both the classic
// syntax and names in quotes.
func parseMatchers(text string) (all matchers, err error) {
	rest := strings.TrimSuffix(strings.TrimPrefix(strings.TrimSpace(text), "{"), "}")
	for strings.TrimSpace(rest) != "" {
		parts := firstMatcher.FindStringSubmatch(rest)
		if parts == nil {
			return nil, errors.New(words.Quoted(text) + " is not a matcher")
		}
		m, err := newMatcher(unquoted(parts[1]), parts[2], unquoted(parts[3]))
		if err != nil {
			return nil, err
		}
		all, rest = append(all, m), rest[len(parts[0]):]
	}
	return all, nil
}

func unquoted(s string) string {
	if strings.HasPrefix(s, `"`) {
		s = s[1 : len(s)-1]
	}
	return escapes.Replace(s)
}

// matchers reads the fields matchers, match and match_re, whose names begin with a prefix in inhibitions.
func (r *reader) matchers(n *source.Node, prefix string) (all matchers) {
	for _, name := range []string{"matchers", "match", "match_re"} {
		switch field := r.get(n, prefix+name); {
		case field == nil:
		case name == "matchers" || r.resource != "":
			for _, item := range r.list(n, prefix+name) {
				all = append(all, r.listed(item)...)
			}
		case field.Kind != source.Mapping:
			r.Wrong(field, prefix+name+" must be a mapping, not "+string(field.Kind), "write it like {severity: critical}")
		default:
			for i, k := range field.Keys {
				all = append(all, r.matcher(field.Values[i], k.Name, map[string]string{"match": "=", "match_re": "=~"}[name], r.value(field.Values[i])))
			}
		}
	}
	return all
}

// listed reads an item of a list of matchers.
func (r *reader) listed(n *source.Node) matchers {
	if r.resource != "" {
		return r.structured(n)
	}
	const cure = `write it like severity = "critical" or team =~ "db|storage"`
	if n.Kind != source.String {
		r.Wrong(n, "a matcher must be a string, not "+string(n.Kind), cure)
		return nil
	}
	all, err := parseMatchers(n.Text)
	if err != nil {
		r.Wrong(n, err.Error(), cure)
	}
	return all
}

func (r *reader) matcher(at *source.Node, name, operator, value string) matcher {
	m, err := newMatcher(name, operator, value)
	if err != nil {
		r.Wrong(at, err.Error(), "write it like db|storage or mysql-.*")
	}
	return m
}

// value returns the value of a label, which may be empty.
func (r *reader) value(n *source.Node) string {
	if n == nil || n.Kind == source.Null {
		return ""
	}
	return r.Text(n)
}
