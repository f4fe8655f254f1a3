package main

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"os"
	"time"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"statefulsim/controller/words"
	"statefulsim/scenarios"
	"statefulsim/scenarios/lang"
	"statefulsim/scenarios/objects/dumpfile"
	"statefulsim/sim/engine/fleet"
	"statefulsim/sim/ui/inputs"
	"statefulsim/sim/view/inventory"
	"statefulsim/sim/whatif/capture"
)

// fromFlags holds the flags that name a real cluster.
type fromFlags struct {
	file, context string

	dump *lang.Dump // once it is read
}

func (f *fromFlags) flags(set *pflag.FlagSet) {
	set.StringVar(&f.file, "from", "", "begin from the cluster in this `file` or folder: a snapshot or a dump; - is stdin")
	set.StringVar(&f.context, "context", "", "begin from the cluster of the kubeconfig's context with this `name`, which is only read")
}

// given reports whether the user named a cluster.
func (f *fromFlags) given() bool { return f.file != "" || f.context != "" }

// alone returns an error if the command line names both a cluster and other files.
func (f *fromFlags) alone(cmd *cobra.Command, names []string) error {
	if !f.given() || len(names) == 0 {
		return nil
	}
	return flagError(cmd, fmt.Errorf("--from and --context take the place of %s; to add manifests or steps, write a scenario with the key from",
		words.Quoted(names[0])))
}

// read reads the cluster, and warns of what it lacks or refuses it. A worker gets it from its parent process: see handOver.
func (f *fromFlags) read(cmd *cobra.Command, worker bool) (d *lang.Dump, err error) {
	switch {
	case f.file != "" && f.context != "":
		return nil, flagError(cmd, errors.New("--from and --context each name a cluster: remove one"))
	case worker:
		data, err := fromParent()
		if err != nil {
			return nil, err
		}
		return dumpfile.Parse("", data)
	}
	ctx, stop := interruptible(cmd.Context())
	defer stop()
	if f.context != "" {
		d, err = take(ctx, capture.Options{Context: f.context})
	} else {
		d, err = readDump(ctx, f.file)
	}
	if err != nil {
		return nil, err
	}
	if err := dumpfile.Unanswerable(d); err != nil {
		return nil, err
	}
	f.dump = d
	warnOfGaps(cmd, d)
	return d, nil
}

// doubts returns the deciding kinds that sim could not read of the cluster, if one was named.
func (f *fromFlags) doubts() []dumpfile.Doubt {
	if f.dump == nil {
		return nil
	}
	return inventory.OfUnreadKinds(f.dump).Doubts()
}

func warnOfGaps(cmd *cobra.Command, d *lang.Dump) {
	for _, warning := range dumpfile.Warnings(d) {
		cmd.PrintErrf("warning: %v\n", warning)
	}
}

// take reads a live cluster.
func take(ctx context.Context, o capture.Options) (*lang.Dump, error) {
	o.Progress = func(resource string, objects int) {
		progressLine(fmt.Sprintf("reading %s, %s objects so far", harmless(resource), words.Thousands(objects)))
	}
	return whileReading(ctx, func() (*lang.Dump, error) { return capture.Take(ctx, o) })
}

// readDump reads a file, a pipe or a folder.
func readDump(ctx context.Context, name string) (*lang.Dump, error) {
	progress := func(objects int) {
		if objects%256 == 0 {
			progressLine("reading the cluster: " + words.Thousands(objects) + " objects")
		}
	}
	return whileReading(ctx, func() (*lang.Dump, error) { return inputs.ReadDump(name, os.Stdin, progress) })
}

// whileReading ends at an interrupt even if a pipe or a plugin of the kubeconfig does not answer.
func whileReading(ctx context.Context, read func() (*lang.Dump, error)) (*lang.Dump, error) {
	var d *lang.Dump
	var err error
	isDone := ctx.Err() == nil && unlessInterrupted(ctx, func() { d, err = read() })
	if clearLine(); !isDone || ctx.Err() != nil {
		return nil, interrupted("while reading the cluster")
	}
	return d, err
}

// handOver returns the cluster in the form that read takes from a worker's stdin, or nil if none was read.
func (f *fromFlags) handOver() []byte {
	if f.dump == nil {
		return nil
	}
	var data bytes.Buffer
	if err := dumpfile.Write(&data, f.dump); err != nil {
		panic(err) // a buffer takes every write
	}
	return fleet.Frame(data.Bytes())
}

// runs returns the runs in which the cluster goes on for some time, with the protocols of its databases.
func (f *fromFlags) runs(cmd *cobra.Command, worker bool, lasts time.Duration, c scenarios.Choice) ([]*scenarios.Scenario, error) {
	d, err := f.read(cmd, worker)
	if err != nil {
		return nil, err
	}
	return inputs.CopyOf(d, lasts, c)
}
