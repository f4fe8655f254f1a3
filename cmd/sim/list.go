package main

import (
	"bufio"
	"fmt"
	"io"
	"os"
	"strings"

	"github.com/spf13/cobra"

	"statefulsim/controller/words"
	"statefulsim/scenarios"
	"statefulsim/scenarios/library"
	"statefulsim/sim/view/report"
)

func listCommand() *cobra.Command {
	return &cobra.Command{
		Use:   "list [WORD…]",
		Short: "List or search the scenarios that come with sim",
		Long: `List the scenarios that come with sim: five to start with, then all by topic.
"sim run NAME" runs one in any directory.

With words, list only the scenarios that have all of them in their name, title,
topic, software or description, each with its software. The exit code is 2 if
there are none.`,
		Example: `  sim list
  sim list postgres
  sim list etcd restore`,
		ValidArgsFunction: cobra.NoFileCompletions,
		RunE: func(cmd *cobra.Command, terms []string) error {
			out := bufio.NewWriter(cmd.OutOrStdout())
			if len(terms) == 0 {
				listAll(out)
			} else if err := listMatching(out, terms); err != nil {
				return err
			}
			return out.Flush()
		},
	}
}

// listAll lists the picks and all topics. Only the lines of the topics are indented, so that a script finds each scenario once.
func listAll(out io.Writer) {
	picks := library.Picks()
	fmt.Fprintln(out, "Start with these (sim run NAME):")
	listScenarios(out, picks, func(i int) string { return fmt.Sprintf("%d. ", i+1) })
	fmt.Fprintln(out)
	listTopics(out, scenarios.ByTopic())
	if proseWidth(os.Stdout) > 0 { // the picks have scrolled out of the terminal
		fmt.Fprintf(out, "\nStart with: sim run %s\nSearch with: sim list WORD\n", picks[0].Name)
	}
}

func listMatching(out io.Writer, terms []string) error {
	found, err := library.Search(terms)
	if err != nil {
		return err
	}
	if len(found.Topics) > 0 {
		if err := tagSoftware(found.Topics); err != nil {
			return err
		}
		listTopics(out, found.Topics)
		return nil
	}
	nothing := "no scenario mentions " + words.Quoted(strings.Join(terms, " "))
	if found.Instead != "" {
		return fmt.Errorf("%s\n\nDid you mean this?\n\tsim list %s", nothing, found.Instead)
	}
	var topics []string
	for _, topic := range scenarios.ByTopic() {
		topics = append(topics, topic.Name)
	}
	return fmt.Errorf("%s; try a database such as etcd, or a topic: %s", nothing, strings.Join(topics, ", "))
}

// tagSoftware adds the software of each scenario to its title. It parses them, which would slow down the whole list.
func tagSoftware(topics []scenarios.Topic) error {
	for _, topic := range topics {
		for i, s := range topic.Scenarios {
			d, err := library.Describe(s)
			if err != nil {
				return err
			}
			if len(d.Software) > 0 {
				topic.Scenarios[i].Title += " [" + strings.Join(d.Software, ", ") + "]"
			}
		}
	}
	return nil
}

func listTopics(out io.Writer, topics []scenarios.Topic) {
	for i, topic := range topics {
		if i > 0 {
			fmt.Fprintln(out)
		}
		fmt.Fprintln(out, topic.Name)
		listScenarios(out, topic.Scenarios, func(int) string { return "  " })
	}
}

// listScenarios writes names and titles in two columns, each line behind its mark.
func listScenarios(out io.Writer, all []scenarios.Summary, mark func(int) string) {
	longest := 0
	for _, s := range all {
		longest = max(longest, len(s.Name))
	}
	for i, s := range all {
		name, width := fmt.Sprintf("%s%-*s  ", mark(i), longest, s.Name), textOptions(os.Stdout, report.Context{}, 0).Width
		if width > 0 && width-len(name) < leastTitle {
			fmt.Fprintln(out, mark(i)+s.Name)
			name = "      "
		}
		fmt.Fprintln(out, strings.Join(words.Lines(name, s.Title, width), "\n"))
	}
}

// leastTitle is the narrowest column for titles. With less room they go below the names.
const leastTitle = 30
