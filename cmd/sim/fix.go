package main

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"syscall"

	"github.com/spf13/cobra"

	"statefulsim/cmd/sim/internal/output"
	"statefulsim/controller/words"
	"statefulsim/scenarios/objects"
	"statefulsim/scenarios/source"
	"statefulsim/sim/check"
	"statefulsim/sim/check/confined"
	"statefulsim/sim/check/runner"
	"statefulsim/sim/view/report"
)

// fixing holds the options of sim check that change manifests.
type fixing struct {
	show  bool
	write bool
	patch string
	only  []string

	asked bool // whether --patch was given, even with an empty name
}

func (f *fixing) flags(cmd *cobra.Command) {
	set := cmd.Flags()
	set.BoolVar(&f.show, "fix", false, "find and show the smallest set of changes that survives the most drills")
	set.BoolVar(&f.write, "write", false, "apply these changes to your manifest files and leave the rest as it is")
	set.StringVar(&f.patch, "patch", "", "write these changes as a kustomize component into a new `directory`")
	set.StringSliceVar(&f.only, "only", nil, "like --fix, but with just the advice with these `ids`, even if no drill needs it; goes with --write and --patch")
	cmd.MarkFlagsMutuallyExclusive("write", "patch")
	cmd.PreRunE = func(cmd *cobra.Command, _ []string) error {
		if f.asked = cmd.Flags().Changed("patch"); f.asked && f.write {
			return flagError(cmd, errors.New("--write changes your files and --patch writes the same changes for kustomize; use only one"))
		}
		if cmd.Flags().Changed("only") && len(f.only) == 0 {
			return flagError(cmd, errors.New("--only takes the ids at the right margin of the card, as in --only no-budget"))
		}
		return nil
	}
}

func (f *fixing) wanted() bool { return f.show || f.write || f.asked || f.only != nil }

// possible checks before any run that the changes can be written to their destination.
func (f *fixing) possible(files *objects.Given) error {
	if f.asked {
		return newDirectory(f.patch)
	}
	for i := range files.Files {
		if name := files.Files[i].Name; f.write && files.Files[i].Piped && !files.Files[i].Rendered {
			return fmt.Errorf("--write changes files, but %s cannot be written: --patch DIR writes the changes for kustomize", named(name))
		}
	}
	return nil
}

func named(file string) string {
	if file == objects.Stdin {
		return "standard input"
	}
	return words.Quoted(file)
}

// newDirectory checks that a directory is empty or does not exist yet.
func newDirectory(name string) error {
	entries, err := os.ReadDir(name)
	switch {
	case strings.TrimSpace(name) == "":
		return errors.New("--patch takes the name of a directory")
	case errors.Is(err, fs.ErrNotExist):
		return nil
	case err != nil:
		return fmt.Errorf("--patch cannot write into %s: %w; name another directory", words.Quoted(name), source.Cause(err))
	case len(entries) > 0:
		return fmt.Errorf("--patch writes into a new directory, but %s is not empty; name another", words.Quoted(name))
	}
	return nil
}

// fix finds the changes, shows them, and writes them if requested.
func (c *checking) fix(ctx context.Context, cmd *cobra.Command, checked runner.Checked) error {
	fix, err := c.runner.Fix(ctx, checked, runner.FixOptions{Only: c.only, AsPatch: c.asked})
	if err != nil {
		return tellIfInterrupted(err)
	}
	card := checked.Card
	card.Fix = fix
	var wrote string
	switch {
	case len(fix.Changes) == 0 && (c.write || c.asked):
		wrote = "Nothing was written."
	case c.write:
		wrote, err = rewrite(c.render.Root, fix.Files)
	case c.asked:
		wrote, err = c.component(fix, checked.Files)
	}
	if err != nil {
		return err
	}
	if c.format == "text" {
		o := textOptions(os.Stdout, report.Context{}, 0)
		err = fix.Text(cmd.OutOrStdout(), pageWidth(os.Stdout), o.Colour)
		if err == nil && wrote != "" {
			_, err = fmt.Fprintln(cmd.OutOrStdout(), "\n"+wrote)
		}
	} else {
		err = c.print(card, cmd.OutOrStdout())
	}
	if err == nil && !fix.Passed {
		return exit(wentBad)
	}
	return err
}

// rewrite changes the manifest files. If one of them cannot be written, it changes none.
func rewrite(root *confined.Root, files []check.FileChange) (told string, err error) {
	outputs, names := make([]*output.File, len(files)), make([]string, len(files))
	for i, f := range files {
		now, err := root.ReadFile(f.Name, source.MaxManifestBytes)
		if f.Before == nil && errors.Is(err, fs.ErrNotExist) { // it is new
			err = nil
		}
		if err == nil && !bytes.Equal(now, f.Before) {
			err = errors.New("the file changed while the drills ran; run the command again")
		}
		if err != nil {
			return "", fmt.Errorf("--write %s: %w", harmless(f.Name), source.Cause(err))
		}
		var on output.Disk = root
		if root.Named(f.Name) { // the temporary file beside it may be outside the repository too
			on = output.Anywhere{}
		}
		var refused syscall.Errno
		if outputs[i], err = output.NewOn(on, "--write", f.Name); errors.As(err, &refused) {
			return "", fmt.Errorf("--write cannot write %s: %w; make it writable or use --patch DIR", harmless(f.Name), refused)
		} else if err != nil {
			return "", err
		}
		defer outputs[i].Discard()
		names[i] = harmless(f.Name)
	}
	for i, f := range files {
		if err := outputs[i].Finish(func(w io.Writer) error { _, err := w.Write(f.After); return err }); err != nil {
			return "", err
		}
	}
	return "Written: " + strings.Join(names, ", "), nil
}

// component writes the changes as a kustomize component.
func (c *checking) component(fix *check.Fix, files *objects.Given) (told string, err error) {
	parts, err := fix.Component(files)
	if err != nil {
		return "", err
	}
	if err := os.MkdirAll(c.patch, 0o777); err != nil {
		return "", fmt.Errorf("--patch cannot make %s: %w; name another directory", words.Quoted(c.patch), source.Cause(err))
	}
	private := ""
	for _, part := range parts {
		file := filepath.Join(c.patch, part.Name)
		fill := func(w io.Writer) error { _, err := io.WriteString(w, part.Text); return err }
		if part.Private {
			private += "\nOnly you can read " + harmless(file) + ": it repeats a secret of your manifests, so do not commit it as it is."
			err = output.WritePrivately("--patch", file, fill)
		} else {
			err = output.Write("--patch", file, nil, fill)
		}
		if err != nil {
			return "", err
		}
	}
	return fmt.Sprintf("Written: %s. Add this to your kustomization.yaml: components: [%s]", harmless(c.patch), harmless(filepath.ToSlash(filepath.Clean(c.patch)))) + private, nil
}
