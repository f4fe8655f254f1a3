package why_test

import (
	"context"
	"testing"

	"github.com/stretchr/testify/require"

	"statefulsim/sim/why"
	"statefulsim/sim/why/cure"
)

// Whatever a pod lacks is named, and the cure brings it.
func TestMissingObjects(t *testing.T) {
	const config = "- {apiVersion: v1, kind: ConfigMap, metadata: {name: conf}, data: {a: b}}"
	for _, c := range []struct {
		name    string
		setting setting
		want    expected
	}{
		{"a Secret of the environment", setting{container: "env: [{name: A, valueFrom: {secretKeyRef: {name: db, key: pass}}}]"},
			expected{"Pod web-0", "CreateContainerConfigError", "There is no Secret db in namespace default", "", "", "kubectl apply -f secret-db.yaml   # tried: web-0 is Ready"}},
		{"a ConfigMap of the environment", setting{container: "envFrom: [{configMapRef: {name: conf}}]"},
			expected{"Pod web-0", "CreateContainerConfigError", "There is no ConfigMap conf in namespace default", "", "", "kubectl apply -f configmap-conf.yaml   # tried: web-0 is Ready"}},
		{"a key of a ConfigMap", setting{more: config, container: "env: [{name: A, valueFrom: {configMapKeyRef: {name: conf, key: b}}}]"},
			expected{"Pod web-0", "CreateContainerConfigError", "The ConfigMap conf has no key b", "", "", "kubectl apply -f configmap-conf.yaml   # tried: web-0 is Ready"}},
		{"a Secret of a volume", setting{pod: "volumes: [{name: tls, secret: {secretName: tls}}, {name: unused, secret: {secretName: unused}}]", container: "volumeMounts: [{name: tls, mountPath: /tls}]"},
			expected{"Pod web-0", "ContainerCreating", "There is no Secret tls in namespace default", "", "", "kubectl apply -f secret-tls.yaml   # tried: web-0 is Ready"}},
		{"a Secret that was deleted", setting{more: "- {apiVersion: v1, kind: Secret, metadata: {name: db}}", container: "envFrom: [{secretRef: {name: db}}]",
			steps: "{at: 60s, name: oops, kubectl: delete secret db}, {at: 61s, kubectl: delete pod web-0}"},
			expected{"Pod web-0", "CreateContainerConfigError", "There is no Secret db", "", "the step oops", "kubectl apply -f secret-db.yaml"}},
		{"a ServiceAccount", setting{pod: "serviceAccountName: db"},
			expected{"StatefulSet web", "0/3 ready", "There is no ServiceAccount db in namespace default", "", "", "kubectl apply -f serviceaccount-db.yaml"}},
		{"a PriorityClass", setting{pod: "priorityClassName: high"},
			expected{"StatefulSet web", "0/3 ready", "There is no PriorityClass high", "", "", "kubectl apply -f priorityclass-high.yaml"}},
		{"room in a quota", setting{more: "- {apiVersion: v1, kind: ResourceQuota, metadata: {name: small}, spec: {hard: {pods: 0}}}"},
			expected{"StatefulSet web", "0/3 ready", "The ResourceQuota small has no room for web-0", "", "", `{"hard":{"pods":"3"}}`}},
	} {
		t.Run(c.name, func(t *testing.T) {
			rec := c.setting.run(t)
			findings := cure.Prove(t.Context(), rec, rec.Virtual, why.At(rec, rec.Virtual))
			requireFinding(t, findings, c.want)
		})
	}
}

// An init container that ends again and again is explained as any other.
func TestInitCrashLoop(t *testing.T) {
	rec := setting{pod: `initContainers: [{name: prepare, image: "busybox:1"}]`, steps: "{at: 1ms, name: loop, crashLoop: {target: web-0, container: prepare}}"}.run(t)
	requireFinding(t, why.At(rec, rec.Virtual), expected{"Pod web-0", "", "This container exits every time", "", "the step loop", "fix what makes the container exit"})
}

// A pod without room is put down to the resize that took it, although that was long before, and undoing it helps.
func TestRoomTakenByResize(t *testing.T) {
	rec := setting{replicas: "2", cluster: `zones: [zone-a], node: {cpu: "3"}`, container: `resources: {requests: {cpu: "1"}}`, steps: `{at: 60s, name: more, kubectl:
		'patch pod web-0 --subresource=resize -p ''{"spec":{"containers":[{"name":"web","resources":{"requests":{"cpu":"2500m"}}}]}}'''}, {at: 100s, name: gone, kubectl: delete pod web-1}`}.run(t)
	found := cure.Prove(context.Background(), rec, rec.Virtual, why.At(rec, rec.Virtual))
	requireFinding(t, found, expected{"Pod web-1", "Pending", "node-a would have room if web-0 had not been resized there from 1 to 2500m cpu", "", "the step more at 60 s", "kubectl patch pod web-0 --subresource=resize"})
	require.True(t, found[0].Tried[0].Helps, found[0].Tried[0].Outcome)
}

// A pod that cannot have what it asks for goes on with what it has.
func TestPendingResize(t *testing.T) {
	for cpu, want := range map[string]expected{
		"2500m": {"Pod web-0", "Running, resize Deferred", "The other pods on node-a leave too little", "", "the step more", `"requests":{"cpu":"1"}`},
		"5":     {"Pod web-0", "Running, resize Infeasible", "No other node on which the pod can run has room", "", "the step more", `"requests":{"cpu":"1"}`},
	} {
		rec := setting{replicas: "2", cluster: `zones: [zone-a], node: {cpu: "3"}`, container: `resources: {requests: {cpu: "1"}}`, steps: `{at: 60s, name: more, kubectl:
			'patch pod web-0 --subresource=resize -p ''{"spec":{"containers":[{"name":"web","resources":{"requests":{"cpu":"` + cpu + `"}}}]}}'''}`}.run(t)
		requireFinding(t, why.At(rec, rec.Virtual), want)
	}
}
