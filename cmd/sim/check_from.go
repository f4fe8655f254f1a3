package main

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"os"
	"slices"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"statefulsim/cmd/sim/internal/output"
	"statefulsim/scenarios/source"
	"statefulsim/sim/engine/fleet"
	"statefulsim/sim/explore"
	"statefulsim/sim/whatif/failures"
)

// tabling holds the options of sim check for a real cluster.
type tabling struct {
	fromFlags
	report, metrics, shard, results string
	merge                           bool
}

// The flags of sim check that only a real cluster has, that it shares with manifests, and that --merge takes.
var (
	tableFlags  = []string{"from", "context", "report", "metrics", "shard", "results", "merge"}
	sharedFlags = []string{"seed", "runs", "software", "accept", "verbose", "format", "workers", "worker"}
	mergeFlags  = []string{"merge", "report", "metrics", "accept", "verbose", "format"}
)

func (t *tabling) flags(set *pflag.FlagSet) {
	t.fromFlags.flags(set)
	set.StringVar(&t.report, "report", "", "with --from: draw the zones and nodes as a page for a browser into this `file`")
	set.StringVar(&t.metrics, "metrics", "", "with --from: write metrics in Prometheus' text format to this `file`")
	set.StringVar(&t.shard, "shard", "", "with --from: play only shard `i/n` of the failures (counted from 0), for --results")
	set.StringVar(&t.results, "results", "", "with --from: instead of the table, write one JSON line per failure to this `file`; - is stdout")
	set.BoolVar(&t.merge, "merge", false, "the arguments are files of --results: write their table")
}

// asked reports whether a flag was given that is about a real cluster.
func (t *tabling) asked(set *pflag.FlagSet) bool { return slices.ContainsFunc(tableFlags, set.Changed) }

// checkTable returns an error if the command line does not fit a real cluster.
func (c *checking) checkTable(set *pflag.FlagSet, args []string) (err error) {
	t := &c.table
	set.Visit(func(f *pflag.Flag) {
		switch {
		case err != nil:
		case f.Value.String() == "" && slices.Contains(tableFlags, f.Name):
			err = fmt.Errorf("--%s is empty", f.Name)
		case t.merge && !slices.Contains(mergeFlags, f.Name):
			err = fmt.Errorf("--merge only reads results, so --%s has no effect; leave it out", f.Name)
		case !t.merge && !t.given() && slices.Contains(tableFlags, f.Name):
			err = fmt.Errorf("--%s is for the failures of a real cluster; name one with --from FILE or --context NAME", f.Name)
		case t.given() && !slices.Contains(tableFlags, f.Name) && !slices.Contains(sharedFlags, f.Name):
			err = fmt.Errorf("--%s is for the drills on manifests; a real cluster is taken as it is, with every node and zone. "+
				"Leave it out, or ask one question with sim what-if", f.Name)
		}
	})
	switch {
	case err != nil:
		return err
	case t.merge && len(args) == 0:
		return errors.New("which results? Give the files that --results wrote")
	case !t.merge && len(args) > 0:
		return fmt.Errorf("a real cluster is checked as it is, without manifests; to try %s on it, use sim what-if with kubectl apply -f",
			harmless(args[0]))
	case !slices.Contains([]string{"text", "markdown", "json", "prometheus"}, c.format):
		return fmt.Errorf("for a real cluster --format is text, markdown, json or prometheus, not %q", c.format)
	case t.shard != "" && t.results == "":
		return errors.New("a shard is only a part of the table; add --results FILE, and join the files with sim check --merge")
	case t.shard != "" && t.context != "":
		return errors.New("all shards need the cluster as it was at one time; run sim snapshot once, and give its file to --from")
	case t.results != "" && slices.ContainsFunc(mergeFlags, set.Changed):
		return fmt.Errorf("--results writes no table; give --%s to sim check --merge", mergeFlags[slices.IndexFunc(mergeFlags, set.Changed)])
	}
	return nil
}

// realCluster writes the table of single failures.
func (c *checking) realCluster(cmd *cobra.Command, args []string) error {
	if err := c.checkTable(cmd.Flags(), args); err != nil {
		return flagError(cmd, err)
	}
	accepted, err := failures.ParseAcceptances(c.options.Accept)
	if err != nil {
		return flagError(cmd, fmt.Errorf("--accept: %w", err))
	}
	files := map[string]*output.File{}
	for _, f := range [][2]string{{"--report", c.table.report}, {"--metrics", c.table.metrics}, {"--results", c.table.results}} {
		if f[1] == "" || c.worker {
			continue
		}
		if f[1] == "-" && f[0] != "--results" {
			return flagError(cmd, fmt.Errorf("%s takes the name of a file; --format says what goes to stdout", f[0]))
		} else if f[1] == "-" {
			f[1] = output.Stdout
		}
		if files[f[0]], err = output.New(f[0], f[1], append(args, c.table.file)...); err != nil {
			return err
		}
		defer files[f[0]].Discard()
	}
	var rows []failures.Row
	var stopped error
	if c.table.merge {
		rows, err = readRows(args)
	} else {
		rows, stopped, err = c.playFailures(cmd)
	}
	switch {
	case err != nil || c.worker:
		return err
	case files["--results"] != nil:
		err := files["--results"].Finish(func(w io.Writer) error { return failures.WriteRows(w, rows) })
		return cmp.Or(err, outcome(true, failures.BugsOf(rows)), stopped)
	}
	table, err := failures.New(rows, accepted)
	if err != nil {
		return cmp.Or(stopped, err)
	}
	return c.printTable(cmd.OutOrStdout(), table, files)
}

// playFailures plays those of this shard in worker processes. stopped is the exit code if the user interrupts it.
func (c *checking) playFailures(cmd *cobra.Command) (rows []failures.Row, stopped, err error) {
	shard, of, err := explore.ParseShard(cmp.Or(c.table.shard, "0/1"))
	if err != nil {
		return nil, nil, flagError(cmd, fmt.Errorf("--shard: %w", err))
	}
	options := failures.Options{Seed: c.options.Seed}
	options.Runs = c.options.Runs
	if options.Software, err = loadProfiles(cmd, c.software, c.worker); err != nil {
		return nil, nil, err
	}
	d, err := c.table.read(cmd, c.worker)
	if err != nil {
		return nil, nil, err
	}
	plan, err := failures.NewPlan(d, options)
	if err != nil {
		return nil, nil, err
	}
	ctx, stop := contextOf(c.worker, cmd.Context())
	defer stop()
	if c.worker {
		return nil, nil, serveTasks(ctx, fleet.Indexed(plan.Play))
	}
	tasks := plan.Shard(shard, of)
	rows, err = plan.PlayShard(ctx, workers(c.workers, c.table.handOver()), tasks, countTo(len(tasks), "failures"))
	if clearLine(); ctx.Err() != nil && len(rows) < len(tasks) {
		return rows, interrupted("before all failures were played"), nil
	} else if ctx.Err() != nil {
		return rows, nil, nil
	}
	return rows, nil, blamed(err, os.Args[1:])
}

func readRows(names []string) (all []failures.Row, err error) {
	for _, name := range names {
		file, err := os.Open(name)
		if err != nil {
			return nil, err
		}
		rows, err := failures.ReadRows(file)
		file.Close()
		if err != nil {
			return nil, fmt.Errorf("%s: %w", harmless(name), source.Cause(err))
		}
		if len(rows) == 0 {
			tell("warning: " + harmless(name) + " has no results")
		}
		all = append(all, rows...)
	}
	return all, nil
}

// printTable writes all that was asked for, and returns the exit code.
func (c *checking) printTable(out io.Writer, table *failures.Table, files map[string]*output.File) (err error) {
	switch table.Detailed = c.verbose; c.format {
	case "json":
		err = table.JSON(out)
	case "markdown":
		err = table.Markdown(out)
	case "prometheus":
		err = table.Metrics(out)
	default:
		err = table.Text(out, pageWidth(os.Stdout))
	}
	if page := files["--report"]; page != nil {
		err = cmp.Or(err, page.Finish(table.Page))
	}
	if metrics := files["--metrics"]; metrics != nil {
		err = cmp.Or(err, metrics.Finish(table.Metrics))
	}
	return cmp.Or(err, outcome(table.Passed, table.Bugs))
}
