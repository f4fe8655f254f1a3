package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"

	"statefulsim/cmd/sim/internal/output"
	"statefulsim/sim"
	"statefulsim/sim/alerts"
	"statefulsim/sim/alerts/promtool"
	"statefulsim/sim/view/report"
)

// lookCloser finds out what -v and --promtool need to know about the alerts of a run.
func (f *flags) lookCloser(ctx context.Context, rec *sim.Recording) error {
	if rec.Alerts == nil || rec.Interrupted || !f.verbose && f.pictures.promtool == "" {
		return nil
	}
	seen, err := alerts.Observe(ctx, rec, sim.Options{Seed: f.seed, Bug: f.bug})
	if err == nil && f.verbose {
		err = seen.Halve(ctx, rec)
	}
	if file := f.pictures.promtool; err == nil && file != "" {
		f.pictures.test, err = promtool.New(ctx, seen, rec, promtool.OnDisk(file))
	}
	if ctx.Err() != nil {
		rec.Interrupted = true
		return nil
	}
	return err
}

// writeTest writes the file of --promtool, and beside it the rules that promtool could not read where they are.
func (p *pictures) writeTest(w io.Writer, rec *sim.Recording, c report.Context) error {
	if p.test == nil {
		return errors.New("the run has no alerting rules; name them with --alerts")
	}
	if name := p.test.RulesFile(); name != "" {
		file := filepath.Join(filepath.Dir(p.promtool), name)
		if output.Exists(file) && !promtool.IsGenerated(file) {
			return fmt.Errorf("its rules would take the place of %s, which sim did not write; name another file", harmless(file))
		}
		if err := output.Write("--promtool", file, rec.Scenario.Sources, p.test.WriteRules); err != nil {
			return err
		}
		fmt.Fprintf(os.Stderr, "promtool reads only plain rules files, so the test uses a copy of the rules: %s\n", harmless(file))
	}
	return p.test.Write(w, c.Reproduce)
}
