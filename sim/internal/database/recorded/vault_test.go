//go:debug randseednop=0
package recorded

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"statefulsim/scenarios"
	"statefulsim/sim"
	"statefulsim/sim/engine/enginetest"
	"statefulsim/sim/invariants"
)

func TestMain(m *testing.M) { enginetest.Main(m) }

// vaultWorld has a client at each member. Raft needs a whole run, so this is no lab: a member stays away because it starts slowly.
const vaultWorld = `
for: %[1]s
latencies: {provision: 200ms, attach: 200ms, imagePull: 200ms, containerStart: 10ms, pleg: 10ms, processStart: 1s}
manifests:
- {apiVersion: v1, kind: Service, metadata: {name: db}, spec: {clusterIP: None, publishNotReadyAddresses: true, selector: {app: db}, ports: [{port: 8200}]}}
- {apiVersion: v1, kind: Service, metadata: {name: at-0}, spec: {publishNotReadyAddresses: true, selector: {apps.kubernetes.io/pod-index: "0"}, ports: [{port: 8200}]}}
- {apiVersion: v1, kind: Service, metadata: {name: at-1}, spec: {publishNotReadyAddresses: true, selector: {apps.kubernetes.io/pod-index: "1"}, ports: [{port: 8200}]}}
- {apiVersion: v1, kind: Service, metadata: {name: at-2}, spec: {publishNotReadyAddresses: true, selector: {apps.kubernetes.io/pod-index: "2"}, ports: [{port: 8200}]}}
- apiVersion: apps/v1
  kind: StatefulSet
  metadata: {name: db}
  spec:
    serviceName: db
    replicas: 3
    podManagementPolicy: Parallel
    selector: {matchLabels: {app: db}}
    template:
      metadata: {labels: {app: db}}
      spec:
        containers:
        - name: db
          image: hashicorp/vault:2.0.1
          env: [{name: VAULT_RAFT_NODE_ID, valueFrom: {fieldRef: {fieldPath: metadata.name}}}]
          readinessProbe: {exec: {command: [vault, status]}, periodSeconds: 2}
          volumeMounts: [{name: data, mountPath: /data}]
    volumeClaimTemplates: [{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}]
runs: {db: {process: vault, autoUnseal: true, commitTimeout: 1s}}
clients:
- {name: a, writes: at-0, from: 38s, rate: 4, timeout: 2s, retries: 0, reconnects: true}
- {name: b, writes: at-1, from: 38s, rate: 4, timeout: 2s, retries: 0, reconnects: true}
- {name: c, writes: at-2, from: 38s, rate: 4, timeout: 2s, retries: 0, reconnects: true}
steps: [%[2]s]
expect: [{at: 39s, that: set.db.primary == "db-0"}, {finally: set.db.readyReplicas == 3}]
`

func slowly(pod, by string) string {
	return "{at: 39s, slowStart: {target: " + pod + ", by: " + by + "}}, "
}

var vaultFaults = map[string]string{
	"follower killed":                      slowly("db-1", "25s") + "{at: 40s, kill: db-1}",
	"leader killed":                        slowly("db-0", "25s") + "{at: 40s, kill: db-0}",
	"leader stopped in order":              slowly("db-0", "25s") + "{at: 40s, kubectl: delete pod db-0}",
	"leader silent for 60 s":               "{at: 40s, for: 60s, hang: db-0}",
	"majority killed, then one comes back": slowly("db-0", "10s") + slowly("db-1", "35s") + "{at: 40s, kill: db-0 and db-1}",
	"all killed and started again":         "{at: 40s, kill: the pods of db}",
	"empty data folder, old name":          slowly("db-1", "2s") + "{at: 40s, disk: {target: db-1, fault: lost}}, {at: 40s, kill: db-1}",
}

// playVault returns the result of a fault over several seeds.
func playVault(t *testing.T, name string) (f fault, story string) {
	const begins, ends = 40 * time.Second, 115 * time.Second
	s, err := scenarios.Parse("vault.yaml", fmt.Appendf(nil, vaultWorld, ends, vaultFaults[name]), nil)
	require.NoError(t, err)
	for seed := range uint64(seeds) {
		rec, err := sim.Run(t.Context(), s, sim.Options{Seed: seed + 1})
		require.NoError(t, err)
		require.True(t, rec.Expectations[0].Passed, "%+v", rec.Expectations[0])
		last, gap := begins, time.Duration(0)
		for _, r := range rec.Requests {
			if r.Outcome == invariants.Acknowledged && r.Until > last {
				last, gap = r.Until, max(gap, r.Until-last)
			}
		}
		f.Failed = append(f.Failed, max(gap, ends-last).Round(10*time.Millisecond).Seconds())
		f.Lost, f.Person = max(f.Lost, len(rec.Lost)), f.Person || !rec.Expectations[1].Passed
	}
	slices.Sort(f.Failed)
	return f, vaultFaults[name]
}

func TestVault(t *testing.T) { hold(t, system{file: "vault", plays: playVault}) }
