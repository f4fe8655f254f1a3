package main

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
)

// folder is a directory that a command fills with files of its own. Nothing else may be in it: it could be lost, or published by mistake.
type folder struct {
	flag, dir string
	holds     string                 // what the files are: "a page of such a site"
	is        func(head []byte) bool // whether a file that begins like this is one of them
	old       []string               // the files that are in it already
}

// look finds the files that are in the directory already. It fails if there is anything else in it.
func (f *folder) look() error {
	entries, err := os.ReadDir(f.dir)
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	if err != nil {
		return f.failed(err)
	}
	for _, e := range entries {
		if !e.Type().IsRegular() || !f.is(headOf(filepath.Join(f.dir, e.Name()))) {
			return fmt.Errorf("--%s needs a directory of its own, but %s contains %s, which is not %s; name another directory", f.flag, harmless(f.dir), harmless(e.Name()), f.holds)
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

// fill writes the files, each as a whole, and removes those of before that are no longer among them.
func (f *folder) fill(files iter.Seq2[string, []byte]) error {
	if err := os.MkdirAll(f.dir, 0o755); err != nil {
		return f.failed(err)
	}
	left := f.old
	for name, content := range files {
		left = slices.DeleteFunc(left, func(old string) bool { return old == name })
		err := write("--"+f.flag, filepath.Join(f.dir, name), nil, func(w io.Writer) error {
			_, err := w.Write(content)
			return err
		})
		if err != nil {
			return err
		}
	}
	for _, name := range left {
		if err := os.Remove(filepath.Join(f.dir, name)); err != nil {
			return err
		}
	}
	return nil
}

func (f *folder) failed(err error) error {
	return fmt.Errorf("--%s cannot write to %s: %w; name another directory", f.flag, harmless(f.dir), source.Cause(err))
}
