package consistency

import (
	"cmp"
	"flag"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"statefulsim/sim/simtest/heavy"
)

var (
	inputsFlag = flag.String("inputs", "", "judge the entries of this `directory` instead of generated inputs")
	countFlag  = flag.Int("n", 0, "the `number` of inputs for each clause (default: one, or all of -inputs)")
	seedFlag   = flag.Int("seed", 1, "the seed for inputs, drills and faults")
	drillsFlag = flag.String("drills", "", "run the drills with these `ids`, or all, instead of a few for each input")
	triesFlag  = flag.Int("tries", 1, "the `number` of other seeds and names to try for each input")
	surveyFlag = flag.String("survey", "", "count all violations, and keep each failing input in this `directory`")
	cacheFlag  = flag.String("cache", "", "keep the program's answers in this `directory` for later runs")
)

// clause is a part of a property that can be judged alone.
type clause struct {
	name     string
	generate *rapid.Generator[input]
	accepts  []kind // among the entries of -inputs
	judge    func(*trial)
}

// sampleSize is the number of inputs that a clause judges without -n.
const sampleSize = 1

// testClauses tests each clause in the way that the flags ask for. Without flags, three of four count as slow tests.
func testClauses(t *testing.T, clauses ...clause) {
	for i, c := range clauses {
		t.Run(c.name, func(t *testing.T) {
			switch {
			case *inputsFlag != "":
				c.survey(t, givenInputs(t, c.accepts))
			case *surveyFlag != "":
				c.survey(t, c.examples())
			case !heavy.Sample(i) && *countFlag == 0:
				heavy.Test(t)
			default:
				c.search(t)
			}
		})
	}
}

// search stops at the first violation, and shrinks its input. An input about which sim claims nothing does not count,
// and rapid fails the test if it finds too few others.
func (c clause) search(t *testing.T) {
	require.NoError(t, flag.Set("rapid.checks", fmt.Sprint(cmp.Or(*countFlag, sampleSize))))
	require.NoError(t, flag.Set("rapid.seed", fmt.Sprint(*seedFlag)))
	require.NoError(t, flag.Set("rapid.nofailfile", "true")) // the seed repeats a failure
	rapid.Check(t, func(r *rapid.T) {
		tried := try(t, c.generate.Draw(r, "input"), c.judge)
		if len(tried.violations) > 0 {
			r.Fatalf("%s\n%s", tried.report(), tried.input.files)
		}
		if tried.claims == 0 {
			r.Skip(tried.unjudged)
		}
		for _, reason := range tried.unjudged {
			t.Log("not judged:", reason)
		}
	})
}

// examples returns distinct inputs. Some generators have fewer than were asked for.
func (c clause) examples() (inputs []input) {
	wanted, seen := cmp.Or(*countFlag, sampleSize), map[uint64]bool{}
	for i := 0; i < 10*wanted && len(inputs) < wanted; i++ {
		in := c.generate.Example(int(hash(*seedFlag, i) >> 33))
		if key := hash(in.files, in.drills); !seen[key] {
			inputs, seen[key] = append(inputs, in), true
		}
	}
	return inputs
}

// survey judges all inputs, and prints how many were judged and how many violate the clause.
func (c clause) survey(t *testing.T, inputs []input) {
	if len(inputs) == 0 {
		t.Skip("no input is of a kind that this clause accepts")
	}
	var judged, claims, violating int
	unjudged := map[string]int{}
	for i, in := range inputs {
		tried := try(t, in, c.judge)
		claims += tried.claims
		if tried.claims > 0 {
			judged++
		}
		for _, reason := range tried.unjudged {
			unjudged[reason]++
		}
		if len(tried.violations) > 0 {
			violating++
			t.Errorf("input %d:\n%s", i, tried.report())
			keep(t, tried, i)
		}
		require.NoError(t, os.RemoveAll(tried.dir))
	}
	fmt.Printf("%s: %d inputs, %d judged (%d claims), %d violating\n", t.Name(), len(inputs), judged, claims, violating)
	for _, reason := range slices.Sorted(maps.Keys(unjudged)) {
		fmt.Printf("    not judged (%d): %s\n", unjudged[reason], reason)
	}
	if judged == 0 {
		require.NotEmpty(t, *inputsFlag, "the clause has judged none of the inputs that it generates")
		t.Skip("nothing was judged")
	}
}

// keep saves the files and commands of a trial, if -survey names a place for them.
func keep(t *testing.T, tried *trial, number int) {
	if *surveyFlag == "" {
		return
	}
	dir := filepath.Join(*surveyFlag, fmt.Sprint(strings.ReplaceAll(t.Name(), "/", "-"), "-", number))
	require.NoError(t, os.RemoveAll(dir))
	require.NoError(t, os.CopyFS(dir, os.DirFS(tried.dir)))
	require.NoError(t, os.WriteFile(filepath.Join(dir, "commands.sh"), []byte(tried.report()), 0o644))
}
