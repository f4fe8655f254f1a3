package main

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"os"
	"strings"
	"sync/atomic"
	"time"

	"github.com/spf13/cobra"
	"golang.org/x/term"

	"statefulsim/scenarios"
	"statefulsim/scenarios/source"
	"statefulsim/sim"
	"statefulsim/sim/check"
	"statefulsim/sim/engine"
	"statefulsim/sim/serve"
	"statefulsim/sim/serve/launch"
	"statefulsim/tui"
)

// serveFlags holds the flags of sim serve.
type serveFlags struct {
	source        launch.Source
	from          fromFlags
	world         launch.Options
	speed, listen string
	webhooks      []string
	tui           bool
	search        searchFlags
	journal       launch.Journal
	bugs          atomic.Int64 // panics in handlers
}

func serveCommand() *cobra.Command {
	var f serveFlags
	cmd := &cobra.Command{
		Use:   "serve [SCENARIO | MANIFEST…]",
		Short: "Run a cluster that kubectl, Helm and operators can use",
		Long: `Run a simulated cluster, and answer as its API server. Without arguments it is
empty, and has two nodes in each of three zones. With manifests, these are
applied to it. With a scenario or a lesson, it is the cluster of that. With
--from or --context, it is a copy of a real cluster.

sim serve writes a kubeconfig of its own and prints the line that selects it.
It never touches yours. Cause faults and control time with sim do, or type the
same commands here.

The session is saved as a scenario while it runs, so a crash loses nothing. The
file has every write in full, including those of Secrets. Ctrl-C or
"sim do stop" ends the session. sim then replays the file to check that it gives
the same trace. A second Ctrl-C skips the replay.

With --search, sim starts the operator whose command follows --, carries out the
steps, and repeats them with crashes, errors, old caches and drawn changes. It
prints a story for each way in which that ends otherwise.

The exit code is 1 if an invariant or an expectation did not hold, or the search
found something.`,
		Example: `  sim serve
  sim serve my-statefulset.yaml --past 10m
  sim serve primary-crash --speed paused
  sim serve primary-crash --tui
  sim serve --from snapshot.json.gz
  sim serve --speed 100x --kubeconfig sim.kubeconfig --save today.yaml
  sim serve crd.yaml --search shop.yaml --search "delete my shop" -- ./operator`,
		ValidArgsFunction: completeScenarios,
		RunE: func(cmd *cobra.Command, names []string) error {
			if err := f.search.check(cmd, names); err != nil {
				return flagError(cmd, err)
			} else if f.tui {
				return f.runGuarded(cmd, names)
			}
			return f.run(cmd, names)
		},
	}
	set := cmd.Flags()
	set.Uint64Var(&f.world.Seed, "seed", 1, "the seed for random choices")
	set.StringVar(&f.speed, "speed", "1x", "how fast time passes: a `factor` such as 100x, full, or paused")
	set.DurationVar(&f.world.Patience, "patience", 0, "how long time stands still after a request, so that clients can react (default 20ms above 1x)")
	set.DurationVar(&f.world.Past, "past", 0, "begin so long ago, and catch up before the first request")
	set.StringVar(&f.listen, "listen", "", "listen on this `address`: a port, or host:port (default a free port of 127.0.0.1)")
	set.StringVar(&f.world.Kubeconfig, "kubeconfig", "", "write the kubeconfig to this new `file` (default a temporary one)")
	set.StringVar(&f.journal.Name, "save", "", "save the session to this new `file` (default NAME-session.yaml)")
	set.BoolVar(&f.world.Unsaved, "no-save", false, "neither save nor replay the session")
	set.BoolVar(&f.tui, "tui", false, "show the cluster in this terminal, with the panes and menus of sim tui")
	set.StringArrayVar(&f.webhooks, "webhook", nil, "call the webhooks of a Service at a port of 127.0.0.1: `NAMESPACE/SERVICE=PORT`; may be repeated")
	f.from.flags(set)
	f.search.flags(set)
	manifestFlags(set, &f.source.Recursive)
	choiceFlags(set, &f.source.Choice)
	set.Lookup("kubernetes").Usage = "serve this Kubernetes `version` instead of the scenario's"
	set.Lookup("variant").Usage = "serve the variant with this `name`, such as cure or policy=Parallel"
	return cmd
}

// check returns an error if a flag is wrong, and completes the options of the world.
func (f *serveFlags) check(cmd *cobra.Command) (err error) {
	if f.world.Speed, err = serve.ParseSpeed(f.speed); err != nil {
		return err
	}
	for _, text := range f.webhooks {
		if err := f.world.Webhooks.Map(text); err != nil {
			return fmt.Errorf("--webhook: %w", err)
		}
	}
	f.world.Paused, f.world.Logs = f.world.Speed == 0, f.tui
	switch {
	case f.world.Patience < 0:
		return errors.New("--patience cannot be negative")
	case f.world.Past < 0 || f.world.Past >= sim.LongestSession:
		return errors.New("--past is a time from 0 to ten years")
	case len(f.source.Choice.Kubernetes) > 1 || len(f.source.Choice.Variants) > 1:
		return errors.New("a session has one version and one variant: give --kubernetes and --variant one value each")
	case f.world.Past > 0 && f.from.given():
		return errors.New("a copy begins at the date of its cluster: remove --past")
	case f.world.Unsaved && f.journal.Name != "":
		return errors.New("--save and --no-save contradict each other")
	case f.world.Patience == 0 && cmd.Flags().Changed("patience"):
		f.world.Patience = sim.NoPatience
	}
	return checkNamed(cmd.Flags(), "kubeconfig", "save")
}

func (f *serveFlags) run(cmd *cobra.Command, names []string) error {
	if err := f.check(cmd); err != nil {
		return flagError(cmd, err)
	}
	if f.search.steps != nil {
		return f.runSearch(cmd, names)
	}
	if err := engine.StartAgain(os.Environ()); err != nil {
		cmd.PrintErrf("warning: the session may not replay exactly: %v\n", err)
	}
	if err := f.prepareFiles(); err != nil {
		return err
	}
	s, err := f.load(cmd, names)
	if err != nil {
		return err
	}
	if err := vet(cmd, []*scenarios.Scenario{s}); err != nil {
		return err
	}
	interrupts, release := newInterrupts()
	defer release()
	rec, err := f.serve(cmd, s, interrupts)
	if err != nil {
		return f.rescue(rec, err)
	}
	return f.end(cmd, rec, interrupts)
}

// load returns the scenario with which the session begins.
func (f *serveFlags) load(cmd *cobra.Command, names []string) (*scenarios.Scenario, error) {
	if err := f.from.alone(cmd, names); err != nil {
		return nil, err
	}
	if choice := f.source.Choice; f.from.given() {
		choice.Set = append(choice.Set, "served=true")
		return scenarios.Single(f.from.runs(cmd, false, time.Hour, choice))
	}
	f.source.Names, f.source.Stdin = names, os.Stdin
	f.source.Recognise = func(given *scenarios.Given) []string {
		known, _ := check.Recognise(given, given.Names()) // Load reports what is wrong with the manifests
		return known.Runs
	}
	return f.source.Load()
}

// prepareFiles returns an error if the kubeconfig or the session has no place. What a server that died has left behind is not in the way.
func (f *serveFlags) prepareFiles() error {
	launch.RemoveStale(f.world.Kubeconfig)
	err := launch.Unused("--kubeconfig", f.world.Kubeconfig)
	if !launch.IsLeftOver(f.journal.Name) { // that stays, and the new session gets a number
		err = errors.Join(err, launch.Unused("--save", f.journal.Name))
	}
	f.journal.Seed, f.journal.Warn = f.world.Seed, func(err error) {
		tell("warning: the session cannot be written while it runs, so a crash would lose the rest of it: " + harmless(err.Error()))
	}
	if !f.world.Unsaved {
		f.world.Journal = &f.journal
	}
	return err
}

// serve runs the session until the user ends it.
func (f *serveFlags) serve(cmd *cobra.Command, s *scenarios.Scenario, interrupts interrupts) (*sim.Recording, error) {
	ctx, stop := interrupts.next(cmd.Context())
	defer stop()
	socket, err := launch.Listen(f.listen)
	if err != nil {
		return nil, err
	}
	defer socket.Close()
	warning := ""
	if socket.Public {
		warning = "warning: other computers can reach " + socket.Addr().String() + ". The server has no authentication and no encryption: " +
			"whoever connects can read and change everything, including Secrets"
		tell(warning)
	}
	f.world.Bugs = func(err error) {
		if f.bugs.Add(1) == 1 {
			exitCode(&bug{args: os.Args[1:], what: err.Error()})
		}
	}
	server, err := launch.Start(ctx, s, socket, f.world)
	if err != nil {
		if f.journal.Discard(); ctx.Err() != nil {
			return nil, interrupted("before the cluster was ready")
		}
		return nil, err
	}
	for _, file := range f.journal.LeftOver() {
		cmd.PrintErrf("A server that died has left its session in %s. It may hold Secrets. Its first lines say how to replay it.\n", harmless(file))
	}
	cmd.PrintErrf("Serving %s at %s, speed %s. In another shell:\n", harmless(s.Name), socket.URL, f.speed)
	connect := "export KUBECONFIG=" + quoted([]string{server.Kubeconfig})
	fmt.Println(connect)
	if f.tui {
		return f.watch(ctx, server, tui.Attached{Connect: connect, Warning: warning})
	}
	cmd.PrintErrln(`Then try "kubectl get nodes" and "sim do status". Ctrl-C ends the session.`)
	if term.IsTerminal(int(os.Stdin.Fd())) {
		go typed(ctx, server.Client())
	}
	return server.Wait(func(line string) { fmt.Println(line) })
}

// typed carries out the lines that the user types.
func typed(ctx context.Context, client serve.Client) {
	readOnlyInForeground()
	for lines := bufio.NewScanner(source.NewReader(os.Stdin)); lines.Scan() && ctx.Err() == nil; {
		if line := strings.TrimPrefix(strings.TrimSpace(lines.Text()), "sim do "); line != "" {
			if err := send(ctx, os.Stdout, client, serve.Line{Text: line}); err != nil && ctx.Err() == nil {
				tell(harmless(err.Error()))
			}
		}
	}
}
