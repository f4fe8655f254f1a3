package main

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"os"
	"runtime"
	"slices"

	"github.com/spf13/cobra"

	"statefulsim/scenarios"
	"statefulsim/scenarios/objects"
	"statefulsim/scenarios/software/profile"
	"statefulsim/sim/check"
	"statefulsim/sim/check/confined"
	"statefulsim/sim/check/origin"
	"statefulsim/sim/check/survey"
	"statefulsim/sim/engine"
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
	alerts   alerting
	table    tabling
	fixing
	rendering
}

func checkCommand() *cobra.Command {
	var c checking
	cmd := &cobra.Command{
		Use:   "check [MANIFEST… | SCENARIO]",
		Short: "Test your manifests against crashes, drains and outages",
		Long: `Put your manifests through a series of drills: crashes, lost nodes and
zones, drains, rollouts, partitions, and so on, one run each. The card is one
screen: what went wrong, which field is the cause, what else to change, and what
sim has to ask. -v adds all drills, advice and assumptions. No scenario is
needed: sim builds a cluster and clients to fit.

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
			if err := engine.StartAgain(os.Environ()); err != nil {
				cmd.PrintErrf("warning: runs may not repeat exactly: %v\n", err)
			}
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
	c.table.flags(set)
	c.fixing.flags(cmd)
	readerFlags(set, &c.render)
	c.alerts.flags(set)
	c.alerts.mustFlag(set)
	set.BoolVar(&c.worker, "worker", false, "internal: run as a child process")
	if err := set.MarkHidden("worker"); err != nil {
		panic(err) // the flag exists: it was just defined
	}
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
	if c.options.Software, err = softwareIn(c.software); err != nil {
		return err
	}
	c.render.Root = confined.Of(manifests...)
	defer c.render.Root.Close()
	defer c.warnOfStrayAnswers(cmd)
	if err := c.loadAnswers(manifests); err != nil {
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
		if c.alerts.named() && !c.worker {
			defer cmd.PrintErrln("warning: --against compares the drills and judges no alerts; run sim check without it to see who would be told")
		}
	}
	if !c.worker && c.scenario == nil { // a worker gets the manifests that its parent has rendered
		if r, shape, err := c.render.Open(manifests); err != nil {
			return flagError(cmd, err)
		} else if r != nil {
			return c.repository(cmd, r, shape, manifests[0])
		}
	}
	return c.files(cmd, manifests)
}

// files checks manifests that are given as they are.
func (c *checking) files(cmd *cobra.Command, manifests []string) error {
	if c.against != nil {
		return c.compare(cmd, manifests)
	}
	files, err := c.read(cmd, manifests) // before signals are caught: nothing could interrupt a read
	if err != nil {
		return err
	}
	ctx, stop := contextOf(c.worker, cmd.Context())
	defer stop()
	if cmd.Flags().Changed("survive") {
		return c.region(ctx, cmd, files)
	}
	return c.card(ctx, cmd, files)
}

// card runs the drills on some manifests, and writes their card or their fix.
func (c *checking) card(ctx context.Context, cmd *cobra.Command, files *objects.Given) error {
	if !c.worker {
		if err := c.fixing.possible(files); err != nil {
			return flagError(cmd, err)
		}
	}
	b, files, err := c.start(ctx, files)
	switch {
	case ctx.Err() != nil && c.worker:
		return exit(wentBad) // the parent process reports it
	case ctx.Err() != nil:
		return interrupted("before the first drill")
	case err != nil:
		return blamed(err, os.Args[1:])
	}
	if c.worker {
		return serveTasks(ctx, func(ctx context.Context, i uint64) (any, error) { return b.Try(ctx, int(i)) })
	}
	defer c.warn(cmd, b.Warnings())
	work := b.Schedule(nil)
	if c.format == "text" && !c.verbose {
		work.Brief()
	}
	card, err := c.all(ctx, work, files)
	if card == nil {
		return err
	}
	c.finish(ctx, card, err == nil && (!c.wanted() || c.format != "text"))
	if err != nil { // somebody has seen enough
		return cmp.Or(c.print(card, cmd.OutOrStdout()), outcome(true, card.Bugs), err)
	}
	if c.wanted() && len(card.Bugs) > 0 {
		cmd.PrintErrln("warning: no fix was searched for and nothing was written, because some results are missing")
	} else if c.wanted() {
		err := defect.Guard("the search for a fix", func() error { return c.fix(ctx, cmd, files, card) })
		found := defect.In("", err)
		if found == nil || c.printed {
			return err
		}
		card.AddBug(*found)
	}
	return cmp.Or(c.print(card, cmd.OutOrStdout()), outcome(card.Passed, card.Bugs))
}

// softwareIn reads the profiles of --software; nil without that flag.
func softwareIn(dirs []string) (all *profile.Catalogue, err error) {
	root := confined.Of(dirs...)
	defer root.Close()
	for _, dir := range dirs {
		if all, err = cmp.Or(all, profile.Builtin()).With(root.FS(dir), dir); err != nil {
			return nil, fmt.Errorf("--software: %w", err)
		}
	}
	return all, nil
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

// all does the work of a schedule in worker processes. If somebody interrupts it, it returns the card of what is known, if anything is, and an error.
func (c *checking) all(ctx context.Context, work *check.Schedule, manifests *objects.Given) (*check.Card, error) {
	if len(work.Open()) == 0 {
		return work.Card(), nil
	}
	first, err := handedOver(manifests)
	if err != nil {
		return nil, err
	}
	first = append(first, framed(c.briefing(work))...)
	workers := isolatedFleet(min(c.workers, len(work.Open())), first, func(task uint64, bug defect.Bug) error {
		work.Fail(int(task), bug)
		return nil
	})
	err = workers.Rounds(ctx, func() []uint64 { return numbers(work.Open()) }, func(task uint64, answer []byte) error {
		var found []check.Result
		if err := json.Unmarshal(answer, &found); err != nil {
			return err
		}
		done, known := work.Progress()
		progressLine(c.among + c.doing + fmt.Sprintf("%d of %d drills and trials", done+1, known))
		return work.Take(int(task), found)
	})
	clearLine()
	switch done, known := work.Progress(); {
	case ctx.Err() != nil && c.among != "":
		return nil, ctx.Err() // the report of the repository says how far it got
	case ctx.Err() != nil && c.doing != "":
		return nil, interrupted("%s", untried)
	case ctx.Err() != nil && !work.Begun():
		return nil, interrupted("before the first run ended")
	case ctx.Err() != nil:
		return work.Card(), interrupted("after %d of %d drills and trials: the card has what they came to", done, known)
	case err != nil:
		return nil, blamed(err, os.Args[1:])
	}
	return work.Card(), nil
}

// numbers are tasks in the form that a fleet takes.
func numbers(tasks []int) []uint64 {
	all := make([]uint64, len(tasks))
	for i, task := range tasks {
		all[i] = uint64(task)
	}
	return all
}
