package main

import (
	"context"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"statefulsim/cmd/sim/internal/output"
	"statefulsim/sim/explore"
)

// rehearse looks at the scenario before the first seed. It returns whether it has reported that the scenario breaks without any fault.
func (e *exploration) rehearse(ctx context.Context, out io.Writer, search *explore.Search) (done bool, err error) {
	breaks, err := search.Rehearse(ctx, e.first)
	switch left := search.LeftOut(); {
	case ctx.Err() != nil:
		return true, interrupted("before the first seed")
	case err != nil:
		return true, blamed(err, os.Args[1:])
	case len(left) > 0:
		tell(harmless("skipped these expectations, which need the scenario's steps or cannot survive an outage, a restart or more replicas: " + strings.Join(left, "; ")))
	}
	if breaks == nil {
		return false, nil
	}
	if e.results == "-" {
		out = os.Stderr // the results go to stdout
	}
	if !e.journal.Done()[e.first] {
		if err := e.add(breaks); err != nil {
			defer tell("warning: " + err.Error())
		}
	}
	if _, err := fmt.Fprintf(out, "%s breaks without any fault, so no other seeds were tried\n", harmless(e.name)); err != nil {
		return true, err
	}
	if err := tellFinding(out, explore.Finding{Result: *breaks, Seeds: 1}, e.replay); err != nil {
		return true, err
	}
	return true, exit(wentBad)
}

// keptFile is a finding with the file of its simplest scenario; "" if it could not be written.
type keptFile struct {
	explore.Result
	file string
}

// keep writes the scenario that replays a result, unless the same was found with a simpler one. There is one file for each finding.
func (e *exploration) keep(r *explore.Result) {
	at := slices.IndexFunc(e.kept, func(k keptFile) bool { return k.Is(r) })
	if at < 0 {
		e.kept = append(e.kept, keptFile{*r, e.write(r)})
		return
	}
	if was := &e.kept[at]; r.Compare(&was.Result) < 0 {
		if file := e.write(r); file != "" {
			os.Remove(was.file)
			*was = keptFile{*r, file}
		}
	}
}

// write writes the scenario that replays a result to the directory of --out or, if that is impossible, to another one, so that it is not lost.
func (e *exploration) write(r *explore.Result) (file string) {
	name := fmt.Sprintf("%s-seed-%d.yaml", strings.TrimSuffix(filepath.Base(e.name), ".yaml"), r.Seed)
	for _, dir := range []string{e.out, ".", os.TempDir()} {
		file := filepath.Join(dir, name)
		err := output.Write("--out", file, e.sources, func(w io.Writer) error {
			_, err := io.WriteString(w, r.Scenario)
			return err
		})
		if err == nil {
			return file
		}
		clearLine()
		tell("warning: " + err.Error())
	}
	return ""
}

// replay returns the command that runs the scenario of a finding, or "" if there is no file.
func (e *exploration) replay(r *explore.Result) string {
	at := slices.IndexFunc(e.kept, func(k keptFile) bool { return k.Is(r) })
	if at < 0 { // it was found before the search was resumed
		e.keep(r)
		at = len(e.kept) - 1
	}
	k := &e.kept[at]
	if k.file == "" {
		return ""
	}
	command := []string{"sim", "run", k.file, "--seed", fmt.Sprint(k.Seed)}
	if e.options.Bug != "" {
		command = append(command, "--bug", e.options.Bug)
	}
	if k.Invariant == explore.SomebodyPaged {
		command = append(command, "--alerts-must")
	}
	if e.alerts.alertmanager != "" { // the file has the rules, but not this
		command = append(command, "--alertmanager", e.alerts.alertmanager)
	}
	return quoted(command)
}
