package main

import (
	"cmp"
	"errors"
	"fmt"
	"os"
	"strings"

	"github.com/spf13/cobra"

	"statefulsim/sim/view/jsonout"
	"statefulsim/sim/whatif/upgrade"
)

// upgradeFlags holds the flags of sim what-if upgrade.
type upgradeFlags struct {
	upgrade.Options
	from             fromFlags
	provider, format string
}

func upgradeCommand() *cobra.Command {
	var f upgradeFlags
	cmd := &cobra.Command{
		Use:   "upgrade [POOL]",
		Short: "Rehearse the upgrade of a node pool, and get a plan that was tried",
		Long: `Upgrade a node pool in a copy of your cluster, as kubeadm, GKE, EKS or AKS does
it, and tell where it blocks, what goes down and how long it takes. If that does
harm, print a plan: what to change first, and waves of nodes with what to wait
for between them. The plan is played on the copy before it is printed.

POOL is the name of a pool, or a label selector. The nodes tell the provider. A
pool's upgrade settings are not in the cluster, so the provider's defaults apply
unless flags say otherwise.

The exit code is 0 if the provider's upgrade does no harm, and 1 otherwise.`,
		Example: `  sim what-if upgrade data --context prod
  sim what-if upgrade data --from dump.yaml --provider aks --max-surge 33%
  sim what-if upgrade disk=ssd --from dump.yaml --provider kubeadm`,
		Args: cobra.MaximumNArgs(1),
		RunE: f.run,
	}
	set, s := cmd.Flags(), &f.Settings
	f.from.flags(set)
	set.StringVar(&f.provider, "provider", "", "`who` upgrades the nodes: kubeadm, gke, eks or aks")
	set.StringVar(&s.Surge, "max-surge", "", "gke, aks: the `number` or percentage of extra nodes")
	set.StringVar(&s.Unavailable, "max-unavailable", "", "the `number` or percentage of nodes that may be unavailable")
	set.DurationVar(&s.Timeout, "drain-timeout", 0, "aks, kubeadm: how long the drain of a node may take")
	set.DurationVar(&s.Soak, "soak", 0, "aks, kubeadm: how long to wait after each drain")
	set.IntVar(&s.Blocked, "max-blocked", 0, "aks: the `number` of undrainable nodes that may stay cordoned")
	set.BoolVar(&s.Force, "force", false, "eks, aks: delete pods despite their budgets")
	set.BoolVar(&f.NoPlan, "no-plan", false, "only rehearse the provider's upgrade")
	set.IntVar(&f.Wave, "wave", 0, "the largest `number` of nodes in a wave of the plan (default: a third of the pool)")
	set.StringSliceVar(&f.Refills, "refills", nil, "the `sets` (NAMESPACE/NAME) that refill an empty local volume from their other pods")
	set.Uint64Var(&f.Seed, "seed", 1, "random seed of the first run: the same seed gives the same run")
	set.IntVar(&f.Seeds, "seeds", 3, "the `number` of runs of the upgrade, and of the plan")
	set.StringVar(&f.format, "format", "text", "output `format`: text or json")
	return cmd
}

func (f *upgradeFlags) run(cmd *cobra.Command, args []string) (err error) {
	switch {
	case f.format != "text" && f.format != "json":
		return flagError(cmd, fmt.Errorf("--format is text or json, not %q", f.format))
	case f.Seeds < 1:
		return flagError(cmd, fmt.Errorf("--seeds must be at least 1, not %d", f.Seeds))
	case f.Wave < 0:
		return flagError(cmd, fmt.Errorf("--wave must be at least 1, not %d", f.Wave))
	case !f.from.given():
		return flagError(cmd, errors.New("which cluster? Name it with --from FILE or --context NAME"))
	case f.provider != "":
		if f.Provider, err = upgrade.ProviderNamed(f.provider); err != nil {
			return flagError(cmd, err)
		}
	}
	makeRepeatable(cmd)
	d, err := f.from.read(cmd, false)
	if err != nil {
		return err
	}
	if f.Pool, err = upgrade.FindPool(d, strings.Join(args, "")); err == nil && f.Provider == nil {
		f.Provider, err = f.Pool.Provider()
	}
	if err != nil {
		return err
	}
	if err := f.Provider.Complete(&f.Settings, cmd.Flags().Changed); err != nil {
		return flagError(cmd, err)
	}
	ctx, stop := interruptible(cmd.Context())
	defer stop()
	f.Progress = func(run upgrade.Run) {
		progressLine(fmt.Sprintf("playing %s: run %d of %d", run.Of, run.Number, f.Seeds))
	}
	report, err := upgrade.Rehearse(ctx, d, f.Options)
	clearLine()
	switch {
	case ctx.Err() != nil:
		return interrupted("before all runs were over: there is no answer")
	case err != nil:
		return blamed(err, os.Args[1:])
	case f.format == "json":
		err = jsonout.Document(cmd.OutOrStdout(), report)
	default:
		err = report.Text(cmd.OutOrStdout(), proseWidth(os.Stdout))
	}
	return cmp.Or(err, outcome(report.Passed, report.Bugs))
}
