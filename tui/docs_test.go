package tui

import (
	"fmt"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"statefulsim/sim/ui/command"

	"github.com/stretchr/testify/require"
)

// generated matches a block of a page between its markers, which are invisible to readers of the page.
var generated = regexp.MustCompile(`(?s)<!-- generated: ([a-z]+) -->\n(.*?)<!-- end -->`)

// TestDocs compares the tables and screens in the documentation with the program. With the flag -update it writes them again.
func TestDocs(t *testing.T) {
	for file, blocks := range map[string]map[string]func(t *testing.T) string{
		"../docs/terminal.md": {"keys": keyTables, "commands": commandTable, "questions": questionTable, "screen": firstScreen},
	} {
		data, err := os.ReadFile(file)
		require.NoError(t, err)
		found := 0
		page := generated.ReplaceAllStringFunc(string(data), func(block string) string {
			name := generated.FindStringSubmatch(block)[1]
			require.Contains(t, blocks, name)
			found++
			return "<!-- generated: " + name + " -->\n" + blocks[name](t) + "<!-- end -->"
		})
		require.Equal(t, len(blocks), found, "%s lacks a block", file)
		if update() {
			require.NoError(t, os.WriteFile(file, []byte(page), 0o644))
			continue
		}
		require.Equal(t, page, string(data), "run the test with -update")
	}
}

// keyTables returns the tables of keys, as in the help.
func keyTables(*testing.T) string {
	var b strings.Builder
	for _, g := range append(slices.Clone(bindings), inTable) {
		fmt.Fprintf(&b, "\n| %s | |\n| --- | --- |\n", g.title)
		for _, bind := range g.bindings {
			if bind.what != "" {
				fmt.Fprintf(&b, "| `%s` | %s |\n", strings.ReplaceAll(bind.shown, "|", `\|`), bind.what)
			}
		}
	}
	return b.String() + "\n"
}

func questionTable(*testing.T) string {
	var b strings.Builder
	b.WriteString("\n| word | what it does |\n| --- | --- |\n")
	for _, r := range command.Requests {
		fmt.Fprintf(&b, "| `%s` | %s |\n", r.Word, r.Doc)
	}
	return b.String() + "\n"
}

func commandTable(*testing.T) string {
	var b strings.Builder
	b.WriteString("\n| word | what it does |\n| --- | --- |\n")
	for _, v := range command.Verbs {
		fmt.Fprintf(&b, "| `%s` | %s |\n", v.Word, v.Doc)
	}
	return b.String() + "\n"
}

// firstScreen returns a small screen at the first moment.
func firstScreen(t *testing.T) string {
	s := opened(t, options("primary-crash"), 80, 24)
	s.press("m")
	return block(s)
}

func block(s *fakeTerminal) string {
	return "```text\n" + emulate(s.View().Content, s.width, s.height).text + "```\n"
}
