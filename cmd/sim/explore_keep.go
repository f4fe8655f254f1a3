package main

import (
	"context"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"

	"statefulsim/cmd/sim/internal/output"
	"statefulsim/sim/explore"
)

// rehearse looks at the scenario before the first seed. It returns whether it has reported that the scenario breaks without any fault.
func (e *exploration) rehearse(ctx context.Context, out io.Writer) (done bool, err error) {
	breaks, err := e.campaign.Begin(ctx)
	switch left := e.campaign.Search.LeftOut(); {
	case ctx.Err() != nil:
		return true, interrupted("before the first seed")
	case err != nil && breaks == nil:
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
	if err != nil {
		defer tell("warning: " + e.explained(err).Error())
	}
	if _, err := fmt.Fprintf(out, "%s breaks without any fault, so no other seeds were tried\n", harmless(e.name)); err != nil {
		return true, err
	}
	if _, err := io.WriteString(out, explore.Finding{Result: *breaks, Seeds: 1}.Text(e.replay)); err != nil {
		return true, err
	}
	return true, exit(wentBad)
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
	file, seed := e.campaign.Replay(r)
	if file == "" {
		return ""
	}
	command := []string{"sim", "run", file, "--seed", fmt.Sprint(seed)}
	if e.options.Bug != "" {
		command = append(command, "--bug", e.options.Bug)
	}
	if r.Invariant == explore.SomebodyPaged {
		command = append(command, "--alerts-must")
	}
	if e.alerts.alertmanager != "" { // the file has the rules, but not this
		command = append(command, "--alertmanager", e.alerts.alertmanager)
	}
	return quoted(command)
}
