package check

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// The only pod leaves its dead node at once, and then waits six minutes for its volume.
func TestAnOutageIsJudgedAfterTheForceDetach(t *testing.T) {
	const hasty = "      terminationGracePeriodSeconds: 0\n      containers:"
	const redis = "image: 'redis:7', args: [--appendonly, 'yes', --appendfsync, always]"
	_, results := ran(t, kept("1", redis, "      containers:", hasty), "node-lost")
	lost := results["node-lost"]
	require.Equal(t, Yes, lost.Verdict, lost.Reason)
	require.Greater(t, lost.outcome().Downtime.Minutes(), 11.0)
}

func TestATrialNamesTheLossOfAPlainRun(t *testing.T) {
	free, _, _ := strings.Cut(kept("1", "image: 'redis:7', args: [--appendonly, 'yes']"), "  volumeClaimTemplates")
	free += "      volumes: [{name: data, hostPath: {path: /srv/redis}}]\n"
	pinned := free + "      nodeSelector: {kubernetes.io/hostname: rack-7}\n"
	_, without := ran(t, pinned, "out-of-service")
	_, with := ran(t, free, "out-of-service")
	before, after := without["out-of-service"], with["out-of-service"]

	s := symptom{Result: before, harm: before.harm(), after: &after}
	require.Equal(t, "it comes back, but loses all its data", resultWithFix([]*symptom{&s}))
	var c comparison
	c.add(before.Drill, pair{&before, &after})
	require.False(t, c.proof("").helps, "it must not be offered as a fix")
	require.Equal(t, "loses all its data in out-of-service", c.proof("").detail)
}
