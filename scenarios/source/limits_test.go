package source

import (
	"crypto/rand"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"go.yaml.in/yaml/v3"
)

func valuesBelow(n *yaml.Node) (values int) {
	for i, child := range n.Content {
		if isKey := n.Kind == yaml.MappingNode && i%2 == 0; !isKey {
			values += 1 + valuesBelow(child)
		}
	}
	return values
}

func TestCountAgreesWithTheParser(t *testing.T) {
	texts := []string{
		"a: |\n  - b: [1, 2]\n\n  it's\nc: it's\n  - [more, text\nd: [1, 2,]\n",
		"- &x a: >-\n    b: c\n  d: 'it''s: [' # e: f\n- - !!str 1\n  - \"\\\", [\"\n-\n- *x\n",
		`{"a":[1,{"b":"c,d"},[]],"e":{}}`, "a: [it's, b:c, # d, e\n  f]\n", "- a\u2028- b\n",
	}
	scenarios, _ := filepath.Glob("../*.yaml")
	manifests, _ := filepath.Glob("../manifests/*.yaml")
	require.NotEmpty(t, manifests)
	for _, name := range append(scenarios, manifests...) {
		data, err := os.ReadFile(name)
		require.NoError(t, err)
		texts = append(texts, string(data))
	}
	for _, text := range texts {
		for _, part := range SplitDocuments(text) {
			var doc yaml.Node
			if ParseYAML(part.Text, &doc) != nil { // scenarios are written for the other parser
				require.Contains(t, part.Text, "\nfor:")
			} else if len(doc.Content) > 0 {
				values, _ := count(part.Text)
				require.Equal(t, valuesBelow(doc.Content[0]), values, part.Text)
			}
		}
	}
}

func TestDenseDocumentIsRefusedBeforeItIsBuilt(t *testing.T) {
	for _, content := range []string{
		"a: [" + strings.Repeat("0,", MaxNodes) + "]",
		"kind: List\nitems:\n" + strings.Repeat("-\n", MaxNodes+1),
	} {
		var problem Problem
		allocations := testing.AllocsPerRun(1, func() { ParseManifest(&Text{}, content, func(p Problem) { problem = p }) })
		require.Equal(t, tooManyValues, problem.What)
		require.Less(t, allocations, 1000.0)
	}
	require.False(t, hasTooManyValues("a: |\n  ["+strings.Repeat("0,", MaxNodes)+"]"))
}

func TestLimitsOfAFile(t *testing.T) {
	for _, c := range []struct{ content, want string }{
		{strings.Repeat("---\n", MaxDocuments+1), "more than 2000000 documents"},
		{strings.Repeat("{}", MaxDocuments+1), "more than 2000000 documents"},
		{"[" + strings.Repeat("0,", MaxFileValues+1), "more than 8000000 values"},
		{"#" + strings.Repeat("\n", MaxLines+1), "more than 16000000 lines"},
	} {
		_, _, problem := ReadText("a.yaml", []byte(c.content), MaxManifestBytes)
		require.Contains(t, problem.What, c.want)
	}
	_, err := Load(rand.Reader, 1<<20)
	require.EqualError(t, err, "the file is larger than 1 MiB")
}

func TestMistakesOfADocumentAreLimited(t *testing.T) {
	problems := 0
	ParseManifest(&Text{}, strings.Repeat("- !x 1\n", 3*MaxProblems), func(Problem) { problems++ })
	require.Equal(t, MaxProblems, problems)
}

func TestHugeStep(t *testing.T) {
	content := "steps:\n  - {a: 1}\n  - {b: 2}\n  - {c: " + strings.Repeat("x", MaxStepBytes) + "}\n"
	var problems Problems
	ParseScenario(NewText("s.yaml", []byte(content)), content, func(p Problem) { problems = append(problems, p) })
	require.ErrorContains(t, problems, "s.yaml:4:3: the step is larger than 24 MiB")
}

func TestSessionSavedOnWindows(t *testing.T) {
	const whole = Unfinished + "steps:\n  - {at: 1s}\n"
	data := []byte("\ufeff" + strings.ReplaceAll(whole+"  - {at", "\n", "\r\n"))
	require.Equal(t, MaxSessionBytes, ScenarioLimit(data))
	require.Equal(t, whole, string(WholeSteps(data)))
}
