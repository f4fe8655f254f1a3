package inputs

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"statefulsim/scenarios"
	"statefulsim/sim"
	"statefulsim/sim/view/narration"
	"statefulsim/sim/view/story"
)

// shopWith returns shop with another image, which more fields of the container may follow, and its data directory.
func shopWith(image, directory string) string {
	return strings.NewReplacer("mysql:8.4.3", image, "/var/lib/mysql", directory,
		"env: [", "env: [{name: POSTGRES_PASSWORD, value: secret}, ").Replace(shop)
}

// headlineAfterScaling scales the sandbox of a recording to three pods.
func headlineAfterScaling(t *testing.T, opened *sim.Recording) string {
	typed, err := scenarios.Parse("typed.yaml", []byte("for: 5m\nmanifests:\n- |\n  "+
		strings.ReplaceAll(shop, "\n", "\n  ")+"\nsteps: [{at: 2m, kubectl: scale sts shop --replicas=3}]\n"), nil)
	require.NoError(t, err)
	s := *opened.Scenario
	s.Steps, s.For = typed.Steps, 5*time.Minute
	rec, err := sim.Run(t.Context(), &s, sim.Options{Seed: 1})
	require.NoError(t, err)
	require.Len(t, rec.Pods, 3)
	return narration.Of(story.Of(rec)).Outcome.Headline
}

func TestScalingAPlainServerMakesSeparateDatabases(t *testing.T) {
	for image, directory := range map[string]string{
		"mongo:7": "/data/db", "postgres:17": "/var/lib/postgresql/data", "mysql:8.4": "/var/lib/mysql", "redis:7": "/data",
	} {
		t.Run(image, func(t *testing.T) {
			manifests := shopWith(image, directory)
			rec, preface := sandboxOf(t, manifests)
			assert.Contains(t, preface, "If you scale shop up, its pods are separate databases")
			assert.Equal(t, narration.Good, narration.Of(story.Of(rec)).Outcome.Tone)
			headline := headlineAfterScaling(t, rec)
			assert.Contains(t, headline, "The 3 pods of shop are separate databases")
			assert.NotContains(t, headline, "Nothing was lost")

			w, err := Reader{Stdin: strings.NewReader(manifests)}.Read(t.Context(), []string{"-"})
			require.NoError(t, err)
			runs, _, err := w.Runs(scenarios.Choice{})
			require.NoError(t, err)
			assert.Equal(t, "single", runs[0].Runs.Named("shop").Kind)
		})
	}
}

func TestOnePodThatIsSetUpToReplicateRunsItsModel(t *testing.T) {
	const redis = `redis:7
          command: [sh, -c, 'if [ $(hostname) = shop-0 ]; then exec redis-server;
            else exec redis-server --replicaof shop-0.shop 6379; fi']`
	const sentinel = `        - {name: sentinel, image: "redis:7", command: [redis-sentinel, /etc/sentinel.conf]}
  volumeClaimTemplates:`
	for model, manifests := range map[string]string{
		"mongo":    shopWith("mongo:7\n          args: [--replSet, rs0, --bind_ip_all]", "/data/db"),
		"sentinel": strings.Replace(shopWith(redis, "/data"), "  volumeClaimTemplates:", sentinel, 1),
	} {
		rec, preface := sandboxOf(t, manifests)
		assert.Equal(t, model, rec.Scenario.Runs.Named("shop").Kind)
		assert.Positive(t, rec.Clients[0].Acknowledged, model)
		assert.NotContains(t, preface+headlineAfterScaling(t, rec), "separate databases")
	}
}

func TestAStandInThatReplicatesComesWithAWarning(t *testing.T) {
	rec, preface := sandboxOf(t, shop+`---
apiVersion: batch/v1
kind: CronJob
metadata: {name: logs}
spec:
  schedule: 0 3 * * *
  jobTemplate: {spec: {template: {spec: {restartPolicy: Never, containers: [
    {name: logs, image: "mysql:8.4.3", command: [mysqlbinlog, -R, -h, shop, binlog.000001]}]}}}}
`)
	assert.Equal(t, scenarios.Replicated, rec.Scenario.Runs.Named("shop").Kind)
	assert.Contains(t, preface, "do not rely on results with more than one pod")
}

func TestPodsOnOnePVCAreNotCalledSeparate(t *testing.T) {
	withoutTemplate, _, _ := strings.Cut(shop, "  volumeClaimTemplates:")
	// The sidecar's mounts say nothing about the data.
	manifests := withoutTemplate + `        - name: sidecar
          image: sidecar:1
          env: [{name: DIR, value: logs}]
          volumeMounts: [{name: extra, mountPath: /backups}, {name: extra, mountPath: /logs, subPathExpr: "$(DIR)"}]
      volumes:
        - {name: data, persistentVolumeClaim: {claimName: data}}
        - {name: extra, persistentVolumeClaim: {claimName: extra}}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: extra}
spec: {accessModes: [ReadWriteMany], resources: {requests: {storage: 1Gi}}}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data}
spec: {accessModes: [ReadWriteMany], resources: {requests: {storage: 1Gi}}}
`
	apart, _ := sandboxOf(t, strings.NewReplacer("subPath: data", `subPathExpr: "$(POD)"`,
		"env: [", "env: [{name: POD, valueFrom: {fieldRef: {fieldPath: metadata.name}}}, ").Replace(manifests))
	assert.Contains(t, headlineAfterScaling(t, apart), "separate databases")

	rec, preface := sandboxOf(t, manifests)
	headline := headlineAfterScaling(t, rec)
	assert.Contains(t, preface, "its pods share one volume")
	assert.Contains(t, headline, "The 3 pods of shop share one PVC")
	assert.NotContains(t, preface+headline, "separate databases")
}
