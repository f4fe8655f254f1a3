package main

import (
	"os"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
)

// command builds the root command.
func command() *cobra.Command {
	root := &cobra.Command{
		Use:   "sim",
		Short: "Simulate Kubernetes StatefulSets, and the databases in them, in virtual time",
		Long: `sim shows what happens to StatefulSets when things break. A scenario is one file
with a cluster, your manifests, clients and what goes wrong when. Time is
virtual and the databases can be real raft peers. The same scenario and seed
always give the same run.

Run a scenario with "sim run", explore a sandbox with "sim tui", or take the
course with "sim learn". To test your own manifests, use "sim check".

Exit codes:
  0  all went well
  1  something did not hold, a problem was found or the run was interrupted
  2  bad input or usage, or a problem on this computer such as a full disk
  3  a bug in sim: please report it`,
		Example: `  sim run primary-crash
  sim tui
  sim learn
  sim check my-statefulset.yaml
  sim why mysql-0 dead-node-terminating-forever --variant bug
  sim new my-statefulset.yaml -o my-scenario.yaml
  sim explore my-scenario.yaml`,
		SilenceErrors: true,
		SilenceUsage:  true,
	}
	root.SetFlagErrorFunc(flagError)
	cobra.EnableCommandSorting = false
	addGroup(root, "Run and ask:", runCommand(), tuiCommand(), listCommand(), whyCommand(), snapshotCommand(), whatIfCommand(), diffCommand())
	addGroup(root, "Your manifests and scenarios:", checkCommand(), newCommand(), validateCommand(), schemaCommand())
	addGroup(root, "Use real programs:", serveCommand(), doCommand())
	addGroup(root, "Search for trouble:", exploreCommand(), sweepCommand(), rehearseCommand())
	addGroup(root, "Learn and teach:", explainCommand(), learnCommand(), webCommand())
	addGroup(root, "More:", exportCommand(), versionCommand(), manCommand())
	root.SetHelpCommandGroupID("More:")
	root.SetCompletionCommandGroupID("More:")
	wrapFlags(root)
	nameAsTyped(root)
	return root
}

// addGroup adds commands as a group with a title in the help.
func addGroup(root *cobra.Command, title string, commands ...*cobra.Command) {
	root.AddGroup(&cobra.Group{ID: title, Title: title})
	for _, cmd := range commands {
		cmd.GroupID = title
	}
	root.AddCommand(commands...)
}

// wrapFlags wraps the help of flags to the width of the terminal.
func wrapFlags(root *cobra.Command) {
	cobra.AddTemplateFunc("wrapped", func(flags *pflag.FlagSet) string { return flags.FlagUsagesWrapped(pageWidth(os.Stdout)) })
	for _, flags := range []string{".LocalFlags", ".InheritedFlags"} {
		root.SetUsageTemplate(strings.ReplaceAll(root.UsageTemplate(), "{{"+flags+".FlagUsages |", "{{wrapped "+flags+" |"))
	}
}

// nearestFlag returns the flag that a misspelt one probably means, found in the way cobra suggests commands.
func nearestFlag(cmd *cobra.Command, name string) string {
	flags := &cobra.Command{SuggestionsMinimumDistance: 2}
	cmd.Flags().VisitAll(func(f *pflag.Flag) {
		flags.AddCommand(&cobra.Command{Use: f.Name, Run: func(*cobra.Command, []string) {}})
	})
	if near := flags.SuggestionsFor(strings.TrimLeft(name, "-")); len(near) > 0 {
		return near[0]
	}
	return ""
}
