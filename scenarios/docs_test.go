package scenarios

import (
	"fmt"
	"maps"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/google/cel-go/cel"
	"github.com/stretchr/testify/require"

	"statefulsim/controller/kinds"
	"statefulsim/controller/kubectl/cmdline"
	"statefulsim/scenarios/condition"
	"statefulsim/scenarios/lang"
	"statefulsim/scenarios/parser"
	"statefulsim/scenarios/source"
)

// generated matches a generated block of the page with its markers, which are not visible when the page is rendered.
var generated = regexp.MustCompile(`(?s)<!-- generated: ([a-z -]+) -->\n(.*?)<!-- end -->`)

// TestDocsTables compares the tables on the pages of the language with the code; with the flag -update it rewrites them. The meanings of fact
// fields exist only on the page, and are kept. A field without a meaning is an error.
func TestDocsTables(t *testing.T) {
	for page, blocks := range languagePages() {
		t.Run(page, func(t *testing.T) { compareBlocks(t, "../docs/"+page, blocks) })
	}
}

func compareBlocks(t *testing.T, file string, wanted map[string]func(was string) string) {
	t.Helper()
	data, err := os.ReadFile(file)
	require.NoError(t, err)
	found := map[string]bool{}
	page := generated.ReplaceAllStringFunc(string(data), func(block string) string {
		m := generated.FindStringSubmatch(block)
		write, known := wanted[m[1]]
		require.True(t, known, "unknown generated block %q", m[1])
		require.False(t, found[m[1]], "the block %q occurs twice", m[1])
		found[m[1]] = true
		return "<!-- generated: " + m[1] + " -->\n" + write(m[2]) + "<!-- end -->"
	})
	for name := range wanted {
		require.True(t, found[name], "the page has no block %q", name)
	}
	if *update {
		require.NoError(t, os.WriteFile(file, []byte(page), 0o644))
	} else {
		require.Equal(t, strings.Split(page, "\n"), strings.Split(string(data), "\n"), "run the test with -update")
	}
	require.False(t, strings.Contains(page, noMeaning), "the page has fields with %s: write their meanings", noMeaning)
}

// languagePages returns for each page of the language the functions that generate its blocks, given their present content.
func languagePages() map[string]map[string]func(was string) string {
	facts := map[string]func(string) string{}
	for _, kind := range condition.FactKinds() {
		facts["fields of "+kind.Name] = func(was string) string { return fieldTable(kind, was) }
	}
	return map[string]map[string]func(string) string{
		"scenarios.md": {
			"gates":  func(string) string { return gateTable() },
			"kinds":  func(string) string { return kindTable() },
			"limits": func(string) string { return limitTable() },
		},
		"faults.md":     {"actions": func(string) string { return actionPages() }},
		"kubectl.md":    {"commands": func(string) string { return commandTable() }},
		"latencies.md":  {"latencies": func(string) string { return latencyTable() }},
		"conditions.md": facts,
	}
}

func latencyTable() string {
	var b strings.Builder
	b.WriteString("| name | default | what takes that time | source of the default |\n| --- | --- | --- | --- |\n")
	for _, h := range Hops() {
		fmt.Fprintf(&b, "| `%s` | `%s` | %s | %s |\n", h.Name, h.Default, h.Doc, h.Source)
	}
	return b.String()
}

func gateTable() string {
	var b strings.Builder
	b.WriteString("| gate | " + strings.Join(lang.Versions, " | ") + " | what it changes |\n| --- |" + strings.Repeat(" --- |", len(lang.Versions)) + " --- |\n")
	for _, g := range lang.Gates {
		fmt.Fprintf(&b, "| `%s` |", g.Name)
		for _, s := range g.States {
			fmt.Fprintf(&b, " %s |", s)
		}
		fmt.Fprintf(&b, " %s |\n", g.Doc)
	}
	return b.String()
}

func kindTable() string {
	var b strings.Builder
	b.WriteString("| apiVersion | kind |\n| --- | --- |\n")
	var all []string
	for _, k := range kinds.Nameable() {
		if k.InManifests() {
			all = append(all, k.GroupVersion().String()+" "+k.String())
		}
	}
	for _, k := range slices.Sorted(slices.Values(all)) {
		version, kind, _ := strings.Cut(k, " ")
		fmt.Fprintf(&b, "| `%s` | `%s` |\n", version, kind)
	}
	return b.String()
}

func commandTable() string {
	var b strings.Builder
	b.WriteString("| command | flags | what it does |\n| --- | --- | --- |\n")
	for _, u := range cmdline.Usages() {
		fmt.Fprintf(&b, "| `%s` | `%s` | %s |\n", u.Line, strings.Join(u.Flags, " "), u.Doc)
	}
	return b.String()
}

// actionPages returns an index of the faults, and a section for each.
func actionPages() string {
	var b strings.Builder
	b.WriteString("| fault | what it models | lasts |\n| --- | --- | --- |\n")
	for _, k := range Actions() {
		first, _, _ := strings.Cut(k.Models, ". ")
		lasts := map[bool]string{true: "until it is healed", false: "momentary"}[k.Lasts]
		fmt.Fprintf(&b, "| [`%s`](#%s) | %s | %s |\n", k.Key, strings.ToLower(k.Key), strings.TrimSuffix(first, ".")+".", lasts)
	}
	for _, k := range Actions() {
		b.WriteString("\n" + actionPage(&k))
	}
	return b.String()
}

func actionPage(k *ActionKind) string {
	var b strings.Builder
	length := ""
	if k.Lasts {
		length = "for: 30s, "
	}
	fmt.Fprintf(&b, "### %s\n\n%s\n\n```yaml\nsteps:\n  - {at: 100s, %s%s: %s}\n```\n\n", k.Key, k.Models, length, k.Key, k.Example)
	b.WriteString("| field | type | default | what it is |\n| --- | --- | --- | --- |\n")
	for _, f := range k.Fields {
		typ, byDefault := f.Type, f.Default
		if len(f.OneOf) > 0 {
			typ = "`" + strings.Join(f.OneOf, "`, `") + "`"
		}
		switch {
		case f.Required:
			byDefault = "required"
		case byDefault == "":
			byDefault = "nothing"
		default:
			byDefault = "`" + byDefault + "`"
		}
		fmt.Fprintf(&b, "| `%s` | %s | %s | %s |\n", f.Key, typ, byDefault, f.Doc)
	}
	if k.Not != "" {
		b.WriteString("\nNot modelled: " + k.Not + "\n")
	}
	if k.ChaosMesh != "" {
		b.WriteString("\nIn Chaos Mesh: " + k.ChaosMesh + ".\n")
	}
	return b.String()
}

func limitTable() string {
	var b strings.Builder
	b.WriteString("| limit | maximum |\n| --- | --- |\n")
	for _, l := range []struct {
		what string
		most any
	}{
		{"bytes of one file", source.MaxBytes},
		{"bytes of a file whose steps are one to a line, as in a saved session", source.MaxSessionBytes},
		{"YAML tokens in one document", source.MaxTokens},
		{"nesting depth of mappings and lists", source.MaxDepth},
		{"aliases in one document", source.MaxAliases},
		{"values in one document, with aliases expanded", source.MaxNodes},
		{"nodes of the cluster", lang.MaxClusterNodes},
		{"replicas of one set", cmdline.MostReplicas},
		{"any duration", source.MaxDuration},
		{"any duration, with `served`", source.MaxSession},
		{"a latency", lang.MaxLatency},
	} {
		fmt.Fprintf(&b, "| %s | %v |\n", l.what, l.most)
	}
	return b.String()
}

const noMeaning = "(no meaning yet)"

var fieldRow = regexp.MustCompile("(?m)^\\| `(\\w+)` \\| [^|]* \\| (.*) \\|$")

// fieldTable returns the table of a fact's fields. It takes their meanings from the previous table.
func fieldTable(kind *condition.FactKind, was string) string {
	meanings := map[string]string{}
	for _, m := range fieldRow.FindAllStringSubmatch(was, -1) {
		meanings[m[1]] = m[2]
	}
	var b strings.Builder
	b.WriteString("| field | type | meaning |\n| --- | --- | --- |\n")
	for _, f := range kind.Fields {
		meaning := meanings[f.Name]
		if meaning == "" {
			meaning = noMeaning
		}
		fmt.Fprintf(&b, "| `%s` | %s | %s |\n", f.Name, cel.FormatCELType(f.Typ), meaning)
	}
	return b.String()
}

var onSides = regexp.MustCompile(`, (demote|promote|follow|cutOver): `)

var yamlBlock = regexp.MustCompile("(?ms)^```yaml([^\n]*)\n(.*?)^```$")

// TestDocsExamplesParse parses every YAML block on the pages of the language: a block marked "scenario" as it is, and any other as part of a
// scenario that has the remaining keys.
func TestDocsExamplesParse(t *testing.T) {
	var data []byte
	for _, page := range slices.Sorted(maps.Keys(languagePages())) {
		text, err := os.ReadFile("../docs/" + page)
		require.NoError(t, err)
		data = append(data, text...)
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
			runs, err := parser.ParseRuns("example.yaml", []byte(example), os.DirFS("."), Choice{})
			require.NoError(t, err, "%s", example)
			for _, s := range runs {
				require.Empty(t, s.Warnings)
			}
		})
	}
	require.Positive(t, whole, "no block is a complete scenario")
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
