package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"runtime"
	"slices"

	"github.com/spf13/cobra"

	"statefulsim/cmd/sim/internal/output"
	"statefulsim/scenarios"
	"statefulsim/scenarios/objects"
	"statefulsim/sim/check"
	"statefulsim/sim/check/confined"
	"statefulsim/sim/check/origin"
	"statefulsim/sim/check/repo"
	"statefulsim/sim/check/runner"
	"statefulsim/sim/check/survey"
	"statefulsim/sim/engine/defect"
	"statefulsim/sim/ui/inputs"
)

// checking holds the options of sim check.
type checking struct {
	options check.Options
	format  string
	list    bool
	verbose bool
	workers int
	worker  bool
	printed bool // stdout has a document

	variant  string
	scenario *inputs.Unwrapped // nil unless the argument is a scenario

	against  []string
	software []string
	survive  string
	save     output.Folder
	alerts   alerting
	table    tabling
	render   inputs.Reader
	fixing

	runner *runner.Runner
	source *repo.Workload // the one workload that is checked, if it was rendered
}

func checkCommand() *cobra.Command {
	var c checking
	cmd := &cobra.Command{
		Use:   "check [MANIFEST… | SCENARIO]",
		Short: "Test your manifests against crashes, drains and outages",
		Long: `Put your manifests through a series of drills: crashes, lost nodes and
zones, drains, rollouts, partitions, and so on. The card is one
screen: what went wrong, which field is the cause, what else to change, and what
sim has to ask. -v adds all drills, advice and assumptions. No scenario is
needed: sim builds a cluster and clients to fit.

Where a race or the placement of pods matters, sim repeats the drill, reports
the worst run, and says how often it occurred. --save writes it as a scenario.

A MANIFEST is a file, a directory as for "kubectl apply -f", or - for standard
input. What kubectl prints of a running cluster can be given too. A chart or
a kustomize overlay is rendered with your own helm or kustomize. In the root of
a repository, sim check finds all stateful workloads, also those of Flux and
Argo CD, and gives one line for each. It downloads nothing without --download.
Given a scenario's file or name, it checks the manifests of that scenario.

With --from or --context it checks a real cluster instead, as it is now: on a
copy it drains and loses every node, and loses every zone. It lists what hurts
by cause, each with a change that was tried, and what runs now and would not
come back. The exit code is 1 if there is a cause that --accept does not name.

With --fix it looks for the smallest set of changes that survives most, runs the
drills on all of them together, and shows what differs in your files. --write
makes the changes there, and --patch writes them for kustomize. With --only you
choose the changes, by the ids on the card.

With --against it reports only what has changed since a git revision, or since
other manifests: what is worse, what is better, and which field is the cause.
The exit code is then 1 only if something is worse.

With --alerts, or with alerting rules among the manifests, it also shows who
would have been told of each drill, and proposes rules that it has tried.

With --survive region it shows what a lost region costs today, and what a
second cluster would buy. The exit code is then 1 only if nothing starts.

The exit code is 0 if all drills passed and nothing must change, 1 if not,
and 2 if the manifests cannot be used. With --fix it is that of the manifests
with the changes. It is 3 if a bug in sim leaves something without a result.`,
		Example: `  sim check
  sim check statefulset.yaml service.yaml
  sim check k8s/ --runs mysql=raft
  sim check charts/db -f prod.yaml -n shop
  sim check k8s/ --drills kill,drain,zone-outage --zones 2
  sim check k8s/mysql.yaml --format junit > report.xml
  sim check k8s/ --format markdown > comment.md
  sim check k8s/ --against origin/main
  sim check k8s/ --alerts rules.yaml
  sim check k8s/ --survive region
  sim check --from cluster.yaml --report cluster.html
  sim check --context prod --accept 'single-replica:dev/*=only for tests'
  sim check k8s/mysql.yaml --fix
  sim check k8s/ --write
  sim check k8s/ --write --only no-budget
  helm template my-chart | sim check - --patch fixes/`,
		Args: cobra.ArbitraryArgs,
		RunE: func(cmd *cobra.Command, manifests []string) error {
			if c.list && !c.table.asked(cmd.Flags()) {
				return check.List(cmd.OutOrStdout(), pageWidth(os.Stdout))
			}
			makeRepeatable(cmd)
			if c.table.asked(cmd.Flags()) {
				return c.realCluster(cmd, manifests)
			}
			if len(manifests) == 0 {
				manifests = []string{"."}
			}
			return c.guarded(cmd, manifests)
		},
	}
	set := cmd.Flags()
	set.StringVar(&c.variant, "variant", "", "of a scenario, check the variant with this `name` instead of the first")
	set.Uint64Var(&c.options.Seed, "seed", 1, "random seed: the same seed gives the same card")
	set.IntVar(&c.options.Zones, "zones", 0, "the `number` of zones of the cluster; 3 without it, or as many as the pods need")
	set.IntVar(&c.options.NodesPerZone, "nodes-per-zone", 0, "the `number` of nodes in each zone; 2 without it, or as many as the pods need")
	set.BoolVar(&c.options.Strict, "strict", false, "take what the manifests name and do not have as missing: StorageClasses, claims, Secrets and so on")
	set.StringArrayVar(&c.options.Runs, "runs", nil, "what runs in the pods of a set, as `set=process`[,key=value…], such as mysql=raft; can be given several times")
	set.StringSliceVar(&c.options.Drills, "drills", nil, "run only the drills with these `ids`")
	set.StringArrayVar(&c.options.Accept, "accept", nil, "accept what a drill or a piece of advice finds, or a cause in a real cluster, as `id=reason`; can be given several times")
	set.StringArrayVar(&c.software, "software", nil, "a `directory` of profiles that add software or change the built-in ones; can be given several times")
	set.StringArrayVar(&c.options.Answers, "answer", nil, "answer a question of the card, as `[set.]name=value`; can be given several times")
	set.BoolVarP(&c.verbose, "verbose", "v", false, "show everything: each rule, all advice, and how each Service fared")
	set.BoolVar(&c.list, "list", false, "list the drills, and run nothing")
	set.StringVar(&c.format, "format", "text", "`form` of the card: text, markdown, json, junit or sarif; with --from, prometheus instead of the last two")
	set.IntVar(&c.workers, "workers", runtime.NumCPU(), "the `number` of processes that run at once")
	set.StringArrayVar(&c.against, "against", nil, "report only what has changed since the `old` manifests: a git revision, or files and directories, one for each use of the flag")
	set.StringVar(&c.survive, "survive", "", "instead of the drills, compare the ways to get over the loss of a whole `region`; that word is the only value")
	set.StringVar(&c.save.Dir, "save", "",
		"write the worst run of each drill that went wrong, or that --drills names, as a scenario into this `directory`")
	c.table.flags(set)
	c.fixing.flags(cmd)
	readerFlags(set, &c.render)
	c.alerts.flags(set)
	c.alerts.mustFlag(set)
	workerFlag(set, &c.worker)
	return cmd
}

// print writes a card or a report in the format that was asked for.
func (c *checking) print(d survey.Document, out io.Writer) error {
	c.printed = true
	switch c.format {
	case "json":
		return d.JSON(out)
	case "junit":
		return d.JUnit(out)
	case "markdown":
		return d.Markdown(out)
	case "sarif":
		return d.SARIF(version(), c.around()).Write(out)
	}
	return d.Text(out, pageWidth(os.Stdout))
}

// guarded is run. If a bug leaves no result at all, CI still gets a document in its format that says so.
func (c *checking) guarded(cmd *cobra.Command, manifests []string) error {
	err := defect.Guard("the manifests", func() error { return c.run(cmd, manifests) })
	found := defect.In("", err)
	switch {
	case found == nil:
		return err
	case !c.printed && !c.worker:
		clearLine()
		if err := c.print(survey.Unchecked(*found), cmd.OutOrStdout()); err != nil {
			return err
		}
	}
	return &bug{args: os.Args[1:], what: found.Message, stack: []byte(found.Stack)}
}

func (c *checking) run(cmd *cobra.Command, manifests []string) error {
	switch {
	case !slices.Contains([]string{"text", "markdown", "json", "junit", "sarif"}, c.format):
		return flagError(cmd, fmt.Errorf("--format is text, markdown, json, junit or sarif, not %q", c.format))
	case cmd.Flags().Changed("zones") && c.options.Zones < 1 || cmd.Flags().Changed("nodes-per-zone") && c.options.NodesPerZone < 1 || !c.options.Fits():
		return flagError(cmd, check.ErrClusterSize)
	}
	if err := c.alerts.check(cmd.Flags(), slices.Concat(manifests, c.against)...); err != nil {
		return flagError(cmd, err)
	}
	if err := c.unwrap(cmd, manifests); err != nil {
		return err
	}
	if c.scenario != nil && !c.worker {
		defer cmd.PrintErrln("note: " + harmless(c.scenario.Note))
	}
	var err error
	if c.options.Software, err = loadProfiles(cmd, c.software, c.worker); err != nil {
		return err
	}
	if c.worker {
		return c.serve(cmd.Context())
	}
	if err := c.prepareSave(cmd); err != nil {
		return flagError(cmd, err)
	}
	c.render.Root = confined.Of(manifests...)
	defer c.render.Root.Close()
	c.runner = c.newRunner(cmd)
	defer func() { c.warnAfterVerdict(cmd, c.runner.StrayAnswers()) }()
	if err := c.runner.LoadAnswers(manifests); err != nil {
		return err
	}
	if cmd.Flags().Changed("survive") {
		if err := c.checkSurvive(cmd); err != nil {
			return flagError(cmd, err)
		}
	}
	if c.against != nil {
		if err := c.checkAgainst(); err != nil {
			return flagError(cmd, err)
		}
		if c.alerts.named() {
			defer cmd.PrintErrln("warning: --against compares the drills and judges no alerts; run sim check without it to see who would be told")
		}
	}
	if c.scenario == nil {
		if r, shape, err := c.render.Open(manifests); err != nil {
			return flagError(cmd, err)
		} else if r != nil {
			return c.repository(cmd, r, shape, manifests[0])
		}
	}
	return c.files(cmd, manifests)
}

// request returns what the flags ask of each card.
func (c *checking) request() check.Request {
	return check.Request{Options: c.options, Watching: check.Watching{Must: c.alerts.must, Halved: c.verbose}}
}

func (c *checking) newRunner(cmd *cobra.Command) *runner.Runner {
	return &runner.Runner{
		Request: c.request(),
		Input: runner.Input{
			Root: c.render.Root, Recursive: c.render.Recursive, Namespace: c.render.Namespace,
			Stdin: os.Stdin, Against: c.against,
		},
		Workers:  workers(c.workers),
		Detailed: c.verbose,
		Progress: progressLine,
		Warn:     func(text string) { cmd.PrintErrln("warning: " + text) },
	}
}

// files checks manifests that are given as they are.
func (c *checking) files(cmd *cobra.Command, manifests []string) error {
	files, err := c.manifests(cmd, manifests) // before signals are caught: nothing could interrupt a read
	if err != nil {
		return err
	}
	if c.against != nil {
		return c.compareFiles(cmd, manifests, files)
	}
	if err := c.readRules(check.TakeRules(files)); err != nil {
		return err
	}
	ctx, stop := interruptible(cmd.Context())
	defer stop()
	if cmd.Flags().Changed("survive") {
		return c.region(ctx, cmd, files)
	}
	return c.card(ctx, cmd, files)
}

// manifests reads the manifests that the user named, in the namespace that they are applied to.
func (c *checking) manifests(cmd *cobra.Command, names []string) (*objects.Given, error) {
	if c.scenario != nil {
		return c.scenario.Files, nil
	}
	files, err := c.render.Root.Manifests(names, c.render.Recursive, os.Stdin)
	if err != nil {
		return nil, err
	}
	c.runner.MarkChecked(files)
	if home, witness := c.render.Home(files); witness != "" {
		cmd.PrintErrf("warning: objects without a namespace are checked in %s, the namespace of %s; name another with -n\n",
			harmless(home), harmless(witness))
		c.runner.Input.Namespace = home
	}
	return repo.InNamespace(files, c.runner.Input.Namespace), nil
}

// readRules gives the runner the alerting rules that flags name, and those that were among the manifests.
func (c *checking) readRules(among scenarios.Alerts) error {
	err := c.alerts.read(false)
	c.runner.Watching.Given = c.alerts.given.With(among)
	return err
}

// card writes the card of some manifests, or their fix.
func (c *checking) card(ctx context.Context, cmd *cobra.Command, files *objects.Given) error {
	if err := c.fixing.possible(files); err != nil {
		return flagError(cmd, err)
	}
	asText := c.format == "text"
	checked, err := c.runner.Card(ctx, runner.Workload{Files: files, Source: c.source},
		runner.CardOptions{Brief: asText && !c.verbose, Edits: !asText || !c.wanted()})
	defer c.warn(cmd, checked.Warnings)
	card, err := checked.Card, tellIfInterrupted(err)
	if card == nil {
		return err
	}
	if err != nil { // somebody has seen enough
		return cmp.Or(c.print(card, cmd.OutOrStdout()), outcome(true, card.Bugs), err)
	}
	if c.wanted() {
		err := defect.Guard("the search for a fix", func() error { return c.fix(ctx, cmd, checked) })
		switch found := defect.In("", err); {
		case errors.Is(err, runner.ErrIncomplete):
			cmd.PrintErrf("warning: %v\n", err)
		case found != nil && !c.printed:
			card.AddBug(*found)
		default:
			return err
		}
	}
	return cmp.Or(c.print(card, cmd.OutOrStdout()), c.saveDrills(ctx, cmd, checked), outcome(card.Passed, card.Bugs))
}

// tellIfInterrupted says how far the runner got, and returns the exit code. Other errors stay as they are.
func tellIfInterrupted(err error) error {
	if stopped, is := errors.AsType[*runner.Interrupted](err); is {
		return interrupted("%s", stopped.When)
	}
	return err
}

// warn keeps the card on its screen: unless all is wanted, it leaves out the warnings for which there is nothing to do.
func (c *checking) warn(cmd *cobra.Command, warnings []scenarios.Problem) {
	if !c.verbose && c.format == "text" {
		warnings = check.Urgent(warnings)
	}
	c.warnAfterVerdict(cmd, warnings)
}

// warnAfterVerdict prints the warnings about manifests. It is deferred, so that the verdict is the first thing on the screen.
func (c *checking) warnAfterVerdict(cmd *cobra.Command, warnings []scenarios.Problem) {
	for _, warning := range warnings {
		if c.source != nil {
			if place := origin.Of(c.source.Files, warning.Pos); place.Mapped {
				warning.Pos, warning.Excerpt = place.Pos, "" // which shows the rendered line
			}
		}
		cmd.PrintErrf("warning: %v\n", warning)
	}
}
