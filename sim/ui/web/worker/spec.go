package worker

import (
	"crypto/sha256"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"statefulsim/controller/words"
	"statefulsim/scenarios"
	"statefulsim/sim/ui/session"
	"statefulsim/sim/ui/validate"
	"statefulsim/sim/view/reproduce"
)

// spec names a run.
type spec struct {
	Files      map[string]string `json:"files"`
	Main       string            `json:"main"`
	Variant    string            `json:"variant"`
	Set        []string          `json:"set"`
	Kubernetes string            `json:"kubernetes"`
	Seed       *seed             `json:"seed"`
	Commands   []order           `json:"commands"`
	Longer     micros            `json:"longer"`
}

// order is a command of a spec.
type order struct {
	At      micros `json:"at"`
	Line    string `json:"line"`
	Cluster string `json:"cluster"`
	Step    string `json:"step"`
}

// The limits of a spec.
const (
	mostCommands = 200
	longestLine  = 10_000
	longestTime  = session.Longest
)

// micros is an instant or a length of virtual time, in microseconds.
type micros int64

func us(d time.Duration) micros { return micros(d.Microseconds()) }

func (m micros) duration() time.Duration { return time.Duration(m) * time.Microsecond }

// UnmarshalJSON takes fractions too, since the page computes instants from pixels.
func (m *micros) UnmarshalJSON(text []byte) error {
	if string(text) == "null" {
		return nil
	}
	n, err := strconv.ParseFloat(string(text), 64)
	if err != nil || n < 0 || n > float64(us(longestTime)) {
		return fmt.Errorf("%s is not a time: give microseconds, from 0 to a year", words.Quoted(string(text)))
	}
	*m = micros(n)
	return nil
}

// seed is a string in JSON, because a number of JavaScript has only 53 bits.
type seed uint64

// MarshalJSON implements json.Marshaler.
func (s seed) MarshalJSON() ([]byte, error) { return fmt.Appendf(nil, `"%d"`, uint64(s)), nil }

// UnmarshalJSON takes a number too.
func (s *seed) UnmarshalJSON(text []byte) error {
	digits := strings.Trim(string(text), `"`)
	n, err := strconv.ParseUint(digits, 10, 64)
	if err != nil {
		return fmt.Errorf("%s is not a seed: give a whole number from 0 to 18446744073709551615", words.Quoted(digits))
	}
	*s = seed(n)
	return nil
}

// choice chooses all runs of the file.
func (s *spec) choice() scenarios.Choice {
	c := scenarios.Choice{Set: s.Set}
	if s.Kubernetes != "" {
		c.Kubernetes = []string{s.Kubernetes}
	}
	return c
}

// among returns the run with exactly the spec's variant, or else the first.
func (s *spec) among(runs []*scenarios.Scenario) *scenarios.Scenario {
	return runs[max(0, slices.IndexFunc(runs, func(run *scenarios.Scenario) bool { return run.Variant == s.Variant }))]
}

// folder returns the files of the spec, and the path of its scenario.
func (s *spec) folder() (*folder, string, error) {
	f, err := folderOf(s.Files)
	if err != nil {
		return nil, "", err
	}
	main, err := f.scenarioFile(s.Main)
	return f, main, err
}

// original is the scenario of a spec, without seed and commands.
type original struct {
	*scenarios.Scenario
	folder *folder
	choice scenarios.Choice
	key    [sha256.Size]byte // differs if the scenario may
}

// lastLoaded saves parsing the same files for each question about a run.
var lastLoaded struct {
	asked string
	*original
}

// load returns the scenario of a spec, if it is valid.
func (s *spec) load() (*original, error) {
	asked := string(marshalled([]any{s.Files, s.Main, s.Variant, list(s.Set), s.Kubernetes}))
	if lastLoaded.asked == asked {
		return lastLoaded.original, nil
	}
	f, main, err := s.folder()
	if err != nil {
		return nil, err
	}
	chosen := s.choice()
	if s.Variant != "" {
		chosen.Variants = []string{s.Variant}
	}
	runs, err := scenarios.LoadFS(f, main, chosen)
	if err == nil {
		err = validate.Runs([]*scenarios.Scenario{s.among(runs)}).Err()
	}
	if problems, are := errors.AsType[scenarios.Problems](err); are {
		return nil, mistakes{problems, f}
	} else if err != nil {
		return nil, err
	}
	o := &original{Scenario: s.among(runs), folder: f, choice: chosen}
	texts := map[string]string{}
	for _, name := range f.read {
		texts[name], _ = f.text(name)
	}
	o.key = sha256.Sum256(marshalled([]any{texts, main, o.Variant, list(s.Set), s.Kubernetes}))
	lastLoaded.asked, lastLoaded.original = asked, o
	return o, nil
}

// command returns the command that runs the scenario. It names a built-in scenario if the user has changed none of its files.
func (o *original) command(seed uint64) []string {
	named := o.File
	if o.builtIn() {
		named = strings.TrimSuffix(named, ".yaml")
	}
	return reproduce.Run(named, seed, o.choice, o.Scenario)
}

// builtIn reports whether all files that the scenario reads are as in the library.
func (o *original) builtIn() bool {
	return !slices.ContainsFunc(o.folder.read, func(name string) bool { return !o.folder.builtIn(name) })
}

// list returns a list that is not null in JSON.
func list[T any](all []T) []T { return append([]T{}, all...) }
