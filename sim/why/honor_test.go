package why_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"statefulsim/sim/why"
	"statefulsim/sim/why/cure"
)

// A node that takes no pods counts as a place without pods. The spread rule is to leave it out, rather than that the node is opened to all.
func TestReservedNodesCountAsPlaces(t *testing.T) {
	const spread = `topologySpreadConstraints: [{topologyKey: kubernetes.io/hostname, maxSkew: 1, whenUnsatisfiable: DoNotSchedule, labelSelector: {matchLabels: {app: web}}}]`
	rec := setting{pod: spread, cluster: `nodes: [{name: a}, {name: b}, {name: gpu, taints: ["for=others:NoSchedule"]}]`, replicas: "4"}.run(t)
	found := cure.Prove(t.Context(), rec, rec.Virtual, why.At(rec, rec.Virtual))
	require.Equal(t, "Pod web-2", found[0].Object)
	require.NotContains(t, found[0].Rule, "wait for each other", "the pods that are missing would not go there either")
	require.Contains(t, found[0].Cure[0].Line(), `nodeTaintsPolicy","value":"Honor"}]' && kubectl delete pod web-2   # tried: web-2 is Ready`)
	require.NotContains(t, strings.Join(why.Lines(found[0].Cure), "\n"), "kubectl taint nodes")
}

// What lets a pod start that a budget misses stands before what bypasses the budget, and a node that is being drained is not opened again.
func TestDrainThatLeavesNoPlace(t *testing.T) {
	const spread = `topologySpreadConstraints: [{topologyKey: kubernetes.io/hostname, maxSkew: 1, whenUnsatisfiable: DoNotSchedule, labelSelector: {matchLabels: {app: web}}}]`
	rec := setting{pod: spread, cluster: `nodes: [{name: a}, {name: b}, {name: c}]`, replicas: "6", steps: `{at: 100s, kubectl: drain a --timeout=20m}`,
		more: `- {apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: web}, spec: {maxUnavailable: 1, selector: {matchLabels: {app: web}}}}`}.run(t)
	found := cure.Prove(t.Context(), rec, rec.Virtual, why.At(rec, rec.Virtual))
	for i := range found {
		require.NotContains(t, strings.Join(why.Lines(found[i].Cure), "\n"), "kubectl uncordon a   # tried")
		if found[i].Object == "PodDisruptionBudget web" {
			require.Contains(t, found[i].Cure[0].Line(), "# fix Pod web-")
			return
		}
	}
	t.Fatal(said(found))
}

// The primary has all data, and is missing only because of a pod before it: nobody has to promote a replica that lacks some.
func TestPrimaryThatItsSetHoldsBack(t *testing.T) {
	rec := playWith(t, strings.NewReplacer("REPLICAS", "2", "RUNS", "rejoin: refuse, maxLag: 200", "RATE", "10", "podManagementPolicy: Parallel", "podManagementPolicy: OrderedReady", "STEPS",
		`{at: 3m, for: 10s, partition: {from: kv-0, to: kv-1}}, {at: 189s, kill: kv-0}, {at: 5m, kubectl: delete pod kv-1}`).Replace(pair), nil)
	found := cure.Prove(t.Context(), rec, rec.Virtual, why.At(rec, rec.Virtual))
	requireFinding(t, found, expected{"Service first", "has no primary", "kv-1 has them all on its volume, but OrderedReady", "", "", "--cascade=orphan && kubectl create -f kv-new.yaml   # tried: kv has a primary"})
	require.Contains(t, found[0].Cure[0].Line(), "--cascade=orphan")
}

// With OnDelete a broken template shows only when something deletes a pod. Before that, to delete the pod is no cure.
func TestTemplateThatNobodyRolledOut(t *testing.T) {
	broken := setting{set: "updateStrategy: {type: OnDelete}", replicas: "1", length: "400s", steps: `{at: 60s, name: broken, failPull: "web:2"}, {at: 61s, name: deploy, kubectl: set image sts/web web=web:2}, {at: 250s, kubectl: delete pod web-0}`}
	rec := broken.run(t)
	before := cure.Prove(t.Context(), rec, seconds(200), why.At(rec, seconds(200)))
	require.Len(t, before, 1, said(before))
	require.Contains(t, before[0].Cure[0].Line(), "kubectl rollout undo statefulset/web   # tried: web is fully rolled out")
	require.True(t, slices.ContainsFunc(before[0].Tried, func(t why.Trial) bool {
		return strings.Contains(t.Outcome, "and web-0 is ImagePullBackOff from then on")
	}))
	after := why.At(rec, rec.Virtual)
	require.Contains(t, strings.Join(after[0].Details, "\n"), "With updateStrategy: OnDelete, web-0 kept the old one until it was deleted at 250 s")
	require.Contains(t, strings.Join(why.Lines(after[0].Cure), "\n"), "is not replaced (OnDelete)")
}

// Pods that their machines have ended did not fail by themselves. Another attempt alone would come to the same end.
func TestJobsOnMachinesThatAreTakenAway(t *testing.T) {
	text := strings.NewReplacer("SPEC", "", "IMAGE", "16", "LIMIT", "resources: {requests: {cpu: 3}},", "SCRIPT", "pg_dump -h db app > /tmp/app.sql", "STEPS", "{at: 615s, reclaim: {target: node spot, notice: 30s, answer: shutDown}}",
		"for: 20m", "for: 20m\ncluster: {nodes: [{name: db, zone: z, cpu: 2}, {name: std, zone: z, cpu: 4, taints: [\"later=yes:NoSchedule\"]}, {name: spot, zone: z, cpu: 4, labels: {karpenter.sh/capacity-type: spot}}]}",
		"restartPolicy: Never, volumes", "restartPolicy: Never, tolerations: [{operator: Exists}], affinity: {nodeAffinity: {preferredDuringSchedulingIgnoredDuringExecution: [{weight: 100, preference: {matchExpressions: [{key: karpenter.sh/capacity-type, operator: Exists}]}}]}}, volumes").Replace(copied)
	rec := playWith(t, text, nil)
	found := cure.Prove(t.Context(), rec, rec.Virtual, why.At(rec, rec.Virtual))
	requireFinding(t, found, expected{"CronJob dump", "failing", "spot terminated its pod (condition DisruptionTarget)", "a later Job succeeds", "", `"key":"karpenter.sh/capacity-type","operator":"NotIn"`})
	require.True(t, found[0].Cure[0].Tried, why.Lines(found[0].Cure))
	require.Contains(t, strings.Join(why.Lines(found[0].Cure), "\n"), `"type":"DisruptionTarget"`)
}
