package wasm

import (
	"bufio"
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"time"
)

const module = "statefulsim"

// cloneAround returns the root of the clone that a directory is in, or "".
func cloneAround(dir string) string {
	dir, err := filepath.Abs(dir)
	for ; err == nil; dir = filepath.Dir(dir) {
		text, _ := os.ReadFile(filepath.Join(dir, "go.mod")) // most directories have none
		if words := bytes.Fields(text); len(words) > 1 && string(words[0]) == "module" && string(words[1]) == module {
			return dir
		}
		if dir == filepath.Dir(dir) {
			break
		}
	}
	return ""
}

// isTemporary reports whether "go run" has built a program. It starts a new one in a temporary directory, and an unchanged one in its cache.
func (t toolchain) isTemporary(program string) bool {
	return strings.Contains(program, "go-build") || t.GOCACHE != "" && strings.HasPrefix(program, resolved(t.GOCACHE)+string(filepath.Separator))
}

// resolved returns a directory without symbolic links, as os.Executable does.
func resolved(dir string) string {
	real, _ := filepath.EvalSymlinks(dir) // it need not exist
	return cmp.Or(real, dir)
}

var errNoGo = errors.New("the go command is not installed")

// toolchain is what "go env" says.
type toolchain struct{ GOROOT, GOVERSION, GOCACHE, GOMODCACHE string }

func toolchainIn(ctx context.Context, dir string) (t toolchain, err error) {
	cmd := exec.CommandContext(ctx, "go", "env", "-json", "GOROOT", "GOVERSION", "GOCACHE", "GOMODCACHE")
	var said strings.Builder
	cmd.Dir, cmd.Stderr = dir, &said
	out, err := cmd.Output()
	switch {
	case errors.Is(err, exec.ErrNotFound):
		return t, errNoGo
	case err != nil:
		return t, fmt.Errorf("go env: %w\n%s", err, strings.TrimSpace(said.String()))
	}
	err = json.Unmarshal(out, &t)
	return t, err
}

// foresee returns the Go and the commit that build would use, so that nobody waits minutes for the wrong simulator.
func (t toolchain) foresee(ctx context.Context, clone string) Stamp {
	commit, _ := exec.CommandContext(ctx, "git", "--git-dir", filepath.Join(clone, ".git"), "rev-parse", "--verify", "--quiet", "HEAD").Output() // it may be no repository
	return Stamp{Go: release(t.GOVERSION), Commit: strings.TrimSpace(string(commit))}
}

// inlined are the packages in which the compiler inlines functions: those in which a run spends its time. To inline everywhere would make the download
// megabytes larger.
var inlined = []string{
	"std", "github.com/hashicorp/raft", module + "/raftnode", module + "/network",
	module + "/sim", module + "/sim/internal/world/...", module + "/sim/engine", module + "/sim/internal/core",
	module + "/sim/trace", module + "/sim/invariants", module + "/sim/internal/database/raftdb",
}

// Flags returns the flags of "go build" for the "slim" or the "whole" program. The compiler sees no difference but a tag, so they share Go's cache.
func Flags(which string) []string {
	tags := "-tags=hashicorpmetrics"
	if which == "slim" {
		tags += ",slim"
	}
	flags := []string{"-trimpath", tags, "-ldflags=-s -w", "-gcflags=all=-l"}
	for _, pattern := range inlined {
		flags = append(flags, "-gcflags="+pattern+"=")
	}
	return flags
}

// build compiles cmd/web in a clone, and returns the WebAssembly. It leaves nothing behind but Go's cache.
func build(ctx context.Context, clone, which string, progress Progress) ([]byte, error) {
	work, err := os.MkdirTemp("", "sim-web-")
	if err != nil {
		return nil, err
	}
	defer os.RemoveAll(work)
	program := filepath.Join(work, "sim.wasm")
	cmd := exec.CommandContext(ctx, "go", slices.Concat([]string{"build", "-v", "-o", program}, Flags(which), []string{"./cmd/web"})...)
	cmd.Dir = clone
	cmd.Env = append(os.Environ(), "GOOS=js", "GOARCH=wasm", "GOWASM=", "GOTMPDIR="+work)
	cmd.Cancel = func() error { return cmd.Process.Signal(os.Interrupt) } // go then waits for its compilers; on Windows WaitDelay ends it
	cmd.WaitDelay = 3 * time.Second
	if said, err := follow(cmd, "building the "+which+" simulator", progress); err != nil {
		return nil, fmt.Errorf("go cannot build ./cmd/web in %s: %w%s", clone, err, said)
	}
	return os.ReadFile(program)
}

// follow runs "go build -v". It counts the lines that name a package, and returns the others.
func follow(cmd *exec.Cmd, doing string, progress Progress) (said string, err error) {
	out, err := cmd.StderrPipe()
	if err != nil {
		return "", err
	}
	if err := cmd.Start(); err != nil {
		return "", err
	}
	progress(doing)
	for lines, packages := bufio.NewScanner(out), 0; lines.Scan(); {
		if strings.ContainsAny(lines.Text(), " \t") {
			said += "\n  " + lines.Text()
			continue
		}
		packages++
		progress(fmt.Sprintf("%s: package %d", doing, packages))
	}
	return said, cmd.Wait()
}
