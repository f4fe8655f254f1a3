package main

import (
	"bytes"
	"fmt"
	"io"
	"os"
	"time"

	"github.com/spf13/cobra"

	"statefulsim/sim/explore"
)

// conclude reports what was found.
func (e *exploration) conclude(out io.Writer, stopped bool) error {
	if e.results == "-" {
		out = os.Stderr // the results go to stdout
	}
	s := explore.Summarize(e.journal.Results)
	head := fmt.Sprintf("%s, %s in %.1f s", counted(s.Seeds, "seed"), counted(s.Runs, "run"), time.Since(e.began).Seconds())
	if err := tellFound(out, head, s, e.replay); err != nil {
		return err
	}
	if stopped {
		_ = interrupted("after %s: the results above are partial", counted(s.Seeds, "seed"))
	}
	doubts := e.from.doubts()
	for _, doubt := range doubts {
		fmt.Fprintln(out, "Cannot tell for sure: "+harmless(doubt.String()))
	}
	return verdictOf(s.Found, stopped || len(doubts) > 0)
}

// mostTold is the maximum number of failures to describe individually.
const mostTold = 10

// tellFound reports what was found, after a head that says what was searched. replay returns the command that runs a shortened schedule; it is nil if
// there are no files to replay.
func tellFound(out io.Writer, head string, s explore.Summary, replay func(*explore.Result) string) error {
	var page bytes.Buffer
	fmt.Fprintf(&page, "%s: %d broke nothing, %d broke something\n", head, s.Passed, s.Seeds-s.Passed)
	if told := s.Alerts.Answer("seed"); told != "" {
		_ = prose(&page, "Alerts: ", told) // a buffer takes every write
		if r := s.Alerts.First; r != nil && r.Verdict == explore.Passed {
			_ = prose(&page, "  ", harmless(fmt.Sprintf("seed %d: %s", r.Seed, r.Alerts.Unpaged)))
			fmt.Fprintln(&page, "  to shrink and save such seeds, add --alerts-must")
		}
	}
	for _, f := range s.Found[:min(len(s.Found), mostTold)] {
		if err := tellFinding(&page, f, replay); err != nil {
			return err
		}
	}
	if more := len(s.Found) - mostTold; more > 0 {
		fmt.Fprintf(&page, "\n… and %d more\n", more)
	}
	_, err := page.WriteTo(out)
	return err
}

// tellFinding reports one finding, after an empty line.
func tellFinding(out io.Writer, f explore.Finding, replay func(*explore.Result) string) error {
	var page bytes.Buffer
	fmt.Fprintf(&page, "\nseed %d", f.Seed)
	if f.Seeds > 1 {
		fmt.Fprintf(&page, " and %d more", f.Seeds-1)
	}
	fmt.Fprintf(&page, ": %s", f.Verdict)
	if f.Invariant != "" {
		fmt.Fprintf(&page, ", %s at %.3f s", f.Invariant, f.At)
	}
	fmt.Fprintf(&page, "\n  %s\n", harmless(f.Message))
	if f.Scenario != "" && replay != nil {
		left := fmt.Sprintf("shrunk to %d of %d steps", f.Steps, f.Drawn)
		if f.Steps == 0 {
			left = "no step is needed"
		}
		if command := replay(&f.Result); command != "" {
			fmt.Fprintf(&page, "  %s; replay: %s\n", left, command)
		} else {
			fmt.Fprintf(&page, "  %s; this scenario, which could not be written to a file, replays it:\n\n%s\n", left, harmless(f.Scenario))
		}
	}
	_, err := page.WriteTo(out)
	return err
}

// verdictOf returns the exit code for what was found. It is ownFault if a seed was not repeatable, or if the simulator failed.
func verdictOf(found []explore.Finding, inconclusive bool) error {
	worst := wentWell
	if len(found) > 0 || inconclusive {
		worst = wentBad
	}
	for _, r := range found {
		if r.Verdict == explore.Unstable || r.Verdict == explore.Broken {
			worst = ownFault
		}
	}
	if worst != wentWell {
		return exit(worst)
	}
	return nil
}

func mergeCommand() *cobra.Command {
	return &cobra.Command{
		Use:   "merge RESULTS…",
		Short: "Merge the results of several shards",
		Long: `Merge the results that "sim explore --results" wrote in several shards or on
several nights. Each seed counts once.`,
		Example: "  sim explore merge shard-*.jsonl",
		Args: func(cmd *cobra.Command, args []string) error {
			if len(args) == 0 {
				return fmt.Errorf("which results? Give the files that --results wrote\n\nRun '%s --help' for usage", cmd.CommandPath())
			}
			return nil
		},
		RunE: func(cmd *cobra.Command, names []string) error {
			var shards [][]explore.Result
			for _, name := range names {
				file, err := os.Open(name)
				if err != nil {
					return err
				}
				results, rest, err := explore.Read(name, file)
				file.Close()
				switch {
				case err != nil:
					return err
				case len(rest) > 0:
					tell("warning: the last line of " + harmless(name) + " is cut off: its seed is missing")
				case len(results) == 0:
					tell("warning: " + harmless(name) + " has no results")
				}
				shards = append(shards, results)
			}
			merged, err := explore.Merge(shards...)
			if err != nil {
				return err
			}
			s := explore.Summarize(merged)
			if err := tellFound(cmd.OutOrStdout(), counted(s.Seeds, "seed")+" in "+counted(len(names), "file"), s, nil); err != nil {
				return err
			}
			return verdictOf(s.Found, false)
		},
	}
}
