package why_test

import (
	"context"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"statefulsim/sim/why"
	"statefulsim/sim/why/cure"
)

// cronJob is a backup that starts every minute, with more fields of the CronJob's spec, the pod's and the container's.
func cronJob(spec, pod, container string) string {
	return `- {apiVersion: batch/v1, kind: CronJob, metadata: {name: backup}, spec: {schedule: "* * * * *", ` + spec + `jobTemplate: {spec: {template: {spec: {restartPolicy: Never, ` + pod +
		`containers: [{name: dump, image: "dump:1"` + container + `}]}}}}}}`
}

// One run of a backup that cannot start stands for those after it, and its cure lets a run succeed.
func TestBackupsThatDoNotStart(t *testing.T) {
	const (
		mounted  = `volumes: [{name: copies, persistentVolumeClaim: {claimName: copies}}], `
		complete = "tried: a Job of backup is complete"
	)
	for _, c := range []struct{ name, more, rule, cure, tried string }{
		{"a pod larger than any node", cronJob("", "", ", resources: {requests: {memory: 64Gi}}"), "filters", "kubectl patch cronjob backup --type=json", "unknown here, so not tried"},
		{"a claim that nobody has created", cronJob("", mounted, ", volumeMounts: [{name: copies, mountPath: /copies}]"), "each claim that it mounts exists", "kubectl apply -f copies.yaml", complete},
		{"a quota without room", cronJob("", "", "") + "\n" + `- {apiVersion: v1, kind: ResourceQuota, metadata: {name: few}, spec: {hard: {pods: "1"}}}`, "The ResourceQuota few has no room", `--type=merge -p '{"spec":{"hard":{"pods":"4"}}}'`, complete},
	} {
		t.Run(c.name, func(t *testing.T) {
			rec := setting{replicas: "1", length: "230s", more: c.more}.run(t)
			about, err := why.Named(rec, rec.Virtual, "cronjob/backup")
			require.NoError(t, err)
			found := cure.Prove(context.Background(), rec, rec.Virtual, why.Of(rec, rec.Virtual, about))
			require.Len(t, found, 1, "%v", said(found))
			require.Len(t, found[0].Like, 2)
			require.Contains(t, found[0].Rule, c.rule)
			require.Contains(t, found[0].Cure[0].Line(), c.cure)
			require.Contains(t, found[0].Cure[0].Line(), c.tried)
		})
	}
}

func TestBackupsThatWait(t *testing.T) {
	rec := setting{replicas: "1", more: cronJob("concurrencyPolicy: Forbid, ", "nodeSelector: {pool: none}, ", "")}.run(t)
	require.Contains(t, strings.Join(why.At(rec, rec.Virtual)[0].Details, "\n"), "starts no other Job until this one ends")
	rec = setting{replicas: "1", more: cronJob("suspend: true, ", "", "")}.run(t)
	about, err := why.Named(rec, rec.Virtual, "cronjob/backup")
	require.NoError(t, err)
	require.Equal(t, "CronJob backup is suspended: it creates no Jobs while spec.suspend is true", about.Fine())
}

// A proxy beside a dump keeps its Job running for ever: it is to be a native sidecar.
func TestProxyBesideDump(t *testing.T) {
	rec := setting{replicas: "1", length: "230s", more: cronJob("concurrencyPolicy: Forbid, ", "", `}, {name: proxy, image: "cloud-sql-proxy:2.11", args: [shop]`)}.run(t)
	found := cure.Prove(t.Context(), rec, rec.Virtual, why.At(rec, rec.Virtual))
	require.Contains(t, found[0].Rule, "dump has finished, but proxy runs until somebody stops it")
	require.Contains(t, found[0].Cure[0].Line(), " && kubectl delete job backup-")
	require.Contains(t, found[0].Cure[0].Line(), "   # tried: a Job of backup is complete", found[0].Tried)
}
