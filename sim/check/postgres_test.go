package check

import (
	"strings"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/require"

	"statefulsim/sim/check/rules"
	"statefulsim/sim/simtest/heavy"
)

// initdb takes only an empty directory, and an init container that puts a file there runs before it.
func TestFilesBeforeInitdb(t *testing.T) {
	const at = "/var/lib/postgresql/data"
	for _, c := range []struct {
		script, env string
		refused     bool
	}{
		{"echo x=1 >> /disk/postgresql.conf", "", true},
		{"chmod 700 /disk && touch /disk/a", "", true},
		{"echo x=1 >> /disk/postgresql.conf", at + "/pgdata", false},
		{"[ -s /disk/PG_VERSION ] && echo x=1 >> /disk/postgresql.conf", "", false},
		{"if [ -f /disk/PG_VERSION ]; then touch /disk/a; fi", "", false},
		{"mkdir -p /disk", "", false},
	} {
		container := "image: 'postgres:17'"
		if c.env != "" {
			container += ", env: [{name: PGDATA, value: " + c.env + "}]"
		}
		first := "initContainers: [{name: first, image: 'busybox:1', command: [sh, -c, '" + c.script + "'], volumeMounts: [{name: data, mountPath: /disk}]}]"
		a := found(t, storedIn("CONTAINER", container, "PATH", at, "POD", first), "does-not-start")
		require.Equal(t, c.refused, a != nil, "%+v", c)
		if a != nil {
			require.Contains(t, a.What, "a script puts "+at)
			require.Equal(t, rules.Should, a.Severity, "who has data already starts")
		}
	}
}

// onNodes is a database with a directory of its node.
func onNodes(container, mount string) string {
	text, _, _ := strings.Cut(storedIn("CONTAINER", container, "PATH", mount), "  volumeClaimTemplates")
	return text + "      volumes: [{name: data, hostPath: {path: /mnt/db}}]\n"
}

// A directory beside that of the data holds nothing.
func TestDirectoryBesideTheData(t *testing.T) {
	manifest := onNodes("image: 'postgres:16'", "/var/lib/postgresql/dat")
	require.Nil(t, found(t, manifest, "data-on-node"))
	a := found(t, manifest, "no-data-volume")
	require.Equal(t, "the data is in /var/lib/postgresql/data, which is in the container: no volume is mounted there", a.What)
	require.NotNil(t, found(t, onNodes("image: 'postgres:16'", "/var/lib/postgresql/data"), "data-on-node"))
	require.NotNil(t, found(t, onNodes("image: 'postgres:18'", "/var/lib/postgresql"), "data-on-node"))
}

// What went with a pod is lost, whether a client notices that or not, and the pod that follows has none of it.
func TestDataThatGoWithTheirPod(t *testing.T) {
	heavy.Test(t)
	const service = "---\n{apiVersion: v1, kind: Service, metadata: {name: db}, spec: {selector: {app: db}, ports: [{port: 5432}]}}\n"
	inPod := strings.Replace(onNodes("image: 'postgres:16'", "/var/lib/postgresql/data"), "hostPath: {path: /mnt/db}", "emptyDir: {}", 1)
	for _, c := range []struct{ manifest, drill, because string }{
		{inPod, "delete", "it starts as a new, empty database: its data was in the emptyDir data, which went with the pod"},
		{inPod + service, "delete", "it starts as a new, empty database: its data was in the emptyDir data, which went with the pod"},
		{storedIn("CONTAINER", "image: 'postgres:16'", "PATH", "/var/lib/postgresql") + service, "kill", "db-0 starts as"},
	} {
		found := card(t, fstest.MapFS{"m.yaml": {Data: []byte(c.manifest)}}, "m.yaml", Options{Drills: []string{c.drill, "bad-update"}})
		rows := found.rows()
		require.Equal(t, Lost, rows[0].worst.Verdict, c.manifest)
		require.Contains(t, strings.Replace(rows[0].worst.Reason, "it starts as", map[bool]string{true: "db-0 starts as", false: "it starts as"}[c.drill == "kill"], 1), c.because)
		require.Equal(t, "all data", rows[0].lost())
		for _, is := range found.Results {
			for _, stuck := range is.Stuck {
				require.NotContains(t, strings.Join(stuck.Cure, " "), "its volume is kept")
				require.NotContains(t, strings.Join(stuck.Cure, " "), "save the data before")
			}
		}
	}
}

// A set may be called as a pod of another one: db-1 beside db. Its standbys copy db-1, and not db.
func TestSetsCalledAsPods(t *testing.T) {
	manifest := strings.NewReplacer("NAME", "any", "HOST", "db-1", "metadata: {name: main}", "metadata: {name: db-1}", "{name: first}", "{name: db-1}", "serviceName: first", "serviceName: db-1").Replace(twoSets) +
		"---\n" + storedIn("CONTAINER", "image: 'postgres:16'", "PATH", "/var/lib/postgresql/data")
	base := baseOf(t, manifest)
	for i := range base.Sets {
		require.Equal(t, base.Sets[i].Name == "copy", base.Follows(&base.Sets[i]), base.Sets[i].Name)
	}
}

// Patroni needs the API server only if it keeps the lease of its primary there.
func TestStoreOfPatroni(t *testing.T) {
	for env, needs := range map[string]bool{"ETCD3_HOSTS": false, "KUBERNETES_LABELS": true} {
		c := cardOf(t, reachedBy("image: 'ghcr.io/zalando/spilo-16:3.2-p3', env: [{name: SCOPE, value: db}, {name: "+env+", value: x}]", serviceOf("db", anyPod)), "control-plane")
		down, _ := c.Results[1].down()
		require.Equal(t, needs, down > 60, env)
	}
}

// PostgreSQL reads the files beside its data unless it is configured with others.
func TestSettingsThatPostgresDoesNotRead(t *testing.T) {
	const settings = "{name: s, mountPath: /etc/postgresql/pg_hba.conf, subPath: pg_hba.conf}, {name: data, mountPath: /var/lib/postgresql/data}"
	manifest := func(container string) string {
		return strings.Replace(storedIn("CONTAINER", container, "PATH", "X", "POD", "volumes: [{name: s, configMap: {name: s}}]"), "{name: data, mountPath: X}", settings, 1) +
			"---\n{apiVersion: v1, kind: ConfigMap, metadata: {name: s}, data: {pg_hba.conf: 'host all all all md5'}}\n"
	}
	require.Contains(t, found(t, manifest("image: 'postgres:16'"), "settings-ignored").What, "/etc/postgresql/pg_hba.conf")
	require.NotNil(t, found(t, strings.Replace(manifest("image: 'postgres:16'"), "/etc/postgresql/pg_hba.conf, subPath: pg_hba.conf", "/etc/postgresql/conf.d", 1), "settings-ignored"))
	require.Nil(t, found(t, manifest("image: 'postgres:16', args: [-c, hba_file=/etc/postgresql/pg_hba.conf]"), "settings-ignored"))
}

// A Job whose container lacks a variable never starts, and copies nothing.
func TestDumpWithoutItsKey(t *testing.T) {
	const job = "{apiVersion: batch/v1, kind: CronJob, metadata: {name: nightly}, spec: {schedule: '0 2 * * *', jobTemplate: {spec: {template: {spec: {restartPolicy: Never, containers: [{name: c, image: 'postgres:16', " +
		"command: [sh, -c, 'pg_dump -h db app | aws s3 cp - s3://$BUCKET/x'], env: [{name: BUCKET, valueFrom: {configMapKeyRef: {name: app, key: KEY}}}]}]}}}}}}"
	const config = "{apiVersion: v1, kind: ConfigMap, metadata: {name: app}, data: {BUCKET: b}}"
	for key, says := range map[string]string{"BUCKET": "The backup goes to an object store", "BACKUPS": "its container does not start because the ConfigMap app has no key BACKUPS"} {
		all := baseOf(t, reachedBy("image: 'postgres:16'", serviceOf("db", anyPod), strings.Replace(job, "KEY", key, 1), config)).copies()
		require.Contains(t, all[0].Says, says)
		for _, other := range all[1:] {
			require.NotContains(t, other.Says, "nightly may back up")
		}
	}
}

// Redis in a directory of its node finds there what it has written when its process restarts, and no more.
func TestLogOfRedisOnANode(t *testing.T) {
	require.NotNil(t, found(t, onNodes("image: 'redis:7'", "/data"), "no-log"))
	require.Nil(t, found(t, strings.Replace(onNodes("image: 'redis:7'", "/data"), "hostPath: {path: /mnt/db}", "emptyDir: {}", 1), "no-log"), "it needs a disk first")
}

// Nothing deletes what PostgreSQL archives, unless a script does.
func TestArchiveOnTheSameDisk(t *testing.T) {
	for args, said := range map[string]bool{
		"archive_mode=on, -c, 'archive_command=cp %p /data/archive/%f'":                            true,
		"archive_mode=off, -c, 'archive_command=cp %p /data/archive/%f'":                           false,
		"archive_mode=on, -c, 'archive_command=cp %p /archive/%f'":                                 false,
		"archive_mode=on, -c, 'archive_command=cp %p /data/archive/%f; pg_archivecleanup /data x'": false,
	} {
		container := "image: 'postgres:16', env: [{name: PGDATA, value: /data/pgdata}], args: [-c, " + args + "]"
		require.Equal(t, said, found(t, storedIn("CONTAINER", container), "never-purged") != nil, args)
		tidied := storedIn("CONTAINER", container, "POD", "initContainers: [{name: tidy, image: busybox, command: [rm, -rf, /data/lost+found]}]")
		require.Equal(t, said, found(t, tidied, "never-purged") != nil, "it deletes something else")
	}
}

// What must change for a server to start comes first, and what matters only in a start that takes minutes last.
func TestWhatMustChangeFirst(t *testing.T) {
	const probe = "livenessProbe: {exec: {command: [pg_isready]}}"
	manifest := strings.Replace(storedIn("CONTAINER", "image: 'postgres:18', "+probe, "PATH", "/var/lib/postgresql/data"), "  serviceName: db", "  serviceName: db\n  replicas: 2", 1)
	found := card(t, fstest.MapFS{"m.yaml": {Data: []byte(manifest)}}, "m.yaml", Options{Drills: []string{"slow-start"}})
	require.Equal(t, "does-not-start", found.Advice[0].Rule)
	require.Contains(t, found.Advice[0].YAML, "mountPath: /var/lib/postgresql}")
	require.False(t, found.Advice[0].later)
	found = card(t, fstest.MapFS{"m.yaml": {Data: []byte(strings.Replace(manifest, "postgres:18", "postgres:17", 1))}}, "m.yaml", Options{Drills: []string{"slow-start"}})
	require.Equal(t, "separate-databases", found.Advice[0].Rule)
}

// A probe that the kubelet does not fill in is meant for a shell, which knows all variables.
func TestProbeWithSeveralVariables(t *testing.T) {
	const container = "image: 'postgres:16', env: [{name: DB, value: app}, {name: WHO, valueFrom: {secretKeyRef: {name: s, key: k}}}], livenessProbe: {exec: {command: [pg_isready, -U, $(WHO), -d, $(DB)]}}"
	require.Contains(t, found(t, storedIn("CONTAINER", container, "PATH", "/var/lib/postgresql/data"), "command-words").YAML, `pg_isready -U \"$WHO\" -d \"$DB\"`)
}
