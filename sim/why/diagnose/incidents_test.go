package diagnose_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"statefulsim/scenarios"
	"statefulsim/sim"
	"statefulsim/sim/view/report"
	"statefulsim/sim/view/report/html"
)

// database is a set db with a volume for each pod and a client, and with more fields in its container.
func database(replicas int, container, rest string) string {
	return fmt.Sprintf(`for: 6m
manifests:
- {apiVersion: v1, kind: Service, metadata: {name: db}, spec: {clusterIP: None, publishNotReadyAddresses: true, selector: {app: db}, ports: [{port: 80}]}}
- apiVersion: apps/v1
  kind: StatefulSet
  metadata: {name: db}
  spec:
    replicas: %d
    serviceName: db
    selector: {matchLabels: {app: db}}
    template: {metadata: {labels: {app: db}}, spec: {containers: [{name: db, volumeMounts: [{name: data, mountPath: /data}], %s}]}}
    volumeClaimTemplates: [{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}]
clients: [{name: app, writes: db, from: 100s, rate: 1}]
%s`, replicas, container, rest)
}

// https://github.com/bitnami/charts/issues/13693
func TestAVolumeThatTurnsReadOnly(t *testing.T) {
	const fault = "runs: {db: single}\nsteps: [{at: 2m, disk: {target: db-0, fault: readOnly}}"
	rec := play(t, database(1, "image: db", fault+"]"), 1)
	assert.Contains(t, told(t, rec), "stay up and pass its probes")
	text := answer(t, rec)
	assert.Regexp(t, `fix:\n +kubectl delete pod db-0 .*tried: db-0 is Ready`, text)
	assert.Regexp(t, `disk pvc-\w+ is read-only`, text)
	assert.Contains(t, text, "assumed: the server exits")
	assert.NotContains(t, text, "delete pvc")

	assert.NotContains(t, answer(t, play(t, database(1, "image: db", fault+", {at: 3m, kubectl: delete pod db-0}]"), 1)), "Pod db-0")
}

// https://github.com/bitnami/charts/issues/5752
func TestASecondReplicaSetTakesNothingFromTheFirst(t *testing.T) {
	const founds = `image: "bitnami/mongodb:4.4", command: [bash, -c, "[ $HOSTNAME = db-0 ] && export MONGODB_REPLICA_SET_MODE=primary; exec mongod"]`
	rec := play(t, database(3, founds, `runs: {db: {process: mongodb, adds: script}}
steps: [{at: 2m, kubectl: delete pvc data-db-0 --wait=false}, {at: 121s, kubectl: delete pod db-0}]`), 1)
	assert.Empty(t, rec.Lost)
	assert.Contains(t, told(t, rec), "Intervention: not fixed yet")
	text := answer(t, rec)
	assert.Contains(t, text, "db-0 bootstrapped a second replica set")
	assert.NotContains(t, text, "missing at the end")
}

// https://github.com/bitnami/charts/issues/36304
func TestSentinelsThatBlockOnDNS(t *testing.T) {
	rec := play(t, database(3, `image: "redis:7.4"}, {name: sentinel, image: "redis:7.4"`, `runs: {db: {process: sentinel, addresses: dns}}
steps: [{at: 2m, crash: the node of db-0}, {at: 2m, dns: {answer: timeout, names: "db-0.*"}}]`), 1)
	assert.Regexp(t, "(?s)^Not simulated: .*TILT", told(t, rec))
}

func TestThePageSaysWhyAFalseAlarmFired(t *testing.T) {
	var page html.Page
	page.Add(play(t, file(t, "current-replicas"), 1), report.Context{})
	var text strings.Builder
	require.NoError(t, page.Write(&text))
	assert.Contains(t, text.String(), "With OnDelete, currentRevision never moves")
}

func TestReportedCapacityIsNotSimulated(t *testing.T) {
	const capacity = "- {apiVersion: storage.k8s.io/v1, kind: CSIStorageCapacity, metadata: {name: a}, storageClassName: standard, capacity: 1Gi}\n"
	s, err := scenarios.Parse("test.yaml", []byte(single("", capacity)), nil)
	require.NoError(t, err)
	assert.Contains(t, sim.Warnings(s).Error(), "CSIStorageCapacity is not simulated")
}

func TestAMemberWithoutAVolume(t *testing.T) {
	text := database(3, "image: etcd", "runs: {db: etcd}\nsteps: [{at: 2m, kubectl: delete pod db-1}]")
	text = strings.NewReplacer("spec: {containers:", "spec: {volumes: [{name: data, emptyDir: {}}], containers:", "volumeClaimTemplates", "# ").Replace(text)
	assert.Contains(t, answer(t, play(t, text, 1)), "its data is on no persistent volume")
}

// https://github.com/bitnami/charts/issues/2848
func TestThePrimarysSetRestartsWithoutItsData(t *testing.T) {
	text := "for: 6m\nmanifests:\n- {apiVersion: v1, kind: Service, metadata: {name: db}, spec: {clusterIP: None, selector: {app: db}, ports: [{port: 27017}]}}\n"
	for _, role := range []string{"primary", "secondary", "arbiter"} {
		text += fmt.Sprintf(`- {apiVersion: apps/v1, kind: StatefulSet, metadata: {name: %[1]s}, spec: {serviceName: db, selector: {matchLabels: {app: db, is: %[1]s}},
    template: {metadata: {labels: {app: db, is: %[1]s}}, spec: {containers: [{name: db, image: "bitnami/mongodb:4.2.8",
      env: [{name: MONGODB_REPLICA_SET_MODE, value: %[1]s}]}]}}}}
`, role)
	}
	story := told(t, play(t, text+`runs: {primary: mongodb, secondary: {process: mongodb, joins: primary}, arbiter: {process: mongodb, joins: primary}}
clients: [{name: app, writes: db, from: 2m, rate: 1}]
steps: [{at: 3m, kubectl: rollout restart sts/primary}]`, 1))
	assert.Contains(t, story, "two primaries")
	assert.NotContains(t, story, "and counting")
}
