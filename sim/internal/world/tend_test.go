package world

import (
	"testing"

	"github.com/stretchr/testify/require"

	"statefulsim/scenarios"
)

// Containers that only move, copy or delete files do so if they work on those of a backup: in the same pod, on the same claim or in the same bucket.
func TestContainersThatTendTheFilesOfBackups(t *testing.T) {
	job := func(name, first, script string) string {
		return `
- apiVersion: batch/v1
  kind: Job
  metadata: {name: ` + name + `}
  spec:
    suspend: true
    backoffLimit: 0
    template:
      spec:
        restartPolicy: Never
        volumes: [{name: work, emptyDir: {}}, {name: copies, persistentVolumeClaim: {claimName: copies}}]
        initContainers: [` + first + `]
        containers: [{name: c, image: "busybox:1", command: [sh, -ec, "` + script + `"], volumeMounts: [{name: work, mountPath: /scratch}, {name: copies, mountPath: /copies}]}]`
	}
	start := func(at, name string) string {
		return "\n- {at: " + at + `, kubectl: "patch job ` + name + ` -p '{\"spec\": {\"suspend\": false}}'"}`
	}
	const dump = `{name: dump, image: "mysql:8.4", command: [bash, -ec, "mysqldump -h db --all-databases > /scratch/a.sql"], volumeMounts: [{name: work, mountPath: /scratch}]}`
	const keep = `{name: keep, image: "mysql:8.4", command: [bash, -ec, "mysqldump -h db --all-databases > /copies/b.sql; aws s3 cp /copies/b.sql s3://copies/b.sql"], volumeMounts: [{name: copies, mountPath: /copies}]}`
	s, err := scenarios.Parse("tend.yaml", []byte(`
for: 8m
manifests:
- {apiVersion: v1, kind: Service, metadata: {name: db}, spec: {clusterIP: None, selector: {app: db}, ports: [{port: 3306}]}}
- {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: copies}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 5Gi}}}}
- apiVersion: apps/v1
  kind: StatefulSet
  metadata: {name: db}
  spec:
    serviceName: db
    selector: {matchLabels: {app: db}}
    template: {metadata: {labels: {app: db}}, spec: {containers: [{name: db, image: "mysql:8.4", volumeMounts: [{name: data, mountPath: /data}]}]}}
    volumeClaimTemplates: [{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}]`+
		job("same-pod", dump, "gzip /scratch/a.sql; mv /scratch/a.sql.gz /copies/")+
		job("same-claim", keep, "true")+
		job("clean", "", "find /copies -name b.sql -delete; aws s3 rm s3://copies --recursive")+
		job("check", "", "[ -s /copies/a.sql.gz ]; [ ! -e /copies/b.sql ]; [ -z $(aws s3 ls s3://copies) ]; rm /copies/a.sql.gz")+
		job("fails", "", "rm /copies/a.sql.gz")+`
runs: {db: {process: replicated, data: 10Mi}}
clients: [{name: app, writes: db, from: 30s}]
steps:`+start("60s", "same-pod")+start("2m", "same-claim")+start("3m", "clean")+start("4m", "check")+start("5m", "fails")+`
expect:
- {name: all files are where they should be, finally: 'job["check"].complete'}
- {name: a file that is gone cannot be deleted, finally: 'job["fails"].failed > 0'}
`), nil)
	require.NoError(t, err)
	rec := run(t, s, 1)
	require.True(t, rec.Passed(), details(rec, "Error"))
	require.Contains(t, details(rec, "Error"), "rm: cannot remove '/copies/a.sql.gz': No such file or directory")
}
