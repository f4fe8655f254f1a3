package why_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"statefulsim/sim/why"
	"statefulsim/sim/why/cure"
)

// A drain that gives up because of two budgets has ended, and still leaves its node cordoned.
func TestRivalBudgets(t *testing.T) {
	both := budget("maxUnavailable: 1") + "\n- {apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: platform}, spec: {maxUnavailable: 1, selector: {}}}"
	half := budget("maxUnavailable: 1") + "\n- {apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: platform}, spec: {maxUnavailable: '50%', selector: {}}}" + `
- {apiVersion: apps/v1, kind: Deployment, metadata: {name: shop}, spec: {replicas: 3, selector: {matchLabels: {app: shop}}, template: {metadata: {labels: {app: shop}}, spec: {containers: [{name: s, image: 's:1'}]}}}}`
	never := strings.Replace(half, "maxUnavailable: 1", "maxUnavailable: 0", 1)
	other := "\n- {apiVersion: v1, kind: Pod, metadata: {name: tool}, spec: {containers: [{name: t, image: 't:1'}]}}"
	for _, c := range []struct {
		name, more, pod, by string
		cures               []string
	}{
		{"one protects no more than the other", both, "web-2", "web and platform", []string{"kubectl delete pdb web && kubectl drain node-a   # tried: web-2 is evicted"}},
		{"one protects others, too", both + other, "web-0", "web and platform", []string{"kubectl delete pdb web && kubectl drain", `"operator":"NotIn","values":["web"]}]}}}' && kubectl drain node-a   # tried: web-0 is evicted`}},
		{"one would let the whole set be evicted", half, "web-2", "platform and web", []string{`kubectl patch pdb platform --type=merge -p '{"spec":{"selector":{"matchExpressions":[{"key":"app","operator":"NotIn","values":["web"]}]}}}' && kubectl drain node-a   # tried: web-2 is evicted`}},
		{"one never lets a drain end", never, "web-2", "platform and web", []string{`kubectl patch pdb web --type=merge -p '{"spec":{"maxUnavailable":1}}' && kubectl drain node-a   # tried: web-2 is evicted`}},
	} {
		t.Run(c.name, func(t *testing.T) {
			rec := setting{more: c.more, steps: `{at: 60s, name: upgrade, kubectl: drain node-a}`}.run(t)
			findings := cure.Prove(t.Context(), rec, rec.Virtual, why.At(rec, rec.Virtual))
			requireFinding(t, findings, expected{"PodDisruptionBudget " + strings.Fields(c.by)[0], "evictions of " + c.pod + " fail", c.pod + " matches " + c.by, "", "the step upgrade at 60 s", c.cures[0]})
			requireInOrder(t, why.Lines(findings[0].Cure), c.cures)
			require.Len(t, findings[0].Cure, len(c.cures))
		})
	}
	rec := setting{more: both, steps: `{at: 60s, kubectl: drain node-a}, {at: 90s, kubectl: uncordon node-a}`}.run(t)
	require.Empty(t, said(why.At(rec, rec.Virtual)), "whoever uncordons the node has given up the drain")
}

// A member of a database is not to be deleted by hand while another one is down. Servers without data may be, as long as one is left.
func TestNoMemberByHand(t *testing.T) {
	for class, offered := range map[string]bool{"": true, "-": false} {
		rec := setting{class: class, more: budget("maxUnavailable: 1"), steps: `{at: 60s, crash: the node of web-2}, {at: 120s, for: 500s, kubectl: drain node-a node-b node-c --pod-selector=statefulset.kubernetes.io/pod-name=web-0}`}.run(t)
		findings := why.At(rec, rec.Virtual)
		at := slices.IndexFunc(findings, func(f why.Finding) bool { return f.Object == "PodDisruptionBudget web" })
		require.GreaterOrEqual(t, at, 0, said(findings))
		require.Equal(t, offered, strings.Contains(strings.Join(why.Lines(findings[at].Cure), "\n"), "kubectl delete pod web-0"), "class %q", class)
	}
}
