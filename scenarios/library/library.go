// Package library helps people to find a scenario among those that come with sim.
package library

import (
	"cmp"
	"slices"
	"strings"
	"unicode"

	"statefulsim/controller/words"
	"statefulsim/scenarios"
)

// picks are for a newcomer: a failover that works, then four ways to lose time or data that need no knowledge of a particular database.
var picks = []string{"primary-crash", "dead-node-terminating-forever", "async-failover-loses-acks", "broken-rollout-wont-rollback", "backup-silently-dead"}

// Picks returns the scenarios to start with, in the order in which to try them.
func Picks() (all []scenarios.Summary) {
	known := scenarios.All()
	for _, name := range picks {
		all = append(all, known[slices.IndexFunc(known, func(s scenarios.Summary) bool { return s.Name == name })])
	}
	return all
}

// Found is the result of a search.
type Found struct {
	Topics  []scenarios.Topic // with the scenarios that match, as scenarios.ByTopic orders them
	Instead string            // if nothing matches: a search that is spelt alike and does; may be ""
}

// Search finds the scenarios that have all terms in their names, titles, topics, essays, or in the kinds of their databases. A term matches the
// beginning of a word in any case, so "pvc" finds "PVCs" and "ring" does not find "during".
func Search(terms []string) (Found, error) {
	in, err := indexOf()
	if err != nil {
		return Found{}, err
	}
	return in.search(terms), nil
}

// Describe returns what a search elsewhere needs of a scenario: its essay on one line, and the words that Search looks at, sorted and each once.
func Describe(s scenarios.Summary) (essay string, searched []string, err error) {
	runs, err := scenarios.Find(s.Name)
	if err != nil {
		return "", nil, err
	}
	searched = wordsOf(textOf(s, runs))
	slices.Sort(searched)
	return strings.Join(strings.Fields(runs[0].Why), " "), slices.Compact(searched), nil
}

// index has the words of each scenario, by its name.
type index map[string][]string

func indexOf() (index, error) {
	in := index{}
	for _, s := range scenarios.All() {
		_, searched, err := Describe(s)
		if err != nil {
			return nil, err
		}
		in[s.Name] = searched
	}
	return in, nil
}

func (in index) search(terms []string) Found {
	wanted := wordsOf(strings.Join(terms, " "))
	if found := in.matching(wanted); len(found) > 0 {
		return Found{Topics: found}
	}
	if meant := in.corrected(wanted); len(in.matching(meant)) > 0 {
		return Found{Instead: strings.Join(meant, " ")}
	}
	return Found{}
}

// matching returns the topics with those of their scenarios that have all wanted words.
func (in index) matching(wanted []string) (found []scenarios.Topic) {
	for _, topic := range scenarios.ByTopic() {
		topic.Scenarios = slices.DeleteFunc(topic.Scenarios, func(s scenarios.Summary) bool {
			return len(wanted) == 0 || slices.ContainsFunc(wanted, func(w string) bool { return !begins(in[s.Name], w) })
		})
		if len(topic.Scenarios) > 0 {
			found = append(found, topic)
		}
	}
	return found
}

// corrected replaces each wanted word that no scenario has by the nearest that one has.
func (in index) corrected(wanted []string) (meant []string) {
	var known []string
	for _, some := range in {
		known = append(known, some...)
	}
	slices.Sort(known)
	known = slices.Compact(known)
	for _, word := range wanted {
		if !begins(known, word) {
			word = cmp.Or(words.Nearest(word, known), word)
		}
		meant = append(meant, word)
	}
	return meant
}

// textOf returns all that a search looks at.
func textOf(s scenarios.Summary, runs []*scenarios.Scenario) string {
	parts := []string{s.Name, s.Title, s.Teaches}
	for _, run := range runs {
		parts = append(parts, run.Title, run.Why)
		for _, p := range run.Runs {
			if p.Stores() {
				parts = append(parts, p.Kind, p.Preset, p.Software())
			}
		}
	}
	return strings.Join(parts, " ")
}

func wordsOf(text string) []string {
	return strings.FieldsFunc(strings.ToLower(text), func(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsDigit(r) })
}

// begins reports whether one of the words begins with this text.
func begins(all []string, prefix string) bool {
	return slices.ContainsFunc(all, func(word string) bool { return strings.HasPrefix(word, prefix) })
}
