package main

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"time"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"statefulsim/controller/words"
	"statefulsim/scenarios"
	"statefulsim/scenarios/lang"
	"statefulsim/scenarios/lang/parser"
	"statefulsim/scenarios/objects"
	"statefulsim/scenarios/objects/dumpfile"
	"statefulsim/scenarios/source"
	"statefulsim/sim/whatif/capture"
	"statefulsim/sim/whatif/workloads"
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
	return dumpfile.Unread(f.dump)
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
	r := dumpfile.Reader{Name: name, Progress: func(objects int) {
		if objects%256 == 0 {
			progressLine("reading the cluster: " + words.Thousands(objects) + " objects")
		}
	}}
	return whileReading(ctx, func() (*lang.Dump, error) {
		if err := readInto(&r, name); err != nil {
			return nil, err
		}
		return r.Dump()
	})
}

func readInto(r *dumpfile.Reader, name string) error {
	if name == objects.Stdin {
		r.Name = "stdin"
		return r.File(r.Name, os.Stdin)
	}
	file, err := os.Open(name)
	if errors.Is(err, fs.ErrNotExist) {
		cure := cmp.Or(source.MissingFileCure(name, nil), "sim snapshot writes one; --context reads a cluster directly")
		return scenarios.Problems{{Pos: scenarios.Pos{File: name}, What: "the file does not exist", Cure: cure}}
	} else if err != nil {
		return err
	}
	defer file.Close()
	if info, err := file.Stat(); err == nil && info.IsDir() {
		return r.Folder(name, os.DirFS(name))
	}
	return r.File(name, file)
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
	return framed(data.Bytes())
}

// runs returns the runs in which the cluster goes on for some time, with the protocols of its databases.
func (f *fromFlags) runs(cmd *cobra.Command, worker bool, lasts time.Duration, c scenarios.Choice) ([]*scenarios.Scenario, error) {
	d, err := f.read(cmd, worker)
	if err != nil {
		return nil, err
	}
	runs, err := parser.From(d, lasts, c)
	if err != nil {
		return nil, err
	}
	databases, err := workloads.Of(d).Databases(workloads.Options{})
	for _, s := range runs {
		workloads.Assign(s, databases, nil)
	}
	return runs, err
}

// copyLasts is long enough for the pods of a lost node to be evicted, and for their volumes to be detached by force.
const copyLasts = 15 * time.Minute
