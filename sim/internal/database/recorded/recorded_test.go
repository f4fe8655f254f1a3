package recorded

import (
	"cmp"
	"encoding/json"
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"statefulsim/sim/internal/database/member/lab"
	"statefulsim/sim/trace"
)

var update = flag.Bool("update", false, "rewrite the tables in docs/databases")

const (
	pages = "../../../../docs/databases/*.md"
	seeds = 3
	// noise is what a busy machine adds to any time without a write: recordings in which nobody noticed a thing have up to 0.9 s.
	noise = 1.0
)

// system is a model with the members and the options of a recording.
type system struct {
	file     string // in testdata, without .json
	setup    lab.Setup
	client   lab.Client
	arbiters int           // the last members have no data
	away     time.Duration // how long a killed member stayed away
	settles  time.Duration // how long after all serve it takes until they know each other

	own     map[string]func(p *play)                 // the faults that only this system met
	variant map[string]func(*lab.Setup)              // the options of faults that had others
	plays   func(*testing.T, string) (fault, string) // replaces the lab, for a model that needs a whole run
	rescue  func(p *play)                            // what the person did when the members did not recover
	differs map[string]string                        // by fault: why the model's result is not the recorded one
}

// fault is the result of a fault.
type fault struct {
	Name    string    `json:"fault"`
	Failed  []float64 `json:"writes_failed_s"` // least, median, most; nil if a person was needed
	Limited []float64 `json:"writes_failed_with_2_s_limit_s"`
	Lost    int       `json:"lost"`
	Person  bool      `json:"needs_person"`
}

// recording has the faults that were done to one system.
type recording struct{ Faults []fault }

func read[T any](t *testing.T, name string) (content T) {
	t.Helper()
	data, err := os.ReadFile("testdata/" + name + ".json")
	require.NoError(t, err)
	require.NoError(t, json.Unmarshal(data, &content))
	return content
}

// limited returns the result for the client with a time limit, if there was one: the clients of scenarios have one, too.
func (f fault) limited() fault {
	if f.Limited != nil {
		f.Failed = f.Limited
	}
	return f
}

// hold plays each recorded fault on the model, and compares the results and the system's table.
func hold(t *testing.T, s system) {
	t.Helper()
	first, quiet := read[recording](t, s.file), read[map[string]recording](t, "quiet")[s.file]
	table, notes := "| fault | no writes, real | model | lost, real | model | a person, real | model | the same |\n"+strings.Repeat("| --- ", 8)+"|\n", ""
	agree := 0
	for _, real := range first.Faults {
		real = real.limited()
		gap := real.gap()
		if at := slices.IndexFunc(quiet.Faults, func(f fault) bool { return f.Name == real.Name }); at >= 0 {
			real = quiet.Faults[at].limited()
			gap = real.gap() + "; under load " + gap
		}
		model, story := s.play(t, real.Name)
		same, why := real.matches(model), s.differs[real.Name]
		if same != (why == "") {
			t.Errorf("%s: recorded %+v, the model has %+v; the reason given for a difference is %q\n%s", real.Name, real, model, why, story)
		}
		table += fmt.Sprintf("| %s | %s | %s | %d | %d | %s | %s | %s |\n", real.Name, gap, model.gap(), real.Lost, model.Lost, yes(real.Person), yes(model.Person), yes(same))
		if same {
			agree++
		} else if why != "" {
			notes += "\n**" + strings.ToUpper(real.Name[:1]) + real.Name[1:] + ".** " + why + "\n"
		}
	}
	compare(t, s.file, fmt.Sprintf("The result is the same for %d of %d faults.\n\n", agree, len(first.Faults))+table+notes)
}

// matches reports whether a model's median is within the recorded spread, or within 25 % or the noise of the recorded median, and whether
// both lose writes and need a person.
func (real fault) matches(model fault) bool {
	if real.Person != model.Person || (real.Lost > 0) != (model.Lost > 0) {
		return false
	}
	if real.Failed == nil || model.Failed == nil {
		return real.Failed == nil
	}
	is, median := model.Failed[1], real.Failed[1]
	slack := max(median/4, noise)
	return min(real.Failed[0], median-slack) <= is && is <= max(real.Failed[2], median+slack)
}

func (f fault) gap() string {
	switch {
	case f.Failed == nil:
		return "until a person acts"
	case f.Failed[2]-f.Failed[0] < 0.1:
		return fmt.Sprintf("%.1f s", f.Failed[1])
	}
	return fmt.Sprintf("%.1f s (%.1f to %.1f)", f.Failed[1], f.Failed[0], f.Failed[2])
}

func yes(is bool) string {
	if is {
		return "yes"
	}
	return "no"
}

// play returns the result of a fault over several seeds, and the story of the last run.
func (s *system) play(t *testing.T, name string) (f fault, story string) {
	t.Helper()
	if s.plays != nil {
		return s.plays(t, name)
	}
	do := s.own[name]
	if do == nil {
		do = faults[name]
	}
	require.NotNil(t, do, name)
	for seed := range uint64(seeds) {
		setup := s.setup
		if change := s.variant[name]; change != nil {
			change(&setup)
		}
		setup.Seed, setup.Dir = seed+1, t.TempDir()
		p := &play{Lab: lab.New(setup), system: s}
		require.True(t, p.Until(5*time.Minute, p.Whole), "it does not start\n%s", p.Story(trace.Normal))
		p.Run(s.settles)
		p.client = p.Add(s.client)
		require.True(t, p.writesAgain(time.Minute), "it takes no writes\n%s", p.Story(trace.Normal))
		p.Run(2*time.Second + time.Duration(seed)*3300*time.Millisecond) // so that the fault meets the timers in other phases
		began := p.Now()
		do(p)
		p.Run(time.Second)
		if !p.Until(2*time.Minute, p.Whole) {
			if f.Person = true; s.rescue != nil {
				s.rescue(p)
				require.True(t, p.Until(2*time.Minute, p.Whole), "%s: the person's cure does not help\n%s", name, p.Story(trace.Normal))
			}
		}
		p.writesAgain(time.Minute)
		p.Run(2 * time.Second)
		f.Failed = append(f.Failed, p.client.Gap(began).Seconds())
		p.client.End()
		p.Run(cmp.Or(s.client.Timeout, 2*time.Second))
		f.Lost, story = max(f.Lost, len(p.Lost())), p.Story(trace.Normal)
		p.Close()
	}
	if slices.Sort(f.Failed); f.Person && f.Failed[1] > 2*time.Minute.Seconds() {
		return fault{Failed: nil, Lost: f.Lost, Person: true}, story
	}
	return f, story
}

// compare compares a block with its right content, on whichever page it is, or with -update replaces it.
func compare(t *testing.T, name, content string) {
	t.Helper()
	all, err := filepath.Glob(pages)
	require.NoError(t, err)
	marked := regexp.MustCompile(`(?s)<!-- generated: ` + name + ` -->\n(.*?)<!-- end -->`)
	for _, page := range all {
		data, err := os.ReadFile(page)
		require.NoError(t, err)
		block := marked.FindSubmatchIndex(data)
		if block == nil {
			continue
		}
		if *update {
			require.NoError(t, os.WriteFile(page, []byte(string(data[:block[2]])+content+string(data[block[3]:])), 0o644))
		} else {
			require.Equal(t, content, string(data[block[2]:block[3]]), "%s: run the test with -update", page)
		}
		return
	}
	t.Errorf("no page has the block %q", name)
}
