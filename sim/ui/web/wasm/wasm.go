// Package wasm provides the simulator as WebAssembly. The native program does not carry it, so it is built in a clone, or read from where an
// earlier build has left it.
package wasm

import (
	"bytes"
	"context"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"

	"github.com/andybalholm/brotli"

	"statefulsim/scenarios/source"
)

// Simulator is the program cmd/web, with all that has to travel with it.
type Simulator struct {
	Stamp    Stamp
	Packed   []byte // the WebAssembly that every visitor gets, compressed with Brotli
	Whole    []byte // the same for the whole program, if Packed is the slim one: see package slim
	Runtime  []byte // wasm_exec.js of the Go that compiled it
	Licenses []byte // of that Go, and of the modules in it
}

// The levels of Brotli. Quick takes seconds. Smallest takes minutes, and saves a fifth.
const (
	Quick    = 5
	Smallest = 11
)

// mostForWhole is the highest level for a second download. Few visitors need that, and the levels above take ten times as long.
const mostForWhole = 9

// WholeSuffix follows Simulator.Name in the names of the files that have Simulator.Whole.
const WholeSuffix = "-whole"

// Progress is told what is being done, as a line for a terminal.
type Progress func(line string)

// about is the file that describes a directory with a simulator.
type about struct {
	Stamp  Stamp  `json:"built"`
	SHA256 string `json:"sha256"` // of the packed files, one after the other
	Slim   bool   `json:"slim"`   // there are two
}

const (
	aboutFile    = "about.json"
	runtimeFile  = "wasm_exec.js"
	licensesFile = "licenses.txt"
)

func (s *Simulator) hash() string {
	return fmt.Sprintf("%x", sha256.Sum256(slices.Concat(s.Packed, s.Whole)))
}

// Name returns the name of the packed file, without ".bin". It changes with the content.
//
// The file does not end in ".br", because some hosts would then have the browser unpack it.
func (s *Simulator) Name() string { return nameOf(s.hash()) }

func nameOf(hash string) string { return fmt.Sprintf("sim-%.16s", hash) }

// Files returns the files of a directory that Read can read.
func (s *Simulator) Files() map[string][]byte {
	described, err := json.MarshalIndent(about{s.Stamp, s.hash(), s.Whole != nil}, "", "  ")
	if err != nil {
		panic(err) // it has only strings and booleans
	}
	all := map[string][]byte{aboutFile: append(described, '\n'), runtimeFile: s.Runtime, licensesFile: s.Licenses}
	for name, packed := range s.Programs() {
		all[name+".bin"] = packed
	}
	return all
}

// Programs returns the packed programs by name.
func (s *Simulator) Programs() map[string][]byte {
	name := s.Name()
	if s.Whole == nil {
		return map[string][]byte{name: s.Packed}
	}
	return map[string][]byte{name: s.Packed, name + WholeSuffix: s.Whole}
}

// isIn reports whether a directory says that it has a simulator.
func isIn(dir string) bool {
	_, err := os.Stat(filepath.Join(dir, aboutFile))
	return err == nil
}

// Read reads a simulator from a directory that has its Files.
func Read(dir fs.FS) (s *Simulator, err error) {
	read := func(name string) []byte {
		data, failed := fs.ReadFile(dir, name)
		if failed != nil && err == nil {
			err = fmt.Errorf("its %s cannot be read: %w", name, source.Cause(failed))
		}
		return data
	}
	var a about
	if json.Unmarshal(read(aboutFile), &a) != nil || len(a.SHA256) != 2*sha256.Size {
		return nil, fmt.Errorf("its %s does not describe a simulator", aboutFile)
	}
	packed := nameOf(a.SHA256) + ".bin"
	s = &Simulator{Stamp: a.Stamp, Packed: read(packed), Runtime: read(runtimeFile), Licenses: read(licensesFile)}
	if a.Slim {
		whole := nameOf(a.SHA256) + WholeSuffix + ".bin"
		s.Whole, packed = read(whole), packed+" or "+whole
	}
	if err == nil && s.hash() != a.SHA256 {
		err = fmt.Errorf("its %s is damaged", packed)
	}
	return s, err
}

// pack makes a simulator of the WebAssembly that Go has built from cmd/web, if its stamp is accepted. That needs the same Go, as it is chosen in dir,
// and the modules in its cache. Without a slim program, every visitor gets the whole one.
func (s Search) pack(ctx context.Context, whole, slim []byte, dir string, accept func(Stamp) error) (*Simulator, error) {
	info, err := infoOf(whole)
	if err != nil {
		return nil, err
	}
	if isSlim(info) {
		return nil, errors.New("it was built with the tag slim, so it lacks parts; build it without")
	}
	made := &Simulator{Stamp: StampOf(info)}
	if err := accept(made.Stamp); err != nil {
		return nil, err
	}
	if made.Runtime, made.Licenses, err = companions(ctx, dir, info); err != nil {
		return nil, err
	}
	if slim == nil {
		made.Packed, err = compress(ctx, "simulator", whole, s.Level, s.Progress)
	} else if made.Packed, err = compress(ctx, "slim simulator", slim, s.Level, s.Progress); err == nil {
		made.Whole, err = compress(ctx, "whole simulator", whole, min(s.Level, mostForWhole), s.Progress)
	}
	return made, err
}

func compress(ctx context.Context, what string, data []byte, level int, progress Progress) ([]byte, error) {
	const piece = 1 << 18
	var packed bytes.Buffer
	w := brotli.NewWriterOptions(&packed, brotli.WriterOptions{Quality: level, LGWin: 24})
	for done := 0; done < len(data); done += piece {
		if err := ctx.Err(); err != nil {
			return nil, err
		}
		progress(fmt.Sprintf("compressing the %s: %d%%", what, 100*int64(done)/int64(len(data))))
		if _, err := w.Write(data[done:min(done+piece, len(data))]); err != nil {
			return nil, err
		}
	}
	err := w.Close()
	return packed.Bytes(), err
}
