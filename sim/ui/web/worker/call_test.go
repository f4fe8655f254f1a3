package worker

import (
	"encoding/json"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"statefulsim/sim/engine"
)

type object = map[string]any

// valueOf makes a call that must succeed.
func valueOf[V any](t *testing.T, name string, args any) V {
	t.Helper()
	var answer struct {
		Value V
		Error *failure
	}
	require.NoError(t, json.Unmarshal(Call(name, marshalled(args), nil), &answer))
	require.Nil(t, answer.Error, "%s", marshalled(answer.Error))
	return answer.Value
}

// errorOf makes a call that must fail.
func errorOf(t *testing.T, name, args string) *failure {
	t.Helper()
	var answer struct{ Error *failure }
	require.NoError(t, json.Unmarshal(Call(name, []byte(args), nil), &answer))
	require.NotNil(t, answer.Error)
	return answer.Error
}

func TestBadCallsAreRefused(t *testing.T) {
	const crash = `"main": "primary-crash"`
	for _, c := range []struct{ name, args, says string }{
		{"runn", `{}`, `did you mean "run"?`},
		{"run", `{"spec": `, "cannot be read"},
		{"run", `{"spec": []}`, "cannot be read"},
		{"run", ``, "which scenario?"},
		{"run", strings.Repeat(" ", mostArguments+1), "too large"},
		{"run", `{"spec": {"main": "primary-crush"}}`, `did you mean "primary-crash.yaml"?`},
		{"run", `{"spec": {"main": "../a.yaml"}}`, "use a relative path"},
		{"open", `{"spec": {` + crash + `, "files": {"/a.yaml": ""}}}`, "use a relative path"},
		{"open", `{"spec": {` + crash + `, "files": {"a\\b.yaml": ""}}}`, "use a relative path"},
		{"run", `{"spec": {"main": "a.yaml", "files": {"a.yaml": "for: 1m\nmanifests: [../b.yaml]"}}}`, "leads outside"},
		{"run", `{"spec": {"main": "a.yaml", "files": {"a.yaml": "for: 1m\nmanifests: [doc.go]"}}}`, `no file "doc.go"`},
		{"run", `{"spec": {` + crash + `, "seed": -1}}`, "is not a seed"},
		{"run", `{"spec": {` + crash + `, "longer": 1e30}}`, "is not a time"},
		{"run", `{"spec": {` + crash + `, "variant": "cure"}}`, "no run of this name"},
		{"run", `{"spec": {` + crash + `, "kubernetes": "1.2"}}`, "1.2"},
		{"run", `{"spec": {` + crash + `, "commands": [{"at": 1000, "line": "x", "step": "{at: 1ms, kill: nobody-0}"}]}}`, "does not fit"},
		{"run", `{"spec": {` + crash + `, "commands": [{"at": 1e9, "line": "kill mysql-0"}]}}`, "has ended"},
		{"run", `{"spec": {` + crash + `, "commands": [{}` + strings.Repeat(",{}", mostCommands) + `]}}`, "at most 200 commands"},
		{"fork", `{"spec": {` + crash + `}, "at": 9e7, "line": "kil mysql-0"}`, `did you mean "kill"?`},
		{"fork", `{"spec": {` + crash + `}, "at": 9e7, "line": "kill mysql-0 && && kill mysql-1"}`, "empty"},
		{"fork", `{"spec": {` + crash + `}, "at": 9e7, "line": "for 9000h"}`, "at most a year"},
		{"fork", `{"spec": {` + crash + `}, "at": 9e7, "line": "kill mysql-0", "cluster": "west"}`, `no cluster named "west"`},
		{"actions", `{"spec": {` + crash + `}, "thing": {"kind": "pods"}}`, `did you mean "pod"?`},
		{"report", `{"spec": {` + crash + `}, "format": "pdf"}`, "use one of"},
	} {
		wrong := errorOf(t, c.name, c.args)
		assert.Contains(t, wrong.What, c.says)
		assert.False(t, wrong.Bug, wrong.Details)
	}
}

func TestBugsAskForAnotherWorker(t *testing.T) {
	defer delete(calls, "broken")
	for _, broken := range []handler{
		func([]byte, func(any)) (any, error) { panic("oops") },
		func([]byte, func(any)) (any, error) { return nil, &engine.Panic{Value: "oops"} },
	} {
		calls["broken"] = broken
		wrong := errorOf(t, "broken", "")
		assert.True(t, wrong.Bug)
		assert.Contains(t, wrong.What+wrong.Details, "oops")
	}
}

func TestVersionAndSchema(t *testing.T) {
	about := valueOf[object](t, "version", nil)
	assert.Contains(t, about["text"], about["go"])
	assert.Contains(t, about["kubernetes"], about["defaultKubernetes"])
	assert.Contains(t, valueOf[object](t, "schema", nil)["properties"], "steps")
}
