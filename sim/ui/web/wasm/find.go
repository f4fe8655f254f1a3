package wasm

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"

	"statefulsim/controller/words"
	"statefulsim/scenarios/source"
)

// Dir is the name of the simulator's directory: in a site, and under share/sim of a package.
const Dir = "simulator"

// Search says where a simulator may come from. The first of these places that has one counts.
type Search struct {
	Given   string // a file of WebAssembly, a site, or the simulator's directory of one
	Program string // the native program: a package has the simulator beside its directory "bin"
	Within  string // a directory that may be in a clone

	For      Stamp // of the native program, which the simulator has to match
	Level    int   // of Brotli, if the simulator is not packed yet
	Progress Progress
	Note     func(string) // is told what should stay on the screen
}

// ErrNone means that there is no simulator, and nothing to build one from.
var ErrNone = errors.New(`the simulator for the browser is not installed beside this program. Do one of these:
  unpack sim_VERSION_web.zip of the release: it is the finished site
  install the archive, the .deb or the .rpm of the release: they have it
  run "go run ./cmd/sim web DIR" in a clone: it builds the simulator`)

// Find returns the simulator. It refuses one that is known to be of another version, and notes if that cannot be told.
func (s Search) Find(ctx context.Context) (*Simulator, error) {
	if from := cmp.Or(s.Given, installedWith(s.Program)); from != "" {
		found, err := s.take(ctx, from)
		if err != nil {
			return nil, fmt.Errorf("%s cannot be the simulator: %w", words.Printable(from), err)
		}
		return found, nil
	}
	if clone := cloneAround(s.Within); clone != "" {
		return s.build(ctx, clone)
	}
	return nil, ErrNone
}

// installedWith returns the directory of the simulator that a package has brought, or "". Homebrew and others link to the program from elsewhere.
func installedWith(program string) string {
	program, err := filepath.EvalSymlinks(program)
	dir := filepath.Join(filepath.Dir(program), "..", "share", "sim", Dir)
	if err != nil || filepath.Base(filepath.Dir(program)) != "bin" || !isIn(dir) {
		return ""
	}
	return dir
}

func (s Search) take(ctx context.Context, from string) (*Simulator, error) {
	is, err := os.Stat(from)
	if err != nil {
		return nil, source.Cause(err)
	}
	if !is.IsDir() {
		program, err := programIn(from)
		if err != nil {
			return nil, err
		}
		return s.pack(ctx, program, nil, "", s.match)
	}
	if inner := filepath.Join(from, Dir); isIn(inner) {
		from = inner
	} else if !isIn(from) {
		return nil, errors.New("it is not a directory that sim web has written")
	}
	found, err := Read(os.DirFS(from))
	if err != nil {
		return nil, err
	}
	return found, s.match(found.Stamp)
}

// programIn reads a file of WebAssembly. It reads little of any other file.
func programIn(file string) ([]byte, error) {
	f, err := os.Open(file)
	if err != nil {
		return nil, source.Cause(err)
	}
	defer f.Close()
	head := make([]byte, len(magic))
	if _, err := io.ReadFull(f, head); err != nil || string(head) != magic {
		return nil, errNoSimulator
	}
	rest, err := io.ReadAll(io.LimitReader(f, 1<<30)) // browsers take no more
	return append(head, rest...), source.Cause(err)
}

func (s Search) match(found Stamp) error {
	if differs := found.against(s.For); differs != "" {
		return fmt.Errorf("it was built %s, so their runs would differ; use both from one release", differs)
	}
	if doubt := cmp.Or(s.For.doubt("this program"), found.doubt("the simulator")); doubt != "" {
		s.Note("warning: the simulator and this program may be of different versions, and then their runs differ: " + doubt)
	}
	return nil
}

func (s Search) build(ctx context.Context, clone string) (*Simulator, error) {
	t, err := toolchainIn(ctx, clone)
	switch {
	case errors.Is(err, errNoGo):
		return nil, fmt.Errorf("%w, so this clone cannot be built, and %w", err, ErrNone)
	case err != nil:
		return nil, err
	}
	if differs := t.foresee(ctx, clone).against(s.For); differs != "" {
		return nil, fmt.Errorf(`this clone would build the simulator %s; run "go run ./cmd/sim web DIR" in the clone instead`, differs)
	}
	s.Note("building the simulator in " + words.Printable(clone) + "; the first time this takes minutes")
	slim, err := build(ctx, clone, "slim", s.Progress)
	if err != nil {
		return nil, err
	}
	whole, err := build(ctx, clone, "whole", s.Progress)
	if err != nil {
		return nil, err
	}
	if t.isTemporary(s.Program) { // "go run" stamps nothing, but has just built the program from this clone
		return s.pack(ctx, whole, slim, clone, func(Stamp) error { return nil })
	}
	return s.pack(ctx, whole, slim, clone, s.match)
}
