package main

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"maps"
	"os"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"statefulsim/cmd/sim/internal/output"
	"statefulsim/controller/kinds"
	"statefulsim/controller/words"
	"statefulsim/scenarios/lang"
	"statefulsim/scenarios/objects/dumpfile"
	"statefulsim/sim/check/confined"
	"statefulsim/sim/whatif/capture"
)

// snapshotFlags holds the flags of sim snapshot.
type snapshotFlags struct {
	cluster         capture.Options
	from, out, key  string
	anonymize, role bool
}

func snapshotCommand() *cobra.Command {
	var f snapshotFlags
	cmd := &cobra.Command{
		Use:   "snapshot",
		Short: "Read your cluster into one file that can be given away",
		Long: `Read the cluster of a kubeconfig's context into one file. A run can begin from
it: with --from FILE, or with the key from in a scenario.

sim only lists objects, and never asks for Secrets. The file has only the fields
and settings that the simulation needs. Temporary errors are retried. If a kind
cannot be listed, sim warns and continues, and the file records what it lacks.

With --from, sim makes such a file of a dump that you already have.`,
		Example: `  sim snapshot
  sim snapshot --context prod -o prod.json.gz
  sim snapshot --anonymize --names names.txt
  sim snapshot --from support-bundle.tar.gz
  sim snapshot --role > role.yaml`,
		Args: cobra.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error { return f.run(cmd) },
	}
	set := cmd.Flags()
	set.StringVar(&f.cluster.Context, "context", "", "read the context with this `name` (default the current one)")
	set.StringVar(&f.cluster.Kubeconfig, "kubeconfig", "", "use this `file` (default those that kubectl uses)")
	set.StringVar(&f.from, "from", "", "read this dump, a `file` or a folder, instead of a cluster; - is stdin")
	set.StringVarP(&f.out, "output", "o", "snapshot.json.gz", "write to this `file`, gzipped if it ends in .gz; - is stdout")
	set.BoolVar(&f.anonymize, "anonymize", false, "replace IP addresses, and the words in names, labels and images")
	set.StringVar(&f.key, "names", "", "with --anonymize, write what each new word stands for to this `file`")
	set.BoolVar(&f.role, "role", false, "print the smallest ClusterRole that a snapshot needs, and read nothing")
	return cmd
}

func (f *snapshotFlags) run(cmd *cobra.Command) error {
	switch {
	case f.role:
		_, err := io.WriteString(cmd.OutOrStdout(), capture.Role())
		return err
	case f.from != "" && cmp.Or(f.cluster.Context, f.cluster.Kubeconfig) != "":
		return flagError(cmd, errors.New("--from reads a dump, so it needs neither --context nor --kubeconfig"))
	case f.key != "" && !f.anonymize:
		return flagError(cmd, errors.New("--names needs --anonymize"))
	case f.key != "" && confined.Resolve(f.key) == confined.Resolve(f.out):
		return flagError(cmd, errors.New("--names and -o name the same file"))
	case f.out == "-":
		f.out = output.Stdout
	}
	if err := checkNamed(cmd.Flags(), "context", "kubeconfig", "from", "names"); err != nil { // an empty variable must not choose another cluster
		return flagError(cmd, err)
	}
	ctx, stop := interruptible(cmd.Context())
	defer stop()
	out, err := output.New("-o", f.out, f.from, f.cluster.Kubeconfig)
	if err != nil {
		return err
	}
	defer out.Discard()
	var d *lang.Dump
	if f.from != "" {
		d, err = readDump(ctx, f.from)
	} else {
		d, err = take(ctx, f.cluster)
	}
	if err != nil {
		return err
	}
	warnOfGaps(cmd, d)
	var names map[string]string
	safe, err := whileReading(ctx, func() (safe *lang.Dump, _ error) {
		progressLine("removing what the simulation does not need")
		if safe = capture.Scrub(d); f.anonymize {
			safe, names = capture.Anonymize(safe)
		}
		return safe, nil
	})
	if err != nil {
		return err
	}
	if err := f.write(out, safe, names); err != nil {
		return err
	}
	f.tell(cmd, d)
	return nil
}

func (f *snapshotFlags) write(out *output.File, d *lang.Dump, names map[string]string) error {
	d.Name = dumpfile.Stem(d.Name) // a path or the ARN of a context says more than is needed
	if f.key != "" {
		var lines strings.Builder
		for _, word := range slices.Sorted(maps.Keys(names)) {
			fmt.Fprintln(&lines, names[word], word)
		}
		if err := output.WritePrivately("--names", f.key, func(w io.Writer) error { _, err := io.WriteString(w, lines.String()); return err }); err != nil {
			return err
		}
	}
	return out.Finish(func(w io.Writer) error {
		if strings.HasSuffix(f.out, ".gz") {
			return dumpfile.WriteGzipped(w, d)
		}
		return dumpfile.Write(w, d)
	})
}

func (f *snapshotFlags) tell(cmd *cobra.Command, d *lang.Dump) {
	count := map[kinds.Kind]int{}
	for _, obj := range d.Objects {
		count[kinds.Of(obj)]++
	}
	cmd.PrintErrf("Read %s, %s and %s of %s.\n", words.Count(count[kinds.Node], "node"), words.Count(count[kinds.Pod], "pod"),
		words.Count(count[kinds.StatefulSet], "StatefulSet"), harmless(d.Name))
	if secrets := count[kinds.Secret]; secrets > 0 {
		cmd.PrintErrf("Left out %s. Answers from the snapshot assume that the Secrets which pods use exist.\n",
			words.Count(secrets, "Secret"))
	}
	if f.anonymize {
		cmd.PrintErrln("Names and IP addresses are replaced. These stay: times, short or round numbers, words of one or two letters,\n" +
			"and words that sim knows, such as primary or redis.")
	}
	if info, err := os.Stat(f.out); err == nil && info.Mode().IsRegular() && f.out != output.Stdout {
		cmd.PrintErrf("Wrote %s. Next: %s\n", harmless(f.out), quoted([]string{"sim", "check", "--from", f.out}))
	}
}
