//go:build unix

package wasm

import (
	"bytes"
	"context"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/andybalholm/brotli"
	"github.com/stretchr/testify/require"
)

// program has what infoOf reads, laid out as Go's linker does it. The tests of package web read a real one.
const program = magic + "…path\tstatefulsim/cmd/web\nmod\tstatefulsim\tv1.2.0\t\ndep\texample.com/Lib\tv1.0.0\th1:x\nbuild\tvcs.revision=abc\n\xf92C1\x86\x18 r…" +
	"producers\x02\x08language\x01\x02Go\x08go1.26.1\x0cprocessed-by"

var ours = Stamp{Version: "v1.2.0", Commit: "abc", Go: "go1.26.1"}

// withGo returns a search within a clone, and the notes that it makes. The go command is a script, which runs build for "go build".
func withGo(t *testing.T, build string) (Search, *[]string) {
	dir := t.TempDir()
	for name, text := range map[string]string{
		"clone/go.mod": "module statefulsim\n", "clone/docs/a.md": "", "tmp/.keep": "", "sim.wasm": program,
		"go/lib/wasm/wasm_exec.js": "the runtime", "go/LICENSE": "Go's terms", "mod/example.com/!lib@v1.0.0/LICENSE.md": "Lib's terms",
		"path/go": "#!/bin/sh\ncd " + dir + "\n" + `[ $1 = env ] && exec echo "{\"GOROOT\": \"$PWD/go\", \"GOVERSION\": \"go1.26.1\", \"GOCACHE\": \"$PWD/cache\", \"GOMODCACHE\": \"$PWD/mod\"}"` + "\n" + build,
	} {
		put(t, filepath.Join(dir, name), []byte(text))
	}
	t.Setenv("PATH", filepath.Join(dir, "path")+":/usr/bin:/bin")
	t.Setenv("TMPDIR", filepath.Join(dir, "tmp"))
	t.Chdir(dir)
	var notes []string
	return Search{Within: "clone/docs", For: ours, Level: Quick, Progress: func(string) {}, Note: func(note string) { notes = append(notes, note) }}, &notes
}

func put(t *testing.T, file string, data []byte) {
	require.NoError(t, os.MkdirAll(filepath.Dir(file), 0o755))
	require.NoError(t, os.WriteFile(file, data, 0o755))
}

func TestBuiltInACloneAndThenInstalled(t *testing.T) {
	search, notes := withGo(t, `cp sim.wasm "$GOTMPDIR"; case "$*" in *,slim*) echo slim >> "$GOTMPDIR/sim.wasm"; esac`)
	built, err := search.Find(t.Context())
	require.NoError(t, err)
	require.Len(t, *notes, 1)
	require.Equal(t, ours, built.Stamp)
	require.Equal(t, "the runtime", string(built.Runtime))
	require.Contains(t, string(built.Licenses), "wasm_exec.js\n\nGo's terms")
	require.Contains(t, string(built.Licenses), "example.com/Lib v1.0.0\n\nLib's terms")
	for want, packed := range map[string][]byte{program + "slim\n": built.Packed, program: built.Whole} {
		unpacked, err := io.ReadAll(brotli.NewReader(bytes.NewReader(packed)))
		require.NoError(t, err)
		require.Equal(t, want, string(unpacked))
	}

	for name, data := range built.Files() {
		put(t, filepath.Join("usr/share/sim/simulator", name), data)
	}
	put(t, "usr/bin/sim", nil)
	require.NoError(t, os.Symlink("usr/bin/sim", "link"))
	search.Program, search.Within = "link", "."
	installed, err := search.Find(t.Context())
	require.NoError(t, err)
	require.Equal(t, built, installed)

	put(t, "usr/other/sim", nil)
	search.Program = "usr/other/sim"
	_, err = search.Find(t.Context())
	require.ErrorIs(t, err, ErrNone, "only a program in bin belongs to a package")
}

func TestAnotherVersionIsNoticed(t *testing.T) {
	search, notes := withGo(t, "exit 1")
	search.Given, search.For.Commit = "sim.wasm", "def"
	_, err := search.Find(t.Context())
	require.ErrorContains(t, err, "it was built from commit abc, but this program was built from commit def")

	search.For.Commit = ""
	_, err = search.Find(t.Context())
	require.NoError(t, err)
	require.Equal(t, []string{"warning: the simulator and this program may be of different versions, and then their runs differ: this program does not record its commit"}, *notes)

	search.For.Go = "go1.26.2"
	put(t, "sim.wasm", []byte(strings.Replace(program, "go1.26.1", "go1.26.2", 1)))
	_, err = search.Find(t.Context())
	require.ErrorContains(t, err, "it needs wasm_exec.js of go1.26.2, which compiled it, but the Go here is go1.26.1")

	search.Given = ""
	_, err = search.Find(t.Context())
	require.ErrorContains(t, err, "this clone would build the simulator with go1.26.1, but this program was built with go1.26.2")
}

// "go run" records no commit, but has built the program from the same files a moment ago.
func TestGoRunIsNotWarnedOf(t *testing.T) {
	search, notes := withGo(t, `cp sim.wasm "$GOTMPDIR"`)
	here, err := os.Getwd()
	require.NoError(t, err)
	search.For.Commit = ""
	put(t, "cache/.keep", nil)
	for program, warned := range map[string]bool{"tmp/go-build12/b001/exe/sim": false, "cache/3f/3f2a-d/sim": false, "cached/sim": true} {
		search.Program, *notes = filepath.Join(resolved(here), program), nil
		_, err := search.Find(t.Context())
		require.NoError(t, err)
		require.Equal(t, warned, strings.Contains(strings.Join(*notes, "\n"), "warning"), program)
	}
}

func TestASlimProgramAloneIsRefused(t *testing.T) {
	search, _ := withGo(t, "exit 1")
	search.Given = "sim.wasm"
	put(t, "sim.wasm", []byte(strings.Replace(program, "build\t", "build\t-tags=hashicorpmetrics,slim\nbuild\t", 1)))
	_, err := search.Find(t.Context())
	require.ErrorContains(t, err, "sim.wasm cannot be the simulator: it was built with the tag slim")
}

func TestABuildThatFails(t *testing.T) {
	search, _ := withGo(t, "echo fmt >&2; echo 'a.go:1: undefined: b' >&2; exit 1")
	_, err := search.Find(t.Context())
	require.ErrorContains(t, err, "exit status 1\n  a.go:1: undefined: b")

	t.Setenv("PATH", "")
	_, err = search.Find(t.Context())
	require.ErrorIs(t, err, ErrNone)
	require.ErrorContains(t, err, "the go command is not installed")
}

func TestAnInterruptedBuildLeavesNothing(t *testing.T) {
	search, _ := withGo(t, `cp sim.wasm "$GOTMPDIR"; echo fmt >&2; exec sleep 600`)
	ctx, interrupt := context.WithCancel(t.Context())
	defer interrupt()
	search.Progress = func(line string) {
		if line == "building the slim simulator: package 1" {
			interrupt()
		}
	}
	_, err := search.Find(ctx)
	require.Error(t, err)
	left, _ := filepath.Glob("tmp/sim-*")
	require.Empty(t, left)
}
