//go:build unix

package main

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"statefulsim/sim/simtest/heavy"
)

// recipe matches a block of commands that makes our packages known to a user's module.
var recipe = regexp.MustCompile("```sh\n([^`]*go (?:mod|work) [^`]*)```")

// Each recipe is run as it is printed, for a new module that has only the code beside its page. Go must then find every package, in the versions of
// Kubernetes' modules that the code is tested with in its own directory. A build would take minutes: the cache knows our packages by another path.
func TestGoRecipes(t *testing.T) {
	heavy.Test(t)
	root, err := filepath.Abs("../..")
	require.NoError(t, err)
	pages, err := filepath.Glob(filepath.Join(root, "docs/*/README.md"))
	require.NoError(t, err)
	in := func(t *testing.T, dir, script string) string {
		cmd := exec.Command("sh", "-e", "-c", script)
		cmd.Dir, cmd.Env = dir, append(os.Environ(), "CLONE="+root)
		out, err := cmd.CombinedOutput()
		require.NoError(t, err, "%s\n%s", script, out)
		return string(out)
	}
	const modules = `all=$(go list -deps -test -f '{{with .Module}}{{.}}{{end}}' . 2>&1) || { echo "$all"; exit 1; }
echo "$all" | grep -E '^(k8s.io/(api|client-go)|sigs.k8s.io/)' | sort -u`
	found := 0
	for _, page := range pages {
		text, err := os.ReadFile(page)
		require.NoError(t, err)
		for _, block := range recipe.FindAllStringSubmatch(string(text), -1) {
			found++
			t.Run(filepath.Base(filepath.Dir(page)), func(t *testing.T) {
				top := t.TempDir()
				module := filepath.Join(top, "my-program")
				require.NoError(t, os.CopyFS(module, os.DirFS(filepath.Dir(page))))
				in(t, module, "rm go.*; go mod init my-program")
				// A real clone would lack the changes that are being tested.
				const git = `git() { test "$1" = clone; ln -s "$CLONE" "$3"; }` + "\n"
				if commands := strings.ReplaceAll(block[1], "PATH-OF-THE-CLONE", "../sim"); strings.Contains(commands, "git clone") {
					in(t, top, git+commands)
				} else {
					in(t, top, git+"git clone URL sim")
					in(t, module, commands)
				}
				got := in(t, module, modules)
				require.Contains(t, got, "k8s.io/api v")
				require.Equal(t, in(t, filepath.Dir(page), modules), got)
			})
		}
	}
	require.Equal(t, 3, found)
}
