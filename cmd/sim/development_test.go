package main

import (
	"encoding/json"
	"go/format"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"sigs.k8s.io/yaml"

	"statefulsim/sim/simtest/heavy"
)

// The development page says in these forms, in the text above each piece of code, where the code goes.
var (
	fence    = regexp.MustCompile("(?ms)^```(\\w+)\n(.*?)^```$")
	newFile  = regexp.MustCompile("a new file, `([^`]+)`:$")
	addition = regexp.MustCompile("[Bb]elow the line `([^`]+)` of `([^`]+)`[^`]*:$")
	// The table of how many files each addition takes: the number of new ones, and the number and names of changed ones.
	filesTaken = regexp.MustCompile(`(?m)^\| an? [^|]+ \| (\d) \| (\d): ([^|]+) \|$`)
)

// piece is a code block of a page, with the text above it that says what it is for.
type piece struct{ text, language, code string }

// piecesOf returns the visible code blocks of a page.
func piecesOf(t *testing.T, file string) (all []piece) {
	data, err := os.ReadFile(file)
	require.NoError(t, err)
	page := string(data)
	require.NotContains(t, page, "<!--", "readers do not see comments")
	end := 0
	for _, at := range fence.FindAllStringSubmatchIndex(page, -1) {
		text := strings.Join(strings.Fields(page[end:at[0]]), " ")
		all, end = append(all, piece{text, page[at[2]:at[3]], page[at[4]:at[5]]}), at[1]
	}
	return all
}

// TestDevelopmentPage follows docs/development.md in a copy of the module: it adds the code, runs the scenario, and runs the tests that cover all
// faults, processes and API kinds.
func TestDevelopmentPage(t *testing.T) {
	heavy.Test(t)
	pieces := piecesOf(t, "../../docs/development.md")
	clone := copyOfModule(t)
	touched := map[string]bool{} // true for a new file
	for _, p := range pieces {
		if p.language != "go" {
			continue
		}
		if at := newFile.FindStringSubmatch(p.text); at != nil {
			touched[at[1]] = true
			file := filepath.Join(clone, at[1])
			require.NoError(t, os.MkdirAll(filepath.Dir(file), 0o755))
			require.NoError(t, os.WriteFile(file, []byte(p.code), 0o644))
			continue
		}
		at := addition.FindStringSubmatch(p.text)
		require.NotNil(t, at, "where does this go?\n%s", p.code)
		touched[at[2]] = false
		addBelow(t, filepath.Join(clone, at[2]), at[1], p.code)
	}
	requireTaken(t, touched)
	for file := range touched {
		text, err := os.ReadFile(filepath.Join(clone, file))
		require.NoError(t, err)
		formatted, err := format.Source(text)
		require.NoError(t, err, file)
		require.ElementsMatch(t, strings.Split(string(formatted), "\n"), strings.Split(string(text), "\n"), "%s: gofmt may only sort the imports", file)
	}

	for _, p := range pieces {
		switch p.language {
		case "yaml":
			saveScenario(t, clone, p.code)
		case "console":
			tryKind(t, clone, p.code)
		case "sh":
			for line := range strings.Lines(p.code) {
				inModule(t, clone, strings.Fields(line)...)
			}
		}
	}
	inModule(t, clone, "go", "test", "./sim", "./sim/internal/world", "-run", "TestEveryFaultHeals/refuseWrites|TestImports")
	require.Contains(t, inModule(t, clone, "go", "test", "./tui", "-v", "-run", "TestEveryKindHasItsPane/mirror"), "PASS: TestEveryKindHasItsPane/mirror")
}

// saveScenario saves the scenario of the page, and its manifests.
func saveScenario(t *testing.T, dir, code string) {
	var scenario struct{ Manifests []json.RawMessage }
	require.NoError(t, yaml.Unmarshal([]byte(code), &scenario))
	manifests := ""
	for _, m := range scenario.Manifests {
		manifests += "---\n" + string(m) + "\n"
	}
	require.NoError(t, os.WriteFile(filepath.Join(dir, "db.yaml"), []byte(code), 0o644))
	require.NoError(t, os.WriteFile(filepath.Join(dir, "manifests.yaml"), []byte(manifests), 0o644))
}

// tryKind runs the commands of the page, and checks what each says about the new kind.
func tryKind(t *testing.T, dir, commands string) {
	says := map[string][]string{
		"run":   {"reader read an old value", "2 of 2 expectations held; no invariant was broken", "1 distinct trace", "becomes Isolated"},
		"why":   {"Too few members of db are available: 1 of 3 members answers (2 needed); missing: db-1, db-2", "tried: db serves"},
		"check": {"survives 2 of 3 failures; 1 is open", "members of db come back with new addresses"},
	}
	inModule(t, dir, "go", "build", "-o", "built", "./cmd/sim")
	for line := range strings.Lines(commands) {
		arguments := strings.Fields(strings.TrimPrefix(line, "go run ./cmd/sim "))
		out := inModule(t, dir, append([]string{filepath.Join(dir, "built")}, arguments...)...)
		for _, text := range says[arguments[0]] {
			require.Contains(t, out, text, line)
		}
		delete(says, arguments[0])
	}
	require.Empty(t, says, "the page lacks these commands")
}

// requireTaken compares the page's table of files with the files that its code goes to.
func requireTaken(t *testing.T, touched map[string]bool) {
	page, err := os.ReadFile("../../docs/development.md")
	require.NoError(t, err)
	added, changed := 0, map[string]bool{}
	for _, row := range filesTaken.FindAllStringSubmatch(string(page), -1) {
		names := strings.Split(row[3], ", ")
		require.Equal(t, row[2], string(rune('0'+len(names))), row[0])
		added += int(row[1][0] - '0')
		for _, name := range names {
			changed[strings.Trim(name, "`")] = false
		}
	}
	for file, isNew := range touched {
		if isNew {
			added--
		} else {
			require.Contains(t, changed, file)
			delete(changed, file)
		}
	}
	require.Zero(t, added)
	require.Empty(t, changed, "the page's code does not go to these files")
}

// addBelow inserts code below the one line of a file with the given text.
func addBelow(t *testing.T, file, line, code string) {
	data, err := os.ReadFile(file)
	require.NoError(t, err)
	lines, found := strings.SplitAfter(string(data), "\n"), -1
	for i := range lines {
		if strings.Join(strings.Fields(lines[i]), " ") == line {
			require.Equal(t, -1, found, "%s has this line twice: %s", file, line)
			found = i
		}
	}
	require.NotEqual(t, -1, found, "%s has no line %s", file, line)
	require.NoError(t, os.WriteFile(file, []byte(strings.Join(slices.Insert(lines, found+1, code), "")), 0o644))
}

// copyOfModule copies everything that the module and its tests need.
func copyOfModule(t *testing.T) string {
	to := t.TempDir()
	entries, err := os.ReadDir("../..")
	require.NoError(t, err)
	for _, e := range entries {
		from, name := filepath.Join("../..", e.Name()), filepath.Join(to, e.Name())
		switch {
		case strings.HasPrefix(e.Name(), ".") || e.Name() == "dist":
		case e.IsDir():
			require.NoError(t, os.CopyFS(name, os.DirFS(from)))
		default:
			data, err := os.ReadFile(from)
			require.NoError(t, err)
			require.NoError(t, os.WriteFile(name, data, 0o644))
		}
	}
	return to
}

// inModule runs a command in a module, and returns its output. The build cache is shared between copies in different places.
func inModule(t *testing.T, dir string, words ...string) string {
	t.Helper()
	cmd := exec.Command(words[0], words[1:]...)
	cmd.Dir, cmd.Env = dir, append(os.Environ(), "GOFLAGS=-trimpath", "GOWORK=off")
	out, err := cmd.CombinedOutput()
	require.NoError(t, err, "%s\n%s", cmd, out)
	return string(out)
}

var takesUpdate = regexp.MustCompile(`flag\.(Bool|Lookup)\("update"`)

// The page names every package whose tests write files with -update.
func TestDevelopmentPageNamesUpdates(t *testing.T) {
	page, err := os.ReadFile("../../docs/development.md")
	require.NoError(t, err)
	var tests []string
	for _, pattern := range []string{"*/*_test.go", "*/*/*_test.go", "*/*/*/*_test.go"} {
		found, err := filepath.Glob("../../" + pattern)
		require.NoError(t, err)
		tests = append(tests, found...)
	}
	for _, file := range tests {
		text, err := os.ReadFile(file)
		require.NoError(t, err)
		if takesUpdate.Match(text) {
			dir, err := filepath.Rel("../..", filepath.Dir(file))
			require.NoError(t, err)
			require.Contains(t, string(page), "`./"+filepath.ToSlash(dir)+"`")
		}
	}
}
