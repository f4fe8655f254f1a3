package story

import (
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"statefulsim/scenarios"
)

func TestElectoratesOfModels(t *testing.T) {
	runs, err := scenarios.Find("databases-side-by-side")
	require.NoError(t, err)
	for _, variant := range []string{"etcd", "mongodb"} {
		t.Run(variant, func(t *testing.T) {
			run := runs[slices.IndexFunc(runs, func(s *scenarios.Scenario) bool { return s.Variant == variant })]
			s := Of(lengthened(t, run, 0, true))
			set, crashed, next := s.ElectingSets()[0], s.Rec.Failovers[0].At, s.Rec.Primaries[len(s.Rec.Primaries)-1]
			winner := func(at time.Duration) *Elector {
				members := s.ElectorateAt(set, at).Members
				return &members[slices.IndexFunc(members, func(m Elector) bool { return m.Pod == next.Pod })]
			}
			following := winner(crashed - time.Second)
			require.False(t, following.Overdue)
			require.Equal(t, EntryApplied, following.Stage(following.Stored-2))

			at := crashed + following.Timeout/2
			require.InDelta(t, at-crashed, winner(at).Silence(at), float64(following.Usual()))

			elected := winner(next.From + time.Second)
			require.Len(t, elected.Votes, elected.Quorum)
			require.Equal(t, elected.Term, elected.TermAt(elected.Stored))
		})
	}
}
