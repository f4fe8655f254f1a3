package lang_test

import (
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"statefulsim/scenarios"
	"statefulsim/scenarios/lang"
)

func TestEmbeddedScenariosAreRight(t *testing.T) {
	all := scenarios.All()
	files, err := filepath.Glob("../*.yaml")
	require.NoError(t, err)
	require.Len(t, all, len(files))
	for _, s := range all {
		t.Run(s.Name, func(t *testing.T) {
			runs, err := scenarios.Load(s.Name, scenarios.Choice{})
			require.NoError(t, err)
			require.Contains(t, lang.Topics, s.Teaches)
			for _, run := range runs {
				if s.Name != "restored-claim-is-empty" { // its trap is a mistake that sim warns of
					require.Empty(t, run.Warnings)
				}
				require.Equal(t, s.Name, run.Name)
				require.Equal(t, s.Teaches, run.Teaches)
				require.NotEmpty(t, run.Title)
				require.NotEmpty(t, run.Why)
				require.NotEmpty(t, run.Expect)
			}
		})
	}
}

func BenchmarkFind(b *testing.B) {
	for b.Loop() {
		if _, err := scenarios.Find("primary-crash"); err != nil {
			b.Fatal(err)
		}
	}
}
