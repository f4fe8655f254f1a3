package why_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"statefulsim/sim/why"
	"statefulsim/sim/why/cure"
)

// What a pod needs and somebody deleted is put down to the deletion, even if the pod fell only later, and comes back as it was.
func TestDeletedBefore(t *testing.T) {
	const objects = `
- {apiVersion: v1, kind: ConfigMap, metadata: {name: settings}, data: {a: b}}
- {apiVersion: v1, kind: ServiceAccount, metadata: {name: member}}
- {apiVersion: scheduling.k8s.io/v1, kind: PriorityClass, metadata: {name: high}, value: 1000}
- {apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: fast}, provisioner: disk.csi.statefulsim}
- {apiVersion: v1, kind: Service, metadata: {name: entry}, spec: {selector: {app: web}, ports: [{port: 80}]}}`
	for _, c := range []struct {
		what, object string
		setting      setting
	}{
		{"configmap settings", "Pod web-1", setting{container: "envFrom: [{configMapRef: {name: settings}}]"}},
		{"serviceaccount member", "StatefulSet web", setting{pod: "serviceAccountName: member"}},
		{"priorityclass high", "StatefulSet web", setting{pod: "priorityClassName: high"}},
		{"storageclass fast", "PersistentVolumeClaim data-web-1", setting{class: "fast"}},
		{"service entry", "Pod web-1", setting{pod: `initContainers: [{name: wait, image: "busybox:1", command: [sh, -c, "until nslookup entry; do sleep 2; done"]}]`}},
	} {
		t.Run(c.what, func(t *testing.T) {
			c.setting.more, c.setting.replicas = objects, "2"
			c.setting.steps = `{at: 60s, name: tidy, kubectl: "delete ` + c.what + `"}, {at: 71s, kubectl: delete pod web-1}`
			because := "the step tidy"
			if c.setting.class != "" {
				c.setting.steps += `, {at: 70s, name: renew, kubectl: "delete pvc data-web-1 --wait=false"}`
				because = "" // it takes both
			}
			rec := c.setting.run(t)
			findings := cure.Prove(t.Context(), rec, rec.Virtual, why.At(rec, rec.Virtual))
			requireFinding(t, findings, expected{c.object, "", "", "", because, "as it was before it was deleted"})
			for _, f := range findings {
				if f.Object == c.object {
					require.True(t, f.Cure[0].Tried, f.Cure[0].Line())
					require.Contains(t, f.Cure[0].Line(), "kubectl apply -f ")
				}
			}
		})
	}
}
