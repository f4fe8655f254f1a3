package standin

import (
	"cmp"
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"os"
	"os/exec"
	"slices"
	"strings"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/yaml"
)

// runbook is one as sim why prints it.
type runbook struct {
	ID, Ran, Without, Script string
	Steps                    []struct{ Index int }
}

// typed has the steps that this process has typed, by the ids of their runbooks.
var typed = map[string][]int{}

// Follow asks sim why about the scenario, with further arguments, and pastes the block of one runbook, saying yes where it asks. The test
// has brought the real servers into the state in which the scenario ends. version is what the server that runs prints as its own.
// It returns the block and its output.
func (c *Cluster) Follow(id, version string, args ...string) (output string) {
	t := c.T
	t.Helper()
	why := func(more ...string) []byte {
		var stderr strings.Builder
		cmd := exec.Command(os.Getenv("SIM_PROGRAM"), slices.Concat([]string{"why", c.Scenario}, args, more)...)
		cmd.Stderr = &stderr
		out, err := cmd.Output()
		require.NoError(t, err, "sim why: %s", &stderr)
		return out
	}
	var findings []struct{ Runbooks []runbook }
	require.NoError(t, json.Unmarshal(why("--format", "json"), &findings))
	var books []runbook
	for _, f := range findings {
		books = append(books, f.Runbooks...)
	}
	text := string(why())
	at := slices.IndexFunc(books, func(r runbook) bool { return r.ID == id })
	require.GreaterOrEqual(t, at, 0, "sim why does not offer %s:\n%s", id, text)
	book := books[at]
	require.NotEmpty(t, book.Ran, "%s has only words: %s", id, book.Without)
	require.True(t, slices.ContainsFunc(strings.Split(book.Ran, " and "), func(software string) bool {
		return strings.Contains(version, software[strings.LastIndex(software, " ")+1:])
	}), "%s says that it has run on %s, but the server is %s", id, book.Ran, version)
	c.locked(func() {
		for _, secret := range list[*corev1.Secret](c) {
			for name, value := range secret.Data {
				require.NotContains(t, text, string(value), "it prints %s of the Secret %s", name, secret.Name)
			}
		}
	})
	var answers []string
	for line := range strings.Lines(book.Script) {
		require.Contains(t, text, line)
		if strings.HasSuffix(line, "confirm &&\n") {
			answers = append(answers, "yes\n")
		} else if strings.Contains(line, "read -rs") {
			answers = append(answers, c.Input)
		}
	}
	for _, step := range book.Steps {
		typed[id] = append(typed[id], step.Index)
	}
	output, err := c.sh(book.Script, strings.Join(answers, ""))
	require.NoError(t, err, output)
	t.Log(output)
	return book.Script + output
}

// untyped names the commands that no test has typed, in the profiles of those that were. It holds only a run of all tests to that.
func untyped() (err error) {
	if flag.Lookup("test.run").Value.String()+flag.Lookup("test.skip").Value.String() != "" {
		return nil
	}
	profiles := map[string]bool{}
	for id := range typed {
		profiles[strings.Split(id, "/")[0]] = true
	}
	for software := range profiles {
		var profile struct {
			Runbooks map[string]struct{ Look, Steps, Undo []struct{ Run string } }
		}
		text, failed := os.ReadFile(root + "/scenarios/software/profile/profiles/" + software + ".runbooks.yaml")
		err = errors.Join(err, cmp.Or(failed, yaml.Unmarshal(text, &profile)))
		for name, r := range profile.Runbooks {
			for i, step := range slices.Concat(r.Look, r.Steps, r.Undo) {
				if id := software + "/" + name; step.Run != "" && !slices.Contains(typed[id], i) {
					err = errors.Join(err, fmt.Errorf("no test has typed this command of %s: %s", id, step.Run))
				}
			}
		}
	}
	return err
}
