package world

import (
	"strings"
	"testing"
	"testing/fstest"
	"time"

	"github.com/stretchr/testify/require"

	"statefulsim/scenarios"
	"statefulsim/sim/record"
	"statefulsim/sim/trace"
)

// backedUp runs a replicated database of three instances and a Job that runs a script at 40 s.
func backedUp(t *testing.T, script string, steps ...string) *record.Recording {
	t.Helper()
	job := `- apiVersion: batch/v1
  kind: Job
  metadata: {name: backup}
  spec:
    suspend: true
    template:
      spec:
        restartPolicy: Never
        containers: [{name: c, image: "c:1", command: [bash, -c, "` + script + `"]}]
`
	text := strings.Replace(withRuns(head("Parallel", 3), "data: 1Gi"), "runs: {", job+"runs: {", 1)
	text = strings.ReplaceAll(text, "ports: [{port: 80}]", "ports: [{name: a, port: 3306}, {name: b, port: 5432}]")
	text += "- {at: 40s, kubectl: \"patch job backup -p '{\\\"spec\\\": {\\\"suspend\\\": false}}'\"}\n" + strings.Join(steps, "\n") + "\nfor: 2m\n"
	s, err := scenarios.Parse("backup.yaml", []byte(text), fstest.MapFS{})
	require.NoError(t, err)
	s.Clients = s.Clients[:1]
	rec := run(t, s, 1)
	require.Empty(t, rec.Violations)
	return rec
}

// firstLost and lastLost return when the first and the last lost write were acknowledged.
func lostBetween(rec *record.Recording) (first, last time.Duration) {
	if len(rec.Lost) == 0 {
		return 0, 0
	}
	return rec.Lost[0].At, rec.Lost[len(rec.Lost)-1].At
}

// A dump holds what the database had when it began, a base backup what it had when it ended. The copies take some ten seconds.
func TestRestorePoints(t *testing.T) {
	until := func(script string) time.Duration {
		for _, detail := range details(backedUp(t, script), "Completed") {
			if _, text, is := strings.Cut(detail, "with writes up to "); is {
				at, err := time.ParseDuration(strings.ReplaceAll(text, " ", ""))
				require.NoError(t, err)
				return at
			}
		}
		t.Fatal("nothing was copied by: " + script)
		return 0
	}
	dump := until("mysqldump -h db-primary --single-transaction x > /x")
	require.Greater(t, dump, 40*time.Second)
	require.Greater(t, until("pg_basebackup -h db-primary -D /x"), dump+5*time.Second)
}

// A dump of one database does not say which it is, so MySQL's client must.
func TestLoadNamesTheDatabase(t *testing.T) {
	refused, _ := lostBetween(backedUp(t, "mysqldump -h db-primary --single-transaction x > /x; sleep 20; mysql -h db-primary -u root < /x"))
	require.Zero(t, refused, "nothing was loaded, so nothing was replaced")
	loaded, _ := lostBetween(backedUp(t, "mysqldump -h db-primary --single-transaction --databases x > /x; sleep 20; mysql -h db-primary -u root < /x"))
	require.NotZero(t, loaded)
}

// Clients wait until a dump that locks the tables has ended.
func TestDumpLocksTables(t *testing.T) {
	free := backedUp(t, "mysqldump -h db-primary --single-transaction x > /x")
	locked := backedUp(t, "mysqldump -h db-primary x > /x")
	require.Zero(t, free.Clients[0].Unknown)
	require.Greater(t, locked.Clients[0].Unknown, 5)
	require.Greater(t, locked.Clients[0].Acknowledged, 150, "later it is served again")
}

// Without --clean, a dump of PostgreSQL leaves tables as they are that exist.
func TestDumpThatKeepsTables(t *testing.T) {
	kept := backedUp(t, "pg_dump -h db-primary > /x; sleep 10; psql -h db-primary -f /x")
	require.Empty(t, kept.Lost)
	replaced := backedUp(t, "pg_dump --clean -h db-primary > /x; sleep 10; psql -h db-primary -f /x")
	require.Greater(t, len(replaced.Lost), 20)
}

// How much room a node has is not simulated. The user is told of large files there, unless a limit keeps them small.
func TestDumpOnTheDiskOfANode(t *testing.T) {
	for volume, told := range map[string]string{"": "2.0 GiB to /copies/db.sql, on the disk of its node", "emptyDir: {}": "2.0 GiB to /copies/db.sql", "emptyDir: {sizeLimit: 4Gi}": "", "hostPath: {path: /copies}": ""} {
		mounts := "volumeMounts: [{name: copies, mountPath: /copies}]"
		if volume == "" {
			volume, mounts = "emptyDir: {}", ""
		}
		s, err := scenarios.Parse("node.yaml", []byte(`for: 20m
manifests:
- {apiVersion: v1, kind: Service, metadata: {name: db}, spec: {clusterIP: None, selector: {app: db}, ports: [{port: 3306}]}}
- {apiVersion: apps/v1, kind: StatefulSet, metadata: {name: db}, spec: {serviceName: db, selector: {matchLabels: {app: db}}, template: {metadata: {labels: {app: db}}, spec: {containers: [{name: db, image: "mysql:8.4"}]}}}}
- {apiVersion: batch/v1, kind: CronJob, metadata: {name: dump}, spec: {schedule: "*/8 * * * *", jobTemplate: {spec: {template: {spec: {restartPolicy: Never, volumes: [{name: copies, `+volume+`}],
    containers: [{name: d, image: "mysql:8.4", command: [sh, -ec, "mkdir -p /copies; mysqldump -h db --all-databases > /copies/db.sql"], `+mounts+`}]}}}}}}
runs: {db: {process: replicated, data: 2Gi}}
`), fstest.MapFS{})
		require.NoError(t, err)
		said := details(run(t, s, 1), trace.ReasonAssumed)
		if told == "" {
			require.Empty(t, said, volume)
			continue
		}
		require.Len(t, said, 1, "it is told once")
		require.Contains(t, said[0], told)
	}
}

// pg_dump that is told no database takes the one with the name of the user, which the official image does not create if it is told another name.
func TestDumpWithoutTheNameOfItsDatabase(t *testing.T) {
	const missing = `FATAL: database "shop" does not exist: pg_dump is told no name, and takes that of the user; the server has orders`
	for _, c := range []struct{ creates, mount, script, told string }{
		{"orders", "/data", "pg_dump -U shop", missing},
		{"orders", "/data", "pg_dump -U shop --dbname=", missing},
		{"orders", "/data", "pg_dump -U shop orders", ""},
		{"shop", "/data", "pg_dump -U shop", ""},
		{"orders", "/docker-entrypoint-initdb.d", "pg_dump -U shop", ""}, // a script there may create it
	} {
		s, err := scenarios.Parse("unnamed.yaml", []byte(`for: 12m
manifests:
- {apiVersion: v1, kind: Service, metadata: {name: db}, spec: {clusterIP: None, selector: {app: db}, ports: [{port: 5432}]}}
- {apiVersion: apps/v1, kind: StatefulSet, metadata: {name: db}, spec: {serviceName: db, selector: {matchLabels: {app: db}}, template: {metadata: {labels: {app: db}}, spec: {volumes: [{name: v, emptyDir: {}}],
    containers: [{name: db, image: "postgres:16", env: [{name: POSTGRES_DB, value: `+c.creates+`}], volumeMounts: [{name: v, mountPath: `+c.mount+`}]}]}}}}
- {apiVersion: batch/v1, kind: CronJob, metadata: {name: dump}, spec: {schedule: "*/8 * * * *", jobTemplate: {spec: {template: {spec: {restartPolicy: Never,
    containers: [{name: d, image: "postgres:16", command: [sh, -ec, "`+c.script+` -h db > /tmp/db.sql"]}]}}}}}}
runs: {db: replicated}
`), fstest.MapFS{})
		require.NoError(t, err)
		said := strings.Join(details(run(t, s, 1), "Error"), "\n")
		require.Equal(t, c.told != "", strings.Contains(said, missing), "%+v: %s", c, said)
	}
}

// A dump that loses its server has only a part of the tables, and fails.
func TestDumpOfADyingServer(t *testing.T) {
	rec := backedUp(t, "mysqldump -h db-primary --single-transaction x > /x; echo status $?; [ $? = 2 ]", "- {at: 45s, kill: the primary of db}")
	require.Contains(t, strings.Join(details(rec, "Error"), "\n"), "connection reset by peer")
}

// Without --clean, a dump of PostgreSQL brings back tables that were deleted, although clients go on writing. So does mongorestore without --drop.
func TestRestoreOfDeletedTablesWhileClientsWrite(t *testing.T) {
	for _, script := range []string{
		"pg_dump -h db-primary > /x; sleep 10; psql -h db-primary -c 'DROP TABLE x'; sleep 10; psql -h db-primary -f /x",
		"mongodump --uri=mongodb://db-primary:3306 --archive=/x; sleep 10; mysql -h db-primary -e 'DROP TABLE x'; sleep 10; mongorestore --uri=mongodb://db-primary:3306 --archive=/x",
	} {
		rec := backedUp(t, script)
		first, _ := lostBetween(rec)
		require.Greater(t, first, 40*time.Second, script)
	}
}

// Once somebody has restored a database, nobody can tell which writes a failover before had lost.
func TestFailoverBeforeARestore(t *testing.T) {
	rec := backedUp(t, "mysqldump -h db-primary --single-transaction shop > /x; sleep 30; mysql -h db-primary shop < /x", "- {at: 55s, kill: the primary of db}")
	require.NotEmpty(t, rec.Lost)
	require.True(t, rec.Failovers[0].Altered)
	require.Zero(t, rec.Failovers[0].LostWrites)
}

// A Job that copies files says that this is not simulated, once.
func TestJobsThatCopyFiles(t *testing.T) {
	for script, told := range map[string]int{"rclone sync /data s3:b/files": 1, "aws s3 sync /data s3://b/files": 1, "cp /a /b": 1, "sleep 1": 0} {
		rec := backedUp(t, script)
		n := 0
		for _, detail := range details(rec, trace.ReasonSkipped) {
			if strings.HasPrefix(detail, "copying files with ") {
				n++
			}
		}
		require.Equal(t, told, n, script)
	}
}

// An option that needs no value does not take the next word for one.
func TestOptionsWithoutTheirValue(t *testing.T) {
	const lose = "; sleep 10; mysql -h db-primary -e 'DROP TABLE x'; sleep 10; "
	for _, script := range []string{
		"mongodump --uri=mongodb://db-primary:3306 --archive --gzip | aws s3 cp - s3://b/x" + lose + "aws s3 cp s3://b/x - | mongorestore --uri=mongodb://db-primary:3306 --archive --gzip",
		"mongodump --uri=mongodb://db-primary:3306 --gzip --archive > /x" + lose + "mongorestore --gzip --archive --uri=mongodb://db-primary:3306 < /x",
		"mysqldump -h db-primary --single-transaction --set-gtid-purged shop > /x" + lose + "mysql -h db-primary shop < /x",
	} {
		rec := backedUp(t, script)
		require.Empty(t, details(rec, "Error"), script)
		first, _ := lostBetween(rec)
		require.Greater(t, first, 40*time.Second, "what was copied is back: "+script)
	}
}

// A server can have other databases than that of the clients. Whoever tries a restore there changes nothing for them.
func TestOtherDatabases(t *testing.T) {
	const dump = "mysqldump -h db-primary --single-transaction shop > /x; sleep 10; "
	for _, c := range []struct {
		name, script string
		told         string // what the timeline says; "" if the script ends well without it
		loses        bool
	}{
		{"a rehearsal with MySQL", dump + "mysql -h db-primary -e 'CREATE DATABASE verify'; mysql -h db-primary verify < /x; n=$(mysql -h db-primary verify -N -e 'SELECT COUNT(*) FROM a'); [ $n -gt 0 ]", "into the database verify of db-primary", false},
		{"the same database", dump + "mysql -h db-primary shop < /x", "into db-primary", true},
		{"a rehearsal with PostgreSQL", "pg_dump -h db-primary -Fc shop > /x; createdb -h db-primary verify; pg_restore -h db-primary -d verify /x; psql -h db-primary -d verify -c 'DROP SCHEMA public CASCADE'; dropdb -h db-primary verify", "into the database verify", false},
		{"a database that is in use", "pg_dump -h db-primary shop > /x; sleep 10; dropdb -h db-primary shop", "is being accessed by other users", false},
		{"a database that is deleted by force", "pg_dump -h db-primary shop > /x; sleep 10; dropdb -f -h db-primary shop; createdb -h db-primary shop; psql -h db-primary shop < /x", "into db-primary", true},
		{"a database that nobody has created again", "pg_dump -h db-primary shop > /x; sleep 10; dropdb -f -h db-primary shop; psql -h db-primary shop < /x", "FATAL: database \"shop\" does not exist", true},
		{"nobody to answer mysqladmin", dump + "mysqladmin -h db-primary drop shop", "aborting database drop", false},
	} {
		t.Run(c.name, func(t *testing.T) {
			rec := backedUp(t, c.script)
			said := strings.Join(append(details(rec, "Completed"), details(rec, "Error")...), "\n")
			require.Contains(t, said, c.told)
			require.Equal(t, c.loses, len(rec.Lost) > 0, "acknowledged writes are lost")
		})
	}
}

// A restore by kubectl exec is run, and gets its input only with -i.
func TestRestoreByExec(t *testing.T) {
	const dump = "kubectl exec db-0 -- mysqldump --single-transaction --all-databases > /x; sleep 10; "
	loaded, _ := lostBetween(backedUp(t, dump+"kubectl exec -i db-0 -- mysql < /x"))
	require.NotZero(t, loaded)
	deaf := backedUp(t, dump+"kubectl exec db-0 -- mysql < /x")
	require.Empty(t, deaf.Lost)
	require.Contains(t, strings.Join(details(deaf, trace.ReasonSkipped), "\n"), "kubectl exec passes none on without -i")
}

// pg_restore without a database reads an archive, and connects to no server. Its list of contents is whole even if the rest of the archive is missing.
func TestArchivesAreRead(t *testing.T) {
	const dump = "set -eo pipefail; pg_dump -h db-primary -Fc shop > /x; "
	for script, fails := range map[string]string{
		dump + "pg_restore --list /x > /dev/null":          "",
		dump + "pg_restore -l < /x | grep -q 'TABLE DATA'": "",
		dump + "pg_restore -f /y /x; createdb -h db-primary verify; psql -v ON_ERROR_STOP=1 -h db-primary -d verify -f /y": "",
		dump + "pg_restore -f - -c /x | psql -h db-primary shop":                                                           "",
		dump + "pg_restore -d shop -f /y /x":                                                                               "cannot be used together",
		"set -eo pipefail; pg_dump -h db-primary shop > /x; pg_restore -l /x":                                              "text format dump",
		"set -e; : > /x; pg_restore -l /x":                                                                                 "input file is too short",
		dump + "cat /x | pg_restore --list > /dev/null":                                                                    "cat: ended by SIGPIPE, with exit code 141: pg_restore had read enough",
		"set -eo pipefail; pg_dump -h db-primary shop > /x; cat /x | head -n 5 > /dev/null":                                "cat: ended by SIGPIPE",
		"set -eo pipefail; pg_dump -h db-primary shop > /x; cat /x | grep -q 'dump complete'":                              "",
		"set -e; pg_dump -h db-primary shop > /x; cat /x | head -n 5 > /dev/null":                                          "",
		dump + "cat /x | pg_restore --list > /dev/null || [ ${PIPESTATUS[1]} = 0 ]":                                        "",
		"set -e; pg_dump --version; psql -h db-primary -lqt | cut -d '|' -f 1 > /dev/null":                                 "",
	} {
		said := strings.Join(details(backedUp(t, script), "Error"), "\n")
		if fails == "" {
			require.Empty(t, said, script)
			continue
		}
		require.Contains(t, said, fails, script)
	}
}

// Statements that a script feeds to psql delete a database before it is restored, as those of its options do.
func TestStatementsOfHereDocuments(t *testing.T) {
	rec := backedUp(t, `pg_dump -h db-primary shop > /x; sleep 10; printf 'DROP SCHEMA public CASCADE;\nCREATE SCHEMA public;' | psql -h db-primary shop; psql -v ON_ERROR_STOP=1 -h db-primary shop < /x`)
	require.Empty(t, details(rec, "Error"))
	first, _ := lostBetween(rec)
	require.Greater(t, first, 40*time.Second)
}

// mongorestore --dryRun restores nothing.
func TestDryRun(t *testing.T) {
	rec := backedUp(t, "mongodump --uri=mongodb://db-primary:3306 --archive=/x; sleep 10; mongorestore --dryRun --drop --uri=mongodb://db-primary:3306 --archive=/x")
	require.Empty(t, details(rec, "Error"))
	require.Empty(t, rec.Lost)
}

// What people write to copy databases, and to check the copies, works as it does in a shell.
func TestUsualBackups(t *testing.T) {
	for _, script := range []string{
		"for db in $(psql -h db-primary -Atc 'SELECT datname FROM pg_database'); do pg_dump -h db-primary -Fc $db > /tmp/$db.dump; done; ls /tmp/*.dump",
		"pg_dump -h db-primary shop > /tmp/x; head -n 5 /tmp/x | grep -q 'PostgreSQL database dump'; tail -n 5 /tmp/x | grep -q 'dump complete'",
		"[ $(psql -h db-primary -d shop -tAc 'select pg_database_size(1)') -gt 1000000 ]; pg_dump -h db-primary shop > /tmp/x",
		"pg_dump -h db-primary shop > /tmp/x; zstd -q --rm /tmp/x; zstd -t /tmp/x.zst; [ ! -f /tmp/x ]; [ ! -f /tmp/x.zst.zst ]",
		"pg_dump -h db-primary -Fd -f /tmp/dir shop; tar -C /tmp -czf /tmp/dir.tgz dir; rm -r /tmp/dir; tar -C /tmp -xzf /tmp/dir.tgz; createdb -h db-primary verify; pg_restore -h db-primary -d verify -e /tmp/dir; " +
			"[ $(psql -h db-primary -d verify -Atc 'select count(*) from a') -gt 0 ]",
		"pg_dump -h db-primary -Fc shop > /tmp/x; createdb -h db-primary verify; pg_restore -h db-primary -d verify -e /tmp/x; [ $(psql -h db-primary -d verify -Atc 'select count(*) from a') -gt 0 ]",
	} {
		rec := backedUp(t, "set -euo pipefail; "+script)
		require.Empty(t, details(rec, "Error"), script)
		require.NotEmpty(t, details(rec, "Complete"), script)
	}
}
