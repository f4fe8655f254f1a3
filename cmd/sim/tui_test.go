package main

import (
	"encoding/json"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"testing"

	"github.com/stretchr/testify/require"
)

// A session at the keyboard: time plays, and a command at an earlier instant forks the story. The command is undone, redone and saved, and the saved
// file replays to the same trace.
func TestSession(t *testing.T) {
	term := inTerminal(t)
	term.looks()
	term.shows("space plays")
	term.keys("Space")
	term.shows("▶")
	term.keys("Space")
	term.shows("⏸")

	term.keys("g", "e", "e")
	term.command("delete pod mysql-1")
	term.shows("done at [0-9.]+ s: delete pod mysql-1")
	term.keys("g", "e")
	term.command("cut node-c for 20s")
	term.shows("new branch 2")
	term.keys("u")
	term.shows("back on branch 1")
	term.keys("C-r")
	term.shows("redone")

	term.keys("w")
	term.shows("save as primary-crash-session.yaml")
	term.keys("Enter")
	term.shows("saved: sim run primary-crash-session.yaml --seed 1 replays it")
	term.keys("q")
	term.shows("1 command is not saved") // in the first branch
	term.keys("q")
	term.becomes("#{alternate_on}", "0")
	term.shows("ended with 0")

	saved, err := os.ReadFile(filepath.Join(term.home, "primary-crash-session.yaml"))
	require.NoError(t, err)
	require.Contains(t, string(saved), "cut node-c for 20s")
	require.NotContains(t, string(saved), "delete pod mysql-1", "it belongs to an abandoned story")
	hash := regexp.MustCompile(`SHA-256 of its trace was ([0-9a-f]{64})`).FindSubmatch(saved)
	require.NotNil(t, hash)
	again := exec.Command(filepath.Join(term.home, "sim"), "run", "primary-crash-session.yaml", "--seed", "1", "--format", "json")
	again.Dir = term.home
	out, err := again.Output()
	var failed *exec.ExitError
	if err != nil {
		require.ErrorAs(t, err, &failed)
		require.Equal(t, wentBad, failed.ExitCode(), "the user's commands may only break the scenario's expectations")
	}
	var document struct{ TraceSHA256 string }
	require.NoError(t, json.Unmarshal(out, &document))
	require.Equal(t, string(hash[1]), document.TraceSHA256)
}

// keys presses keys, by their tmux names.
func (t *terminal) keys(names ...string) {
	t.Helper()
	t.tmux(append([]string{"send-keys"}, names...)...)
}

// command types a command into the program.
func (t *terminal) command(line string) {
	t.Helper()
	t.keys(":")
	t.shows("type a kubectl command")
	t.types(line)
}
