package consistency

import (
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"mvdan.cc/sh/v3/syntax"
)

// trial is the work of one clause on one input, in a directory of its own.
type trial struct {
	test  *testing.T // for errors of the test itself, never for violations
	input input
	dir   string

	commands   []string
	claims     int // how many statements of sim were judged
	violations []string
	unjudged   []string // why something could not be judged
}

// endOfTrial is the panic that ends a trial early, as SkipNow ends a test.
type endOfTrial struct{}

func try(test *testing.T, in input, judge func(*trial)) (t *trial) {
	t = &trial{test: test, input: in, dir: test.TempDir()}
	defer func() {
		if r := recover(); r != nil && r != (endOfTrial{}) {
			panic(r)
		}
	}()
	t.writeTree(".", in.files)
	judge(t)
	t.need(t.claims > 0 || len(t.unjudged) > 0, "sim makes no such claim")
	return t
}

// expect judges one claim. The message describes its violation.
func (t *trial) expect(holds bool, format string, args ...any) {
	t.claims++
	if !holds {
		t.violations = append(t.violations, fmt.Sprintf(format, args...))
	}
}

// cannotJudge notes a claim that the test has to leave out.
func (t *trial) cannotJudge(reason string) { t.unjudged = append(t.unjudged, reason) }

// need ends the trial unless a precondition of the clause holds.
func (t *trial) need(holds bool, otherwise string) {
	if !holds {
		t.cannotJudge(otherwise)
		panic(endOfTrial{})
	}
}

func (t *trial) needProgram(name string) {
	_, err := exec.LookPath(name)
	if err != nil && os.Getenv("SIM_MUST_TEST") != "1" {
		t.test.Skipf("%s is not installed", name)
	}
	require.NoError(t.test, err)
}

// report returns the commands as a shell script, below the violations as comments.
func (t *trial) report() string {
	comments := strings.Join(append([]string{t.input.name}, t.violations...), "\n")
	return "# " + strings.ReplaceAll(comments, "\n", "\n# ") + "\n" + strings.Join(t.commands, "\n") + "\n"
}

func (t *trial) logCommand(line string, args []string) {
	for _, arg := range args {
		quoted, err := syntax.Quote(arg, syntax.LangBash)
		require.NoError(t.test, err)
		line += " " + quoted
	}
	t.commands = append(t.commands, line)
}

// write writes a file, and returns its name.
func (t *trial) write(name, text string) string {
	file := filepath.Join(t.dir, name)
	require.NoError(t.test, os.MkdirAll(filepath.Dir(file), 0o755))
	require.NoError(t.test, os.WriteFile(file, []byte(text), 0o644))
	return name
}

func (t *trial) writeTree(dir string, files tree) {
	for name, text := range files {
		t.write(filepath.Join(dir, name), text)
	}
}

// tool runs a program other than sim, and returns its output.
func (t *trial) tool(name string, args ...string) string {
	t.needProgram(name)
	t.logCommand(name, args)
	out, err := execute(t.dir, name, args)
	require.NoError(t.test, err)
	t.need(out.Code == 0, name+" refuses the input")
	return out.Stdout
}

// sim runs the program. A crash violates every clause.
func (t *trial) sim(args ...string) output {
	t.logCommand("sim", args)
	out, err := runSim(t.dir, t.input.files, args)
	require.NoError(t.test, err)
	if out.crashed() {
		t.expect(false, "sim %s crashes or hangs (exit code %d): %.600s", args[0], out.Code, out.Stderr)
		panic(endOfTrial{})
	}
	return out
}

// text returns the answer to a command, and ends the trial if there is none.
func (t *trial) text(args ...string) string {
	out := t.sim(args...)
	t.need(!out.refused(), "sim "+args[0]+" refuses the input")
	return out.Stdout
}

// ask returns the JSON answer to a command, and ends the trial if there is none.
func ask[T any](t *trial, args ...string) T {
	return decode[T](t, t.text(append(args, "--format=json")...))
}

// askAgain is like ask, for an input that sim has proposed or that equals an accepted one. A refusal is a violation.
func askAgain[T any](t *trial, args ...string) T {
	return decode[T](t, t.textAgain(append(args, "--format=json")...))
}

// textAgain is like text, but a refusal is a violation.
func (t *trial) textAgain(args ...string) string {
	out := t.sim(args...)
	if out.refused() {
		t.expect(false, "sim refuses the last command: %.600s", out.Stderr)
		panic(endOfTrial{})
	}
	return out.Stdout
}

func decode[T any](t *trial, text string) (answer T) {
	if err := json.Unmarshal([]byte(text), &answer); err != nil {
		t.expect(false, "the last command does not print the documented JSON: %v", err)
		panic(endOfTrial{})
	}
	return answer
}
