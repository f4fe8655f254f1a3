package main

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"statefulsim/scenarios"
	"statefulsim/sim/serve"
	"statefulsim/sim/serve/launch"
	"statefulsim/sim/serve/search"
)

// searchFlags holds the flags of sim serve --search.
type searchFlags struct {
	steps, accept []string
	operator      launch.Operator
	options       search.Options
}

func (f *searchFlags) flags(set *pflag.FlagSet) {
	set.StringArrayVar(&f.steps, "search", nil, "search for bugs of the operator whose command follows --, with this `step`: a manifest to apply or a line of sim do; repeat it for each")
	set.DurationVar(&f.operator.Rest, "rest", 2*time.Second, "with --search: the real time without a change after which the operator is at rest")
	set.StringVar(&f.operator.Account, "account", "", "with --search: run the operator as this ServiceAccount, `NAMESPACE/NAME` (default the administrator)")
	set.IntVar(&f.options.Changes, "changes", 32, "with --search: for how many fields of the resource to draw a change")
	set.StringArrayVar(&f.options.Ignore, "ignore", nil, "with --search: a `field` that may differ, such as Job or MysqlCluster:status.history")
	set.StringSliceVar(&f.accept, "accept", nil, "with --search: the `id` of a finding that is no failure")
	set.StringVar(&f.options.Only, "finding", "", "with --search: look only for the finding with this `id`, and show the operator's output")
}

// check returns an error if the flags do not fit together.
func (f *searchFlags) check(cmd *cobra.Command, names []string) error {
	others := []string{"speed", "patience", "past", "listen", "kubeconfig", "save", "no-save", "tui"}
	if f.steps == nil {
		others = []string{"rest", "account", "changes", "ignore", "accept", "finding"}
	}
	switch i, dash := slices.IndexFunc(others, cmd.Flags().Changed), cmd.ArgsLenAtDash(); {
	case i >= 0 && f.steps == nil:
		return fmt.Errorf("--%s needs --search", others[i])
	case i >= 0:
		return fmt.Errorf("a search makes clusters of its own: remove --%s", others[i])
	case f.steps != nil && (dash < 0 || dash == len(names)):
		return errors.New("--search needs the operator's command after --, such as: -- ./operator")
	case f.operator.Rest <= 0 || f.options.Changes < 0:
		return errors.New("--rest must be above 0, and --changes 0 or more")
	case cmd.Flags().Changed("account"):
		if _, err := serve.AccountUser(f.operator.Account); err != nil {
			return fmt.Errorf("--account: %w", err)
		}
	}
	return nil
}

// runSearch searches for an operator's bugs, and prints a story for each.
func (f *serveFlags) runSearch(cmd *cobra.Command, names []string) (err error) {
	o, operator := f.search.options, &f.search.operator
	names, operator.Command = names[:cmd.ArgsLenAtDash()], names[cmd.ArgsLenAtDash():]
	operator.Webhooks = f.world.Webhooks
	if o.Steps, err = search.ReadSteps(f.search.steps); err != nil {
		return err
	}
	s, err := f.load(cmd, names)
	if err == nil {
		err = vet(cmd, []*scenarios.Scenario{s})
	}
	if err != nil {
		return err
	}
	if o.Seed = f.world.Seed; o.Changes == 0 {
		o.Changes = -1
	}
	o.Learnt = func(ends []search.Outcome) {
		for _, line := range search.Tell(ends) {
			cmd.PrintErrln(harmless(line))
		}
	}
	o.Progress = func(kind search.Kind, left int) { cmd.PrintErrf("%s: %d left to try\n", kind, left) }
	interrupts, release := newInterrupts()
	defer release()
	ctx, stop := interrupts.next(cmd.Context())
	defer stop()
	cmd.PrintErrln("Running the steps undisturbed, to learn what differs by chance. Ctrl-C ends the search.")
	failed := false
	o.Found = func(found search.Finding) {
		if slices.Contains(f.search.accept, found.ID) {
			fmt.Println("accepted: " + found.Lines()[0])
			return
		}
		failed = true
		fmt.Println(strings.Join(found.Lines(), "\n"))
	}
	result, err := operator.Search(ctx, s, o)
	if ctx.Err() != nil {
		return interrupted("after %s", result.Summary())
	}
	if output := operator.Output(); output != "" && (err != nil || o.Only != "") {
		cmd.PrintErrf("The operator's last output:\n%s\n", harmless(output))
	}
	if err != nil {
		return err
	}
	if fmt.Println(result.Summary()); failed {
		return exit(wentBad)
	}
	return nil
}
