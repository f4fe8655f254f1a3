package world

import (
	"os"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/require"

	"statefulsim/scenarios"
	"statefulsim/sim/record"
	"statefulsim/sim/trace"
)

// withVelero returns a scenario with a database, a bucket, and steps.
func withVelero(t *testing.T, steps string) *scenarios.Scenario {
	t.Helper()
	s, err := scenarios.Parse("velero.yaml", []byte("for: 400s\nruns: {mysql: replicated}\nmanifests: [manifests/mysql.yaml, manifests/velero.yaml]\n"+
		"clients: [{name: writer, writes: mysql-primary, from: 50s}]\n"+`files:
  backup.yaml: [{apiVersion: velero.io/v1, kind: Backup, metadata: {name: b, namespace: velero}, spec: {includedNamespaces: [default]}}]
steps:
`+steps), manifests(t))
	require.NoError(t, err)
	return s
}

// manifests returns the manifest files of the scenarios.
func manifests(t *testing.T) fstest.MapFS {
	t.Helper()
	files := fstest.MapFS{}
	for _, name := range []string{"mysql", "velero"} {
		text, err := os.ReadFile("../../../scenarios/manifests/" + name + ".yaml")
		require.NoError(t, err)
		files["manifests/"+name+".yaml"] = &fstest.MapFile{Data: text}
	}
	return files
}

// phases returns the phases through which an object of Velero went.
func phases(rec *record.Recording, kind, name string) (all []string) {
	for _, e := range rec.Events {
		if e.Kind == kind && e.Name == name && strings.HasPrefix(e.Detail, "phase ") {
			words := strings.Fields(strings.TrimPrefix(e.Detail, "phase "))
			all = append(all, strings.TrimSuffix(words[min(2, len(words)-1)], ","))
		}
	}
	return all
}

// Velero notices within a minute that the object store does not answer, and then starts no backup. A full one fails a backup at its end.
func TestVeleroNeedsItsBucket(t *testing.T) {
	rec := run(t, withVelero(t, `
- {at: 100s, for: 100s, objectStore: {fault: away}}
- {at: 170s, kubectl: apply -f backup.yaml}
`), 1)
	require.Equal(t, []string{"Available", "Unavailable", "Available"}, phases(rec, "BackupStorageLocation", "velero/default"))
	require.Equal(t, []string{"Queued", "ReadyToStart", "FailedValidation"}, phases(rec, "Backup", "velero/b"))

	rec = run(t, withVelero(t, `
- {at: 100s, for: 200s, objectStore: {fault: full}}
- {at: 170s, kubectl: apply -f backup.yaml}
`), 1)
	require.Equal(t, []string{"Queued", "ReadyToStart", "InProgress", "Failed"}, phases(rec, "Backup", "velero/b"))
}

// The timeline shows why a schedule makes no backup.
func TestAWrongScheduleSaysWhy(t *testing.T) {
	s, err := scenarios.Parse("schedule.yaml", []byte(`for: 10s
manifests: [{apiVersion: velero.io/v1, kind: Schedule, metadata: {name: never, namespace: velero}, spec: {schedule: "61 * * * *", template: {includedNamespaces: [default]}}}]`), nil)
	require.NoError(t, err)
	for _, e := range run(t, s, 1).Events {
		if e.Kind == "Schedule" && e.Level == trace.Headline {
			require.Contains(t, e.Detail, "FailedValidation, invalid schedule: end of range (61)")
			return
		}
	}
	t.Fatal("the timeline does not show it")
}
