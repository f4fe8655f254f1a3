package lang_test

import (
	"fmt"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/require"

	"statefulsim/scenarios"
	"statefulsim/scenarios/source"
)

// Small files that would take gigabytes or hours are refused.
func TestInputThatMultiplies(t *testing.T) {
	const (
		object   = "---\napiVersion: example.com/v1\nkind: Thing\nmetadata: {name: a}\n"
		expanded = "aliases are expanded"
	)
	many := strings.Repeat
	var keys, merges, nested strings.Builder
	for i := range 2000 {
		fmt.Fprintf(&keys, "k%d: 1, ", i)
		fmt.Fprintf(&merges, "m%d: {<<: *a}\n", i)
	}
	nested.WriteString("a0: &a0 [1, 1, 1, 1, 1, 1, 1, 1]")
	for i := range 4 {
		fmt.Fprintf(&nested, ", a%d: &a%[1]d [%s]", i+1, many(fmt.Sprintf("*a%d, ", i), 8))
	}
	longText := "a: &a " + many("x", 50_000) + "\nb: &b [" + many("*a, ", 100) + "]\nc: [" + many("*b, ", 100) + "]\n"
	patch := func(text string) string {
		return `steps: [{at: 1s, kubectl: "patch node node-a --type merge -p '` + text + `'"}]`
	}
	for name, c := range map[string]struct{ scenario, manifest, want string }{
		"long text in a manifest": {manifest: object + longText, want: expanded},
		"long text in a scenario": {scenario: longText, want: expanded},
		"merge keys":              {manifest: object + "a: &a {" + keys.String() + "}\n" + merges.String(), want: "m.yaml:505:12: the document has more"},
		"many documents":          {manifest: many(object+"spec: {"+nested.String()+"}\n", 100), want: "the manifests have more than"},
		"many wrong documents":    {manifest: many("---\na: 1\n", 5000), want: "m.yaml:200:1: the file has 100 mistakes or more"},
		"many wrong items":        {manifest: "apiVersion: v1\nkind: List\nitems:\n" + many("- 1\n", 5000), want: "100 mistakes or more"},
		"many wrong objects":      {manifest: many("---\n{apiVersion: v1, kind: Pod, a: 1}\n", 500), want: "100 mistakes or more"},
		"many wrong fields":       {manifest: "{apiVersion: v1, kind: Pod, " + keys.String() + "}", want: `"k99"`},
		"deep patch":              {scenario: patch(many("{a: ", 200) + many("}", 200)), want: "must be one JSON or YAML document"},
		"deep target":             {scenario: "steps: [{at: 1s, crash: " + many("the node of ", 1000) + "a}]", want: "too long to name a pod"},
	} {
		t.Run(name, func(t *testing.T) {
			files := fstest.MapFS{"m.yaml": {Data: []byte(object + c.manifest)}}
			if c.manifest != "" {
				files["m.yaml"].Data = []byte(c.manifest)
			}
			_, err := scenarios.Parse("s.yaml", []byte("for: 1m\nmanifests: [m.yaml]\n"+c.scenario), files)
			require.ErrorContains(t, err, c.want)
			require.LessOrEqual(t, len(err.(scenarios.Problems)), source.MaxProblems+1)
		})
	}
}

func TestManyDuplicateKeys(t *testing.T) {
	manifest := "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\ndata:\n" + strings.Repeat("  a: b\n", 5000) + "  a: last\n"
	s, err := scenarios.Parse("s.yaml", []byte("for: 1m\nmanifests: [m.yaml]\n"), fstest.MapFS{"m.yaml": {Data: []byte(manifest)}})
	require.NoError(t, err)
	require.Len(t, s.Warnings, source.MaxProblems)
	require.Equal(t, "last", s.Objects[0].Source().TextAt("data", "a"))
}
