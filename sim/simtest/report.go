package simtest

import (
	"bytes"
	"context"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"

	"statefulsim/controller/words"
	"statefulsim/scenarios"
	"statefulsim/scenarios/lang/printer"
	"statefulsim/sim"
	"statefulsim/sim/view/narration"
	"statefulsim/sim/view/story"
)

// mostMoments is how many lines of the story a failed test prints.
const mostMoments = 12

// report logs the account of a cluster whose test has failed.
func (c *Cluster) report() {
	c.t.Helper()
	if _, quiet := c.t.(*trial); !quiet && !c.explored && c.t.Failed() {
		c.t.Log(c.account())
	}
}

// account tells what happened in a cluster that has ended, and how to see it again.
func (c *Cluster) account() string {
	var b strings.Builder
	fmt.Fprintf(&b, "simtest: seed %d\n", c.seed)
	rec := c.world.rec
	if rec != nil {
		section(&b, "What happened", moments(rec))
	}
	section(&b, "The last lines of the log", c.world.logLines())
	if os.Getenv(FindingVariable) == "" { // the user has just typed it
		section(&b, "To repeat the test", []string{repetition(c.t.Name(), c.seed)})
	}
	if rec != nil {
		section(&b, "To replay the cluster, with the programs' writes as steps", replay(rec, c.t.Name()))
	}
	return strings.TrimSpace(b.String())
}

func section(b *strings.Builder, title string, lines []string) {
	if len(lines) > 0 {
		b.WriteString(title + ":\n")
	}
	for _, line := range lines {
		b.WriteString("  " + words.Printable(line) + "\n")
	}
}

// repetition returns the command that runs a test with a seed.
func repetition(test string, seed uint64) string {
	return fmt.Sprintf("%s=%d go test -run '%s'", SeedVariable, seed, pattern(test))
}

// pattern returns the argument of -run for one test, to be put between single quotes.
func pattern(test string) string {
	return strings.ReplaceAll("^"+strings.ReplaceAll(regexp.QuoteMeta(test), "/", "$/^")+"$", "'", ".")
}

// moments returns the end of the story.
func moments(rec *sim.Recording) (lines []string) {
	all := narration.Of(story.Of(rec)).Moments
	if earlier := len(all) - mostMoments; earlier > 1 {
		lines, all = append(lines, fmt.Sprintf("(%d earlier moments)", earlier)), all[earlier:]
	}
	for _, m := range all {
		lines = append(lines, fmt.Sprintf("%10s  %s", seconds(m.At), m.Text))
	}
	return lines
}

// replay saves a run as a scenario, tries that, and returns the command for it.
func replay(rec *sim.Recording, test string) []string {
	file, err := save(rec, test)
	if err != nil {
		return []string{fmt.Sprintf("the scenario could not be saved: %v; name another directory in %s", err, DirVariable)}
	}
	lines := []string{fmt.Sprintf("sim run %s --seed %d", file, rec.Seed)}
	s, err := scenarios.Single(scenarios.Load(file, scenarios.Choice{}))
	if err != nil {
		return append(lines, "but that file is refused: "+err.Error())
	}
	if again, err := replayed(s, rec.Seed); err != nil {
		return append(lines, "but that fails: "+err.Error())
	} else if again.Hash != rec.Hash {
		return append(lines, "but that gives another trace than the test did")
	}
	return lines
}

// replayed runs a scenario when no other test has a cluster.
func replayed(s *scenarios.Scenario, seed uint64) (*sim.Recording, error) {
	release, err := occupy("", &world{}, seed)
	if err != nil {
		return nil, err
	}
	defer release()
	return sim.Run(context.Background(), s, sim.Options{Seed: seed})
}

var notInFileNames = regexp.MustCompile(`[^A-Za-z0-9_]+`)

// head is the comment at the top of a saved scenario.
const head = `The cluster of the failed test %[1]s, with seed %[2]d. Another seed gives another run, so replay it with:
  sim run %[3]s --seed %[2]d
The checks of the Go test are not in this file, so the replay can say PASS. To see them fail:
  %[4]s`

func save(rec *sim.Recording, test string) (file string, err error) {
	dir := os.Getenv(DirVariable)
	if dir == "" {
		dir, err = os.MkdirTemp("", "simtest-")
	} else {
		err = os.MkdirAll(dir, 0o755)
	}
	if err != nil {
		return "", err
	}
	name := fmt.Sprintf("%.100s-seed-%d.yaml", notInFileNames.ReplaceAllString(test, "-"), rec.Seed)
	var text bytes.Buffer
	if err := printer.WriteExactly(&text, rec.Scenario, fmt.Sprintf(head, test, rec.Seed, name, repetition(test, rec.Seed))); err != nil {
		return "", err
	}
	file = filepath.Join(dir, name)
	return file, os.WriteFile(file, text.Bytes(), 0o600) // it may have Secrets
}
