// Package oncall is the exercise in which a learner is paged, and repairs a cluster without knowing what has happened.
//
// An Incident is a scenario of the library with a page and a fix. A Shift is a learner's attempt at it, and decides
// what the learner may see and do. The package draws nothing, and its caller provides the simulator.
package oncall

import (
	"bytes"
	"crypto/sha256"
	"embed"
	"fmt"
	"slices"
	"strings"
	"sync"
	"time"

	"go.yaml.in/yaml/v3"

	"statefulsim/scenarios"
	"statefulsim/scenarios/lang"
)

// Seed is the seed of every incident, so that a whole class sees the same cluster.
const Seed = 1

// The name of a file begins with the incident's number. A new incident takes the next one.
//
//go:embed incidents/*.yaml
var files embed.FS

// Incident is a failure that lasts until somebody repairs it. The learner sees only its Page before the debrief.
type Incident struct {
	Number int    `yaml:"-"` // by which it was picked
	ID     string `yaml:"-"`

	Scenario string   // of the library
	Variant  string   // may be ""
	Set      []string // changes to the scenario, as for --set

	PagedAt  time.Duration `yaml:"pagedAt"`
	Page     lang.Text     // the symptom
	Title    lang.Text     // the cause in a few words
	Cause    lang.Text
	Evidence []Evidence
	Fix      []string  // the best known fix, as a learner types it
	Applies  []string  // how the file of an apply -f in Fix differs from the StatefulSet, as for --set
	Why      lang.Text // why that fix is the best
}

// Evidence is output that points to the cause.
type Evidence struct {
	Command string // "" means the error that the client gets
	Shows   string
}

// All returns the incidents in the order of their numbers.
func All() []Incident { return slices.Clone(incidents()) }

var incidents = sync.OnceValue(func() (all []Incident) {
	entries, err := files.ReadDir("incidents")
	if err != nil {
		panic(err) // the directory is embedded
	}
	for i, entry := range entries {
		in := Incident{Number: i + 1, ID: strings.TrimSuffix(entry.Name(), ".yaml")}
		if err := in.decode("incidents/" + entry.Name()); err != nil {
			panic(fmt.Errorf("%s: %w", entry.Name(), err)) // the tests read every file
		}
		all = append(all, in)
	}
	return all
})

func (in *Incident) decode(file string) error {
	data, err := files.ReadFile(file)
	if err != nil {
		return err
	}
	decoder := yaml.NewDecoder(bytes.NewReader(data))
	decoder.KnownFields(true)
	return decoder.Decode(in)
}

// Pick returns the incident of a positive number.
func Pick(number int) (Incident, error) {
	if number < 1 {
		return Incident{}, fmt.Errorf("there is no incident %d: choose a number from 1 to %d, or any larger one",
			number, len(incidents()))
	}
	in := pickAmong(incidents(), number)
	in.Number = number
	return in, nil
}

// pickAmong gives a number beyond the list the incident with the highest hash. A new incident then takes over only its
// own share of those numbers, where a remainder would change nearly all of them.
func pickAmong(all []Incident, number int) Incident {
	if number <= len(all) {
		return all[number-1]
	}
	hash := func(in Incident) []byte {
		sum := sha256.Sum256(fmt.Appendf(nil, "%d/%d", number, in.Number))
		return sum[:]
	}
	return slices.MaxFunc(all, func(a, b Incident) int { return bytes.Compare(hash(a), hash(b)) })
}

// planned is the length for which the simulator chooses its settings. A shift can be longer.
const planned = 30 * time.Minute

// untilPage returns the scenario up to the page, without the name and the words of its author.
func (in *Incident) untilPage() (*scenarios.Scenario, error) {
	untold := []string{"title=", "why=", "links=", "teaches=", "moments=", "expect=", "recovers="}
	open := []string{"for=" + in.PagedAt.String(), "planned=" + planned.String()}
	choice := scenarios.Choice{Set: slices.Concat(untold, open, in.Set)}
	if in.Variant != "" {
		choice.Variants = []string{in.Variant}
	}
	s, err := scenarios.Single(scenarios.LoadFS(scenarios.Library(), in.Scenario+".yaml", choice))
	if err != nil {
		return nil, err
	}
	s.Name, s.Variant = fmt.Sprintf("on-call-%d", in.Number), ""
	s.File = s.Name + ".yaml"
	return s, nil
}
