package search

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestStepsAreCheckedBeforeAnyRuns(t *testing.T) {
	right := []string{
		"delete mysqlcluster shop", "kubectl delete shop-0", "scale shop 5", "set partition shop 2", "set image shop db:2", "delete pod prod/shop-0",
		`patch my shop --type=merge -p '{"spec":{"size":4}}'`, "crash the node of shop-0 for 1m", "restart shop", "heal all", "why shop-0",
		"kubectl logs shop-0 --tail 3", "step 60s", "--context east kill shop-0", "delete my shop --context east",
	}
	_, err := ReadSteps(right)
	require.NoError(t, err)
	for line, want := range map[string]string{
		"delte mysqlcluster shop":            `did you mean "delete"?`,
		"kubectl delte mysqlcluster shop":    `did you mean "delete"?`,
		"delete mysqlcluster shop --wiat":    `did you mean "--wait"?`,
		"patch my shop --type=mrege -p {}":   `did you mean "merge"?`,
		`patch my shop -p '{"spec":{"a":4}'`: "one JSON or YAML document",
		"patch my shop -p '{}":               "a quote is not closed",
		"crash node-a for ever":              "is not a duration",
		"apply -f manifests":                 "files cannot be read here",
		"edit my shop":                       "is not simulated",
	} {
		_, err := ReadSteps([]string{right[0], line})
		require.ErrorContains(t, err, "step 2: ", line)
		require.ErrorContains(t, err, want)
	}
}
