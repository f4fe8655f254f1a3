package explore

import (
	"context"
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/require"

	"statefulsim/scenarios"
	"statefulsim/sim"
	"statefulsim/sim/simtest/heavy"
)

var update = flag.Bool("update", false, "search again for deliberate bugs that are no longer found, and rewrite the table of docs/search.md")

// The limits for finding a deliberate bug: the number of seeds, and the number of steps after shrinking.
const (
	mostSeeds = 100
	mostLeft  = 5
)

// searchFor returns a search for a bug; "" means none.
func searchFor(t *testing.T, bug string) *Search {
	t.Helper()
	known, _ := sim.BugNamed(bug)
	s, err := scenarios.Single(scenarios.Load(known.Ground(), scenarios.Choice{}))
	require.NoError(t, err)
	found, err := New(s, Options{Bug: bug})
	require.NoError(t, err)
	return found
}

func TestEveryBugIsListed(t *testing.T) {
	_, rows := table(t)
	require.Len(t, rows, len(sim.Bugs()), "run the test with -update")
	require.GreaterOrEqual(t, len(rows), 16)
	for _, bug := range sim.Bugs() {
		require.Contains(t, rows, bug.Name, "run the test with -update")
		require.Regexp(t, `^[A-Z].*\.$`, bug.Doc, bug.Name)
	}
	_, err := New(nil, Options{Bug: "vote-not-persistet"})
	require.ErrorContains(t, err, `there is no deliberate bug "vote-not-persistet"`)
	require.ErrorContains(t, err, "vote-not-persisted")
}

// The seed in docs/search.md finds each deliberate bug, and so does its shrunk scenario in testdata/bugs. Without the bug neither violates
// anything.
func TestBugsAreFound(t *testing.T) {
	heavy.Test(t)
	page, seeds := table(t)
	var lines []string
	for _, bug := range sim.Bugs() {
		row := regexp.MustCompile("(?m)^\\| `" + bug.Name + "` .*$").FindString(page) // it stays if -run leaves the bug out
		t.Run(bug.Name, func(t *testing.T) {
			f := find{bug: bug, seed: seeds[bug.Name]}
			if text, err := os.ReadFile(f.file()); err == nil {
				f.left = string(text)
			}
			if *update && !f.good(t) {
				f = findAnew(t, bug)
				require.NoError(t, os.WriteFile(f.file(), []byte(f.left), 0o644))
			}
			require.True(t, f.good(t), "no longer found at seed %d: run the test with -update", f.seed)
			row = f.row(t)
		})
		if row != "" {
			lines = append(lines, row)
		}
	}
	text := tablePattern.ReplaceAllString(page, "${1}"+strings.Join(lines, "\n")+"\n${3}")
	if *update {
		require.NoError(t, os.WriteFile(searchPage, []byte(text), 0o644))
		return
	}
	if !t.Failed() && len(lines) == len(seeds) {
		require.Equal(t, text, page, "run the test with -update")
	}
}

// The files in testdata/bugs are the search's shrunk scenarios. This test checks that for one bug; -update does it for bugs that are found
// again.
func TestBugIsShrunk(t *testing.T) {
	heavy.Test(t)
	bug, err := sim.BugNamed("set-deletes-by-force")
	require.NoError(t, err)
	_, seeds := table(t)
	f := find{bug: bug, seed: seeds[bug.Name]}
	r, err := searchFor(t, bug.Name).Seed(context.Background(), f.seed)
	require.NoError(t, err)
	require.Equal(t, Failed, r.Verdict, r.Message)
	if *update {
		require.NoError(t, os.WriteFile(f.file(), []byte(r.Scenario), 0o644))
	}
	left, err := os.ReadFile(f.file())
	require.NoError(t, err)
	require.Equal(t, string(left), r.Scenario, "run the test with -update")
}

// find is the seed that finds a bug, with the shrunk scenario.
type find struct {
	bug  sim.Bug
	seed uint64 // 0: not found
	left string
}

func (f find) file() string { return filepath.Join("testdata", "bugs", f.bug.Name+".yaml") }

// good reports whether the scenario is short enough, and violates the expected invariant only with the bug.
func (f find) good(t *testing.T) bool {
	t.Helper()
	if f.seed == 0 || f.left == "" {
		return false
	}
	left := f.scenario(t)
	flawed, sound := &trial{ctx: context.Background(), seed: f.seed, bug: f.bug.Name}, &trial{ctx: context.Background(), seed: f.seed}
	for _, s := range []*scenarios.Scenario{searchFor(t, f.bug.Name).Draw(f.seed), left} {
		if o := flawed.run(s); o.err != nil || o.violation == nil || o.violation.Invariant != f.bug.CaughtBy {
			return false
		}
		if o := sound.run(s); o.err != nil || o.violation != nil {
			return false
		}
	}
	return len(left.Steps) <= mostLeft
}

func (f find) scenario(t *testing.T) *scenarios.Scenario {
	t.Helper()
	s, err := scenarios.Parse(f.file(), []byte(f.left), fstest.MapFS{})
	require.NoError(t, err)
	return s
}

// row returns the row of the table.
func (f find) row(t *testing.T) string {
	t.Helper()
	return fmt.Sprintf("| `%s` | %s | `%s` | %d of %d | %d | `sim explore %s --bug %s --seeds %d` |",
		f.bug.Name, f.bug.Doc, f.bug.CaughtBy, f.seed, mostSeeds, len(f.scenario(t).Steps), f.bug.Ground(), f.bug.Name, f.seed)
}

// findAnew tries one seed after the other.
func findAnew(t *testing.T, bug sim.Bug) find {
	t.Helper()
	s := searchFor(t, bug.Name)
	for seed := uint64(1); seed <= mostSeeds; seed++ {
		once := &trial{ctx: context.Background(), seed: seed, bug: bug.Name}
		if o := once.run(s.Draw(seed)); o.violation == nil || o.violation.Invariant != bug.CaughtBy {
			continue
		}
		r, err := s.Seed(context.Background(), seed)
		require.NoError(t, err)
		if f := (find{bug, seed, r.Scenario}); r.Verdict == Failed && f.good(t) {
			return f
		}
	}
	t.Fatalf("%s is not found within %d seeds", bug.Name, mostSeeds)
	return find{}
}

const searchPage = "../../docs/search.md"

var (
	tablePattern = regexp.MustCompile(`(?s)(<!-- generated: bugs -->\n(?:\|[^\n]*\n){2})(.*?)(<!-- end -->)`)
	rowPattern   = regexp.MustCompile("(?m)^\\| `([a-z0-9-]+)` .*--seeds ([0-9]+)` \\|$")
)

// table returns docs/search.md, and from its table the seed that finds each bug.
func table(t *testing.T) (page string, seeds map[string]uint64) {
	t.Helper()
	data, err := os.ReadFile(searchPage)
	require.NoError(t, err)
	part := tablePattern.FindStringSubmatch(string(data))
	require.NotNil(t, part, "no table")
	seeds = map[string]uint64{}
	for _, row := range rowPattern.FindAllStringSubmatch(part[2], -1) {
		seed, err := strconv.ParseUint(row[2], 10, 64)
		require.NoError(t, err)
		seeds[row[1]] = seed
	}
	return string(data), seeds
}
