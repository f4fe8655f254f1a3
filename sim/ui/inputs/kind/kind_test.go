package kind

import (
	"io/fs"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"statefulsim/scenarios"
)

func TestOfText(t *testing.T) {
	for text, want := range map[string]Kind{
		"apiVersion: v1\nkind: Service\n":               Manifests,
		"kind: Service\n":                               Manifests,
		"\ufeffapiVersion: v1\r\n":                      Manifests,
		`{"apiVersion":"v1","items":[{"for":1}]}`:       Manifests,
		"# for: tests\n  apiVersion: v1\n":              Manifests,
		"cluster: {}\nMANIFEST:\n---\napiVersion: v1\n": Manifests,
		"for: 1m\n---\napiVersion: v1\n":                Scenario,
		"fro: 1m\nmanifests: [{apiVersion: v1\n":        Scenario,
		`{"manifests": [{"apiVersion": "v1"}]}`:         Scenario,
		"fro: 1m\nmanifest:\n  - apiVersion: v1\n":      Other,
		`{"groups": [{"rules": [{"for": "5m"}]}]}`:      Other,
		"": Other,
	} {
		assert.Equal(t, want, OfText([]byte(text)), text)
	}
}

func TestBuiltIn(t *testing.T) {
	assert.True(t, BuiltIn("primary-crash"))
	manifests, err := fs.Glob(scenarios.Library(), "manifests/*.yaml")
	require.NoError(t, err)
	require.NotEmpty(t, manifests)
	manifest := strings.TrimSuffix(manifests[0], ".yaml")
	for _, name := range []string{"", "primary", "primary-crash.yaml", "./primary-crash", "manifests", manifest} {
		assert.False(t, BuiltIn(name), name)
	}
}
