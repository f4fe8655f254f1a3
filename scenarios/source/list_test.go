package source

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

const (
	firstItem = "- kind: Pod\n  metadata: {name: é, labels: {a: yes}}\n  script: |+\n    - no item\n\n"
	lastItem  = "# a comment\n-\n  kind: Service\n  port: 1\n  port: 2\n"
)

// lists are documents, and how many of their items are read one by one.
var lists = map[string]int{
	"apiVersion: v1\nitems:\n" + firstItem + lastItem + "kind: List\nmetadata: {}\n":                  2,
	"kind: PodList\nitems:\n  - {a: 1}\n  - b: [1,\n     2]\n  - c":                                   3,
	`{"kind": "List", "items": [{"a": "é"}, {"b": [1]}], "metadata": {}}`:                             2,
	"{\n  \"items\": [\n    {\n      \"a\": 1\n    },\n    {\"b\": 2}\n  ],\n  \"kind\": \"List\"\n}": 2,
	"kind: Other\nitems:\n- a\n":                          0,
	"kind: List\nitems:\n- a: \"one\n- two\"\n":           0,
	"kind: List\nnote: \"\nitems:\n- a\n\"\nitems: [b]\n": 0,
	"kind: List\nitems:\n- a\nitems:\n- b\n":              0,
	"kind: &k List\nitems:\n- &k a\nmore: *k\n":           0,
	"kind: List\nitems:\n- &a {b: 1}\n- *a\n":             1,
	"kind: List\nitems:\n- a: 1\n- b: c: d\n":             1,
}

// sameAsWhole wants the tree, the positions and the messages that the document has if it is parsed as a whole.
func sameAsWhole(t *testing.T, content string) (items int) {
	var want, got Problems
	whole, byItem := NewText("list.yaml", []byte(content)), NewText("list.yaml", []byte(content))
	root := ParseThinned(byItem, content, func(p Problem) { got = append(got, p) }, func(n *Node) *Node { items++; return n })
	if DirectivesOnly(content) || outline(whole, content) != nil {
		return items
	}
	require.Equal(t, parseManifest(whole, content, Part{Text: content}, func(p Problem) { want = append(want, p) }), root)
	require.Equal(t, want, got)
	require.Equal(t, whole.Warnings, byItem.Warnings)
	return items
}

func TestListIsReadItemByItem(t *testing.T) {
	for content, items := range lists {
		require.Equal(t, items, sameAsWhole(t, content), content)
	}
}

func FuzzList(f *testing.F) {
	for content := range lists {
		f.Add(content)
	}
	f.Fuzz(func(t *testing.T, content string) {
		if _, clean, problem := ReadText("list.yaml", []byte(content), MaxBytes); problem == nil {
			for _, part := range SplitManifest(string(clean)) {
				sameAsWhole(t, part.Text)
			}
		}
	})
}

func TestMistakeInLongListHasItsPlace(t *testing.T) {
	const before = 5000
	content := "kind: List\nitems:\n" + strings.Repeat(firstItem, before) + "- a: 1\n  b: c: d\n" + lastItem
	var problems Problems
	require.Nil(t, ParseManifest(NewText("list.yaml", []byte(content)), content, func(p Problem) { problems = append(problems, p) }))
	require.Len(t, problems, 1)
	require.Equal(t, Pos{"list.yaml", 2 + 5*before + 2, 6}, problems[0].Pos)
	require.Contains(t, problems[0].Excerpt, "b: c: d")
}
