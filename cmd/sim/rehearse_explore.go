package main

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"statefulsim/cmd/sim/internal/output"
	"statefulsim/controller/words"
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
		return serveTasks(ctx, func(ctx context.Context, i uint64) (any, error) { return strikes.Strike(ctx, int(i)) })
	case strikes.Len() == 0:
		return fmt.Errorf("no client was served in %s, so there is nothing to lose; add a client or make the run longer", d.name)
	}
	return d.strikeAll(ctx, cmd.OutOrStdout(), s, strikes)
}

// strikeAll runs every rehearsal, and reports what was found, even if the user stops it.
func (d *rehearsal) strikeAll(ctx context.Context, out io.Writer, s *scenarios.Scenario, strikes *explore.Strikes) error {
	var found []explore.Strike
	began := time.Now()
	workers := fleet.Fleet{Command: workerCommand, Workers: max(d.workers, 1), First: d.alerts.handOver()}
	err := workers.Run(ctx, slices.Values(strikes.Order()), func(_ uint64, answer []byte) error {
		var strike explore.Strike
		if err := json.Unmarshal(answer, &strike); err != nil {
			return err
		}
		if d.alerts.must {
			strike.Report.MustPage()
		}
		found = append(found, strike)
		progressLine(fmt.Sprintf("%d of %d moments", len(found), strikes.Len()))
		return nil
	})
	clearLine()
	stopped := ctx.Err() != nil
	switch {
	case err != nil && !stopped:
		return blamed(err, os.Args[1:])
	case len(found) == 0:
		return interrupted("before the first disaster")
	}
	worst := explore.WorstOf(found)
	if d.format == "json" {
		err = writeLines(out, found)
	} else {
		err = d.tell(out, s, strikes, worst, len(found), time.Since(began))
	}
	switch {
	case err != nil:
		return err
	case stopped:
		return interrupted("after %d of %d moments", len(found), strikes.Len())
	case worst.Passed+worst.Missed < len(found):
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

// tell reports the worst cases, and writes a scenario for each.
func (d *rehearsal) tell(out io.Writer, s *scenarios.Scenario, strikes *explore.Strikes, w explore.Worst, count int, took time.Duration) error {
	var page bytes.Buffer
	line := func(format string, args ...any) { page.WriteString(harmless(fmt.Sprintf(format, args...)) + "\n") }
	line("%s: the disaster at %s, in %.1f s", d.name, words.Count(count, "moment"), took.Seconds())
	line("")
	line("%6d  recovered and met the goals", w.Passed)
	line("%6d  did not", count-w.Passed-w.Missed)
	if w.Missed > 0 {
		line("%6d  had no disaster: the target did not exist", w.Missed)
	}
	if told := w.Alerts.Answer("rehearsal"); told != "" {
		line("")
		_ = prose(&page, "Alerts: ", told) // a buffer takes every write
	}
	var failed error
	show := func(of string, strike *explore.Strike) {
		line("  the disaster at %.3f s, %s", time.Duration(strike.At).Seconds(), strike.When)
		file := filepath.Join(d.out, strings.TrimSuffix(filepath.Base(d.name), filepath.Ext(d.name))+"-"+of+".yaml")
		moved := strikes.Scenario(time.Duration(strike.At))
		if err := output.Write("--out", file, s.Sources, func(w io.Writer) error { return scenarios.Write(w, moved) }); err != nil && failed == nil {
			failed = err
		}
		line("  replay: %s", quoted([]string{"sim", "rehearse", file, "--seed", fmt.Sprint(d.seed)}))
	}
	if w.Data != nil {
		line("\nThe worst loss: %s", w.Data.Report.Loss)
		show("worst-data", w.Data)
	}
	if w.Time != nil {
		line("\nThe longest recovery: %s", words.Length(time.Duration(w.Time.Report.Took)))
		show("worst-time", w.Time)
	}
	for i, stop := range w.Stops {
		line("\nThe runbook fails at %s, after %s", stop.At, words.Count(len(stop.Strikes), "disaster"))
		line("  $ %s", stop.Does)
		line("  %s", stop.Error)
		show(fmt.Sprintf("runbook-%d", i+1), stop.Strikes[0])
	}
	if w.Unpaged != nil {
		line("\nThe first disaster that pages nobody")
		show("unpaged", w.Unpaged)
	}
	if len(w.Unserved) > 0 {
		line("\nThe runbook completes but leaves clients unserved after %s", words.Count(len(w.Unserved), "disaster"))
		show("not-served", w.Unserved[0])
	}
	_, err := page.WriteTo(out)
	if failed != nil {
		return failed
	}
	return err
}
