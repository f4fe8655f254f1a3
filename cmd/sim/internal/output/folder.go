package output

import (
	"errors"
	"fmt"
	"io"
	"io/fs"
	"iter"
	"os"
	"path/filepath"
	"slices"

	"statefulsim/scenarios/source"
	"statefulsim/sim/view/termtext"
)

// Folder is a directory that a command fills with files of its own. Nothing else may be in it: it could be lost, or published by mistake.
type Folder struct {
	Flag, Dir string
	Holds     string                 // what the files are: "a page of such a site"
	Is        func(head []byte) bool // whether a file that begins like this is one of them
	old       []string               // the files that are in it already
}

// Look finds the files that are in the directory already. It fails if there is anything else in it.
func (f *Folder) Look() error {
	entries, err := os.ReadDir(f.Dir)
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	if err != nil {
		return f.failed(err)
	}
	for _, e := range entries {
		if !e.Type().IsRegular() || !f.Is(headOf(filepath.Join(f.Dir, e.Name()))) {
			return fmt.Errorf("--%s needs a directory of its own, but %s contains %s, which is not %s; name another directory", f.Flag, termtext.Harmless(f.Dir), termtext.Harmless(e.Name()), f.Holds)
		}
		f.old = append(f.old, e.Name())
	}
	return nil
}

// headOf returns how a file begins.
func headOf(file string) []byte {
	head, _ := source.ReadFile(file, 200) // a file that cannot be read is not ours
	return source.ToUTF8(head)
}

// Fill writes the files, each as a whole, and removes those of before that are no longer among them.
func (f *Folder) Fill(files iter.Seq2[string, []byte]) error {
	if err := os.MkdirAll(f.Dir, 0o755); err != nil {
		return f.failed(err)
	}
	left := f.old
	for name, content := range files {
		left = slices.DeleteFunc(left, func(old string) bool { return old == name })
		err := Write("--"+f.Flag, filepath.Join(f.Dir, name), nil, func(w io.Writer) error {
			_, err := w.Write(content)
			return err
		})
		if err != nil {
			return err
		}
	}
	for _, name := range left {
		if err := os.Remove(filepath.Join(f.Dir, name)); err != nil {
			return err
		}
	}
	return nil
}

func (f *Folder) failed(err error) error {
	return fmt.Errorf("--%s cannot write to %s: %w; name another directory", f.Flag, termtext.Harmless(f.Dir), source.Cause(err))
}
