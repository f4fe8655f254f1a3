package why_test

import (
	"testing"

	"statefulsim/sim/why"
	"statefulsim/sim/why/cure"
)

// A quota counts what containers state, and a LimitRange states it for them. The controller of the set learns of that only when it tries again.
func TestQuotaOfWhatNobodyStates(t *testing.T) {
	const quota = `- {apiVersion: v1, kind: ResourceQuota, metadata: {name: team}, spec: {hard: {limits.cpu: "4", requests.memory: 8Gi}}}`
	for name, c := range map[string]struct{ steps, until, cure string }{
		"no LimitRange":    {"", "", "kubectl apply -f defaults.yaml && kubectl annotate statefulset web try=again --overwrite   # tried: web is fully rolled out"},
		"a new LimitRange": {`{at: 170s, kubectl: apply -f again.yaml}`, "the controller retries at about ", "kubectl annotate statefulset web try=again --overwrite   # tried: web is fully rolled out"},
	} {
		t.Run(name, func(t *testing.T) {
			rec := setting{more: quota, steps: c.steps, file: `{apiVersion: v1, kind: LimitRange, metadata: {name: team}, spec: {limits: [{type: Container, default: {cpu: 200m, memory: 1Gi}}]}}`}.run(t)
			requireFinding(t, cure.Prove(t.Context(), rec, rec.Virtual, why.At(rec, rec.Virtual)), expected{"StatefulSet web", "0/3 ready", "must specify limits.cpu for: web", c.until, "", c.cure})
		})
	}
}
