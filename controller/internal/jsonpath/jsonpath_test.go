package jsonpath

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/util/json"
)

func TestFirst(t *testing.T) {
	var object map[string]any
	require.NoError(t, json.Unmarshal([]byte(`{"labels": {"a.b/c": "dotted"}, "conditions": [{"type": "Synced", "n": 1}, {"type": "Ready", "n": 2, "why": "up"}]}`), &object))
	for path, want := range map[string]any{
		`.labels.a\.b/c`: "dotted", `.labels['a.b/c']`: "dotted", `.labels.*`: "dotted", `.labels.none.deeper`: nil,
		`.conditions[0].type`: "Synced", `.conditions[-1].type`: "Ready", `.conditions[-1:].type`: "Ready", `.conditions[2]`: nil, `.conditions[-3]`: nil,
		`.conditions[*].why`: "up", `.conditions[?(@.type=="Ready")].n`: int64(2), `.conditions[?(@.type == 'Ready')].n`: int64(2),
		`.conditions[?(@.type!="Ready")].n`: int64(1), `.conditions[?(@.n==2)].type`: "Ready", `.conditions[?(@.why)].type`: "Ready",
		`.conditions[?(@.type=="Gone")].n`: nil, `.conditions[`: nil, `labels`: nil,
	} {
		assert.Equal(t, want, First(object, path), path)
	}
}

func TestAll(t *testing.T) {
	list := map[string]any{"a": []any{"x", nil, "y", "z"}}
	for path, want := range map[string][]any{
		`.a[*]`: {"x", "y", "z"}, `.a[:]`: {"x", "y", "z"}, `.a[2:]`: {"y", "z"}, `.a[:-1]`: {"x", "y"}, `.a[3:9]`: {"z"}, `.a[?(@!="y")]`: {"x", "z"},
		`.a[1]`: nil, `.a[3:1]`: nil, `.a[-9:]`: nil, `.a[9:]`: nil, `.a[99999999999999999999]`: nil, `.a.b`: nil,
	} {
		steps, ok := Steps(path)
		require.True(t, ok, path)
		assert.Equal(t, want, append([]any(nil), All(list, steps...)...), path)
	}
}

func TestStepsRefusesWhatItCannotRead(t *testing.T) {
	for _, path := range []string{`a`, `.a[`, `.a..b`, `.a[0,1]`, `.a[0:4:2]`, `.a[-:]`, `.a[?(@.n>1)]`, `.a[?(@.n<=1)]`, `.a}{.b`, `.a['']`} {
		_, ok := Steps(path)
		assert.False(t, ok, path)
	}
}
