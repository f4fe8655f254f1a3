package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"statefulsim/controller/words"
	"statefulsim/scenarios"
	"statefulsim/scenarios/objects"
	"statefulsim/sim/check"
	"statefulsim/sim/check/origin"
	"statefulsim/sim/check/repo"
	"statefulsim/sim/check/survey"
	"statefulsim/sim/engine/defect"
	"statefulsim/sim/ui/inputs"
)

// rendering holds the options of sim check for charts, overlays and repositories.
type rendering struct {
	render inputs.Reader

	answers []check.KeptAnswer // of all files of answers that were read
	checked []*objects.Given   // all manifests that answers may be about

	among  string         // which of several workloads that is, for the progress line
	source *repo.Workload // whose card is being made; nil for manifests that are given as they are
}

// manifests reads the manifests that the user named, in the namespace that they are applied to.
func (c *checking) manifests(cmd *cobra.Command, names []string) (*objects.Given, error) {
	if c.worker {
		return given(names, c.render.Recursive, true)
	}
	if c.scenario != nil {
		return c.scenario.Files, nil
	}
	files, err := c.render.Root.Manifests(names, c.render.Recursive, os.Stdin)
	if err != nil {
		return nil, err
	}
	c.checked = append(c.checked, files)
	if home, witness := c.render.Home(files); witness != "" {
		cmd.PrintErrf("warning: objects without a namespace are checked in %s, the namespace of %s; name another with -n\n",
			harmless(home), harmless(witness))
		c.render.Namespace = home
	}
	return inputs.InNamespace(files, c.render.Namespace), nil
}

// repository checks a chart, an overlay, or all workloads below a directory.
func (c *checking) repository(cmd *cobra.Command, r *repo.Repository, shape repo.Shape, path string) error {
	defer r.Close()
	if shape == repo.Tree && c.render.Workload == "" && c.againstFiles() && c.directoryAt(path) != nil {
		return c.onlyDirectory(cmd, path)
	}
	ctx, stop := interruptible(cmd.Context())
	defer stop()
	w, found, err := c.find(ctx, r, shape)
	defer c.warnAfterVerdict(cmd, r.Warnings())
	c.noteWorkloads(w, found)
	clearLine()
	switch {
	case ctx.Err() != nil:
		return interrupted("while the manifests were rendered")
	case err != nil:
		return err
	case c.against != nil:
		return c.compareRepository(ctx, cmd, r, path, w, found)
	case w == nil:
		all := survey.Divide(found.Workloads, c.options)
		switch one := c.wanted() || cmd.Flags().Changed("survive"); {
		case c.render.Workload != "":
			w, err = survey.Choose(all, c.render.Workload)
		case !one || len(all) == 0:
			return c.overview(ctx, cmd, path, all, found.Skipped)
		case len(all) > 1 && c.directoryAt(path) != nil:
			return c.onlyDirectory(cmd, path)
		case len(all) > 1:
			err = fmt.Errorf("--fix, --write, --patch and --survive take one workload, and there are %d: add --workload %s, for example",
				len(all), all[0].ID)
		default:
			w = all[0].Workload
		}
	}
	if err == nil {
		err = survey.Usable(w, c.options)
	}
	if err == nil {
		err = c.take(w, path)
	}
	if err != nil {
		return err
	}
	if cmd.Flags().Changed("survive") {
		return c.region(ctx, cmd, w.Files)
	}
	if err := c.alerts.read(false); err != nil {
		return err
	}
	return c.card(ctx, cmd, w.Files)
}

// take makes a workload the one that is checked, with the answers that are kept beside it.
func (c *checking) take(w *repo.Workload, path string) error {
	c.source = w
	return c.loadAnswers([]string{path, w.Path()})
}

// find renders a repository. It returns a workload if that is all there is to it.
func (c *checking) find(ctx context.Context, r *repo.Repository, shape repo.Shape) (w *repo.Workload, found *repo.Found, err error) {
	if shape == repo.Single {
		w, err = r.Render(ctx)
	}
	partial := w != nil && w.Unknown() != nil && c.against != nil && !r.IsChart() // only a scan tells whether what is left out has changed
	if err != nil || w != nil && !partial {
		return w, nil, err
	}
	found, err = r.Scan(ctx)
	return nil, found, err
}

// overview makes the card of each workload, and writes a line for each.
func (c *checking) overview(ctx context.Context, cmd *cobra.Command, path string, all []survey.Workload, skipped []repo.Skip) error {
	if err := c.alerts.read(false); err != nil {
		return err
	}
	if c.alerts.must {
		if d := c.directoryAt(path); d != nil {
			c.alerts.given = c.alerts.given.With(d.rules)
		}
	}
	report := &survey.Report{Skipped: skipped}
	return c.each(ctx, cmd, report, path, all, func(int) (survey.Result, error) { return c.fullCard(ctx, c.source.Files) })
}

// fullCard runs all drills and trials on the manifests of one workload.
func (c *checking) fullCard(ctx context.Context, files *objects.Given) (survey.Result, error) {
	b, err := c.suite(ctx, files)
	if err != nil {
		return nil, err
	}
	card, err := c.all(ctx, b.Schedule(nil), files)
	if err != nil {
		return nil, err
	}
	c.finish(ctx, card, c.format != "text")
	return card, nil
}

// each fills a report with the result of each workload, and writes it. Manifests that cannot be used stop no others.
func (c *checking) each(ctx context.Context, cmd *cobra.Command, report *survey.Report, path string, all []survey.Workload,
	result func(i int) (survey.Result, error)) error {
	if _, err := check.Read(&scenarios.Given{}, check.Options{Drills: c.options.Drills}); err != nil {
		return err
	}
	c.options.Partial = true
	common := c.options
	for i, w := range all {
		c.options = common
		c.among = fmt.Sprintf("%s (%d of %d): ", harmless(w.ID), i+1, len(all))
		progressLine(c.among + "starting")
		command := c.commandFor(cmd, path, w)
		err := defect.Guard("workload "+w.ID, func() error {
			if err := cmp.Or(c.take(w.Workload, path), survey.Usable(w.Workload, c.options)); err != nil {
				return err
			}
			made, err := result(i)
			if err == nil && ctx.Err() == nil {
				report.Add(w, made, command)
			}
			return err
		})
		_, unusable := errors.AsType[scenarios.Problems](err)
		_, skipped := errors.AsType[*repo.Skip](err)
		if report.Interrupted = ctx.Err() != nil; report.Interrupted {
			break
		}
		switch found := defect.In("", err); {
		case err == nil:
		case found != nil:
			found.Item = "all drills"
			report.Add(w, survey.Unchecked(*found), command)
		case unusable || skipped:
			report.Skipped = append(report.Skipped, survey.Unusable(w.Workload, err, command))
		default:
			clearLine()
			return blamed(err, os.Args[1:])
		}
	}
	if forScripts := c.format == "json" || c.format == "junit"; forScripts && !report.Interrupted {
		c.options = common
		err := report.Bugs.Isolate("directory "+path, func() error { return c.addDirectory(ctx, cmd, report, path, all) })
		if report.Interrupted = ctx.Err() != nil; err != nil && !report.Interrupted {
			cmd.PrintErrf("warning: the manifests in %s cannot be checked together: %v\n", harmless(path), err)
		}
	}
	clearLine()
	report.Detailed = c.verbose
	report.Judge()
	switch err := c.print(report, cmd.OutOrStdout()); {
	case err != nil:
		return err
	case len(report.Bugs) > 0:
		return outcome(false, report.Bugs)
	case report.Interrupted:
		return interrupted("after %d of %s", len(report.Workloads), words.Count(len(all), "workload"))
	case len(report.Workloads) == 0 && !report.Change:
		return fmt.Errorf("%s has no StatefulSet or database resource that could be checked", words.Quoted(path))
	case !report.Passed:
		return exit(wentBad)
	}
	return nil
}

// commandFor returns the command that shows all of a workload, with the flags that decide its result.
func (c *checking) commandFor(cmd *cobra.Command, path string, w survey.Workload) string {
	args := w.Arguments()
	if args == nil || c.against != nil {
		args = []string{path, "--workload", w.ID}
	}
	if strings.HasPrefix(args[0], "-") {
		args[0] = "./" + args[0]
	}
	cmd.Flags().Visit(func(f *pflag.Flag) {
		values := []string{f.Value.String()}
		if list, is := f.Value.(pflag.SliceValue); is {
			values = list.GetSlice()
		}
		if f.Value.Type() == "stringSlice" {
			values = []string{strings.Join(values, ",")}
		}
		for _, value := range values {
			key, _, _ := strings.Cut(value, "=")
			set, _, dotted := strings.Cut(key, ".")
			switch {
			case slices.Contains([]string{"format", "workers", "verbose", "recursive", "workload"}, f.Name):
			case f.Name == "runs" && !w.MayHave(key), f.Name == "answer" && dotted && !w.MayHave(set):
			case f.Value.Type() == "bool" && value == "true":
				args = append(args, "--"+f.Name)
			default:
				args = append(args, "--"+f.Name+"="+value)
			}
		}
	})
	return quoted(append([]string{"sim", "check"}, args...))
}

// finish adds what is known of how the manifests of a card were rendered.
func (c *checking) finish(ctx context.Context, card *check.Card, edits bool) {
	if card.Detailed = c.verbose; c.source == nil {
		return
	}
	if survey.Qualify(card, c.source); edits {
		card.FindEdits(c.source.Editor(ctx), c.source.Files)
		clearLine()
	}
}

// around returns the repository in which a code host shows findings.
func (c *checking) around() origin.Repository {
	if c.source == nil {
		return origin.Around(".")
	}
	return origin.Around(".").RenderedFrom(c.source.File())
}
