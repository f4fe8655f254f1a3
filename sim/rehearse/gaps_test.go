package rehearse

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestGapsAreNamed(t *testing.T) {
	const (
		dump    = "pg_dump -h db shop > /b/x"
		meshed  = "- {apiVersion: v1, kind: Namespace, metadata: {name: default, labels: {istio-injection: enabled}}}"
		unknown = "this says nothing about the runbook"
	)
	checkAccess(t, map[string]access{
		"a script of the image": {image: "tools:1", dump: "bash /opt/nightly.sh", says: "not simulated: Job dump: /opt/nightly.sh is not in the manifests"},
		"… is no verdict":       {image: "tools:1", dump: "/opt/nightly.sh", says: unknown},
		"an init container":     {pod: "initContainers: [{name: i, image: prepare, args: [--all]}]", passes: true, says: "Job dump: what the image prepare does by itself is not simulated"},
		"another program":       {dump: dump + "; notify done", passes: true, says: "Job dump: notify is not simulated"},
		"a mesh":                {more: meshed, says: "FAIL  undecided"},
		"the tag of any image":  {server: "mysql:5.7", image: "team/cloud-mysql:8", dump: "mysqldump -h db -A > /b/x", passes: true, says: "is assumed to suit the server"},
		"the tag of MySQL's":    {server: "mysql:5.7", image: "mysql:8", dump: "mysqldump -h db -A > /b/x", says: "COLUMN_STATISTICS"},
		"no error":              {passes: true, says: "why: no backup reports an error"},
	})
}

func TestOptionsWithValues(t *testing.T) {
	with := func(options string) string {
		return "mkdir /tmp/d; pg_dump -h db shop > /tmp/d/x; rclone copy /tmp/d far:a/b " + options + "; rclone copy far:a/b /b"
	}
	checkAccess(t, map[string]access{
		"included":   {dump: with("--include 'x*'"), passes: true},
		"left out":   {dump: with("--include '*.gz'"), says: "everything is lost"},
		"an unknown": {dump: with("--tpslimit 4"), passes: true, says: "rclone --tpslimit is not simulated"},
		"a filter":   {dump: with("--filter-from /etc/rules"), says: "FAIL  undecided"},
	})
}

func TestDirectoryOfMongodump(t *testing.T) {
	const dump = "mongodump --host db -d shop -o /tmp/d; "
	for restore, restores := range map[string]bool{"/tmp/d": true, "-d shop /tmp/d/shop": true, "-d shop /tmp/d": false, "/tmp/d/shop": false} {
		rec := access{server: "mongo:7", dump: dump + "mongorestore --host db --drop " + restore}.play(t)
		restored := false
		for i := range rec.Events {
			restored = restored || rec.Events[i].Verb == "load" && rec.Events[i].Reason == "Completed"
		}
		require.Equal(t, restores, restored, restore)
	}
}

func TestScriptMissingFromItsConfigMap(t *testing.T) {
	const job = `- {apiVersion: v1, kind: ConfigMap, metadata: {name: scripts}, data: {other.sh: "true"}}
- {apiVersion: batch/v1, kind: Job, metadata: {name: nightly}, spec: {backoffLimit: 0, template: {spec: {restartPolicy: Never, volumes: [{name: s, configMap: {name: scripts}}],
    containers: [{name: nightly, image: "postgres:16", command: [bash, /s/copy.sh], volumeMounts: [{name: s, mountPath: /s}]}]}}}}`
	checkAccess(t, map[string]access{"missing": {more: job, dump: "true", says: "the ConfigMap scripts has no key copy.sh", advice: "add the key"}})
}
