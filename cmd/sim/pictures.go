package main

import (
	"errors"
	"fmt"
	"io"
	"os"

	"github.com/spf13/pflag"

	"statefulsim/cmd/sim/internal/output"
	"statefulsim/sim"
	"statefulsim/sim/alerts/promtool"
	"statefulsim/sim/check/confined"
	"statefulsim/sim/view/report"
	"statefulsim/sim/view/report/html"
	"statefulsim/tui"
)

// pictures are the files that a run is written or drawn to. "" means none, and "-" means stdout for text formats.
type pictures struct {
	trace, report, cast, mermaid, perfetto, history, promtool string

	test *promtool.Test // what --promtool writes; nil until the run has been judged

	shared *sharedPage // nil unless --report takes several runs
}

// picture is one of these files.
type picture struct {
	flag, file string
	draw       func(w io.Writer, rec *sim.Recording, c report.Context) error
	output     *output.File
}

func pictureFlags(set *pflag.FlagSet, p *pictures) {
	set.StringVar(&p.trace, "trace", "", "write the whole trace to this `file`, as JSON lines; - is stdout, and the report then goes to stderr")
	set.StringVar(&p.report, "report", "", "draw the run as a page for a browser into this `file`; several runs share one page, with a switch")
	set.StringVar(&p.cast, "cast", "", "film the failover, as sim tui shows it, into this `file`: an animated picture if its name ends in .svg, else a recording for asciinema")
	set.StringVar(&p.mermaid, "mermaid", "", "draw the failover as a sequence diagram in Mermaid's language into this `file`; - is stdout, and the report then goes to stderr")
	set.StringVar(&p.perfetto, "perfetto", "", "draw the run for ui.perfetto.dev into this `file`; - is stdout, likewise")
	set.StringVar(&p.history, "history", "", "draw what the clients wrote and read, and whether an order explains it, as porcupine's page into this `file`")
	set.StringVar(&p.promtool, "promtool", "", "write the run's metrics and alerts as a unit test for \"promtool test rules\" into this `file`")
}

// wanted returns the pictures that were requested.
func (p *pictures) wanted() (all []*picture) {
	for _, one := range []picture{
		{flag: "trace", file: p.trace}, // written by gallery.trace
		{flag: "report", file: p.report, draw: html.Run},
		{flag: "cast", file: p.cast, draw: p.film},
		{flag: "mermaid", file: p.mermaid, draw: report.Mermaid},
		{flag: "perfetto", file: p.perfetto, draw: report.Perfetto},
		{flag: "history", file: p.history, draw: report.History},
		{flag: "promtool", file: p.promtool, draw: p.writeTest},
	} {
		if one.file != "" && (one.flag != "report" || p.shared == nil) {
			all = append(all, &one)
		}
	}
	return all
}

// film writes a film, in the format that the file name asks for.
func (p *pictures) film(w io.Writer, rec *sim.Recording, _ report.Context) error {
	return tui.Film(rec).Write(w, p.cast)
}

// onStdout returns the flags of the pictures that go to stdout.
func (p *pictures) onStdout() (flags []string) {
	for _, one := range p.wanted() {
		if one.isStdout() {
			flags = append(flags, one.flag)
		}
	}
	return flags
}

// isStdout reports whether a picture goes to stdout. For a page for a browser, "-" is not enough.
func (p *picture) isStdout() bool {
	return p.file == output.Stdout || p.file == "-" && p.flag != "report" && p.flag != "history"
}

// checkNamed returns an error if a flag for an output file has an empty value, for example from an unset variable.
func checkNamed(set *pflag.FlagSet, flags ...string) error {
	for _, flag := range flags {
		if f := set.Lookup(flag); f.Changed && f.Value.String() == "" {
			return fmt.Errorf("--%s takes the name of a file, and it is empty", flag)
		}
	}
	return nil
}

// checkSeveral returns an error if the flags do not work with several runs.
func (p *pictures) checkSeveral() error {
	for _, one := range p.wanted() {
		if one.flag != "report" {
			return fmt.Errorf("--%s takes one run at a time; choose it with --variant", one.flag)
		}
	}
	return nil
}

// sharedPage is the page of --report for several runs.
type sharedPage struct {
	picture
	page html.Page
	runs int
}

// share prepares the file of --report, if several runs share it. The other methods of sharedPage do nothing otherwise.
func (p *pictures) share(all []chosen) error {
	if p.report == "" || len(all) < 2 {
		return nil
	}
	if len(all) > html.MostRuns {
		return fmt.Errorf("--report puts at most %d runs on a page, and these are %d; choose fewer with --variant", html.MostRuns, len(all))
	}
	var sources []string
	for i := range all {
		sources = append(sources, all[i].Sources...)
	}
	p.shared = &sharedPage{picture: picture{flag: "report", file: p.report}}
	return p.shared.open(map[string]string{}, sources)
}

func (s *sharedPage) add(rec *sim.Recording, c report.Context) {
	if s != nil && !rec.Interrupted {
		s.page.Add(rec, c)
		s.runs++
	}
}

// finish writes the page. If some of the planned runs are missing, it keeps a file that exists already.
func (s *sharedPage) finish(planned int) error {
	if s == nil {
		return nil
	}
	defer s.output.Discard()
	if s.runs == 0 || s.runs+len(s.page.Bugs) < planned && s.output.Replaces() {
		fmt.Fprintf(os.Stderr, "%s was not written: only %d of %d runs came to their end\n", harmless(s.file), s.runs, planned)
		return nil
	}
	return s.output.Finish(s.page.Write)
}

// gallery holds the pictures to write for one run.
type gallery []*picture

// open prepares the files before the run. sources are the files that the run reads.
func (p *pictures) open(sources []string) (gallery, error) {
	var all gallery
	writes := map[string]string{} // by path: the flag that writes the file
	for _, one := range p.wanted() {
		if err := one.open(writes, sources); err != nil {
			all.discard()
			return nil, err
		}
		all = append(all, one)
	}
	return all, nil
}

// open prepares the file, unless another flag already writes it.
func (p *picture) open(writes map[string]string, sources []string) (err error) {
	file := p.file
	switch {
	case p.flag == "promtool" && p.isStdout():
		return errors.New("--promtool writes a test that names its rules by their paths, so it cannot go to stdout; name a file")
	case p.isStdout():
		file = output.Stdout
	case file == "-":
		return fmt.Errorf("--%s writes a page for a browser, not to stdout; name a file, or write ./- for a file of that name", p.flag)
	}
	place := confined.Resolve(file)
	if other := writes[place]; other != "" {
		return fmt.Errorf("--%s and --%s both want to write %s; name another file", other, p.flag, harmless(file))
	}
	writes[place] = p.flag
	p.output, err = output.New("--"+p.flag, file, sources...)
	return err
}

// trace returns the writer for the trace, which is written during the run, or nil if no trace was requested.
func (g gallery) trace() io.Writer {
	for _, one := range g {
		if one.flag != "trace" {
			continue
		}
		to := &scroll{File: one.output.Part()}
		one.draw = func(io.Writer, *sim.Recording, report.Context) error { return to.err }
		if one.output.Direct() {
			return struct{ io.Writer }{to} // what went to a stream or a pipe cannot be taken back
		}
		return to
	}
	return nil
}

// scroll is a file that is written during a run. Errors are reported afterwards.
type scroll struct {
	*os.File
	err error
}

func (s *scroll) Write(b []byte) (n int, err error) {
	if s.err == nil {
		n, s.err = s.File.Write(b)
	}
	return n, s.err
}

// draw writes all pictures. After an interrupted run it keeps files that exist already.
func (g gallery) draw(rec *sim.Recording, c report.Context) error {
	for _, one := range g {
		if rec.Interrupted && one.output.Replaces() {
			fmt.Fprintf(os.Stderr, "%s stays as it was: the run was interrupted\n", harmless(one.file))
			continue
		}
		if rec.Interrupted && one.flag == "promtool" {
			fmt.Fprintf(os.Stderr, "%s was not written: the run was interrupted\n", harmless(one.file))
			continue
		}
		if err := one.output.Finish(func(w io.Writer) error { return one.draw(w, rec, c) }); err != nil {
			return err
		}
	}
	return nil
}

// discard deletes the temporary files of pictures that were not drawn.
func (g gallery) discard() {
	for _, one := range g {
		one.output.Discard()
	}
}
