package main

import (
	"encoding/json"
	"html"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"mvdan.cc/sh/v3/expand"
	"mvdan.cc/sh/v3/syntax"
	"sigs.k8s.io/yaml"
)

const oddContext = `arn:aws:eks/it's "my" $cluster`

// pasting runs sim on a small cluster, whose context is oddContext whether or not the dump says so.
type pasting struct {
	*testing.T
	dir   string
	known bool
}

func newPasting(t *testing.T, known bool) pasting {
	t.Parallel()
	text, err := os.ReadFile("testdata/paste/dump.yaml")
	require.NoError(t, err)
	var list map[string]any
	require.NoError(t, yaml.Unmarshal(text, &list))
	if known {
		list["statefulsim"] = map[string]string{"context": oddContext, "taken": "2026-01-02T00:00:00Z"}
	}
	dump, err := json.Marshal(list)
	require.NoError(t, err)
	p := pasting{t, t.TempDir(), known}
	for name, content := range map[string]string{
		"dump.json":     string(dump),
		"postgres.yaml": strings.ReplaceAll(string(text), `"acme/db:1"`, `"postgres:17", env: [{name: POSTGRES_PASSWORD, value: x}]`),
		"changed.yaml":  strings.ReplaceAll(string(text), "serviceName: db", "serviceName: other"),
		"stuck.yaml":    "from: dump.json\nfor: 10m\nsteps: [{at: 1s, crash: node a}, {at: 2s, kubectl: drain b}, {at: 3s, evict: db-1}]\n",
	} {
		require.NoError(t, os.WriteFile(filepath.Join(p.dir, name), []byte(content), 0o644))
	}
	return p
}

func (p pasting) sim(args ...string) (stdout, stderr string, code int) {
	var errors strings.Builder
	cmd := exec.Command("sim", args...)
	cmd.Dir, cmd.Stderr = p.dir, &errors
	out, _ := cmd.Output()
	return string(out), errors.String(), cmd.ProcessState.ExitCode()
}

// A sentence may name a verb of kubectl. It is a command if an object of the cluster or a flag follows.
var (
	kubectlCommand = regexp.MustCompile(`kubectl (-|([a-z-]+[ /]){1,3}(-|db\b|[ab]( -|\W*$)))`)
	jsonString     = regexp.MustCompile(`"(\\.|[^"\\])*"`)
)

// requireAddressed reads each kubectl command in a text as a shell does, and checks its context and its namespace.
func (p pasting) requireAddressed(text string) {
	found := 0
	for line := range strings.Lines(strings.ReplaceAll(text, "\\\n", "")) {
		for _, at := range kubectlCommand.FindAllStringIndex(line, -1) {
			var words []*syntax.Word
			for word, err := range syntax.NewParser().WordsSeq(strings.NewReader(line[at[0]:])) {
				if err != nil { // an operator ends the command
					break
				}
				words = append(words, word)
			}
			_, err := expand.Fields(&expand.Config{Env: expand.ListEnviron()}, words...)
			assert.Equal(p, p.known, err == nil, "without the variable: %s", line)
			args, err := expand.Fields(&expand.Config{Env: expand.ListEnviron("SIM_CONTEXT=" + oddContext)}, words...)
			require.NoError(p, err, line)
			require.Equal(p, []string{"kubectl", "--context", oddContext}, args[:3], line)
			aboutNodes := slices.Contains([]string{"drain", "cordon", "uncordon", "taint"}, args[3]) || args[4] == "node"
			if !aboutNodes && !slices.Contains(args, "--local") {
				assert.Regexp(p, ` -n default| -A`, strings.Join(args, " "))
			}
			found++
		}
	}
	require.NotZero(p, found, text)
}

// ask checks the output of a command in some formats.
func (p pasting) ask(line string, formats ...string) {
	for _, format := range formats {
		out, stderr, code := p.sim(append(strings.Fields(line), "--format", format)...)
		require.LessOrEqual(p, code, wentBad, "%s: %s", line, stderr)
		if format == "json" {
			out = jsonString.ReplaceAllStringFunc(out, func(literal string) (text string) {
				require.NoError(p, json.Unmarshal([]byte(literal), &text))
				return text + "\n"
			})
		} else if !p.known {
			assert.Equal(p, 1, strings.Count(out, "SIM_CONTEXT=NAME"), "%s\n%s", line, out)
		}
		p.requireAddressed(out + stderr)
	}
}

func TestPrintedCommandsNameTheirCluster(t *testing.T) {
	for name, known := range map[string]bool{"snapshot": true, "dump": false} {
		t.Run(name, func(t *testing.T) {
			p := newPasting(t, known)
			p.ask("why stuck.yaml", "text", "json")
			p.ask("what-if --from dump.json delete pod db-0", "text", "json")
			p.ask("what-if upgrade work --from dump.json --provider kubeadm --seeds 1", "text", "json")
			p.ask("check --from dump.json --workers 1 -v --report page.html", "text", "json", "markdown")
			page, err := os.ReadFile(filepath.Join(p.dir, "page.html"))
			require.NoError(t, err)
			p.requireAddressed(html.UnescapeString(string(page)))
			report, _, _ := p.sim("run", "stuck.yaml")
			p.requireAddressed(report)
		})
	}
}

func TestCommandsForADumpGivenAsManifestsNeedAContext(t *testing.T) {
	p := newPasting(t, false)
	p.ask("check postgres.yaml --drills drain --workers 1 -v", "text", "json")
	p.ask("check changed.yaml --against dump.json --drills drain --workers 1", "text")
}

func TestWhatIfTakesPrintedCommandsOnlyForItsCluster(t *testing.T) {
	p := newPasting(t, true)
	for context, want := range map[string]int{quoted([]string{oddContext}): wentWell, `"${SIM_CONTEXT:?}"`: wentWell, "prod": badInput} {
		_, stderr, code := p.sim("what-if", "--from", "dump.json", "kubectl --context "+context+" cordon a &&")
		require.Equal(t, want, code, stderr)
	}
}
