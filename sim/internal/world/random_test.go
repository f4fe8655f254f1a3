package world

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"statefulsim/scenarios"
	"statefulsim/sim/simtest/heavy"
	"statefulsim/sim/trace"
)

// Random steps in random order never violate an invariant or lose an acknowledged write. Every invariant is checked after every step of the
// loop. The test draws a scenario, so that a failure prints a file that reproduces it.
func TestRandomWorlds(t *testing.T) {
	heavy.Test(t)
	rapid.Check(t, func(t *rapid.T) {
		text := drawScenario(t)
		s, err := scenarios.Parse("random.yaml", []byte(text), fstest.MapFS{})
		require.NoError(t, err, "%s", text)
		seed := rapid.Uint64Range(1, 1<<32).Draw(t, "seed")
		rec, err := Run(context.Background(), s, Options{Seed: seed})
		require.NoError(t, err, "%s", text)
		for _, v := range rec.Violations {
			require.Equal(t, stepRefused, v.Invariant, "seed %d, %s: %s\n%s", seed, trace.Seconds(v.At), v.Message, text)
		}
	})
}

// drawScenario returns a random scenario with a set of one to four peers, clients that write and read, and up to eight steps.
func drawScenario(t *rapid.T) string {
	var b strings.Builder
	policy := rapid.SampledFrom([]string{"OrderedReady", "Parallel"}).Draw(t, "policy")
	replicas := rapid.IntRange(1, 4).Draw(t, "replicas")
	b.WriteString(head(policy, replicas))
	at := 5
	for i := range rapid.IntRange(1, 8).Draw(t, "steps") {
		at += rapid.IntRange(0, 20).Draw(t, "pause")
		step := rapid.SampledFrom(randomSteps).Draw(t, "step")
		if strings.Contains(step, "%d") {
			most := 4
			if strings.Contains(step, "db-%d") {
				most = replicas - 1 // a pod that never exists is not a valid target
			}
			step = fmt.Sprintf(step, rapid.IntRange(0, most).Draw(t, "number"))
		}
		fmt.Fprintf(&b, "- {name: s%d, at: %ds, %s}\n", i, at, step)
	}
	rest := rapid.SampledFrom([]int{30, 30, 30, 30, 30, 30, 30, 420}).Draw(t, "rest") // sometimes long enough for an eviction
	fmt.Fprintf(&b, "for: %ds\n", at+rest)
	return b.String()
}

var randomSteps = []string{
	"kill: the primary of db", "kill: a replica of db", "kill: db-%d",
	"kubectl: delete pod db-%d", "kubectl: delete pod db-%d --grace-period=1",
	"kubectl: scale statefulset/db --replicas=%d",
	"kubectl: set image statefulset/db db=db:%d",
	`kubectl: 'patch statefulset db -p "{\"spec\":{\"updateStrategy\":{\"type\":\"RollingUpdate\",\"rollingUpdate\":{\"partition\":%d}}}}"'`,
	"for: 8s, partition: {from: the node of the primary of db, to: everything else}",
	"for: 20s, partition: {from: node node-a-1, to: node node-b-1, oneWay: true}",
	"for: 5s, hold: {from: zone zone-c, to: zone zone-a}",
	"for: 15s, degrade: {from: node node-b-1, to: everything else, latency: 50ms, jitter: 100ms, loss: 0.2, duplicate: 0.1}",
	"for: 90s, partition: {from: node node-c-1, to: the control plane}",
	"for: 15s, crash: the node of the primary of db", "for: 100s, crash: node node-a-1", "crash: zone zone-b",
	"for: 30s, reboot: the node of db-0", "reboot: zone zone-c",
	"kubectl: delete node node-b-1", "kubectl: taint nodes node-a-1 node.kubernetes.io/out-of-service=nodeshutdown:NoExecute",
	"for: 20s, disk: {target: db-%d, fault: full}", "for: 15s, disk: {target: the primary of db, fault: readOnly}",
	"for: 25s, disk: {target: db-%d, fault: slow, by: 40ms}",
	"for: 20s, storage: {operation: attach, how: hangs}", "for: 40s, storage: {operation: detach}",
	"for: 30s, storage: {operation: provision, how: hangs, target: node node-a-1}",
	"for: 20s, crashLoop: db-%d", "for: 15s, hang: the primary of db", "for: 40s, hang: db-%d", "for: 30s, slowStart: {target: db-%d, by: 10s}",
	"for: 20s, failProbe: {target: db-%d}", "for: 20s, slowProbe: {target: a replica of db, by: 3s}", `for: 30s, failPull: "*"`,
	"oomKill: db-%d", "evict: db-%d", "nodePressureEvict: a replica of db", "restartKubelet: zone zone-a", "restartKubelet: the node of db-0",
	"transferLeadership: db-%d", "for: 30s, timers: {set: db, how: together}", "timers: {set: db, how: apart}", "for: 20s, dns: {answer: error}", `for: 20s, dns: {answer: nxdomain, names: "db.*"}`,
	"for: 20s, dns: {answer: timeout, from: zone zone-b}",
	"for: 15s, stop: kube-controller-manager", "for: 20s, stop: kube-scheduler", "for: 8s, stop: kube-apiserver", "for: 60s, stop: kube-apiserver",
	"for: 20s, stop: csi-driver", "for: 20s, stop: coredns", "for: 20s, stale: kube-controller-manager", "for: 20s, stale: kube-scheduler",
	"for: 15s, stale: kube-apiserver", "for: 20s, stale: csi-driver", "for: 20s, stale: coredns",
	"for: 20s, slow: {component: kube-apiserver, by: 1s}", "for: 30s, slow: {component: kube-controller-manager, by: 5s}",
	"heal: all",
}

// head returns a scenario up to its steps, with a set of raft peers and its clients.
func head(policy string, replicas int) string { return fmt.Sprintf(headFormat, policy, replicas) }

const headFormat = `
cluster: {zones: [zone-a, zone-b, zone-c], nodesPerZone: 2}
latencies: {imagePull: 300ms, provision: 300ms, attach: 500ms, detach: 300ms, mount: 100ms, processStart: {min: 200ms, max: 2s}}
manifests:
- |
  apiVersion: v1
  kind: Service
  metadata: {name: db}
  spec: {clusterIP: None, selector: {app: db}, publishNotReadyAddresses: true, ports: [{port: 80}]}
  ---
  apiVersion: v1
  kind: Service
  metadata: {name: db-primary}
  spec: {selector: {app: db, role: primary}, ports: [{port: 80}]}
  ---
  apiVersion: apps/v1
  kind: StatefulSet
  metadata: {name: db}
  spec:
    serviceName: db
    podManagementPolicy: %s
    replicas: %d
    selector: {matchLabels: {app: db}}
    template:
      metadata: {labels: {app: db}}
      spec:
        terminationGracePeriodSeconds: 10
        containers:
        - name: db
          image: db:1
          readinessProbe: {exec: {command: [ready]}, periodSeconds: 1}
          volumeMounts: [{name: data, mountPath: /data}]
    volumeClaimTemplates:
    - metadata: {name: data}
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
runs: {db: {process: raft, snapshotThreshold: 20, snapshotInterval: 5s, trailingLogs: 10}}
clients:
- {name: writer, writes: db-primary, zone: zone-a, rate: 4, keys: 2, retries: 2}
- {name: reader, reads: db-primary, rate: 4, keys: 2, retries: 1}
- {name: stale, reads: db, stale: true, zone: zone-b, rate: 1, keys: 2}
steps:
`

// repeated is how many of each kind of random world the tests run twice.
var repeated = flag.Int("repeated", heavy.Some(12), "run this `number` of random worlds of each kind twice")

// The same random scenario gives the same run twice.
func TestRandomWorldsRepeat(t *testing.T) { requireRepeating(t, rapid.Custom(drawScenario)) }

// With disks that take up to two seconds and many reads, the queues between raft's goroutines fill up. Every such run must end, and be
// repeatable.
func TestBusyWorldsRepeat(t *testing.T) { requireRepeating(t, rapid.Custom(drawBusy)) }

func requireRepeating(t *testing.T, kind *rapid.Generator[string]) {
	for i := range *repeated {
		text := kind.Example(i)
		s, err := scenarios.Parse("random.yaml", []byte(text), fstest.MapFS{})
		require.NoError(t, err, "%s", text)
		first, err := Run(context.Background(), s, Options{Seed: uint64(i)})
		require.NoError(t, err, "%s", text)
		requireSameTrace(t, first, run(t, s, uint64(i)))
	}
}

// drawBusy is drawScenario with more clients and slow disks.
func drawBusy(t *rapid.T) string {
	var b strings.Builder
	fmt.Fprintf(&b, "- {name: reads, reads: db-primary, rate: %d, from: 15s}\n", rapid.IntRange(10, 200).Draw(t, "reads"))
	fmt.Fprintf(&b, "- {name: writes, writes: db-primary, rate: %d, from: 15s}\n", rapid.IntRange(1, 100).Draw(t, "writes"))
	b.WriteString("steps:\n")
	for i := range rapid.IntRange(1, 4).Draw(t, "slow disks") {
		fmt.Fprintf(&b, "- {name: slow%d, at: %ds, for: %ds, optional: true, disk: {target: %s, fault: slow, by: %dms}}\n", i,
			rapid.IntRange(15, 30).Draw(t, "at"), rapid.IntRange(1, 20).Draw(t, "for"),
			rapid.SampledFrom([]string{"the primary of db", "a replica of db", "db-0"}).Draw(t, "whose"), rapid.IntRange(20, 2000).Draw(t, "by"))
	}
	return strings.Replace(drawScenario(t), "steps:\n", b.String(), 1)
}

// A cancelled run stops at once, keeps its recording, and does not count as passed.
func TestCancel(t *testing.T) {
	ctx, cancel := context.WithCancel(context.Background())
	cancel()
	rec, err := Run(ctx, load(t, "primary-crash"), Options{Seed: 1})
	require.NoError(t, err)
	require.True(t, rec.Interrupted)
	require.False(t, rec.Passed())
	for _, o := range rec.Expectations {
		require.True(t, o.Open, "%+v", o)
	}
}

// An object that the API server would reject is rejected before the run, with its position in the file.
func TestRefusedManifest(t *testing.T) {
	text := strings.Replace(head("OrderedReady", 3), "labels: {app: db}}", "labels: {app: other}}", 1) + "- {at: 1s, heal: all}\nfor: 10s\n"
	s, err := scenarios.Parse("wrong.yaml", []byte(text), fstest.MapFS{})
	require.NoError(t, err)
	_, err = Run(context.Background(), s, Options{Seed: 1})
	var problems scenarios.Problems
	require.True(t, errors.As(err, &problems), "%v", err)
	require.ErrorContains(t, err, "`selector` does not match template `labels`")
	require.NotZero(t, problems[0].Pos.Line)
}
