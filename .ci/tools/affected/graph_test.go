package main

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestSlowTestsOfThisRepository(t *testing.T) {
	g, err := load("../../..", "docs/example")
	require.NoError(t, err)
	slow := func(file string) (dirs []string) {
		for _, p := range g.affected(".", []string{file}) {
			if g.hasSlowTests(p) {
				dirs = append(dirs, p.dir)
			}
		}
		return dirs
	}
	for file, want := range map[string]string{
		"scenarios/software/profile/profiles/redis.yaml": "sim/check",
		"scenarios/software/settings/deleted.go":         "sim/check",
		"scenarios/primary-crash.yaml":                   "sim/view/narration",
		"scenarios/lessons/canary.yaml":                  "sim/ui/workshop",
		"sim/whatif/testdata/clusters/dump.yaml":         "sim/whatif/failures",
		"cmd/web/main_js.go":                             "sim/ui/web",
		"docs/run.md":                                    "sim/ui/web",
		"README.md":                                      "cmd/sim",
		"go.mod":                                         "sim/internal/world",
	} {
		assert.Contains(t, slow(file), want, file)
	}
	assert.Equal(t, []string{"sim/check"}, slow("sim/check/any_test.go"))
	assert.NotContains(t, slow("tui/prompt.go"), "sim/check")
	assert.Empty(t, slow("LICENSE"))

	assert.Len(t, g.affected("docs/example", []string{"raftnode/gate.go"}), 1)
	assert.Empty(t, g.affected("docs/example", []string{"tui/prompt.go"}))

	// A package that has moved must not silently lose its tests.
	require.NoError(t, g.add("../../..", "conformance"))
	for name, built := range builds {
		for _, named := range slices.Concat(built, []string{name, slowMarker, manualTester}) {
			assert.NotNil(t, g[named], named)
		}
	}
}
