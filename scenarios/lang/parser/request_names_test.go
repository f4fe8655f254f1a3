package parser_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"statefulsim/scenarios/internal/variants"
	"statefulsim/scenarios/lang"
	"statefulsim/scenarios/lang/parser"
)

func TestPatchSaysWhatASetRuns(t *testing.T) {
	const before = "for: 1m\nserved: true\nmanifests:\n- {apiVersion: apps/v1, kind: StatefulSet, metadata: {name: db}, spec: {selector: {matchLabels: {a: b}}, " +
		"template: {metadata: {labels: {a: b}}, spec: {containers: [{name: c, image: i}]}}}}\nsteps:\n"
	patch := func(kind, body string) string {
		return "- {at: 1s, request: {verb: PATCH, path: /apis/apps/v1/namespaces/default/statefulsets/db, type: application/" + kind + "-patch+json, body: '" + body + "'}}\n"
	}
	merge := patch("merge", `{"metadata":{"annotations":{"statefulsim/runs":"raft"}}}`)
	for _, steps := range []string{
		merge,
		patch("merge", `{"metadata":{"annotations":{"statefulsim/runs":"wrong"}}}`) + merge,
		patch("json", `[{"op":"add","path":"/metadata/annotations/statefulsim~1runs","value":"raft"}]`),
		patch("json", `[{"op":"add","path":"/metadata/annotations","value":{"statefulsim/runs":"raft"}}]`),
	} {
		s, err := parser.Single(parser.ParseRuns("test.yaml", []byte(before+steps+"- {at: 9s, kill: the primary of db}\n"), nil, variants.Choice{}))
		require.NoError(t, err, steps)
		assert.Equal(t, lang.Raft, s.Runs["db"].Kind)
	}
}
