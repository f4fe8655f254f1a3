package main

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"statefulsim/cmd/sim/internal/output"
	"statefulsim/scenarios"
	"statefulsim/sim/engine/fleet"
	"statefulsim/sim/explore"
	"statefulsim/sim/view/jsonout"
)

// everywhere lets the disaster strike at every event.
func (d *rehearsal) everywhere(cmd *cobra.Command, s *scenarios.Scenario) error {
	ctx, stop := contextOf(d.worker, cmd.Context())
	defer stop()
	strikes, err := explore.NewStrikes(ctx, s, d.seed, timelines[d.events])
	switch {
	case ctx.Err() != nil && d.worker:
		return exit(wentBad) // the parent process reports it
	case ctx.Err() != nil:
		return interrupted("before the first disaster")
	case err != nil:
		return blamed(err, os.Args[1:])
	case d.worker:
		return serveTasks(ctx, fleet.Indexed(strikes.Strike))
	case strikes.Len() == 0:
		return fmt.Errorf("no client was served in %s, so there is nothing to lose; add a client or make the run longer", d.name)
	}
	return d.strikeAll(ctx, cmd.OutOrStdout(), s, strikes)
}

// strikeAll runs every rehearsal, and reports what was found, even if the user stops it.
func (d *rehearsal) strikeAll(ctx context.Context, out io.Writer, s *scenarios.Scenario, strikes *explore.Strikes) error {
	progress := countTo(strikes.Len(), "moments")
	found, err := strikes.Run(ctx, workers(d.workers, d.alerts.handOver()), d.alerts.must, progress)
	clearLine()
	stopped := ctx.Err() != nil
	switch {
	case err != nil && !stopped:
		return blamed(err, os.Args[1:])
	case len(found.Strikes) == 0:
		return interrupted("before the first disaster")
	}
	if d.format == "json" {
		err = writeLines(out, found.Strikes)
	} else {
		err = d.tell(out, s.Sources, strikes, found)
	}
	switch {
	case err != nil:
		return err
	case stopped:
		return interrupted("after %d of %d moments", len(found.Strikes), strikes.Len())
	case found.Failed() > 0:
		return exit(wentBad)
	}
	return nil
}

func writeLines[T any](out io.Writer, all []T) error {
	for i := range all {
		if err := jsonout.Line(out, all[i]); err != nil {
			return err
		}
	}
	return nil
}

// tell writes a scenario for each of the worst cases, and prints the report.
func (d *rehearsal) tell(out io.Writer, sources []string, strikes *explore.Strikes, found explore.StrikesReport) error {
	var unwritten error
	replays := map[string]string{}
	for _, c := range found.Worst.Cases() {
		file := filepath.Join(d.out, strings.TrimSuffix(filepath.Base(d.name), filepath.Ext(d.name))+"-"+c.ID+".yaml")
		moved := strikes.Scenario(time.Duration(c.Strike.At))
		err := output.Write("--out", file, sources, func(w io.Writer) error { return scenarios.Write(w, moved) })
		unwritten = cmp.Or(unwritten, err)
		replays[c.ID] = quoted([]string{"sim", "rehearse", file, "--seed", fmt.Sprint(d.seed)})
	}
	_, err := io.WriteString(out, found.Text(d.name, proseWidth(os.Stdout), replays))
	return cmp.Or(unwritten, err)
}
