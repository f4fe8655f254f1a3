package consistency

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"io/fs"
	"log"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"
)

const (
	moduleRoot = "../../.."
	hangsAfter = 15 * time.Minute
)

// scratch holds the built program and its cached answers.
var scratch string

func TestMain(m *testing.M) {
	var err error
	if scratch, err = os.MkdirTemp("", "consistency"); err != nil {
		log.Fatal(err)
	}
	defer os.RemoveAll(scratch)
	m.Run()
}

// program returns the file that SIM_PROGRAM names, or else builds sim.
var program = sync.OnceValues(func() (string, error) {
	if named := os.Getenv("SIM_PROGRAM"); named != "" {
		return filepath.Abs(named)
	}
	file := filepath.Join(scratch, "sim.exe") // Windows needs the extension
	if out, err := exec.Command("go", "build", "-ldflags=-s -w", "-o", file, "..").CombinedOutput(); err != nil {
		return "", fmt.Errorf("building sim: %w\n%s", err, out)
	}
	// This package does not import sim. Listing the sources tells "go test" that its cached result depends on them.
	return file, filepath.WalkDir(moduleRoot, func(_ string, entry fs.DirEntry, err error) error {
		if err == nil && entry.IsDir() && entry.Name() == ".git" {
			return fs.SkipDir
		}
		return err
	})
})

// output is all that a user sees of a command.
type output struct {
	Stdout, Stderr string
	Code           int
}

func (o output) refused() bool { return o.Code == 2 }

func (o output) crashed() bool {
	return o.Code < 0 || o.Code > 2 || strings.Contains(o.Stderr, "\ngoroutine ")
}

// execute runs a program without the user's clusters and git settings.
func execute(dir, name string, args []string) (output, error) {
	ctx, cancel := context.WithTimeout(context.Background(), hangsAfter)
	defer cancel()
	var stdout, stderr strings.Builder
	cmd := exec.CommandContext(ctx, name, args...)
	cmd.Dir, cmd.Stdout, cmd.Stderr, cmd.WaitDelay = dir, &stdout, &stderr, time.Minute
	cmd.Env = slices.DeleteFunc(cmd.Environ(), func(v string) bool { return strings.HasPrefix(v, "GIT_") })
	cmd.Env = append(cmd.Env, "KUBECONFIG="+os.DevNull, "GIT_CONFIG_GLOBAL="+os.DevNull)
	cmd.Env = append(cmd.Env, "GOMAXPROCS=1", "GOGC=400") // short runs take less CPU that way
	if err := cmd.Run(); cmd.ProcessState == nil {
		return output{}, err
	}
	return output{stdout.String(), stderr.String(), cmd.ProcessState.ExitCode()}, nil
}

// runSim runs sim, or returns its earlier answer: many clauses begin with the same question, and shrinking repeats it.
func runSim(dir string, inputs tree, args []string) (out output, err error) {
	sim, err := program()
	if err != nil {
		return out, err
	}
	if writesFiles := args[0] == "snapshot" || slices.Contains(args, "--write"); writesFiles {
		return execute(dir, sim, args)
	}
	built, err := os.Stat(sim)
	if err != nil {
		return out, err
	}
	key := []any{sim, built.ModTime().UnixNano(), inputs, args}
	for _, arg := range args {
		if files, err := readTree(dir, arg); err == nil {
			key = append(key, files)
		}
	}
	file := filepath.Join(cmp.Or(*cacheFlag, scratch), fmt.Sprintf("%x.json", hash(key...)))
	if data, err := os.ReadFile(file); err == nil {
		err = json.Unmarshal(data, &out)
		return out, err
	}
	if args[0] == "check" || args[0] == "why" {
		args = append(slices.Clip(args), "--workers=1") // starting a worker costs more than a few drills
	}
	if out, err = execute(dir, sim, args); err != nil || out.crashed() {
		return out, err
	}
	if err := os.MkdirAll(filepath.Dir(file), 0o755); err != nil {
		return out, err
	}
	return out, os.WriteFile(file, must(json.Marshal(out)), 0o644)
}

// must is for calls that fail only if the test or its data is wrong.
func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}
