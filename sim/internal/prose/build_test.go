package prose

import (
	"encoding/json"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// A module is the absolute path of a directory with a go.mod.
type module string

func moduleAt(t *testing.T, dir string) module {
	root, err := filepath.Abs(dir)
	require.NoError(t, err)
	return module(root)
}

func (m module) path(name string) string { return filepath.Join(string(m), name) }

// runGo runs the go command in the module, and returns its output.
func (m module) runGo(t *testing.T, args ...string) string {
	var stderr strings.Builder
	cmd := exec.Command("go", args...)
	cmd.Dir, cmd.Stderr = string(m), &stderr
	out, err := cmd.Output()
	require.NoError(t, err, stderr.String())
	return string(out)
}

// sentences returns the sentences of all packages, without their tests.
func (m module) sentences(t *testing.T) (all []sentence) {
	listing := m.runGo(t, "list", "-find", "-json=Dir,GoFiles", "./...")
	for decoder := json.NewDecoder(strings.NewReader(listing)); decoder.More(); {
		var pkg struct {
			Dir     string
			GoFiles []string
		}
		require.NoError(t, decoder.Decode(&pkg))
		dir, err := filepath.Rel(string(m), pkg.Dir)
		require.NoError(t, err)

		positions := token.NewFileSet()
		var files []*ast.File
		for _, base := range pkg.GoFiles {
			name := filepath.ToSlash(filepath.Join(dir, base))
			file, err := parser.ParseFile(positions, name, m.read(t, name), parser.SkipObjectResolution)
			require.NoError(t, err)
			files = append(files, file)
		}
		all = append(all, sentencesIn(positions, files)...)
	}
	return all
}

func (m module) read(t *testing.T, name string) []byte {
	content, err := os.ReadFile(m.path(name))
	require.NoError(t, err)
	return content
}

// build compiles a main package with these sentences reworded, and returns the path of the program.
func (m module) build(t *testing.T, pkg string, reworded []sentence) string {
	program := filepath.Join(t.TempDir(), "program.exe")
	m.runGo(t, "build", "-o", program, "-overlay", m.overlay(t, reworded), pkg)
	return program
}

// overlay writes reworded copies of the files, and returns the file that lists them for "go build -overlay".
func (m module) overlay(t *testing.T, sentences []sentence) string {
	contents := map[string][]byte{}
	for _, s := range slices.Backward(sentences) { // so that the offsets of the others stay valid
		if contents[s.file] == nil {
			contents[s.file] = m.read(t, s.file)
		}
		literal := strconv.Quote(s.reworded())
		contents[s.file] = slices.Replace(contents[s.file], s.start, s.end, []byte(literal)...)
	}

	dir, copies := t.TempDir(), map[string]string{}
	for name, content := range contents {
		copied := filepath.Join(dir, fmt.Sprint(len(copies), ".go"))
		require.NoError(t, os.WriteFile(copied, content, 0o600))
		copies[m.path(name)] = copied
	}
	list, err := json.Marshal(map[string]any{"Replace": copies})
	require.NoError(t, err)
	overlay := filepath.Join(dir, "overlay.json")
	require.NoError(t, os.WriteFile(overlay, list, 0o600))
	return overlay
}

var (
	tokens = regexp.MustCompile(`\S+`)
	word   = regexp.MustCompile(`^(\(?)(\pL+)([.,:;)]*)$`)
)

var comments = regexp.MustCompile(`(?m)(^| )# .*$`)

// advice is the directory whose sentences keep their first word. sim check gives that word a capital letter if it is
// an article, but not if it may be the name of a setting.
const advice = "sim/check/rules/"

// reworded returns the text with its words written backwards. In YAML or a script, only the comments change.
func (s sentence) reworded() string {
	switch {
	case comments.MatchString(s.text):
		return comments.ReplaceAllStringFunc(s.text, reword)
	case strings.HasPrefix(s.file, advice):
		first, rest, _ := strings.Cut(s.text, " ")
		return first + " " + reword(rest)
	}
	return reword(s.text)
}

// reword writes each word backwards. Verbs of a format, names, flags and numbers stay.
func reword(text string) string {
	return tokens.ReplaceAllStringFunc(text, func(token string) string {
		parts := word.FindStringSubmatch(token)
		if parts == nil {
			return token
		}
		letters := []rune(parts[2])
		slices.Reverse(letters)
		return parts[1] + string(letters) + parts[3]
	})
}
