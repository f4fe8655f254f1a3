package recorded

import (
	"os"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"statefulsim/scenarios/lang"
)

// The index of databases is written by hand, so a new kind or preset could be missing from it.
func TestTheIndexNamesEveryDatabase(t *testing.T) {
	page, err := os.ReadFile("../../../../docs/databases.md")
	require.NoError(t, err)
	named := func(name string) {
		assert.Regexp(t, "`"+name+"`", string(page), "docs/databases.md lacks %s", name)
	}
	for _, kind := range lang.ProcessKinds {
		if kind.Stores {
			named(kind.Name)
		}
		for _, preset := range kind.Presets {
			named(preset.Name)
		}
	}
}
