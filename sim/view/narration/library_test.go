//go:debug randseednop=0

package narration_test

import (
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
	"statefulsim/sim/simtest/heavy"
	"statefulsim/sim/view/narration"
	"statefulsim/sim/view/story"
)

var update = flag.Bool("update", false, "write the golden files")

// Every scenario of the library tells the story in its golden file, reaches all the moments that it names, and has views that agree.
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
				rec, err := alerts.Run(t.Context(), s, sim.Options{Seed: 1, Logs: true})
				require.NoError(t, err)
				told := story.Of(rec)
				n := narration.Of(told)
				for _, c := range contradictions(told.World(), n) {
					t.Errorf("the views of %s (%s) disagree: %s", s.Name, s.Variant, c)
				}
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

var signs = map[narration.Tone]string{narration.Plain: " ", narration.Good: "+", narration.Warn: "!", narration.Bad: "X"}

func write(b *strings.Builder, n *narration.Narration, rec *sim.Recording) {
	o := &n.Outcome
	fmt.Fprintf(b, "== %s\n%s: %s\n", strings.TrimPrefix(rec.Scenario.Variant+": "+rec.Scenario.Title, ": "), o.Tone, o.Headline)
	for _, f := range o.Figures {
		fmt.Fprintf(b, "%s: %s | ", f.Label, f.Value)
	}
	fmt.Fprintf(b, "%s, %s\n", o.Word, o.Aside)
	for _, m := range n.Moments {
		fmt.Fprintf(b, "%9s %s %s%s\n", words.Clock(m.At, rec.Virtual), signs[m.Tone], m.Text, map[bool]string{true: " [minor]"}[m.Minor])
	}
}
