package why_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"statefulsim/sim/why"
	"statefulsim/sim/why/cure"
)

// A pod that is created again during a rollout may be made from the old template. What that lacks is read there, and a change of the new one is no cure.
func TestPodsOfTheOldRevision(t *testing.T) {
	const fromNewest = `kubectl patch statefulset web -p '{"spec":{"updateStrategy":{"type":"RollingUpdate","rollingUpdate":{"partition":0}}}}'`
	for name, c := range map[string]struct{ object, set, pod, patch, gone, more, rule string }{
		"its ServiceAccount": {"StatefulSet web", "updateStrategy: {type: RollingUpdate}", "serviceAccountName: old", `"serviceAccountName":"new","serviceAccount":"new"`, "serviceaccount old",
			"- {apiVersion: v1, kind: ServiceAccount, metadata: {name: old}}\n- {apiVersion: v1, kind: ServiceAccount, metadata: {name: new}}", "There is no ServiceAccount old"},
		"its PriorityClass, below the partition": {"StatefulSet web", "updateStrategy: {type: RollingUpdate, rollingUpdate: {partition: 2}}", "priorityClassName: old", `"priorityClassName":null,"priority":null`, "priorityclass old",
			"- {apiVersion: scheduling.k8s.io/v1, kind: PriorityClass, metadata: {name: old}, value: 1000}", "There is no PriorityClass old"},
	} {
		t.Run(name, func(t *testing.T) {
			rec := setting{set: c.set, pod: c.pod, more: c.more, steps: `{at: 60s, kubectl: 'patch sts web -p ''{"spec":{"template":{"spec":{` + c.patch + `}}}}'''}, ` +
				`{at: 60s, name: tidy, kubectl: delete ` + c.gone + `}, {at: 61s, kubectl: delete pod web-0 --wait=false}`}.run(t)
			found := cure.Prove(t.Context(), rec, rec.Virtual, why.At(rec, rec.Virtual))
			requireFinding(t, found, expected{c.object, "", c.rule, "", "the step tidy", fromNewest + "   # tried: web is fully rolled out"})
			require.Contains(t, found[0].Rule, "web-0 is created from the old revision 1, ")
		})
	}
}

// The manifest is as it was, but the StatefulSet keeps the older name of a field that the API server has added: the account that only that names is gone for good.
func TestFieldsThatNoManifestHas(t *testing.T) {
	rec := setting{replicas: "2", more: "- {apiVersion: v1, kind: ServiceAccount, metadata: {name: member}}",
		file:  strings.Replace(like("", ""), "spec: {containers", "spec: {serviceAccountName: member, containers", 1),
		steps: `{at: 50s, kubectl: apply -f again.yaml}, {at: 80s, kubectl: 'apply -f before.yaml'}, {at: 80s, kubectl: delete serviceaccount member}, {at: 100s, kubectl: delete pod web-1 --wait=false}`}.run(t)
	found := cure.Prove(t.Context(), rec, rec.Virtual, why.At(rec, rec.Virtual))
	requireFinding(t, found, expected{"StatefulSet web", "", "The last applied manifest names none, but the StatefulSet still has", "", "", `{"op":"remove","path":"/spec/template/spec/serviceAccount"}`})
}
