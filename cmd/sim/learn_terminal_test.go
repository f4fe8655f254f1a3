package main

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"statefulsim/sim/ui/workshop"
)

// A learner takes a lesson at the keyboard: they predict, watch the run, change the file in their editor, and have it checked. The terminal is as
// before when they leave.
func TestLearnerTakesALesson(t *testing.T) {
	term := inTerminal(t)
	lesson, err := os.ReadFile("../../tui/learn/testdata/disk-of-a-dead-node.yaml") // the course may change
	require.NoError(t, err)
	require.NoError(t, os.WriteFile(filepath.Join(term.home, "disk.yaml"), lesson, 0o644))
	// An editor that adds the solution.
	editor := `sed -i 's/^steps:/steps:\n  - {at: 130s, kubectl: taint nodes big node.kubernetes.io\/out-of-service=nodeshutdown:NoExecute}/' "$1"` + "\n"
	require.NoError(t, os.WriteFile(filepath.Join(term.home, "editor"), []byte(editor), 0o644))

	term.types("EDITOR='sh ./editor' LC_ALL=C ./sim learn disk.yaml --dir mine; echo ended with $?")
	term.shows("How long after the deletion")
	term.keys("1")
	term.shows("db-0 runs on the node big")
	for range 7 {
		term.keys("Enter")
	}
	term.shows("You said: A few seconds")
	term.keys("Enter")
	term.shows("Your file: mine/disk.yaml")
	term.keys("e")
	term.shows("Solved. Everything held in 5 runs.")
	term.keys("l")
	term.shows("解决了")
	term.keys("q")
	term.becomes("#{alternate_on}", "0")
	term.shows("ended with 0")
	term.sane()

	p, err := workshop.ReadProgress(filepath.Join(term.home, "mine", workshop.ProgressFile))
	require.NoError(t, err)
	r := p.Lesson("disk")
	require.Equal(t, "1", r.Answer)
	require.False(t, r.Solved.IsZero())
}

func TestSystemLanguage(t *testing.T) {
	for _, c := range []struct {
		env        map[string]string
		system, is string
	}{
		{nil, "", "en"},
		{map[string]string{"LANG": "zh_CN.UTF-8"}, "", "zh"},
		{map[string]string{"LANG": "zh_CN.UTF-8", "LC_ALL": "C"}, "zh-CN", "en"},
		{map[string]string{"LC_MESSAGES": "zh_TW"}, "", "zh"},
		{map[string]string{"LANG": "de_DE.UTF-8"}, "zh-CN", "en"},
		{nil, "zh-Hans-CN", "zh"},
	} {
		require.Equal(t, c.is, systemLanguage(func(name string) string { return c.env[name] }, func() string { return c.system }), "%v", c)
	}
}
