package worker

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"io"
	"maps"
	"slices"

	"statefulsim/controller/words"
	"statefulsim/scenarios"
	"statefulsim/sim"
	"statefulsim/sim/view/report"
	"statefulsim/sim/view/report/html"
	"statefulsim/sim/view/reproduce"
)

type (
	// download is a file for the user.
	download struct {
		Name string `json:"name"`
		Text string `json:"text"`
	}
	saved struct {
		download
		Command string `json:"command"`
		Seed    seed   `json:"seed"`
		Hash    string `json:"hash"`
	}
)

// save writes the run as a scenario that needs no other file.
func save(args ofSpec, tell func(any)) (*saved, error) {
	p, r, err := args.Spec.play(tell)
	if err != nil {
		return nil, err
	}
	file, err := p.session.FileBy("sim in the browser", r.rec)
	if err != nil {
		return nil, err
	}
	s := &saved{download{p.session.FileName(), string(file.Text)}, reproduce.Quoted(p.repeatSaved()), seed(p.seed), r.rec.Hash}
	if slices.ContainsFunc(p.ClusterNames(), func(name string) bool { return assumesLast(p.In(name).Objects) }) {
		return s, s.check(tell)
	}
	return s, nil
}

// assumesLast reports whether a run has assumed an object after those that an operator or a hub makes. No file gives that order.
func assumesLast(objects []scenarios.Manifest) bool {
	made := func(m scenarios.Manifest) bool { return m.MadeFor != nil || m.Propagated }
	return slices.ContainsFunc(objects, made) && !made(objects[len(objects)-1])
}

// check plays the file, and returns an error if that is another run.
func (s *saved) check(tell func(any)) error {
	again, err := summary(ofSpec{spec{Main: "saved.yaml", Files: map[string]string{"saved.yaml": s.Text}, Seed: &s.Seed}}, tell)
	if err == nil && again.Hash != s.Hash {
		return errors.New("a single file would not repeat this run, because it assumes objects that no manifest has: add those that the warnings name to the manifests")
	}
	return err
}

// mostTraceBytes limits a trace, which is in memory several times on its way to the page.
const mostTraceBytes = 50 << 20

// limited is a buffer for a trace.
type limited struct {
	text bytes.Buffer
	full bool
}

// Write implements io.Writer.
func (l *limited) Write(more []byte) (int, error) {
	if l.full = l.full || l.text.Len()+len(more) > mostTraceBytes; l.full {
		return 0, errors.New("the trace is too large")
	}
	return l.text.Write(more)
}

// wholeTrace plays the run again, because the recording of a long one has forgotten events.
func wholeTrace(args ofSpec, tell func(any)) (*download, error) {
	p, err := args.Spec.plan(tell)
	if err != nil {
		return nil, err
	}
	var trace limited
	if _, err := p.simulate(&trace, tell); err != nil {
		return nil, err
	}
	if trace.full {
		return nil, fmt.Errorf("the trace is larger than %d MB, which is too much for the browser; use %s --trace FILE", mostTraceBytes>>20, reproduce.Quoted(p.repeat()))
	}
	return &download{p.Name + ".jsonl", trace.text.String()}, nil
}

// formats are the forms of a report, by name.
var formats = map[string]struct {
	extension string
	write     func(io.Writer, *sim.Recording, report.Context) error
}{
	"html": {".html", html.Run},
	"json": {".json", report.JSON},
	"markdown": {".md", func(w io.Writer, rec *sim.Recording, c report.Context) error {
		var m report.Markdown
		m.Add(rec, c)
		return m.Write(w)
	}},
	"text": {".txt", func(w io.Writer, rec *sim.Recording, c report.Context) error {
		return report.Text(w, rec, report.Options{Context: c, Level: sim.Headline, Width: textWidth})
	}},
}

type inFormat struct {
	Spec   spec   `json:"spec"`
	Format string `json:"format"`
}

func wholeReport(args inFormat, tell func(any)) (*download, error) {
	format, known := formats[cmp.Or(args.Format, "html")]
	if !known {
		return nil, fmt.Errorf("a report has no format %s: %s", words.Quoted(args.Format), words.DidYouMean(args.Format, slices.Sorted(maps.Keys(formats))))
	}
	p, r, err := args.Spec.play(tell)
	if err != nil {
		return nil, err
	}
	var text bytes.Buffer
	err = format.write(&text, r.rec, report.Context{Reproduce: reproduce.Quoted(p.repeat()), Why: reproduce.Why(p.repeat())})
	return &download{p.Name + format.extension, text.String()}, err
}
