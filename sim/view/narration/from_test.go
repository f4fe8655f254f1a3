package narration

import (
	"os"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"statefulsim/scenarios"
)

func TestTheSetsOfARealClusterAreUpFromTheBeginning(t *testing.T) {
	headline := func(steps string) string {
		s, err := scenarios.Parse("s.yaml", []byte("for: 1m\nfrom: before.yaml.gz\n"+steps), os.DirFS("../../whatif/testdata/clusters/5-drain-data-b1"))
		require.NoError(t, err)
		n, _ := narrate(t, s)
		return n.Outcome.Headline
	}
	assert.Contains(t, headline(""), "is up with")
	assert.Contains(t, headline("steps: [{at: 5s, kubectl: delete pod orders-0 -n data}]"), "data/orders")
}
