package why_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"statefulsim/scenarios"
	"statefulsim/sim"
	"statefulsim/sim/why"
	"statefulsim/sim/why/cure"
)

// answered is the whole answer about a name at the end of a run, with its cures tried.
func answered(t *testing.T, rec *sim.Recording, name string) string {
	t.Helper()
	about, err := why.Named(rec, rec.Virtual, name)
	require.NoError(t, err)
	var out strings.Builder
	require.NoError(t, why.Text(&out, cure.Prove(t.Context(), rec, rec.Virtual, why.Of(rec.Clocked(), rec.Virtual, about)), 0))
	return out.String()
}

// The answer names the cause, and a cure that works as it is written.
func TestCausesAndCures(t *testing.T) {
	const autoscaler = `- {apiVersion: autoscaling/v2, kind: HorizontalPodAutoscaler, metadata: {name: web}, spec: {scaleTargetRef: {apiVersion: apps/v1, kind: StatefulSet, name: web}, minReplicas: 3, maxReplicas: 4}}`
	const volumes = `- {apiVersion: v1, kind: PersistentVolume, metadata: {name: small}, spec: {capacity: {storage: 5Mi}, accessModes: [ReadWriteOnce], nfs: {server: s, path: /a}}}
- {apiVersion: v1, kind: PersistentVolume, metadata: {name: other}, spec: {storageClassName: fast, capacity: {storage: 5Gi}, accessModes: [ReadOnlyMany], nfs: {server: s, path: /b}}}`
	const guarded = `- {apiVersion: v1, kind: Pod, metadata: {name: agent, labels: {app: agent}}, spec: {containers: [{name: a, image: a:1}]}}
- {apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: agent}, spec: {minAvailable: 1, selector: {matchLabels: {app: agent}}}}`
	manifest := func(replicas, labels string) string {
		return `{apiVersion: apps/v1, kind: StatefulSet, metadata: {name: web}, spec: {serviceName: web, replicas: ` + replicas + `, selector: {matchLabels: {` + labels +
			`}}, template: {metadata: {labels: {` + labels + `}}, spec: {containers: [{name: web, image: web:1}]}}}}`
	}
	for _, c := range []struct {
		name, about string
		setting     setting
		says        []string
	}{
		{"a start that outlasts a patient probe", "web-0", setting{replicas: "1", length: "2000s", container: "startupProbe: {exec: {command: [up]}, periodSeconds: 20, failureThreshold: 40}",
			steps: `{at: 30s, slowStart: {target: web-0, by: 14m}}, {at: 31s, kubectl: delete pod web-0}`}, []string{`"value":81}]' && kubectl delete pod web-0   # tried: web-0 is Ready 14 min`}},
		{"a manifest against an autoscaler", "hpa/web", setting{more: autoscaler, file: manifest("1", "app: web"), steps: `{at: 60s, every: 40s, kubectl: apply -f again.yaml}`},
			[]string{"Two writers fight over spec.replicas", "# remove replicas from the manifest of web   # tried: web is fully rolled out"}},
		{"an old pod under OnDelete", "web-0", setting{replicas: "1", length: "300s", set: "updateStrategy: {type: OnDelete}",
			steps: `{at: 30s, kubectl: set image sts/web web=web:2}, {at: 120s, name: move, kubectl: delete pod web-0}, {at: 130s, crashLoop: web-0}`},
			[]string{"(image web:1 → web:2). With updateStrategy: OnDelete, web-0 kept the old one until it was deleted at 120.0 s by the step move"}},
		{"a drain of the only node", "web-0", setting{replicas: "1", cluster: "nodes: [{name: a}]", more: guarded, steps: `{at: 60s, kubectl: drain a --force --timeout=1m, fails: timeout}`},
			[]string{"the drain of a gave up at 120.0 s and left the node cordoned: a budget refused the eviction of agent", "kubectl uncordon a   # tried", "--disable-eviction && kubectl uncordon a   # tried"}},
		{"a mount that fails", "web-0", setting{replicas: "1", class: "-", steps: `{at: 30s, storage: {operation: mount}}, {at: 31s, kubectl: delete pod web-0}`},
			[]string{"failed to mount the volume", "the kubelet then mounts the volume   # tried: web-0 is Ready", "only if the server is gone for good"}},
		{"a hung mount that hangs", "web-0", setting{replicas: "1", length: "300s", class: "-", steps: `{at: 30s, storage: {operation: mount, how: hangs}}, {at: 31s, kubectl: delete pod web-0}`},
			[]string{"code = DeadlineExceeded", "the kubelet then mounts the volume   # tried: web-0 is Ready"}},
		{"a new label in the selector", "sts/web", setting{file: manifest("3", "app: web, release: two"), steps: `{at: 60s, kubectl: apply -f again.yaml, fails: invalid}`},
			[]string{"# remove release from the selector in the file, then run: kubectl delete statefulset web --cascade=orphan && kubectl apply -f again.yaml   # tried"}},
		{"another selector altogether", "sts/web", setting{file: manifest("3", "app: shop"), steps: `{at: 60s, kubectl: apply -f again.yaml}`},
			[]string{"--cascade=foreground && kubectl apply -f again.yaml   # tried"}},
		{"volumes that do not match", "pvc/data-web-0", setting{replicas: "1", class: `""`, more: volumes},
			[]string{"the volume small has 5Mi but the claim requests 1Gi", `the volume other has class "fast" but the claim has ""; it lacks the access mode ReadWriteOnce`}},
		{"a main container that waits for its name", "web-0", setting{replicas: "1", publish: "false", process: "{waits: {web: [web-0.web]}}"},
			[]string{"web-0 is Ready only after web has finished waiting"}},
		{"a node that is short of memory", "a", setting{replicas: "1", length: "400s", cluster: "nodes: [{name: a, memory: 2Gi}]",
			more:    `- {apiVersion: apps/v1, kind: Deployment, metadata: {name: hog}, spec: {selector: {matchLabels: {app: hog}}, template: {metadata: {labels: {app: hog}}, spec: {priorityClassName: system-node-critical, containers: [{name: h, image: h:1}]}}}}`,
			process: "plain, deployment/hog: {memory: {start: 1500Mi, grows: 10Mi, every: 1s, most: 2080Mi}}", steps: `{at: 200s, kubectl: delete pod web-0 --ignore-not-found}`},
			[]string{"a keeps that taint while it is low on memory, which hog-", `"operator":"Exists","effect":"NoSchedule"}]}]' && kubectl delete pod web-0`}},
	} {
		t.Run(c.name, func(t *testing.T) {
			answer := answered(t, c.setting.run(t), c.about)
			for _, says := range c.says {
				require.Contains(t, answer, says)
			}
			require.NotContains(t, answer, "both are needed")
		})
	}
}

func TestSnapshotOfADeletedPVCBlamesTheDeletion(t *testing.T) {
	const file = "../../scenarios/snapshot-of-a-claim-in-deletion.yaml"
	runs, err := scenarios.Load(file, scenarios.Choice{Variants: []string{"bug"}})
	require.NoError(t, err)
	answer := answered(t, play(t, runs[0]), "shop-0")
	require.Contains(t, answer, "because of the step delete")
	require.NotContains(t, answer, "because of the step backup")
}
