package main

import (
	"bytes"
	"context"
	"fmt"
	"io"
	"os"

	"statefulsim/sim"
	"statefulsim/sim/engine/defect"
	"statefulsim/sim/view/report"
)

// formats are the formats of reports.
var formats = []string{"text", "json", "junit", "markdown", "kubectl"}

// document is a report about several runs.
type document interface {
	Add(rec *sim.Recording, c report.Context)
	AddAborted(a *report.Aborted)
	Write(w io.Writer) error
}

// newDocument returns what collects all runs, or nil if each run is written by itself.
func (f *flags) newDocument() document {
	switch {
	case f.format == "junit":
		return new(report.JUnit)
	case f.format == "markdown":
		return new(report.Markdown)
	case f.format == "text" && f.several:
		return &report.Several{Options: f.options(os.Stdout, report.Context{})}
	}
	return nil
}

// checkStdout returns an error if more than one output would go to stdout, where they would be mixed up.
func (f *flags) checkStdout() error {
	var want []string
	if f.format != "text" && f.format != "kubectl" {
		want = append(want, "--format "+f.format)
	}
	for _, flag := range f.pictures.onStdout() {
		want = append(want, "--"+flag+" -")
	}
	if len(want) < 2 {
		return nil
	}
	return fmt.Errorf("%s and %s both want stdout; write one of them to a file", want[0], want[1])
}

// stdoutTaken reports whether something other than the report goes to stdout.
func (f *flags) stdoutTaken() bool { return len(f.pictures.onStdout()) > 0 }

// report writes the report on a run, or adds the run to the document about all.
func (f *flags) report(ctx context.Context, rec *sim.Recording, c report.Context) error {
	err := f.reportAlone(ctx, rec, c)
	if f.document != nil { // last, so that a run whose report panics is not counted twice
		f.document.Add(rec, c)
	}
	return err
}

// reportAborted is report for a run that a bug has ended.
func (f *flags) reportAborted(s *chosen, found defect.Bug) error {
	run := &report.Aborted{Name: s.Name, Variant: s.Variant, Seed: f.seed, Reproduce: f.command(s), Bug: found}
	if f.pictures.shared != nil {
		f.pictures.shared.page.Bugs.Add(found)
	}
	if f.document != nil {
		f.document.AddAborted(run)
	}
	if f.format == "json" {
		return run.JSONLine(os.Stdout)
	}
	return nil
}

func (f *flags) reportAlone(ctx context.Context, rec *sim.Recording, c report.Context) error {
	out := os.Stdout
	if f.stdoutTaken() {
		out = os.Stderr
	}
	switch {
	case f.format == "json" && f.several:
		return report.JSONLine(out, rec, c)
	case f.format == "json":
		return report.JSON(out, rec, c)
	case f.format == "kubectl":
		return report.Terminal(out, rec, f.options(out, c))
	case f.format == "text" && (f.verbose || !f.several):
		return f.text(ctx, out, rec, c)
	}
	return nil
}

// text writes the text about one run. The diagnosis of a large cluster takes a while, so the user can interrupt it.
func (f *flags) text(ctx context.Context, out *os.File, rec *sim.Recording, c report.Context) error {
	var page bytes.Buffer
	options := f.options(out, c)
	if !unlessInterrupted(ctx, func() { _ = report.Text(&page, rec, options) }) { // a buffer takes every write
		return interrupted("while writing the report")
	}
	if f.several {
		page.WriteByte('\n')
	}
	_, err := page.WriteTo(out)
	return err
}

func (f *flags) options(out *os.File, c report.Context) report.Options {
	o := textOptions(out, c, timelines[f.timeline])
	o.Details = f.verbose
	return o
}
