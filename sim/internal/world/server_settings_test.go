package world

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"statefulsim/scenarios"
)

// Some tools fail because of how a server is set up.
func TestToolsThatServersRefuse(t *testing.T) {
	const (
		mysql  = "mysql:8.4"
		reload = "mysqldump -h db --single-transaction --databases shop > /tmp/x; mysql -h db < /tmp/x"
		oplog  = "mongodump --host db --port 3306 --oplog --archive=/tmp/x"
	)
	for _, c := range []struct{ image, args, script, told string }{
		{mysql, "--gtid-mode=ON", reload, "ERROR 3546 (HY000): @@GLOBAL.GTID_PURGED cannot be changed"},
		{mysql, "--gtid-mode=ON, --group-replication-group-name=a", reload, "ERROR 3911 (HY000): Cannot update GTID_PURGED with the Group Replication plugin running"},
		{mysql, "--gtid-mode=ON", strings.Replace(reload, "--databases", "--set-gtid-purged=OFF --databases", 1), ""},
		{mysql, "--gtid-mode=ON", strings.Replace(reload, "mysql -h db < /tmp/x", "grep -v GTID_PURGED /tmp/x | mysql -h db", 1), ""},
		{mysql, "--log-bin", reload, ""},
		{"mongo:7", "--bind_ip_all", oplog, "a server that belongs to no replica set has no oplog"},
		{"mongo:7", "--replSet, rs", oplog, ""},
		{"mongo:7", "--config, /etc/of-the-image", oplog, ""},
	} {
		s, err := scenarios.Parse("refused.yaml", []byte(`for: 10m
manifests:
- {apiVersion: v1, kind: Service, metadata: {name: db}, spec: {clusterIP: None, selector: {app: db}, ports: [{port: 3306}]}}
- {apiVersion: apps/v1, kind: StatefulSet, metadata: {name: db}, spec: {serviceName: db, selector: {matchLabels: {app: db}}, template: {metadata: {labels: {app: db}}, spec: {containers: [{name: db, image: "`+c.image+`", args: [`+c.args+`]}]}}}}
- {apiVersion: batch/v1, kind: CronJob, metadata: {name: dump}, spec: {schedule: "*/8 * * * *", jobTemplate: {spec: {backoffLimit: 0, template: {spec: {restartPolicy: Never,
    containers: [{name: d, image: "`+c.image+`", command: [sh, -ec, "`+c.script+`"]}]}}}}}}
runs: {db: replicated}
clients: [{name: app, writes: db, rate: 0.2, from: 1m}]
`), nil)
		require.NoError(t, err)
		rec := run(t, s, 1)
		said := strings.Join(details(rec, "Error"), "\n")
		require.Contains(t, said, c.told, c)
		require.Equal(t, c.told == "", said == "", "%+v: %s", c, said)
		require.NotEmpty(t, strings.Join(details(rec, "Completed"), "")+said, "the script has run")
	}
}
