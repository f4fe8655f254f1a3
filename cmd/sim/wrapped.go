package main

import (
	"fmt"
	"os"
	"slices"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"statefulsim/controller/words"
	"statefulsim/scenarios"
	"statefulsim/sim/ui/inputs"
	"statefulsim/sim/ui/inputs/kind"
)

// manifestFlags defines the flags of commands that take manifests as kubectl does.
func manifestFlags(set *pflag.FlagSet, recursive *bool) {
	set.BoolVarP(recursive, "recursive", "R", false, "also read subdirectories")
}

func namespaceFlag(set *pflag.FlagSet, r *inputs.Reader) {
	set.StringVarP(&r.Namespace, "namespace", "n", "", "the `namespace` of objects that nothing else gives one")
}

// readerFlags defines the flags that say how manifests, charts and repositories are read.
func readerFlags(set *pflag.FlagSet, r *inputs.Reader) {
	r.Stdin, r.Progress = os.Stdin, progressLine
	manifestFlags(set, &r.Recursive)
	namespaceFlag(set, r)
	set.StringArrayVarP(&r.Values, "values", "f", nil, "a `file` of values for the chart; can be given several times")
	set.StringSliceVar(&r.APIVersions, "api-versions", nil,
		"further `versions` that charts may ask for, such as monitoring.coreos.com/v1")
	set.BoolVar(&r.Download, "download", false,
		"download the remote charts and kustomize bases that are not on this machine")
	set.StringVar(&r.Workload, "workload", "", "take the workload with this `name` from a repository")
}

// withoutManifests returns an error if a command that was given no manifests has a flag for reading them.
func withoutManifests(cmd *cobra.Command, r *inputs.Reader) error {
	if flags := r.Flags(); flags != nil {
		return flagError(cmd, fmt.Errorf("%s applies to manifests or a chart, and the arguments name none", flags[0]))
	}
	return nil
}

// readWorkload reads manifests, and renders them if necessary.
func readWorkload(cmd *cobra.Command, r *inputs.Reader, names []string) (*inputs.Workload, error) {
	defer clearLine()
	if slices.ContainsFunc(names, func(name string) bool { return kind.Of(name) == kind.Pipe }) {
		w, err := r.Read(cmd.Context(), names) // a signal that is caught would not interrupt the read
		if err == nil && w.IsScenario {
			err = withoutManifests(cmd, r)
		}
		return w, err
	}
	ctx, stop := interruptible(cmd.Context())
	defer stop()
	w, err := r.Read(ctx, names)
	if ctx.Err() != nil {
		return nil, interrupted("while the manifests were read")
	}
	return w, err
}

// wrap returns the runs of the scenario that sim new would write for a workload.
func (a *alerting) wrap(cmd *cobra.Command, w *inputs.Workload, c scenarios.Choice) ([]*scenarios.Scenario, error) {
	runs, notes, err := w.Runs(c)
	if err != nil {
		return nil, err
	}
	for _, note := range notes {
		cmd.PrintErrf("note: %s\n", words.Printable(note))
	}
	return a.vetted(cmd, runs)
}
