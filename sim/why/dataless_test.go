package why_test

import (
	"strings"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/require"

	"statefulsim/scenarios"
	"statefulsim/sim/why"
	"statefulsim/sim/why/cure"
)

// A member that has lost its data waits for one that has them: what led to that is the deletion of its claim, and what helps depends on who is left.
func TestDataless(t *testing.T) {
	const world = `for: 6m
manifests:
- {apiVersion: v1, kind: Service, metadata: {name: db}, spec: {clusterIP: None, selector: {app: db}, publishNotReadyAddresses: true, ports: [{port: 80}]}}
- apiVersion: apps/v1
  kind: StatefulSet
  metadata: {name: db}
  spec:
    serviceName: db
    replicas: 3
    selector: {matchLabels: {app: db}}
    template: {metadata: {labels: {app: db}}, spec: {containers: [{name: db, image: "IMAGE", readinessProbe: {tcpSocket: {port: 80}}, volumeMounts: [{name: data, mountPath: /data}]}]}}
    volumeClaimTemplates: [{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}]
runs: {db: {process: replicated}}
steps:
- {at: 2m, kubectl: scale statefulset db --replicas=0}
- {at: 3m, name: tidy, kubectl: delete pvc CLAIMS}
- {at: 4m, kubectl: scale statefulset db --replicas=3}
`
	for name, c := range map[string]struct {
		image, claims string
		want          []expected
		tried         bool
	}{
		"others may have it": {"db:1", "data-db-0", []expected{
			{"StatefulSet db", "has no primary", "db-1 and db-2 may have data", "", "the step tidy", "kubectl delete statefulset db --cascade=orphan"},
			{"Pod db-0", "", "The data of db-0 is gone with its claim data-db-0, which was deleted at 180 s", "", "the step tidy", "kubectl delete statefulset db --cascade=orphan"},
		}, true},
		"nobody has it, with Patroni": {"spilo-16:3.2", "--all", []expected{
			{"StatefulSet db", "has no primary", "Patroni initializes an empty database only for a new cluster", "", "the step tidy", "restore a base backup"},
			{"Pod db-0", "", "No member has it", "", "the step tidy", "fix StatefulSet db first"},
		}, false},
	} {
		t.Run(name, func(t *testing.T) {
			s, err := scenarios.Parse("dataless.yaml", []byte(strings.NewReplacer("IMAGE", c.image, "CLAIMS", c.claims).Replace(world)), fstest.MapFS{})
			require.NoError(t, err)
			rec := play(t, s)
			findings := cure.Prove(t.Context(), rec, rec.Virtual, why.At(rec, rec.Virtual))
			for _, want := range c.want {
				requireFinding(t, findings, want)
			}
			require.Equal(t, c.tried, findings[0].Cure[0].Tried, findings[0].Cure[0].Line())
		})
	}
}
