package oncall

import (
	"fmt"
	"math"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"statefulsim/scenarios/lang"
)

func TestIncidentsAreComplete(t *testing.T) {
	require.GreaterOrEqual(t, len(All()), 12)
	for _, in := range All() {
		assert.Regexp(t, fmt.Sprintf("^%02d-", in.Number), in.ID)
		for _, text := range []lang.Text{in.Page, in.Title, in.Cause, in.Why} {
			assert.NotEmpty(t, text, in.ID)
			assert.Empty(t, text.Lacks(), in.ID)
		}
		assert.NotEmpty(t, in.Evidence, in.ID)
		s, err := in.untilPage()
		require.NoError(t, err, in.ID)
		require.Len(t, s.Clients, 1, "%s: the screen and the score are about one client", in.ID)
		assert.True(t, s.Clients[0].Writes, in.ID)
		for _, step := range s.Steps {
			assert.Less(t, step.At, in.PagedAt, "%s: only the learner acts after the page", in.ID)
		}
	}
}

func TestEveryPositiveNumberPicksAnIncident(t *testing.T) {
	for _, number := range []int{1, len(All()), len(All()) + 1, math.MaxInt} {
		in, err := Pick(number)
		require.NoError(t, err)
		assert.Equal(t, number, in.Number)
	}
	_, err := Pick(0)
	assert.ErrorContains(t, err, "choose a number from 1 to")
}

func TestANewIncidentTakesOnlyItsShareOfNumbers(t *testing.T) {
	all, picked := All(), map[string]int{}
	earlier, added := all[:len(all)-1], all[len(all)-1]
	for number := 1; number <= 100*len(all); number++ {
		id := pickAmong(all, number).ID
		assert.Contains(t, []string{pickAmong(earlier, number).ID, added.ID}, id)
		picked[id]++
	}
	for _, in := range all {
		assert.InDelta(t, 100, picked[in.ID], 40, in.ID)
	}
}
