package main

import (
	"fmt"
	"io"
	"os"

	"github.com/spf13/cobra"

	"statefulsim/sim/explore"
)

// conclude reports what was found.
func (e *exploration) conclude(out io.Writer, stopped bool) error {
	if e.results == "-" {
		out = os.Stderr // the results go to stdout
	}
	s := explore.Summarize(e.campaign.Journal.Results)
	head := fmt.Sprintf("%s, %s in %.1f s", counted(s.Seeds, "seed"), counted(s.Runs, "run"), e.campaign.Took().Seconds())
	if _, err := io.WriteString(out, s.Text(head, proseWidth(os.Stdout), e.replay)); err != nil {
		return err
	}
	if stopped {
		_ = interrupted("after %s: the results above are partial", counted(s.Seeds, "seed"))
	}
	doubts := e.from.doubts()
	for _, doubt := range doubts {
		fmt.Fprintln(out, "Cannot tell for sure: "+harmless(doubt.String()))
	}
	return exitFor(s, stopped || len(doubts) > 0)
}

// exitFor returns the exit code for what was found.
func exitFor(s explore.Summary, inconclusive bool) error {
	if s.FoundBug() {
		return exit(ownFault)
	}
	return outcome(len(s.Found) == 0 && !inconclusive, nil)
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
			head := counted(s.Seeds, "seed") + " in " + counted(len(names), "file")
			if _, err := io.WriteString(cmd.OutOrStdout(), s.Text(head, proseWidth(os.Stdout), nil)); err != nil {
				return err
			}
			return exitFor(s, false)
		},
	}
}
