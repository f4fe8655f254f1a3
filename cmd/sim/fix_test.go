//go:build unix

package main

import (
	"cmp"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// The whole output of --fix is given to the real programs.
func TestFixAppliesWhateverThePath(t *testing.T) {
	for _, program := range []string{"git", "patch"} {
		if _, err := exec.LookPath(program); err != nil && os.Getenv("SIM_MUST_TEST") != "1" {
			t.Skip("SKIPPED: THIS TEST NEEDS " + program)
		}
	}
	const set = `apiVersion: apps/v1
kind: StatefulSet
metadata: {name: NAME}
spec:
  selector: {matchLabels: {app: NAME}}
  template:
    metadata: {labels: {app: NAME}}
    spec: {containers: [{name: web, image: "nginx:1.27"}]}
`
	const budget = "apiVersion: policy/v1\nkind: PodDisruptionBudget\nmetadata: {name: NAME}\nspec:\n  selector: {matchLabels: {app: NAME}}\n  maxUnavailable: 0\n"
	for name, given := range map[string][]string{
		"spaces": {"my dir/a b.yaml", "ends in a space ", "größe 値.yaml"},
		"quoted": {`./it's "so"\.yaml`, "tab\tand\nline.yaml"},
		"whole":  {"TOP/repo/sub/whole path.yaml", "link.yaml"},
		"above":  {"../beside it.yaml", "TOP/repo/other/whole.yaml", "here.yaml"},
	} {
		t.Run(name, func(t *testing.T) {
			top := t.TempDir()
			here := filepath.Join(top, "repo", "sub")
			require.NoError(t, os.MkdirAll(here, 0o755))
			require.NoError(t, os.Symlink("target.yaml", filepath.Join(here, "link.yaml")))
			require.NoError(t, os.Symlink(here, filepath.Join(top, "shortcut")))
			in := func(dir, input string, args ...string) string {
				cmd := exec.Command(args[0], args[1:]...)
				cmd.Dir, cmd.Stdin = dir, strings.NewReader(input)
				out, err := cmd.CombinedOutput()
				if args[0] != "sim" {
					require.NoError(t, err, "%s\n%s", out, input)
				}
				return string(out)
			}
			in(filepath.Dir(here), "", "git", "init", "-q")
			texts, sets := map[string]string{}, ""
			for i := range given {
				given[i] = strings.Replace(given[i], "TOP", top, 1)
				file, app := given[i], "app-"+string(rune('a'+i))
				if !filepath.IsAbs(file) {
					file = filepath.Join(here, file)
				}
				texts[file], sets = strings.ReplaceAll(budget, "NAME", app), sets+"---\n"+strings.ReplaceAll(set, "NAME", app)
			}
			restore := func() {
				for file, text := range texts {
					require.NoError(t, os.MkdirAll(filepath.Dir(file), 0o755))
					require.NoError(t, os.WriteFile(file, []byte(text), 0o644))
				}
			}
			restore()
			printed := in(filepath.Join(top, "shortcut"), sets, append([]string{"sim", "check", "--fix", "--drills", "drain", "-"}, given...)...)
			said := regexp.MustCompile(`(?m)^The diff applies in the directory (.*)$|\z`).FindStringSubmatch(printed)[1]
			require.Equal(t, name == "above", said != "", printed)
			for _, apply := range [][]string{{"git", "apply"}, {"patch", "-p1", "--batch"}} {
				restore()
				in(cmp.Or(said, here), printed, apply...)
				for file := range texts {
					now, err := os.ReadFile(file)
					require.NoError(t, err)
					require.Contains(t, string(now), "maxUnavailable: 1", "%s of %q\n%s", apply[0], file, printed)
				}
			}
		})
	}
}
