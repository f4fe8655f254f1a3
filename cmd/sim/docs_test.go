package main

import (
	"bytes"
	"flag"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"statefulsim/sim/simtest/heavy"
)

var update = flag.Bool("update", false, "write into the pages what the commands print now")

// exampleOutput matches a block of a page that shows the output of a command.
var exampleOutput = regexp.MustCompile("(?s)<!-- output of: (.*?) -->\n```[a-z]*\n(.*?)\n```")

// TestDocsOutput compares the output shown in the documentation with what the commands print. In a page, a line with only "…" matches any lines, and
// a line that begins with "$ " is the command.
func TestDocsOutput(t *testing.T) {
	if !*update {
		heavy.Test(t)
	}
	pages, err := filepath.Glob("../../docs/*.md")
	require.NoError(t, err)
	printed := map[string]string{}
	for _, page := range append(pages, "../../README.md") {
		data, err := os.ReadFile(page)
		require.NoError(t, err)
		if *update {
			data = exampleOutput.ReplaceAllFunc(data, func(block []byte) []byte {
				found := exampleOutput.FindSubmatch(block)
				now := refreshed(t, string(found[2]), printedBy(t, string(found[1])))
				return bytes.Replace(block, found[2], []byte(now), 1)
			})
			require.NoError(t, os.WriteFile(page, data, 0o644))
		}
		for _, block := range exampleOutput.FindAllStringSubmatch(string(data), -1) {
			command, text := block[1], block[2]
			if printed[command] == "" {
				printed[command] = printedBy(t, command)
			}
			require.Regexp(t, pattern(text), printed[command], "%s shows something else of: %s", page, command)
		}
	}
	require.NotEmpty(t, printed)
}

// figure matches a word that says how much, how long or which.
var figure = regexp.MustCompile(`^([-+]?[0-9.,:]*s?|min|█+|(mysql|node-[abc])-[0-9][.,]?)$`)

// refreshed returns the text of a page with the figures of the current output. Lines are matched by their words.
func refreshed(t *testing.T, text, printed string) string {
	words := func(line string) string {
		return strings.Join(slices.DeleteFunc(strings.Fields(line), figure.MatchString), " ")
	}
	if regexp.MustCompile(pattern(text)).MatchString(printed) { // it may be an excerpt
		return text
	}
	if !strings.Contains(text, "…") {
		return strings.TrimSpace(printed)
	}
	lines, left := strings.Split(text, "\n"), strings.Split(printed, "\n")
	for i, line := range lines {
		if line == "…" || strings.HasPrefix(line, "$ ") {
			continue
		}
		at := slices.IndexFunc(left, func(now string) bool { return words(now) == words(line) })
		require.GreaterOrEqual(t, at, 0, "nothing like this line is printed any more, write the page anew: %s", line)
		lines[i], left = left[at], left[at+1:]
	}
	return strings.Join(lines, "\n")
}

// printedBy returns the output of a command that is run in the repository root.
func printedBy(t *testing.T, command string) string {
	words := strings.Fields(command)
	cmd := exec.Command(words[0], words[1:]...)
	cmd.Dir = "../.."
	out, err := cmd.Output()
	if bytes.HasPrefix(out, []byte("FAIL ")) {
		require.Equal(t, int(wentBad), cmd.ProcessState.ExitCode(), command)
	} else {
		require.NoError(t, err, command)
	}
	return string(out)
}

// pattern returns a regular expression that matches a text of a page in the output.
func pattern(text string) string {
	var b strings.Builder
	b.WriteString("(?m)^")
	for _, line := range strings.Split(text, "\n") {
		switch {
		case line == "…":
			b.WriteString(`(?:.*\n)*?`)
		case !strings.HasPrefix(line, "$ "):
			b.WriteString(regexp.QuoteMeta(line) + `\n`)
		}
	}
	return b.String()
}

// amounts are the numbers that the pages state, with the command that lists the things and the lines to count.
var amounts = []struct {
	of, command string
	line        *regexp.Regexp
}{
	{"scenarios", "sim list", regexp.MustCompile(`(?m)^  \S`)},
}

// TestDocsAmounts checks the number of scenarios wherever a page states it.
func TestDocsAmounts(t *testing.T) {
	pages, err := filepath.Glob("../../docs/*.md")
	require.NoError(t, err)
	for _, amount := range amounts {
		there := strconv.Itoa(len(amount.line.FindAllString(printedBy(t, amount.command), -1))) + " " + amount.of
		said, found := regexp.MustCompile(`\b\d+ `+amount.of+`\b`), 0
		for _, page := range append(pages, "../../README.md") {
			data, err := os.ReadFile(page)
			require.NoError(t, err)
			if *update {
				data = said.ReplaceAll(data, []byte(there))
				require.NoError(t, os.WriteFile(page, data, 0o644))
			}
			for _, says := range said.FindAllString(string(data), -1) {
				found++
				require.Equal(t, there, says, "%s: run the test with -update", page)
			}
		}
		require.Positive(t, found, amount.of)
	}
}

// The commands for completions and manual pages in install.md work in an empty home directory.
func TestInstallPage(t *testing.T) {
	page, err := os.ReadFile("../../docs/install.md")
	require.NoError(t, err)
	home := t.TempDir()
	commands := regexp.MustCompile("(?s)```sh\n([^`]*sim completion.*?)```").FindStringSubmatch(string(page))
	require.NotNil(t, commands)
	cmd := exec.Command("sh", "-e", "-c", commands[1])
	cmd.Env = append(os.Environ(), "HOME="+home)
	out, err := cmd.CombinedOutput()
	require.NoError(t, err, string(out))
	require.FileExists(t, filepath.Join(home, ".local/share/bash-completion/completions/sim"))
	require.FileExists(t, filepath.Join(home, ".local/share/man/man1/sim.1"))
}
