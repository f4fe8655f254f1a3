package scenarios

import (
	"cmp"
	"io/fs"
	"slices"
	"strings"

	"statefulsim/scenarios/lang"
)

// Summary describes an embedded scenario in a listing.
type Summary struct{ Name, Title, Teaches string }

// All lists the embedded scenarios by name. It reads only what it returns.
func All() []Summary {
	var all []Summary
	for _, name := range embeddedNames() {
		data, err := embedded.ReadFile(name + ".yaml")
		if err != nil {
			panic(err) // the name comes from a listing
		}
		all = append(all, Summary{name, lineOf(data, "title"), lineOf(data, "teaches")})
	}
	return all
}

// Topic is a topic with the embedded scenarios that teach it.
type Topic struct {
	Name      string
	Scenarios []Summary // by name
}

// ForSearch reports whether it is a small database without faults, for sim explore to break. It has nothing to show by itself.
func (s Summary) ForSearch() bool { return strings.HasPrefix(s.Name, "search-") }

// ByTopic lists the embedded scenarios by topic, in learning order, without those for a search. Those without a topic come last.
func ByTopic() []Topic {
	var all []Topic
	for _, name := range append(slices.Clone(lang.Topics), "") {
		t := Topic{Name: cmp.Or(name, "others")}
		for _, s := range All() {
			if s.Teaches == name && !s.ForSearch() {
				t.Scenarios = append(t.Scenarios, s)
			}
		}
		if len(t.Scenarios) > 0 {
			all = append(all, t)
		}
	}
	return all
}

// lineOf returns the value of a top-level key of an embedded scenario, without parsing the file. The value must be on the key's line.
func lineOf(data []byte, key string) string {
	for line := range strings.Lines(string(data)) {
		if rest, found := strings.CutPrefix(line, key+":"); found {
			return strings.Trim(strings.TrimSpace(rest), `"'`)
		}
	}
	return ""
}

// Library returns the files of the embedded scenarios: NAME.yaml, and their manifests.
func Library() fs.FS { return embedded }
