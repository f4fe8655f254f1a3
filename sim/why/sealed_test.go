package why_test

import (
	"testing"

	"github.com/stretchr/testify/require"
)

// One pod alone would have no quorum.
func TestAllSealedPodsAreUnsealedTogether(t *testing.T) {
	rec := setting{process: "vault", policy: "Parallel", class: "-", length: "100s", steps: "{at: 60s, kill: the pods of web}"}.run(t)
	require.Regexp(t, `# unseal web-0, web-1, web-2 .*tried in the simulation: web-0 is Ready`, answered(t, rec, "web-0"))
}
