package lang_test

import (
	"fmt"
	"os"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"statefulsim/scenarios"
	"statefulsim/scenarios/lang/parser"
)

var onSides = regexp.MustCompile(`, (demote|promote|follow|cutOver): `)

var yamlBlock = regexp.MustCompile("(?ms)^```yaml([^\n]*)\n(.*?)^```$")

// TestDocsExamplesParse parses every YAML block on the pages of the language, and the example of each fault: a block marked "scenario" as it
// is, and any other as part of a scenario that has the remaining keys.
func TestDocsExamplesParse(t *testing.T) {
	var data []byte
	for _, page := range []string{"scenarios.md", "faults.md", "kubectl.md", "latencies.md", "conditions.md"} {
		text, err := os.ReadFile("../../docs/" + page)
		require.NoError(t, err)
		data = append(data, text...)
	}
	operators, err := os.ReadFile("../../docs/operators.md")
	require.NoError(t, err)
	_, definition, _ := strings.Cut(string(operators), "## Custom resources")
	require.Contains(t, definition, "```yaml scenario")
	data = append(data, definition...)
	for _, k := range scenarios.Actions() {
		data = fmt.Appendf(data, "```yaml\nsteps:\n  - %s\n```\n", exampleOf(&k))
	}
	whole := 0
	for i, m := range yamlBlock.FindAllStringSubmatch(string(data), -1) {
		mark, example := strings.TrimSpace(m[1]), m[2]
		t.Run(fmt.Sprintf("block %d", i+1), func(t *testing.T) {
			switch mark {
			case "scenario":
				whole++
			case "":
				example = completed(example)
			default:
				t.Fatalf("a YAML block is marked %q", mark)
			}
			runs, err := parser.ParseRuns("example.yaml", []byte(example), os.DirFS(".."), scenarios.Choice{})
			require.NoError(t, err, "%s", example)
			for _, s := range runs {
				require.Empty(t, s.Warnings)
			}
		})
	}
	require.Positive(t, whole, "no block is a complete scenario")
}

func exampleOf(k *scenarios.ActionKind) string {
	if k.Lasts {
		return fmt.Sprintf("{at: 100s, for: 30s, %s: %s}", k.Key, k.Example)
	}
	return fmt.Sprintf("{at: 100s, %s: %s}", k.Key, k.Example)
}

// completed adds the keys that an example needs and does not have.
func completed(example string) string {
	if onSides.MatchString(example) && !strings.Contains(example, "runs:") {
		example += "clusters: {east: {}, west: {}}\nruns: {mysql: {process: replicated, follows: {cluster: east}}}\n"
	}
	if strings.Contains(example, "to: west") {
		example += "clusters: {east: {}, west: {}}\n"
	}
	for _, rest := range []struct{ key, line string }{
		{"for", "for: 300s\n"},
		{"manifests", "manifests: [manifests/mysql.yaml]\n"},
		{"runs", "runs: {mysql: raft}\n"},
		{"clients", "clients: [{name: writer, writes: mysql-primary}]\n"},
	} {
		if !strings.Contains("\n"+example, "\n"+rest.key+":") {
			example += rest.line
		}
	}
	return example
}
