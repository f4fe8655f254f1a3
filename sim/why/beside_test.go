package why_test

import (
	"context"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"statefulsim/sim/why"
	"statefulsim/sim/why/cure"
)

// The answer never says to delete the pod of a database for a backup that wants the database's volume: the backup goes to where that is. Those that came later
// are stuck, too, although only the first was told so.
func TestVolumeOfADatabase(t *testing.T) {
	rec := setting{cluster: "nodes: [{name: a}, {name: b}]", replicas: "1", class: "-", length: "250s", more: `- apiVersion: batch/v1
  kind: CronJob
  metadata: {name: backup}
  spec:
    schedule: "* * * * *"
    jobTemplate: {spec: {template: {spec: {
      restartPolicy: Never,
      affinity: {podAntiAffinity: {preferredDuringSchedulingIgnoredDuringExecution: [{weight: 100, podAffinityTerm: {topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: web}}}}]}},
      containers: [{name: files, image: "restic:1", volumeMounts: [{name: data, mountPath: /data}]}],
      volumes: [{name: data, persistentVolumeClaim: {claimName: data-web-0}}]}}}}`}.run(t)
	stuck := 0
	for _, f := range cure.Prove(context.Background(), rec, rec.Virtual, why.At(rec, rec.Virtual)) {
		if !strings.HasPrefix(f.Object, "Pod backup-") {
			continue
		}
		stuck += 1 + len(f.Like)
		require.True(t, f.Forever, f.Until)
		require.Contains(t, f.Rule, "attached to")
		require.Len(t, f.Tried, 1)
		require.NotContains(t, f.Tried[0].Cure, "delete pod")
		require.Regexp(t, `"podAffinity".*web-0.*"podAntiAffinity".*tried: a Job of backup is complete .* nothing lost;`, f.Cure[0].Line())
	}
	require.Greater(t, stuck, 2)
}
