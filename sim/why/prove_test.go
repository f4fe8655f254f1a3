package why_test

import (
	"bytes"
	"context"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/require"

	"statefulsim/scenarios"
	"statefulsim/sim/why"
	"statefulsim/sim/why/cure"
)

const (
	even = `topologySpreadConstraints: [{topologyKey: topology.kubernetes.io/zone, maxSkew: 1, whenUnsatisfiable: DoNotSchedule, nodeTaintsPolicy: Honor, labelSelector: {matchLabels: {app: web}}}]`
	one  = `nodes: [{name: a1, zone: zone-a}, {name: a2, zone: zone-a}, {name: b1, zone: zone-b, taints: ["closed=yes:NoSchedule"]}]`

	primary = `- {apiVersion: v1, kind: Service, metadata: {name: primary}, spec: {selector: {app: web, role: primary}, ports: [{port: 80}]}}
clients: [{name: writer, writes: primary, from: 50s}]`
	again = `{at: 60s, name: orphan, kubectl: delete statefulset web --cascade=orphan}, {follows: orphan, kubectl: apply -f again.yaml}`
)

// like is a set named web as a file has it, with more labels, and more fields of its spec.
func like(labels, spec string) string {
	return `{apiVersion: apps/v1, kind: StatefulSet, metadata: {name: web}, spec: {serviceName: web, replicas: 2, selector: {matchLabels: {app: web` + labels + `}},
 template: {metadata: {labels: {app: web` + labels + `}}, spec: {containers: [{name: web, image: "web:1", readinessProbe: {exec: {command: [ready]}, periodSeconds: 1}}]}}` + spec + `}}`
}

// What is told was tried, in a world that is stuck: first what harms least, and never what does not help.
func TestProve(t *testing.T) {
	for _, c := range []struct {
		name    string
		setting setting
		at      float64 // 0: the end
		object  string
		rule    string
		cures   []string // parts of the cures that are told, in their order
		vain    []string // parts of those that were tried in vain
	}{
		{"a spread rule, not the volume's zone", setting{class: "-", pod: even, cluster: one, replicas: "2",
			steps: `{at: 60s, kubectl: 'taint nodes b1 closed-'}, {at: 61s, kubectl: delete pod web-1}`}, 0, "Pod web-1", "does not place the pod there (a1, a2: its spread constraint on topology.kubernetes.io/zone",
			[]string{`"ScheduleAnyway"}]' && kubectl delete pod web-1   # tried: web-1 is Ready`, "   # data-web-1 starts empty: its data stays"}, nil},
		{"a drain that the spread rule holds up", setting{replicas: "4", length: "400s", pod: strings.Replace(even, "nodeTaintsPolicy: Honor, ", "", 1), cluster: `zones: [zone-a, zone-b]`, more: budget("maxUnavailable: 1"),
			steps: `{at: 80s, name: drain, kubectl: drain node-b}`}, 0, "PodDisruptionBudget web", "Some of its other pods are not Ready",
			[]string{`nodeTaintsPolicy","value":"Honor"}]' && kubectl delete pod web-`, "bypasses the budget"}, nil},
		{"a newcomer sits on the node that is needed", setting{class: "-", pod: apart, policy: "Parallel",
			steps: `{at: 60s, kubectl: scale sts/web --replicas=4}, {at: 80s, kubectl: delete pod web-1}`}, 0, "Pod web-1", "keeps it away from web-3",
			[]string{"--replicas=3   # tried: web-1 is Ready"}, []string{"kubectl delete pvc data-web-1"}},
		{"a preStop hook that waits for long", setting{replicas: "1", container: `lifecycle: {preStop: {exec: {command: [sleep, "3600"]}}}`,
			steps: `{at: 60s, kubectl: 'patch sts web -p ''{"spec":{"template":{"spec":{"terminationGracePeriodSeconds":7200}}}}'''}, {at: 80s, kubectl: delete pod web-0 --wait=false}`}, 0, "Pod web-0", "The preStop hook of web runs first",
			[]string{"crictl stop --timeout=30 with the ID of container web   # tried: web-0 is Ready", "but it breaks one-process-per-identity"}, nil},
		{"voters that nobody took out", setting{process: "{process: raft, leaves: false}", class: "-", steps: `{at: 80s, kubectl: scale sts/web --replicas=1}`}, 0, "StatefulSet web", "the others still count them as members",
			[]string{"--cascade=orphan && kubectl create -f web-new.yaml   # tried: web has a leader that commits"}, []string{"kubectl scale statefulset web --replicas=3"}},
		{"a disk that hangs", setting{raft: true, class: "-", more: primary, steps: `{at: 80s, disk: {target: the primary of web, fault: slow, by: 20m}}`}, 0, "StatefulSet web", "does not answer (slow)",
			[]string{"# repair the disk", "crictl stop", "kubectl delete pod web-0   # tried: web has a leader that commits"}, nil},
		{"a container port that no pod names", setting{replicas: "1", process: "replicated", more: strings.Replace(primary, "{port: 80}", "{port: 80, targetPort: sql}", 1)}, 0, "Service primary", "the container port named sql",
			[]string{`"/spec/ports/0/targetPort","value":80}]'   # tried: primary serves its clients`}, nil},
		{"a Job with the labels of the set", setting{mount: "100ms, jobRun: 10m", replicas: "1", process: "replicated", more: `- {apiVersion: v1, kind: Service, metadata: {name: to}, spec: {selector: {app: web}, ports: [{port: 80}]}}
- {apiVersion: batch/v1, kind: CronJob, metadata: {name: often}, spec: {schedule: "*/2 * * * *", jobTemplate: {spec: {template: {metadata: {labels: {app: web}}, spec: {restartPolicy: Never, containers: [{name: c, image: "c:1"}]}}}}}}
clients: [{name: a, writes: to, from: 125s}, {name: b, writes: to, from: 125s}, {name: c, writes: to, from: 125s}, {name: d, writes: to, from: 125s}]`}, 0, "Service to", "of CronJob often matches too",
			[]string{`/metadata/labels/app","value":"often"}]' && kubectl label pod often-`}, nil},
		{"a full disk", setting{replicas: "1", process: "replicated", class: "-", more: primary, steps: `{at: 80s, disk: {target: web-0, fault: full}}`}, 0, "StatefulSet web", "is full",
			[]string{`kubectl patch pvc data-web-0 -p '{"spec":{"resources":{"requests":{"storage":"2Gi"}}}}'   # tried: web serves its clients`, "# delete unneeded files"}, nil},
		{"a primary that cannot renew its lease", setting{process: "{process: replicated, fencing: lease}", more: primary, steps: `{at: 80s, name: away, stop: kube-apiserver}`}, 0, "Service primary", "became read-only",
			[]string{"# restore the API server or the network path to it: web-0 then renews its lease; no failover is needed   # tried: primary serves its clients"}, nil},
		{"a set whose operator is away", setting{process: "replicated", more: primary, steps: `{at: 79s, name: away, stop: database-operator}, {at: 80s, crash: the node of the primary of web}`}, 0, "Service primary", "The operator promotes the next one, but the operator is not working",
			[]string{"# restart the operator: it then promotes a replica   # tried: primary serves its clients"}, nil},
		{"writes that wait for copies", setting{process: "{process: replicated, replication: sync, syncReplicas: 3}", more: primary, steps: `{at: 80s, crash: the node of web-2}`}, 0, "Service primary", "2 running; missing: web-2",
			[]string{"back: web-2 runs there   # tried: primary serves its clients"}, nil},
		{"a selector that matches nothing", setting{process: "replicated", more: strings.Replace(primary, "app: web", "app: wep", 1)}, 0, "Service primary", "No pod has these labels",
			[]string{`'{"spec":{"selector":{"app":"web"}}}'   # tried: primary serves its clients`}, nil},
		{"members that know each other by addresses", setting{process: "{process: raft, addresses: ip}", policy: "Parallel", class: "-", length: "300s", steps: `{at: 80s, for: 30s, powerOff: every node}`}, 0,
			"StatefulSet web", "by IP addresses that have changed: web-0 had 10.", []string{"# give each member the current addresses"}, nil},
		{"a set around pods without a label", setting{replicas: "2", steps: again, file: like(", tier: data", "")}, 0, "StatefulSet web", "web-0 lacks the labels app=web,tier=data",
			[]string{"kubectl label pod web-0 web-1 tier=data --overwrite", "kubectl delete pod web-0 && kubectl annotate statefulset web"}, nil},
		{"a set around pods without a volume", setting{replicas: "2", steps: again,
			file: like("", ", volumeClaimTemplates: [{metadata: {name: log}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}]")}, 0, "StatefulSet web", "a pod's volumes cannot be changed",
			[]string{"kubectl delete pod web-0 && kubectl wait pod web-0 --for=create"}, nil},
		{"a set around a pod that is being deleted", setting{replicas: "2", length: "400s", steps: `{at: 50s, crash: the node of web-0}, {at: 55s, kubectl: delete pod web-0 web-1 --wait=false}, ` + again, file: like("", ", podManagementPolicy: Parallel")}, 0,
			"StatefulSet web", "does not adopt a pod that is being deleted", []string{"--force && kubectl annotate statefulset web try=again --overwrite   # tried: web-1 is Ready"}, nil},
		{"the first pod holds up the others", setting{length: "400s", steps: `{at: 50s, crash: the node of web-0}, {at: 51s, kubectl: delete pod web-0 web-1 web-2 --wait=false}`}, 0, "StatefulSet web", "these pods wait: web-1, web-2",
			[]string{"--cascade=orphan && kubectl create -f web-new.yaml && kubectl delete pod web-0 --grace-period=0 --force   # tried: web-1 and web-2 are Ready"}, nil},
		{"a dead node", setting{length: "500s", steps: `{at: 60s, crash: the node of web-1}`}, 0, "Pod web-1", "its machine is down",
			[]string{"nodeshutdown:NoExecute   # tried: web-1 is Ready", "--force", "delete node", "# power on the machine"}, nil},
		{"a budget of the primary alone", setting{process: "{process: replicated, switchover: never}", length: "300s",
			more:  `- {apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: web}, spec: {minAvailable: 1, selector: {matchLabels: {app: web, role: primary}}}}`,
			steps: `{at: 80s, name: drain, for: 500s, kubectl: drain node-b}`}, 0, "PodDisruptionBudget web", "it never allows one",
			[]string{`"minAvailable":2,"selector":{"matchLabels":{"role":null}}}}'   # tried: web-0 is evicted`, "kubectl delete pod web-0"}, nil},
		{"a start that the probe cuts short, in a set that says RollingUpdate and no more", setting{length: "400s", set: "updateStrategy: {type: RollingUpdate}",
			container: `livenessProbe: {tcpSocket: {port: 80}, periodSeconds: 5}`, steps: `{at: 60s, slowStart: {target: web-0, by: 1m}}, {at: 61s, kill: web-0}`}, 0, "Pod web-0", "takes longer to start",
			[]string{`"updateStrategy":{"rollingUpdate":{"partition":0}},`}, nil},
		{"what ends by itself", setting{steps: `{at: 60s, for: 300s, failProbe: {target: web-1, probe: readiness}}`}, 0, "Pod web-1", "", []string{"# fix what the probe reports", "# wait   # tried: web-1 is Ready"}, nil},
	} {
		t.Run(c.name, func(t *testing.T) {
			rec := c.setting.run(t)
			at := rec.Virtual
			if c.at > 0 {
				at = seconds(c.at)
			}
			for _, f := range cure.Prove(context.Background(), rec, at, why.At(rec, at)) {
				if f.Object != c.object || !strings.Contains(f.Rule, c.rule) {
					continue
				}
				requireInOrder(t, everything(&f), c.cures)
				var vain []string
				for _, tried := range f.Tried {
					if !tried.Helps {
						vain = append(vain, tried.Cure)
					}
				}
				requireInOrder(t, vain, c.vain)
				return
			}
			t.Fatalf("%s is not stuck by the rule %q, but only: %v", c.object, c.rule, said(why.At(rec, at)))
		})
	}
}

// A cure that leaves clients without an answer says for how long: here it deletes the only pod.
func TestCostsOfClients(t *testing.T) {
	rec := setting{process: "replicated", replicas: "1", length: "300s", start: "20s",
		more:  `- {apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: web}, spec: {minAvailable: 1, selector: {matchLabels: {app: web, role: primary}}}}` + "\n" + primary,
		steps: `{at: 180s, name: drain, for: 500s, kubectl: drain node-b}`}.run(t)
	costs := ""
	for _, f := range cure.Prove(context.Background(), rec, rec.Virtual, why.At(rec, rec.Virtual)) {
		for _, tried := range f.Tried {
			costs += tried.Cure + ": " + strings.Join(tried.Costs, ", ") + "\n"
		}
	}
	require.Regexp(t, `kubectl delete pod web-\d.*clients get no answer for (at least )?\d+ s`, costs)
}

// A set that is Parallel goes on with a rollout although a pod is broken, up to Kubernetes 1.36: a cure that changes its template replaces that pod alone.
func TestCuresOfOneLeaveTheOthers(t *testing.T) {
	for _, version := range []string{"1.36", "1.37"} {
		rec := setting{length: "400s", policy: "Parallel", container: `livenessProbe: {tcpSocket: {port: 80}, periodSeconds: 5}`, more: `kubernetes: "` + version + `"`,
			steps: `{at: 60s, slowStart: {target: web-0, by: 1m}}, {at: 61s, kill: web-0}`}.run(t)
		found := cure.Prove(context.Background(), rec, rec.Virtual, why.At(rec, rec.Virtual))
		require.Equal(t, "Pod web-0", found[0].Object)
		is := found[0].Cure[0].Line()
		require.Contains(t, is, "kubectl patch statefulset web")
		require.Contains(t, is, "   # tried: web-0 is Ready")
		require.Contains(t, is, "set the updateStrategy back to RollingUpdate")
		require.NotContains(t, is, "restarted", version)
	}
}

func requireInOrder(t *testing.T, lines, parts []string) {
	t.Helper()
	for _, line := range lines {
		if len(parts) > 0 && strings.Contains(line, parts[0]) {
			parts = parts[1:]
		}
	}
	require.Empty(t, parts, "of\n%s", strings.Join(lines, "\n"))
}

// Who does not want to wait gets the cures as they are, and is told that nobody tried them.
func TestProveInterrupted(t *testing.T) {
	rec := setting{steps: huge}.run(t)
	ctx, cancel := context.WithCancel(context.Background())
	cancel()
	findings := cure.Prove(ctx, rec, rec.Virtual, why.At(rec, rec.Virtual))
	require.Contains(t, findings[0].Cure[0].Line(), "   # not tried; ")
	require.Empty(t, findings[0].Tried)
	var out bytes.Buffer
	require.NoError(t, why.JSON(&out, findings))
	require.NotContains(t, out.String(), "null")
}

// A cure helps even if a drain that waited for it then takes another pod: that one does not wait in its place.
func TestProveDuringDrain(t *testing.T) {
	rec := setting{more: budget("maxUnavailable: 1"), steps: `{at: 60s, crashLoop: web-2}, {at: 70s, kubectl: drain node-a node-b node-c --pod-selector=statefulset.kubernetes.io/pod-name=web-1 --timeout=10m}`}.run(t)
	found := cure.Prove(context.Background(), rec, rec.Virtual, why.At(rec, rec.Virtual))
	require.Equal(t, "Pod web-2", found[0].Object)
	require.NotEmpty(t, found[0].Cure)
	require.Contains(t, found[0].Cure[0].Line(), "fix what makes the container exit")
	require.Contains(t, found[0].Cure[0].Line(), "web-1 is Pending")
}

// A pod without a readinessProbe is Ready whenever its container runs, also between two ends by its livenessProbe: that does not cure it.
func TestReadyBetweenTwoEnds(t *testing.T) {
	scenario, err := scenarios.Parse("test.yaml", []byte(`for: 400s
manifests:
- {apiVersion: v1, kind: Service, metadata: {name: db}, spec: {selector: {app: db}, ports: [{port: 3306}]}}
- apiVersion: apps/v1
  kind: StatefulSet
  metadata: {name: db}
  spec:
    serviceName: db
    selector: {matchLabels: {app: db}}
    template:
      metadata: {labels: {app: db}}
      spec:
        containers:
        - {name: db, image: "db:1", livenessProbe: {tcpSocket: {port: 3306}, periodSeconds: 15, failureThreshold: 2}}
runs: {db: replicated}
steps: [{at: 60s, slowStart: {target: db-0, by: 2m}}, {at: 61s, kill: db-0}]
`), fstest.MapFS{})
	require.NoError(t, err)
	rec := play(t, scenario)
	found := cure.Prove(context.Background(), rec, rec.Virtual, why.At(rec, rec.Virtual))
	require.Equal(t, "Pod db-0", found[0].Object)
	require.True(t, found[0].Forever, found[0].Until)
	require.NotContains(t, strings.Join(why.Lines(found[0].Cure), "\n"), "# wait")
}
