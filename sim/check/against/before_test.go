package against

import (
	"context"
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"
)

// repository makes one whose only commit has some files, each with its own name as its content. Then they get another content.
func repository(t *testing.T, committed ...string) string {
	if _, err := exec.LookPath("git"); err != nil {
		t.Skip("needs git")
	}
	t.Setenv("GIT_CONFIG_GLOBAL", os.DevNull)
	root := t.TempDir()
	for _, name := range committed {
		writeFile(t, filepath.Join(root, name), name)
	}
	for _, args := range [][]string{{"init", "-b", "main"}, {"add", "."}, {"-c", "user.name=a", "-c", "user.email=a@example.com", "commit", "-m", "first"}} {
		_, err := git(context.Background(), root, "", args...)
		require.NoError(t, err)
	}
	for _, name := range committed {
		writeFile(t, filepath.Join(root, name), "changed")
	}
	return root
}

func writeFile(t *testing.T, name, content string) {
	require.NoError(t, os.MkdirAll(filepath.Dir(name), 0o777))
	require.NoError(t, os.WriteFile(name, []byte(content), 0o666))
}

func TestRevision(t *testing.T) {
	root := repository(t, "deploy/db.yaml", "deploy/gone.yml", "deploy/notes.txt", "deploy/more/é x.json", "top.yaml")
	require.NoError(t, os.Remove(filepath.Join(root, "deploy/gone.yml")))
	writeFile(t, filepath.Join(root, "deploy/fresh/new.yaml"), "new")
	t.Chdir(filepath.Join(root, "deploy"))
	read := func(recursive bool, paths ...string) map[string]string {
		files, revision, err := Before(context.Background(), []string{"main"}, paths, recursive, nil)
		require.NoError(t, err)
		require.True(t, revision)
		all := map[string]string{}
		for _, f := range files.Files {
			all[f.Name] = string(f.Data)
		}
		require.Len(t, all, len(files.Files))
		return all
	}
	require.Equal(t, map[string]string{"db.yaml": "deploy/db.yaml", "gone.yml": "deploy/gone.yml"}, read(false, ".", "db.yaml"))
	require.Equal(t, "deploy/more/é x.json", read(true, ".")["more/é x.json"])
	require.Equal(t, map[string]string{"../top.yaml": "top.yaml"}, read(false, "../top.yaml", "fresh/new.yaml"))
	require.Empty(t, read(true, "fresh/"))

	_, err := git(context.Background(), "fresh", "", "init")
	require.NoError(t, err)
	files, _, err := Before(context.Background(), []string{"HEAD"}, []string{"fresh"}, false, nil)
	require.NoError(t, err)
	require.Empty(t, files.Files, "nothing is committed yet")
}

func TestBeforeRefuses(t *testing.T) {
	t.Chdir(repository(t, "db.yaml", "main/db.yaml"))
	for want, c := range map[string][2]string{
		"git knows no such revision":     {"trunk", "db.yaml"},
		"--against --help: ":             {"--help", "db.yaml"},
		"the file does not exist":        {"old.yaml", "db.yaml"},
		"both a path and a git revision": {"main", "db.yaml"},
		"comes through a pipe":           {"HEAD", "-"},
		"only one version":               {"-", "-"},
		"takes the old manifests":        {"", "db.yaml"},
	} {
		_, _, err := Before(context.Background(), c[:1], c[1:], false, nil)
		require.ErrorContains(t, err, want)
	}
}
