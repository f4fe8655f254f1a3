package cure

import (
	"encoding/json"
	"testing"

	"github.com/stretchr/testify/require"

	"statefulsim/sim/why"
)

// The report of a run names the cure without a warning, so trying the other one must not displace it.
func TestARunbookThatKeepsTheDataStandsBeforeOneThatMayLoseIt(t *testing.T) {
	restore := why.Cure{Manual: "bring back the volumes"}
	require.NoError(t, json.Unmarshal([]byte(`{"id": "opensearch/restore-volumes"}`), &restore.Runbook))
	for loses, want := range map[bool][]string{true: {"# bring back the volumes", "# detach"}, false: {"# detach"}} {
		var f why.Finding
		conclude(&f, []trial{{Trial: why.Trial{Helps: true}, cure: why.Cure{Manual: "detach", Loses: loses}}}, []why.Cure{restore})
		var got []string
		for _, c := range f.Cure {
			got = append(got, c.String())
		}
		require.Equal(t, want, got)
	}
}
