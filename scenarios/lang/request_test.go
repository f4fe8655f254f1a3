package lang_test

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"statefulsim/scenarios"
	"statefulsim/scenarios/lang"
	"statefulsim/scenarios/lang/printer"
	"statefulsim/scenarios/source"
)

const createsSet = `{verb: POST, path: /apis/apps/v1/namespaces/default/statefulsets, body: {metadata: {name: db, annotations: {statefulsim/runs: %q}},
    spec: {serviceName: db, template: {spec: {containers: [{name: db}]}}}}}`

func TestRequestsKeepEveryByte(t *testing.T) {
	pieces := rapid.SampledFrom([]string{"${a}", "$${a}", "$", "{", "}", "'", `"`, `\`, `\n`, "\n", "\r", "\t", " ", "#", ": ", "\u00a0", "\u2028", "\ufeff", "\x00", "\x7f", "\xff", "😀", "\U000e0001", "null", "1"})
	text := rapid.Map(rapid.SliceOfN(rapid.OneOf(pieces, rapid.StringN(0, 3, -1)), 0, 8), func(all []string) string { return strings.Join(all, "") })
	rapid.Check(t, func(t *rapid.T) {
		want := scenarios.Request{Verb: "PUT", Path: "/" + text.Draw(t, "path"), As: text.Draw(t, "as"), Type: text.Draw(t, "type"), Body: text.Draw(t, "body")}.Valid()
		s, err := scenarios.Parse("s.yaml", []byte("for: 1m\nbegins: 2026-01-05T10:00:00+01:00"), nil)
		require.NoError(t, err)
		s.Steps = []scenarios.Step{{At: time.Second + 1, Do: want}}
		var file strings.Builder
		require.NoError(t, printer.WriteExactly(&file, s))
		again, err := scenarios.Parse("s.yaml", []byte(file.String()), nil)
		require.NoError(t, err, file.String())
		require.Equal(t, want, again.Steps[0].Do, file.String())
		require.Equal(t, time.Second+1, again.Steps[0].At)
		require.Equal(t, time.Date(2026, 1, 5, 9, 0, 0, 0, time.UTC), again.Begins)
	})
}

func TestRequestsCreateNames(t *testing.T) {
	s, err := scenarios.Parse("s.yaml", fmt.Appendf(nil, `for: 1m
clients: [{name: writer, writes: front}]
steps:
  - {at: 1s, request: `+createsSet+`}
  - {at: 2s, request: {verb: PATCH, path: /api/v1/namespaces/default/services/front, type: application/apply-patch+yaml, body: "metadata:\n  name: front"}}
  - {at: 30s, kill: the primary of db}
  - {at: 40s, kill: db-4}
`, "{process: raft, heartbeatTimeout: 1s}"), nil)
	require.NoError(t, err)
	assert.Equal(t, scenarios.Raft, s.Runs["db"].Kind)

	var file strings.Builder
	require.NoError(t, scenarios.Write(&file, s))
	assert.NotContains(t, file.String(), "\nruns:", "the run must learn it from the request again")
}

func TestServedScenarioNamesWhatComesLater(t *testing.T) {
	const text = "for: 1m\nruns: {db: raft}\nclients: [{name: w, writes: db, from: 2m}]\nsteps: [{at: 1000h, kill: the primary of db}]\n"
	_, err := scenarios.Parse("s.yaml", []byte(text), nil)
	require.ErrorContains(t, err, `no StatefulSet is named "db"`)
	s, err := scenarios.Parse("s.yaml", []byte(text+"served: true\n"), nil)
	require.NoError(t, err)
	assert.Equal(t, scenarios.Raft, s.Runs["db"].Kind)
}

func TestAnnotationInManifests(t *testing.T) {
	annotated := func(runs string) *scenarios.Scenario {
		return parseWith(t, strings.Replace(aSet, "{name: db}", "{name: db, annotations: {statefulsim/runs: "+runs+"}}", 1))
	}
	assert.Equal(t, scenarios.Replicated, annotated("replicated").Runs["db"].Kind)
	wrong := annotated("rafft")
	assert.Empty(t, wrong.Runs)
	assert.Contains(t, scenarios.Problems(wrong.Warnings).Error(), `the annotation statefulsim/runs is ignored: unknown process "rafft"; did you mean "raft"?`)
}

func TestWrongRequests(t *testing.T) {
	for text, want := range map[string]string{
		"steps: [{at: 1s, request: {verb: GET, path: /api}}]":             `s.yaml:2:34: "GET" is not a method of HTTP that writes`,
		"steps: [{at: 1s, request: {verb: PUT, path: api}}]":              "the path does not begin with /",
		"steps: [{at: 1s, request: {verb: PUT}}]":                         "a request needs a verb and a path",
		"steps: [{at: 1s, request: {verb: PUT, path: /api, as: [a]}}]":    "as must be a string, not a list",
		"steps: [{at: 1s, request: {verb: PUT, path: /api, boddy: a}}]":   `did you mean "body"?`,
		"steps: [{at: 1s, for: 1s, request: {verb: DELETE, path: /api}}]": "the action takes no time",
		"begins: yesterday":                  `"yesterday" is not a date`,
		"begins: \"2026-01-05T09:00:00.5Z\"": "in whole seconds",
	} {
		_, err := scenarios.Parse("s.yaml", []byte("for: 1m\n"+text), nil)
		assert.ErrorContains(t, err, want, text)
	}
}

func TestBriefRequest(t *testing.T) {
	for want, a := range map[string]scenarios.Request{
		"request: helm: POST secrets/release -n shop":    {Verb: "POST", Path: "/api/v1/namespaces/shop/secrets", As: "helm/4", Body: `{"metadata": {"name": "release"}, "data": {"a": "aHVzaA=="}}`},
		"request: a client: PUT statefulsets/db/scale":   {Verb: "PUT", Path: "/apis/apps/v1/namespaces/default/statefulsets/db/scale?fieldManager=me"},
		"request: a client: PUT namespaces/shop/status":  {Verb: "PUT", Path: "/api/v1/namespaces/shop/status"},
		"request: a client: DELETE nodes/node (dry run)": {Verb: "DELETE", Path: "/api/v1/nodes/node?dryRun=All"},
	} {
		assert.Equal(t, want, lang.Brief(a))
	}
}

// A session may exceed the limits on bytes and tokens of other files. Its errors still have their positions.
func TestLongSession(t *testing.T) {
	const steps = 5000
	var text strings.Builder
	text.WriteString("for: 1h\nsteps:\n")
	for i := range steps {
		fmt.Fprintf(&text, "  - {at: %dms, request: {verb: PUT, path: /api/v1/nodes/a, body: '%s'}}\n", i, strings.Repeat("a", source.MaxBytes/steps))
	}
	load := func(rest string) (*scenarios.Scenario, error) {
		file := filepath.Join(t.TempDir(), "long.yaml")
		require.NoError(t, os.WriteFile(file, []byte(text.String()+rest), 0o600))
		return scenarios.Single(scenarios.Load(file, scenarios.Choice{}))
	}
	s, err := load("# a comment\n  - at: 1m\n    heal: all\nrecovers: 1m\n")
	require.NoError(t, err)
	require.Len(t, s.Steps, steps+1)
	assert.Equal(t, (steps-1)*time.Millisecond, s.Steps[steps-1].At)
	assert.Equal(t, time.Minute, s.Recovers)

	_, err = load("  - {at: soon, heal: all}\n")
	assert.ErrorContains(t, err, `long.yaml:5003:10: "soon" is not a duration`)
	_, err = load(strings.Repeat("#", source.MaxBytes/2) + "\nwhy: " + strings.Repeat("a", source.MaxBytes))
	assert.ErrorContains(t, err, "the file is larger than 8 MiB")
}
