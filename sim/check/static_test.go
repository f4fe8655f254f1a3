package check

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// A claim takes the volume that the manifests have for it, even if its class is not in the files. So its pod cannot leave that node.
func TestAnAssumedClassLeavesClaimsToTheirVolumes(t *testing.T) {
	set := strings.Replace(storedIn("CONTAINER", postgresServer), "accessModes:", "storageClassName: fast, accessModes:", 1)
	require.Contains(t, set, "storageClassName: fast")
	c, _ := whole(t, set+`
---
{apiVersion: v1, kind: PersistentVolume, metadata: {name: one}, spec: {storageClassName: fast, capacity: {storage: 1Ti}, accessModes: [ReadWriteOnce], local: {path: /mnt/a},
 nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [w1]}]}]}}}}
`, "out-of-service")
	require.Equal(t, "no", verdicts(c)["out-of-service"])
}
