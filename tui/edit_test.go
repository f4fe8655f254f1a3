package tui

import (
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"statefulsim/scenarios"
)

// saveInEditor replaces a text in the file that is being edited, and leaves the editor.
func (s *fakeTerminal) saveInEditor(old, with string) {
	d := s.editing.draft
	require.NotNil(s.t, d, s.note.text)
	require.Contains(s.t, d.offered, old)
	require.NoError(s.t, os.WriteFile(d.file, []byte(strings.ReplaceAll(d.offered, old, with)), 0o600))
	s.send(editedMsg{draft: d})
}

// inEmptyDirectory keeps the files of a test together. The fake terminal never starts the editor.
func inEmptyDirectory(t *testing.T) {
	dir := t.TempDir()
	t.Chdir(dir)
	t.Setenv("TMPDIR", dir)
	t.Setenv("KUBE_EDITOR", "unused")
}

func TestEdit(t *testing.T) {
	s := opened(t, options("primary-crash"), 80, 24)
	inEmptyDirectory(t)
	for _, c := range []struct{ old, with, problem string }{
		{"\n  replicas: 3", "\n  Replicas: 3", `unknown field "spec.Replicas"`},
		{"\n  replicas: 3", "\n  replicas: [3", "line "},
		{"\n  name: mysql", "\n  name: other", "cannot change"},
		{"serviceName: mysql", "serviceName: other", "is invalid"},
	} {
		s.command("edit sts mysql")
		d := s.editing.draft
		s.saveInEditor(c.old, c.with)
		s.saveInEditor(c.problem, c.problem)
		require.Contains(t, s.note.text, d.file)
		kept, err := os.ReadFile(d.file)
		require.NoError(t, err)
		require.Contains(t, string(kept), c.with)
	}
	s.command("k edit mysql")
	d := s.editing.draft
	s.saveInEditor(d.Text, "")
	s.sees("no changes made")
	require.NoFileExists(t, d.file)
	s.command("edit mysql")
	s.saveInEditor("\nspec:", "\nspec: # only a comment")
	require.Empty(t, s.session.Commands())

	s.command("edit mysql")
	s.saveInEditor("\n  replicas: 3", "\n  replicas: two")
	s.saveInEditor("replicas: two", "replicas: 2")
	require.EqualValues(t, 2, s.view.scene.Sets[0].Replicas)
}

const (
	typedPassword = "correct-horse-battery"
	userManifest  = `{apiVersion: v1, kind: ConfigMap, metadata: {name: settings}, data: {colour: red}}
---
{apiVersion: v1, kind: Secret, metadata: {name: login}, stringData: {password: ` + typedPassword + `}}`
)

func TestAppliedFilesAreSavedWithoutTheirSecrets(t *testing.T) {
	s := opened(t, options("primary-crash"), 80, 24)
	inEmptyDirectory(t)
	for _, c := range [][2]string{{"create", "red"}, {"apply", "green"}, {"replace", "blue"}} {
		require.NoError(t, os.WriteFile("my app.yaml", []byte(strings.Replace(userManifest, "red", c[1], 1)), 0o600))
		s.press(":")
		s.typed(c[0] + " -f m")
		s.press("tab", "enter")
		require.NotEqual(t, wrong, s.note.tone, s.note.text)
		s.command("get cm settings -o yaml")
		s.sees("colour: " + c[1])
	}
	s.command("edit secret login")
	s.saveInEditor("\nkind: Secret", "\nkind: Secret\nstringData: {token: second-horse-staple}")
	s.command("delete -f . --dry-run")
	s.sees("(dry run)")
	s.press("esc")
	s.command("delete -f .")
	s.sees("NotFound")
	require.Len(t, s.session.Commands(), 5)

	file, err := s.session.File(s.story.Rec)
	require.NoError(t, err)
	require.NotContains(t, string(file.Text), "horse")
	require.NoError(t, os.Remove("my app.yaml"))
	require.NoError(t, os.WriteFile("saved.yaml", file.Text, 0o600))
	saved, err := scenarios.Single(scenarios.Load("saved.yaml", scenarios.Choice{}))
	require.NoError(t, err)
	require.Equal(t, s.story.Rec.Hash, simulate(t, saved).Hash)
}

func TestServedTerminalAppliesAndEdits(t *testing.T) {
	inEmptyDirectory(t)
	world, _ := served(t)
	s := attached(t, world)
	require.NoError(t, os.WriteFile("app.yaml", []byte(userManifest), 0o600))
	s.commandNow("apply -f app.yaml")
	s.sees("configmap/settings created")
	s.commandNow("get secret login -o yaml")
	require.NotContains(t, s.screen(), typedPassword)
	s.commandNow("edit cm settings")
	s.saveInEditor("colour: red", "colour: it's green")
	s.commandNow("get cm settings -o yaml")
	s.sees("colour: it's green")
}

func TestClockWaitsForTheEditor(t *testing.T) {
	s := atPresent(t)
	inEmptyDirectory(t)
	s.command("pods")
	require.True(t, s.player.on)
	s.press("J", "e")
	require.False(t, s.player.on)
	s.saveInEditor("\n  replicas: 3", "\n  replicas: 2")
	require.True(t, s.player.on)
}

func TestNothingIsSimulatedWhileTheEditorIsOpen(t *testing.T) {
	s := atPresent(t)
	inEmptyDirectory(t)
	s.hold = true
	s.command("for 130s")
	s.command("edit mysql")
	require.True(t, s.editing.waits)
	s.release()
	require.False(t, s.editing.waits)
	require.Greater(t, s.clock.target, s.session.End())
	s.saveInEditor("\n  replicas: 3", "\n  replicas: 2")
	require.Greater(t, s.session.Commands()[0].At, s.session.Base.For+130*second, "the edit follows the skip")
}

func TestEscapeCancelsAWaitingEdit(t *testing.T) {
	s := atPresent(t)
	inEmptyDirectory(t)
	s.hold = true
	s.command("for 130s")
	s.command("edit mysql")
	file := s.editing.draft.file
	s.do(s.escape())
	require.False(t, s.editing.waits)
	s.sees("the edit was cancelled")
	require.NoFileExists(t, file)
	require.Greater(t, s.clock.target, s.session.End(), "the skip goes on")
}
