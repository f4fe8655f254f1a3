// Package library helps people to find a scenario among those that come with sim.
package library

import (
	"cmp"
	"slices"
	"strings"
	"unicode"

	appsv1 "k8s.io/api/apps/v1"

	"statefulsim/controller/imageref"
	"statefulsim/controller/words"
	"statefulsim/scenarios"
	"statefulsim/scenarios/lang"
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

// Search finds the scenarios that have all terms in their names, titles, topics, essays, software, or in the kinds of their databases. A term matches the
// beginning of a word in any case, so "pvc" finds "PVCs" and "ring" does not find "during".
func Search(terms []string) (Found, error) {
	in, err := indexOf()
	if err != nil {
		return Found{}, err
	}
	return in.search(terms), nil
}

// Description is what a listing or a search needs of a scenario.
type Description struct {
	Essay    string   // on one line
	Runs     string   // the lineup of its first run
	Software []string // its tags: see softwareOf
	Words    []string // those that Search looks at, sorted and each once
}

// Describe reads a scenario with all its variants.
func Describe(s scenarios.Summary) (Description, error) {
	runs, err := scenarios.Find(s.Name)
	if err != nil {
		return Description{}, err
	}
	d := Description{Essay: strings.Join(strings.Fields(runs[0].Why), " "), Runs: runs[0].Lineup().String(), Software: softwareOf(runs)}
	d.Words = wordsOf(textOf(s, runs) + " " + strings.Join(d.Software, " "))
	slices.Sort(d.Words)
	d.Words = slices.Compact(d.Words)
	return d, nil
}

// softwareOf returns the software that the runs are about, sorted. That is what their processes model. Where a model stands for no particular
// software, the image tells: Raft peers in an image of MySQL are about Raft, but a primary with replicas in it is about MySQL.
func softwareOf(runs []*scenarios.Scenario) (all []string) {
	for _, run := range runs {
		for _, cluster := range append(run.ClusterNames(), "") {
			view := run.In(cluster)
			for _, p := range view.Runs {
				all = append(all, p.Product())
			}
			for set := range lang.Initial[*appsv1.StatefulSet](view) {
				if view.Runs.In(set.Namespace, set.Name).Product() == "" {
					for _, c := range set.Spec.Template.Spec.Containers {
						all = append(all, inImage[imageref.Parse(c.Image).Name])
					}
				}
			}
		}
	}
	if !slices.ContainsFunc(all, func(name string) bool { return name != "" }) { // its sets are created during the run
		for _, word := range wordsOf(runs[0].Title) {
			all = append(all, inImage[word])
		}
	}
	slices.Sort(all)
	return slices.DeleteFunc(slices.Compact(all), func(name string) bool { return name == "" })
}

// inImage has the databases that the library runs with a generic model, by the names of their images.
var inImage = map[string]string{"postgres": "PostgreSQL", "postgresql": "PostgreSQL", "mysql": "MySQL", "redis": "Redis", "cassandra": "Cassandra", "zookeeper": "ZooKeeper"}

// index has the words of each scenario, by its name.
type index map[string][]string

func indexOf() (index, error) {
	in := index{}
	for _, s := range slices.DeleteFunc(scenarios.All(), scenarios.Summary.ForSearch) {
		d, err := Describe(s)
		if err != nil {
			return nil, err
		}
		in[s.Name] = d.Words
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
