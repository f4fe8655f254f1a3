package why_test

import (
	"context"
	"testing"

	"github.com/stretchr/testify/require"

	"statefulsim/sim/why"
	"statefulsim/sim/why/cure"
)

// A mistake in a manifest is named, and its cure helps.
func TestMistakes(t *testing.T) {
	const (
		listens = "{listens: [8080]}"
		front   = "- {apiVersion: v1, kind: Service, metadata: {name: front}, spec: {selector: {app: web}, ports: [{port: 80}]}}\nclients: [{name: app, reads: front, rate: 0.2, from: 30s}]"
		claim   = "- {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: one}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}"
		job     = `- {apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: web}, spec: {maxUnavailable: 1, selector: {matchLabels: {app: web}}}}
- {apiVersion: batch/v1, kind: Job, metadata: {name: once}, spec: {template: {metadata: {labels: {app: web}}, spec: {nodeName: node-b, restartPolicy: Never, containers: [{name: j, image: "j:1"}]}}}}`
		quota = `- {apiVersion: scheduling.k8s.io/v1, kind: PriorityClass, metadata: {name: high}, value: 10}
- {apiVersion: v1, kind: ResourceQuota, metadata: {name: few}, spec: {hard: {pods: "0"}, scopeSelector: {matchExpressions: [{scopeName: PriorityClass, operator: In, values: [high]}]}}}`
	)
	for name, c := range map[string]struct {
		setting
		expected
	}{
		"a probe of a closed port": {setting{replicas: "1", process: listens, container: "livenessProbe: {httpGet: {port: 80}}"},
			expected{object: "Pod web-0", rule: "web listens only on 8080, but its livenessProbe checks port 80", cure: `{"port":8080}}}]}}}}' && kubectl delete pod web-0   # tried`}},
		"a probe of a port without that name": {setting{replicas: "1", container: "startupProbe: {tcpSocket: {port: htp}}"},
			expected{object: "Pod web-0", rule: "no port with the name that its startupProbe uses", cure: "# tried"}},
		"a Service that leads to a closed port": {setting{replicas: "1", process: listens, more: front},
			expected{object: "Service front", rule: "targets port 80 of its pods, but web listens only on 8080", cure: `"value":8080}]'   # tried`}},
		"a wait for a closed port": {setting{replicas: "2", process: "{listens: [8080]}, other: {waits: {o: [\"web-0.web:80\"]}}", more: `- {apiVersion: apps/v1, kind: StatefulSet, metadata: {name: other},
   spec: {serviceName: web, selector: {matchLabels: {app: o}}, template: {metadata: {labels: {app: o}}, spec: {containers: [{name: o, image: "o:1", readinessProbe: {tcpSocket: {port: 1}}}]}}}}`},
			expected{object: "Pod other-0", rule: "listens only on 8080", cure: "wait for port 8080 instead of 80"}},
		"one claim for all": {setting{pod: "volumes: [{name: data, persistentVolumeClaim: {claimName: one}}]", container: "volumeMounts: [{name: data, mountPath: /data}]",
			cluster: "zones: [zone-a], nodesPerZone: 3", more: claim},
			expected{object: "Pod web-1", rule: "gives this one claim to all of its pods", cure: "kubectl create -f web-new.yaml   # tried"}},
		"a budget for a Job, too": {setting{more: job, steps: "{at: 100s, kubectl: drain node-a --ignore-daemonsets}"},
			expected{object: "PodDisruptionBudget web", rule: "jobs.batch does not implement the scale subresource", cure: `"Exists"}]}}}'   # tried`}},
		"a quota for a priority class": {setting{pod: "priorityClassName: high", more: quota},
			expected{object: "StatefulSet web", rule: "only because of its priorityClassName, high", cure: `priorityClassName"}]'   # tried`}},
		"members that wait for each other": {setting{process: "{process: raft, bootstrapExpect: 3}"},
			expected{object: "Pod web-0", rule: "only when 3 of them see each other", cure: "kubectl create -f web-new.yaml   # tried"}},
		"Ready members without names": {setting{process: "{process: raft, bootstrapExpect: 3, ready: process}", steps: `{at: 0s, name: old, dns: {answer: nxdomain, names: "web-*"}}`},
			expected{object: "StatefulSet web", state: "no leader", rule: "have never had a leader", because: "old", cure: "# tried"}},
	} {
		t.Run(name, func(t *testing.T) {
			rec := c.run(t)
			requireFinding(t, cure.Prove(context.Background(), rec, rec.Virtual, why.At(rec, rec.Virtual)), c.expected)
		})
	}
}

// A restart loop is found at every instant, also while the pod is Ready, and no longer once its cause has ended.
func TestBetweenTwoKills(t *testing.T) {
	rec := setting{replicas: "1", length: "700s", container: "livenessProbe: {httpGet: {port: 80}}",
		steps: "{at: 20s, for: 380s, name: slow, slowProbe: {target: web-0, probe: liveness, by: 3s}}"}.run(t)
	for at := 120.0; at < 400; at += 7 {
		requireFinding(t, why.At(rec, seconds(at)), expected{object: "Pod web-0", rule: "answers too late", until: "healed", because: "slow"})
	}
	require.Empty(t, why.At(rec, rec.Virtual))
}

// The command that expands a full volume helps as a step, as it does in a trial.
func TestExpansionEndsAFullDisk(t *testing.T) {
	rec := setting{replicas: "1", length: "400s", class: "-", process: "replicated", more: "clients: [{name: app, writes: web, rate: 0.2, from: 30s}]",
		steps: `{at: 60s, disk: {target: web-0, fault: full}}, {at: 150s, kubectl: "patch pvc data-web-0 -p '{spec: {resources: {requests: {storage: 2Gi}}}}'"}`}.run(t)
	require.NotEmpty(t, why.At(rec, seconds(149)))
	require.Empty(t, said(why.At(rec, rec.Virtual)))
}
