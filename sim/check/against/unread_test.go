package against

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

const postgres = `apiVersion: apps/v1
kind: StatefulSet
metadata: {name: db}
spec:
  serviceName: db
  selector: {matchLabels: {app: db}}
  template:
    metadata: {labels: {app: db}}
    spec:
      containers:
        - name: db
          image: postgres:17.2
          args: [-c, config_file=/etc/pg/pg.conf, -c, work_mem=4MB]
          env: [{name: POSTGRES_PASSWORD, valueFrom: {secretKeyRef: {name: login, key: password}}}]
          resources: {limits: {memory: 2Gi}}
          readinessProbe: {exec: {command: [pg_isready]}, periodSeconds: 2}
          volumeMounts: [{name: data, mountPath: /var/lib/postgresql/data}, {name: conf, mountPath: /etc/pg}]
      volumes: [{name: conf, configMap: {name: conf}}]
  volumeClaimTemplates: [{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 10Gi}}}}]
---
{apiVersion: v1, kind: Service, metadata: {name: db}, spec: {clusterIP: None, selector: {app: db}, ports: [{port: 5432}]}}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: conf}
data:
  hba.conf: host all all all scram-sha-256
  pg.conf: |
    listen_addresses = '*'
    wal_level = replica
`

func TestSameOnlyIfUnderstood(t *testing.T) {
	for _, pairs := range [][]string{
		{", -c, work_mem=4MB", "", "wal_level =", "work_mem = 4MB\n    wal_level ="},
		{"    wal_level =", "    # for standbys\n    wal_level ="},
		{"work_mem=4MB", "work_mem=4MB, -c, fsync=on"},
		{"17.2", "17.5"}, {"2Gi", "3Gi"}, {"periodSeconds: 2", "periodSeconds: 3"},
		{"metadata: {name: db}", "metadata: {name: db, labels: {team: a, helm.sh/chart: db-2}}"},
		{"          readinessProbe:", "          startupProbe: {exec: {command: [pg_isready]}, failureThreshold: 90}\n          readinessProbe:"},
	} {
		r := compare(t, postgres, changed(t, postgres, pairs...))
		assert.Regexp(t, `^SAME `, r.Verdict, pairs)
	}
	for name, pair := range map[string][2]string{
		"the setting work_mem of db":        {"4MB", "4GB"},
		"the setting wal_level of db":       {"= replica", "= minimal"},
		"the file /etc/pg/hba.conf of db":   {"scram-sha-256", "reject"},
		"the variable POSTGRES_PASSWORD":    {"name: login", "name: other"},
		"the variable TZ of db":             {"env: [", "env: [{name: TZ, value: UTC}, "},
		"the command of db":                 {"args:", "command: [sh, -c, 'rm -f /tmp/x; exec postgres \"$@\"', sh]\n          args:"},
		"the image of db":                   {"17.2", "17.2-alpine"},
		"limits.memory in StatefulSet db":   {"2Gi", "1Gi"},
		"readinessProbe.exec.command":       {"[pg_isready]", "[psql]"},
		"securityContext.fsGroup":           {"      containers:", "      securityContext: {fsGroup: 5}\n      containers:"},
		"defaultMode":                       {"configMap: {name: conf}", "configMap: {name: conf, defaultMode: 256}"},
		"containers[1].image":               {"      volumes:", "        - {name: proxy, image: 'proxy:1'}\n      volumes:"},
		"velero.io/exclude-from-backup":     {"metadata: {name: db}", "metadata: {name: db, labels: {velero.io/exclude-from-backup: 'true'}}"},
		"spec.sessionAffinity in Service":   {"clusterIP: None", "clusterIP: None, sessionAffinity: ClientIP"},
		"ConfigMap read-through-the-server": {"---\napiVersion: v1", "---\n{apiVersion: v1, kind: ConfigMap, metadata: {name: read-through-the-server}, data: {a: b}}\n---\napiVersion: v1"},
	} {
		r := compare(t, postgres, changed(t, postgres, pair[0], pair[1]))
		assert.Regexp(t, `^OPEN `, r.Verdict, name)
		assert.Contains(t, r.Verdict, name)
	}
}

func TestDataLeftBehind(t *testing.T) {
	require.True(t, compare(t, postgres, changed(t, postgres, "env: [", "env: [{name: PGDATA, value: /var/lib/postgresql/data}, ")).Passed)
	r := compare(t, postgres, changed(t, postgres, "env: [", "env: [{name: PGDATA, value: /var/lib/postgresql/data/pg}, "))
	require.Equal(t, "WORSE  The new pods of db do not find the data: it is in / of the claim data, and they look in /pg of the claim data. "+
		"Cause: env[PGDATA] added, deploy/db.yaml:14.", r.Verdict)
}

func TestMountChangesUnderADoubtedDataDirectory(t *testing.T) {
	solr := strings.NewReplacer("postgres:17.2", "solr:9", "/var/lib/postgresql/data", "/index",
		"env: [", "env: [{name: SOLR_DATA_HOME, value: /index}, ").Replace(postgres)
	r := compare(t, solr, changed(t, solr, "mountPath: /index", "mountPath: /index, subPath: a"))
	require.Regexp(t, `^OPEN .*the data directory of db`, r.Verdict)
}

const cluster = `{apiVersion: postgresql.cnpg.io/v1, kind: Cluster, metadata: {name: pg}, spec: {instances: 2, imageName: "postgresql:16.1",
  affinity: {podAntiAffinityType: preferred}, storage: {size: 1Gi, storageClass: a}, postgresql: {parameters: {work_mem: 1MB}}}}`

func TestNewRiskIsNotTheSame(t *testing.T) {
	require.NotRegexp(t, `^SAME `, compare(t, postgres, changed(t, postgres, "4MB", "4MB, -c, fsync=off")).Verdict)
	stopped := changed(t, postgres, "  serviceName", "  replicas: 0\n  serviceName")
	require.Regexp(t, `^OPEN .*image`, compare(t, stopped, changed(t, stopped, "17.2", "18.0")).Verdict)
}

func TestRequiredSpreadIsBetter(t *testing.T) {
	required := strings.Replace(cluster, "preferred", "required", 1)
	require.Regexp(t, `^BETTER  The pods of pg now have to run on different nodes.* Cause: affinity.podAntiAffinityType`, compare(t, cluster, required).Verdict)
	require.Regexp(t, `^WORSE `, compare(t, required, cluster).Verdict)
}

func TestUnreadInResource(t *testing.T) {
	for name, pair := range map[string][2]string{
		"spec.postgresql.parameters.work_mem": {"1MB", "2MB"},
		"spec.postgresql in Cluster pg":       {", postgresql: {parameters: {work_mem: 1MB}}", ""},
		"the storage class of pg":             {"storageClass: a", "storageClass: b"},
		"the image of pg":                     {"16.1", "17.1"},
	} {
		r := compare(t, cluster, changed(t, cluster, pair[0], pair[1]))
		assert.Regexp(t, `^OPEN `, r.Verdict, name)
		assert.Contains(t, r.Verdict, name)
	}
	quorum := changed(t, cluster, "{parameters:", "{synchronous: {method: any, number: 1}, parameters:")
	assert.Regexp(t, `^OPEN .*synchronous.method`, compare(t, quorum, changed(t, quorum, "any", "first")).Verdict, "it is read, to no effect")
	assert.Regexp(t, `^WORSE  PostgreSQL 15 cannot`, compare(t, cluster, changed(t, cluster, "16.1", "15.1")).Verdict)
}

func TestUnchangedImageIsNoUpgrade(t *testing.T) {
	future := changed(t, postgres, "postgres:17.2", "postgres:99.1",
		"env: [", "env: [{name: PGDATA, value: /var/lib/postgresql/data}, ")
	assert.Regexp(t, `^SAME `, compare(t, future, changed(t, future, "2Gi", "3Gi")).Verdict)
	assert.Regexp(t, `^OPEN .*the image of db`, compare(t, future, changed(t, future, "99.1", "99.2")).Verdict)
}
