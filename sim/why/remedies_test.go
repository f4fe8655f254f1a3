package why_test

import (
	"context"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"statefulsim/sim/why"
	"statefulsim/sim/why/cure"
)

const (
	patient  = `lifecycle: {preStop: {exec: {command: [sleep, "3600"]}}}`
	patience = `{at: 60s, kubectl: 'patch sts web -p ''{"spec":{"template":{"spec":{"terminationGracePeriodSeconds":7200}}}}'''}, `
	mover    = `- {apiVersion: apps/v1, kind: Deployment, metadata: {name: batch}, spec: {selector: {matchLabels: {app: batch}}, template: {metadata: {labels: {app: batch}}, spec: {containers: [{name: b, image: "b:1", resources: {requests: {memory: 2500Mi}}}],
 affinity: {nodeAffinity: {preferredDuringSchedulingIgnoredDuringExecution: [{weight: 100, preference: {matchExpressions: [{key: db, operator: Exists}]}}]}}}}}}`
)

// What people do about such a trouble is tried and told, and nothing that Kubernetes would not do, or that does harm.
func TestRemedies(t *testing.T) {
	asking := strings.Replace(primary, "from: 50s", "from: 50s, reconnects: true", 1)
	for _, c := range []struct {
		name         string
		setting      setting
		object, rule string
		detail       string   // part of one of the details; "" is any
		cures        []string // parts of the cures, in their order
		never        string   // what no cure has in it
	}{
		{"a process whose pod was deleted by force", setting{replicas: "1", cluster: "nodes: [{name: a}]", container: patient, steps: patience + `{at: 80s, kubectl: delete pod web-0 --wait=false}, {at: 100s, kubectl: delete pod web-0 --grace-period=0 --force}`},
			"Pod web-0", "running, both on a.", "", []string{"the older container web of web-0   # tried: web-0 runs once"}, "# wait"},
		{"a pod that waits for the node of a higher one", setting{class: "-", pod: apart, steps: `{at: 60s, kubectl: scale sts/web --replicas=4}, {at: 80s, kubectl: delete pod web-1}`},
			"Pod web-1", "keeps it away from web-3", "", []string{"add a node"}, "--replicas=3"},
		{"CoreDNS is away", setting{process: "replicated", more: asking, steps: `{at: 80s, name: away, for: 300s, stop: coredns}`},
			"Service primary", "cannot resolve its address: the step away", "", []string{"# get CoreDNS answering again   # tried: primary serves its clients", "on different nodes"}, "log of the database"},
		{"a container that waits for a name while CoreDNS is away", setting{replicas: "1", pod: `initContainers: [{name: wait, image: "busybox:1", command: [sh, -c, "until nc -z db 5432; do sleep 2; done"]}]`,
			more: `- {apiVersion: v1, kind: Service, metadata: {name: db}, spec: {selector: {app: db}, ports: [{port: 5432}]}}
- {apiVersion: v1, kind: Pod, metadata: {name: db, labels: {app: db}}, spec: {containers: [{name: db, image: "db:1", ports: [{containerPort: 5432}]}]}}`, steps: `{at: 80s, name: away, stop: coredns}, {at: 81s, kubectl: delete pod web-0}`},
			"Pod web-0", "DNS does not resolve the name: the step away", "", []string{"# get CoreDNS answering again   # tried: web-0 is Ready"}, "does not serve"},
		{"a volume that one node cannot attach", setting{class: "-", replicas: "1", cluster: `nodes: [{name: a}, {name: b, cpu: "2"}]`, steps: `{at: 0s, storage: {operation: attach, target: node a}}`},
			"Pod web-0", "has not attached the volume", "", []string{"kubectl cordon a && kubectl delete pod web-0   # tried: web-0 is Ready"}, ""},
		{"a template that grew, beside pods that can move", setting{replicas: "1", cluster: `nodes: [{name: a, memory: 4Gi, labels: {db: "yes"}}, {name: b, memory: 4Gi}]`, pod: `nodeSelector: {db: "yes"}`, more: mover,
			container: `resources: {requests: {memory: 512Mi}}`, steps: `{at: 60s, kubectl: 'patch sts web --type=json -p ''[{"op":"replace","path":"/spec/template/spec/containers/0/resources/requests/memory","value":"2Gi"}]'''}`},
			"Pod web-0", "a would have room without the pod of Deployment batch there, and b has room for it", "", []string{"rollout undo", `"/spec/template/spec/priorityClassName","value":"web-first"}]' && kubectl delete pod web-0   # tried: web-0 is Ready`}, ""},
		{"two of three members on one node", setting{raft: true, policy: "Parallel", class: "-", cluster: "nodes: [{name: a, zone: z}, {name: b, zone: z}]", steps: `{at: 80s, crash: node b}`},
			"StatefulSet web", "missing: web-", "are on the same node, b: with each member on its own node", []string{"# bring b back: web-", "kubectl taint nodes b node.kubernetes.io/out-of-service=nodeshutdown:NoExecute   # tried: web has a leader that commits"}, "b and b"},
		{"a rolling update whose old pod is ending", setting{replicas: "1", policy: "Parallel", container: patient, steps: patience + `{at: 90s, kubectl: rollout restart sts/web}`},
			"StatefulSet web", "web-0 is Terminating. Its StatefulSet creates the new pod only when the old one is gone", "", []string{"# fix Pod web-0 first (Terminating)"}, "kubectl delete pod web-0"},
		{"a budget for the only member", setting{process: "replicated", class: "-", replicas: "1", length: "300s", cluster: `nodes: [{name: a}, {name: b, cpu: "2"}]`,
			more:  `- {apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: web}, spec: {minAvailable: 1, selector: {matchLabels: {app: web, role: primary}}}}` + "\n" + asking,
			steps: `{at: 180s, name: drain, for: 500s, kubectl: drain a}`},
			"PodDisruptionBudget web", "it never allows one", "", []string{"kubectl scale statefulset web --replicas=2   # tried: web-0 is evicted", "kubectl delete pod web-0"}, ""},
	} {
		t.Run(c.name, func(t *testing.T) {
			rec := c.setting.run(t)
			for _, f := range cure.Prove(context.Background(), rec, rec.Virtual, why.At(rec, rec.Virtual)) {
				if f.Object != c.object || !strings.Contains(f.Rule, c.rule) {
					continue
				}
				lines := everything(&f)
				requireInOrder(t, lines, c.cures)
				require.Contains(t, strings.Join(f.Details, "\n"), c.detail)
				if c.never != "" {
					require.NotContains(t, strings.Join(lines, "\n"), c.never)
				}
				return
			}
			t.Fatalf("%s is not stuck by the rule %q, but only: %v", c.object, c.rule, said(why.At(rec, rec.Virtual)))
		})
	}
}

// Who asks about a Service hears first why its clients are not served, even if another pod of its set is stuck.
func TestTheServiceThatWasAskedAbout(t *testing.T) {
	rec := setting{process: "{process: replicated, fencing: lease}", class: "-", length: "300s", more: strings.Replace(primary, "from: 50s", "from: 50s, reconnects: true", 1),
		steps: `{at: 80s, name: dead, crash: the node of the primary of web}, {at: 80s, name: away, stop: coredns}`}.run(t)
	about, err := why.Named(rec, rec.Virtual, "svc/primary")
	require.NoError(t, err)
	found := why.Of(rec, rec.Virtual, about)
	require.Equal(t, "Service primary", found[0].Object, "%v", said(found))
	require.Contains(t, found[0].Rule, "cannot resolve its address: the step away")
}
