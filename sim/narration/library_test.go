//go:debug randseednop=0

package narration

import (
	"context"
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"statefulsim/controller/words"
	"statefulsim/scenarios"
	"statefulsim/sim"
	"statefulsim/sim/alerts"
	"statefulsim/sim/heavy"
	"statefulsim/sim/story"
)

var update = flag.Bool("update", false, "write the golden files")

func narrate(t testing.TB, s *scenarios.Scenario) (*Narration, *sim.Recording) {
	t.Helper()
	rec, err := alerts.Run(context.Background(), s, sim.Options{Seed: 1})
	require.NoError(t, err)
	return Of(story.Of(rec)), rec
}

// Every scenario of the library tells the story in its golden file, and reaches all the moments that it names.
func TestLibrary(t *testing.T) {
	for i, listed := range scenarios.All() {
		if !*update && !heavy.Sample(i) {
			continue
		}
		t.Run(listed.Name, func(t *testing.T) {
			runs, err := scenarios.Find(listed.Name)
			require.NoError(t, err)
			var b strings.Builder
			for _, s := range runs {
				n, rec := narrate(t, s)
				write(&b, n, rec)
				for _, own := range s.Moments {
					assert.True(t, rec.Notes[own.Note].Holds, "%s does not reach %q", s.Variant, own.Says.In("en"))
				}
			}
			file := filepath.Join("testdata", listed.Name+".txt")
			if *update {
				require.NoError(t, os.WriteFile(file, []byte(b.String()), 0o644))
			}
			want, err := os.ReadFile(file)
			require.NoError(t, err)
			require.Equal(t, string(want), b.String())
		})
	}
}

func write(b *strings.Builder, n *Narration, rec *sim.Recording) {
	o := &n.Outcome
	fmt.Fprintf(b, "== %s\n%s: %s\n", strings.TrimPrefix(rec.Scenario.Variant+": "+rec.Scenario.Title, ": "), o.Tone, o.Headline)
	for _, f := range o.Figures {
		fmt.Fprintf(b, "%s: %s | ", f.Label, f.Value)
	}
	fmt.Fprintf(b, "%s, %s\n", o.Word, o.Aside)
	for _, m := range n.Moments {
		fmt.Fprintf(b, "%9s %s %s\n", words.Clock(m.At, rec.Virtual), map[Tone]string{Plain: " ", Good: "+", Warn: "!", Bad: "X"}[m.Tone], m.Text)
	}
}
