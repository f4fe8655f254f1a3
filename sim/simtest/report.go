package simtest

import (
	"bytes"
	"context"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"

	"github.com/go-logr/logr"
	"github.com/go-logr/logr/funcr"

	"statefulsim/scenarios"
	"statefulsim/scenarios/printer"
	"statefulsim/scenarios/words"
	"statefulsim/sim"
	"statefulsim/sim/narration"
	"statefulsim/sim/story"
)

// How many lines a failed test prints.
const (
	mostMoments  = 12
	mostLogLines = 8
)

// report tells what happened in a cluster whose test has failed, and how to see it again.
func (c *Cluster) report() {
	c.t.Helper()
	if _, quiet := c.t.(*trial); quiet || c.explored || !c.t.Failed() {
		return
	}
	var b strings.Builder
	fmt.Fprintf(&b, "simtest: seed %d\n", c.seed)
	rec := c.world.rec
	if rec != nil {
		section(&b, "What happened", moments(rec))
	}
	c.world.mu.Lock()
	section(&b, "The last lines of the log", c.world.log)
	c.world.mu.Unlock()
	section(&b, "To repeat the test", []string{fmt.Sprintf("%s=%d go test -run '%s'", SeedVariable, c.seed, pattern(c.t.Name()))})
	if rec != nil {
		section(&b, "To replay the cluster, with the programs' writes as steps", replay(rec, c.t.Name()))
	}
	c.t.Log(strings.TrimSpace(b.String()))
}

func section(b *strings.Builder, title string, lines []string) {
	if len(lines) > 0 {
		b.WriteString(title + ":\n")
	}
	for _, line := range lines {
		b.WriteString("  " + words.Printable(line) + "\n")
	}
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
	var text bytes.Buffer
	if err := printer.WriteExactly(&text, rec.Scenario, fmt.Sprintf("The cluster of %s. To replay it: sim run FILE --seed %d", test, rec.Seed)); err != nil {
		return "", err
	}
	name := notInFileNames.ReplaceAllString(test, "-")
	file = filepath.Join(dir, fmt.Sprintf("%.100s-seed-%d.yaml", name, rec.Seed))
	return file, os.WriteFile(file, text.Bytes(), 0o600) // it may have Secrets
}

// logger returns the logger of a program. It leaves out the values that every line of a controller has, since they fill a screen.
func (w *world) logger(name string) logr.Logger {
	return funcr.New(func(_, text string) { w.note(name, text) }, funcr.Options{LogInfoLevel: new(""), RenderValuesHook: func([]any) []any { return nil }})
}

// note adds a line to the log. It is called inside.
func (w *world) note(name, text string) {
	line := fmt.Sprintf("%10s  %s: %.300s", seconds(w.live.Now()), name, strings.TrimPrefix(text, `"msg"=`))
	w.mu.Lock()
	defer w.mu.Unlock()
	if !w.ending {
		w.log = append(w.log[max(0, len(w.log)+1-mostLogLines):], line)
	}
}
