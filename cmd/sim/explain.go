package main

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"os"
	"strings"

	"github.com/spf13/cobra"

	"statefulsim/controller/words"
	"statefulsim/scenarios/software/profile"
	"statefulsim/sim/ui/reference"
	"statefulsim/sim/view/jsonout"
)

func explainCommand() *cobra.Command {
	var format string
	var search bool
	var software []string
	cmd := &cobra.Command{
		Use:   "explain [KIND] [NAME | WORD…]",
		Short: "Look up a fault, drill, advice, scenario key, database, metric or rule",
		Long: `Look up a word of a card or report, a fault, drill, piece of advice, scenario
key, database, operator, metric, key of a JSON output, rule of Kubernetes, and
more.

Without a name, list the kinds. A kind lists its names. A name shows all that
are called so, or only the one of the kind before it. Other words are searched
for. The exit code is 2 if nothing is found.`,
		Example: `  sim explain fault
  sim explain partition
  sim explain not simulated
  sim explain postgresql
  sim explain kafka commands
  sim explain clients.timeout
  sim explain rule force delete`,
		ValidArgsFunction: func(_ *cobra.Command, question []string, begun string) ([]string, cobra.ShellCompDirective) {
			return reference.Load().Completions(question, begun), cobra.ShellCompDirectiveNoFileComp
		},
		RunE: func(cmd *cobra.Command, question []string) error {
			if format != "text" && format != "json" {
				return flagError(cmd, fmt.Errorf("--format is text or json, not %q", format))
			}
			catalogue, err := loadProfiles(cmd, software, false)
			if err != nil {
				return err
			}
			book := reference.LoadWith(cmp.Or(catalogue, profile.Builtin()))
			ask := book.Ask
			if search {
				if strings.TrimSpace(strings.Join(question, "")) == "" {
					return flagError(cmd, errors.New("--search needs a word to search for"))
				}
				ask = book.Search
			}
			answer := ask(question...)
			if answer.Match == reference.Nothing {
				return unexplained(question, answer.Also)
			}
			if format == "json" {
				return jsonout.Document(cmd.OutOrStdout(), answer)
			}
			_, err = io.WriteString(cmd.OutOrStdout(), answer.Text(proseWidth(os.Stdout)))
			return err
		},
	}
	cmd.Flags().StringVar(&format, "format", "text", "output `format`: text or json")
	cmd.Flags().BoolVar(&search, "search", false, "search for the words, even if they are a name")
	cmd.Flags().StringArrayVar(&software, "software", nil, "a `directory` of your own profiles, as for sim check; can be given several times")
	_ = cmd.RegisterFlagCompletionFunc("format", cobra.FixedCompletions([]string{"text", "json"}, cobra.ShellCompDirectiveNoFileComp)) // the flag exists
	return cmd
}

func unexplained(question []string, near []reference.Ref) error {
	nothing := "the reference has nothing for " + words.Quoted(strings.Join(question, " "))
	if len(near) == 0 {
		return fmt.Errorf(`%s; "sim explain" lists what it has`, nothing)
	}
	nothing += "\n\nDid you mean " + words.Plural(len(near), "this?", "one of these?")
	for _, ref := range near {
		nothing += "\n\tsim explain " + ref.String()
	}
	return errors.New(nothing)
}
