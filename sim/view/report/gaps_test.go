package report

import (
	"bytes"
	"io"
	"testing"

	"github.com/stretchr/testify/require"

	"statefulsim/sim"
	"statefulsim/sim/trace"
)

// Whoever reads only the comment or the results of CI learns what was not simulated, too.
func TestGapsInEveryForm(t *testing.T) {
	rec := crash()
	rec.Events = append(rec.Events, sim.Event{Seq: rec.Total() + 1, Kind: trace.KindContainer, Name: "dump-x7k2p/dump", Verb: trace.VerbSkip, Reason: trace.ReasonSkipped,
		Data: trace.Skipped{Why: "pgbackrest is not simulated", Unsimulated: true}})
	for _, form := range []interface {
		Add(*sim.Recording, Context)
		Write(io.Writer) error
	}{&Markdown{}, &JUnit{}, &Several{}} {
		var out bytes.Buffer
		form.Add(rec, Context{})
		require.NoError(t, form.Write(&out))
		require.Contains(t, out.String(), "pgbackrest is not simulated")
	}
}
