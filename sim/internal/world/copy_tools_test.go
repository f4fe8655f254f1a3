package world

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"statefulsim/scenarios"
)

// Only the active pod of Vault gives a snapshot. A Vault that begins anew is sealed, and takes the snapshot of another one only by force.
func TestSnapshotsOfVault(t *testing.T) {
	job := func(name, script string) string {
		return "\n- {apiVersion: batch/v1, kind: Job, metadata: {name: " + name + "}, spec: {suspend: true, template: {spec: {restartPolicy: Never, containers: [{name: c, image: \"hashicorp/vault:1.18\", command: [sh, -c, '" +
			"for i in 0 1 2; do export VAULT_ADDR=http://vault-$i.vault:8200; " + script + "; done; true']}]}}}}"
	}
	start := func(at, name string) string {
		return "\n- {at: " + at + `, kubectl: "patch job ` + name + ` -p '{\"spec\": {\"suspend\": false}}'"}`
	}
	s, err := scenarios.Parse("vault.yaml", []byte(`
for: 5m
manifests:
- {apiVersion: v1, kind: Service, metadata: {name: vault}, spec: {clusterIP: None, publishNotReadyAddresses: true, selector: {app: vault}, ports: [{port: 8200}]}}
- apiVersion: apps/v1
  kind: StatefulSet
  metadata: {name: vault}
  spec:
    replicas: 3
    serviceName: vault
    podManagementPolicy: Parallel
    selector: {matchLabels: {app: vault}}
    template: {metadata: {labels: {app: vault}}, spec: {containers: [{name: vault, image: "hashicorp/vault:1.18", args: [server], volumeMounts: [{name: data, mountPath: /vault/data}]}]}}
    volumeClaimTemplates: [{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}]`+
		job("save", "vault operator raft snapshot save /tmp/$i && aws s3 cp /tmp/$i s3://a/copy")+
		job("load", "aws s3 cp s3://a/copy /tmp/copy; vault operator raft snapshot restore /tmp/copy")+
		job("force", "aws s3 cp s3://a/copy /tmp/copy; vault operator raft snapshot restore -force /tmp/copy")+`
runs: {vault: raft}
clients: [{name: app, writes: vault, from: 30s, until: 90s}, {name: before, reads: vault, from: 170s, until: 180s}, {name: after, reads: vault, from: 220s}]
steps:`+start("60s", "save")+`
- {at: 100s, kubectl: scale sts/vault --replicas=0}
- {at: 120s, kubectl: delete pvc --all}
- {at: 130s, kubectl: scale sts/vault --replicas=3}`+start("180s", "load")+start("200s", "force")+"\n"), nil)
	require.NoError(t, err)
	rec := run(t, s, 1)
	failures := map[string]int{}
	for _, detail := range details(rec, "Error") {
		for _, says := range []string{"incomplete snapshot", "is a standby", "using a different set of unseal keys"} {
			if strings.Contains(detail, says) {
				failures[says]++
			}
		}
	}
	require.Equal(t, map[string]int{"incomplete snapshot": 2, "is a standby": 6, "using a different set of unseal keys": 1}, failures)
	require.Equal(t, 1, strings.Count(strings.Join(details(rec, "Assumed"), "\n"), "people have initialised and unsealed the new one"))
	require.Zero(t, rec.Clients[1].Acknowledged, "it is sealed")
	require.Positive(t, rec.Clients[2].Acknowledged)
}

// A hook dumps the database before its pod is backed up, and one after the restore loads the dump.
func TestHooksThatCopyADatabase(t *testing.T) {
	s, err := scenarios.Parse("hooks.yaml", []byte(`
for: 5m
manifests:
- manifests/velero.yaml
- {apiVersion: v1, kind: Service, metadata: {name: wiki}, spec: {clusterIP: None, selector: {app: wiki}, ports: [{port: 3306}]}}
- apiVersion: apps/v1
  kind: StatefulSet
  metadata: {name: wiki}
  spec:
    serviceName: wiki
    selector: {matchLabels: {app: wiki}}
    template:
      metadata:
        labels: {app: wiki}
        annotations:
          backup.velero.io/backup-volumes: dump
          pre.hook.backup.velero.io/command: '["sh", "-c", "mariadb-dump --all-databases > /dump/all.sql"]'
          post.hook.restore.velero.io/command: '["sh", "-c", "mariadb < /dump/all.sql"]'
      spec:
        containers: [{name: db, image: "mariadb:11.4", volumeMounts: [{name: data, mountPath: /var/lib/mysql}, {name: dump, mountPath: /dump}]}]
        volumes: [{name: dump, emptyDir: {}}]
    volumeClaimTemplates: [{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}]
files:
  backup.yaml: [{apiVersion: velero.io/v1, kind: Backup, metadata: {name: b, namespace: velero}, spec: {includedNamespaces: [default], snapshotVolumes: false}}]
  restore.yaml: [{apiVersion: velero.io/v1, kind: Restore, metadata: {name: r, namespace: velero}, spec: {backupName: b, namespaceMapping: {default: copy}}}]
runs: {wiki: replicated}
clients: [{name: writer, writes: wiki, from: 30s, until: 100s}, {name: reader, reads: wiki, namespace: copy, from: 4m}]
steps: [{at: 100s, kubectl: apply -f backup.yaml}, {at: 130s, kubectl: apply -f restore.yaml}]
expect: [{name: the copy has the data, finally: client.reader.found > 20}]
`), manifests(t))
	require.NoError(t, err)
	rec := run(t, s, 1)
	require.True(t, rec.Passed(), "%+v", details(rec, "Error"))
}

// A copy that takes longer to download than a caller waits for an answer arrives all the same.
func TestLargeCopyFromTheObjectStore(t *testing.T) {
	s, err := scenarios.Parse("large.yaml", []byte(`
for: 20m
manifests:
- {apiVersion: v1, kind: Service, metadata: {name: db}, spec: {clusterIP: None, selector: {app: db}, ports: [{port: 3306}]}}
- apiVersion: apps/v1
  kind: StatefulSet
  metadata: {name: db}
  spec:
    serviceName: db
    selector: {matchLabels: {app: db}}
    template: {metadata: {labels: {app: db}}, spec: {containers: [{name: db, image: "mysql:8.4", volumeMounts: [{name: data, mountPath: /data}]}]}}
    volumeClaimTemplates: [{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 50Gi}}}}]
- {apiVersion: batch/v1, kind: Job, metadata: {name: copy}, spec: {backoffLimit: 0, template: {spec: {restartPolicy: Never, containers: [{name: c, image: "mysql:8.4",
  command: [sh, -ec, "sleep 60; mysqldump -h db --all-databases > /tmp/a; aws s3 cp /tmp/a s3://a/a; aws s3 cp s3://a/a /tmp/b"]}]}}}}
runs: {db: {process: replicated, data: 10Gi}}
expect: [{name: it is there, finally: job.copy.complete}]
`), nil)
	require.NoError(t, err)
	rec := run(t, s, 1)
	require.True(t, rec.Passed(), "%+v", details(rec, "Error"))
}
