package why_test

import (
	"context"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"statefulsim/sim/why"
	"statefulsim/sim/why/cure"
)

// Who looks for a way out finds the one that keeps most, and nothing that only moves the trouble.
func TestCures(t *testing.T) {
	const (
		noDefault = `- {apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: standard}, provisioner: disk.csi.statefulsim}`
		pools     = `nodes: [{name: old, zone: zone-a, labels: {pool: db}}, {name: new, zone: zone-a, labels: {pool: db2}, taints: ["closed=yes:NoSchedule"]}]`
		spread    = `topologySpreadConstraints: [{topologyKey: topology.kubernetes.io/zone, maxSkew: 1, whenUnsatisfiable: DoNotSchedule, labelSelector: {matchLabels: {app: web}}}]`
		rescue    = `"Retain"}}' && `
	)
	for _, c := range []struct {
		name    string
		setting setting
		object  string
		cures   []string // parts of the cures that are told: these, in this order, and no others before the last of them
		never   string   // what no cure has in it; "" is nothing
	}{
		{"the claim of the last pod is deleted by mistake", setting{class: "-", steps: `{at: 60s, kubectl: delete pvc data-web-2 --wait=false}`}, "PersistentVolumeClaim data-web-2",
			[]string{rescue + "kubectl scale statefulset web --replicas=2", "kubectl delete pod web-2   # data-web-2 starts empty: its data stays"}, ""},
		{"that of another pod", setting{class: "-", steps: `{at: 60s, kubectl: delete pvc data-web-0 --wait=false}`}, "PersistentVolumeClaim data-web-0",
			[]string{rescue + "kubectl delete statefulset web --cascade=orphan", "kubectl delete pod web-0"}, ""},
		{"its volume was deleted, too", setting{class: "-", steps: `{at: 60s, kubectl: delete pv --all --wait=false}, {at: 61s, kubectl: delete pvc data-web-1 --wait=false}`},
			"PersistentVolumeClaim data-web-1", []string{rescue + "kubectl delete statefulset web --cascade=orphan", "kubectl delete pod web-1"}, ""},
		{"there is no default class", setting{class: "-", more: noDefault}, "PersistentVolumeClaim data-web-0",
			[]string{"kubectl annotate storageclass standard storageclass.kubernetes.io/is-default-class=true --overwrite   # tried: data-web-0 is Bound"}, "delete pvc"},
		{"a taint and a missing label at once", setting{class: "-", replicas: "2", pod: "nodeSelector: {pool: db}", cluster: pools,
			steps: `{at: 60s, kubectl: cordon old}, {at: 61s, kubectl: delete pod web-0}, {at: 70s, kubectl: delete node old}`}, "Pod web-0",
			[]string{"kubectl taint nodes new closed:NoSchedule- && kubectl label node new pool=db --overwrite   # tried: web-0 is Ready"}, ""},
		{"pods that run still have the rule that is given up", setting{cluster: "nodes: [{name: a}, {name: b}]", replicas: "2", pod: apart, steps: `{at: 60s, kubectl: scale sts/web --replicas=3}`}, "Pod web-2",
			[]string{"kubectl delete pod web-2 web-1   # tried: web-2 is Ready", "# add a node   # tried: web-2 is Ready", "--replicas=2"}, ""},
		{"a spread rule waits for a pod that its set does not create", setting{class: "-", replicas: "5", pod: spread, steps: `{at: 60s, kubectl: delete pod web-0 web-2 --wait=false}`}, "Pod web-0",
			[]string{"--cascade=orphan && kubectl create -f web-new.yaml   # tried: web-0 is Ready", `"ScheduleAnyway"}]'`, "   # data-web-0 starts empty: its data stays"}, "add a node"},
		{"two troubles, each enough to hold the pod up", setting{class: "-", length: "400s", steps: `{at: 90s, crashLoop: web-2}, {at: 100s, kubectl: cordon node-a node-b node-c}, {at: 101s, kubectl: delete pod web-2}`}, "Pod web-2",
			[]string{"# both are needed: kubectl uncordon node-a; then: fix what makes the container exit"}, ""},
		{"no node is left in the zone of the volume", setting{class: "-", replicas: "1", cluster: "zones: [zone-a, zone-b]", steps: `{at: 60s, deleteMachine: the node of web-0}`, length: "600s"}, "Pod web-0",
			[]string{"# add a node in zone-", "   # data-web-0 starts empty: its data stays"}, ""},
		{"and so does the one that waits", setting{cluster: "nodes: [{name: a}, {name: b}]", replicas: "2", pod: apart, steps: `{at: 60s, kubectl: scale sts/web --replicas=3},
			{at: 80s, kubectl: 'patch sts web --type=json -p ''[{"op":"remove","path":"/spec/template/spec/affinity"}]'''}`}, "Pod web-2",
			[]string{"kubectl delete pod web-2 web-1   # tried: web-2 is Ready"}, ""},
		{"and only they", setting{cluster: "nodes: [{name: a}, {name: b}]", replicas: "2", pod: apart, steps: `{at: 60s, kubectl: scale sts/web --replicas=3},
			{at: 61s, kubectl: 'patch sts web --type=json -p ''[{"op":"remove","path":"/spec/template/spec/affinity"}]'''}, {at: 62s, kubectl: delete pod web-2}`}, "Pod web-2",
			[]string{"kubectl delete pod web-1   # tried: web-2 is Ready"}, ""},
		{"a force detach that is soon due", setting{class: "-", length: "480s", cluster: "zones: [zone-a], nodesPerZone: 3", steps: `{at: 60s, crash: the node of web-1}, {at: 140s, kubectl: delete pod web-1 --force --grace-period=0}`}, "Pod web-1",
			[]string{"# wait   # tried: web-1 is Ready"}, ""},
		{"fewer pods, of which the next then waits in its place", setting{cluster: `zones: [zone-a, zone-b, zone-c], node: {cpu: "2"}`, container: `resources: {requests: {cpu: 500m}}`,
			steps: `{at: 60s, kubectl: 'patch sts web -p ''{"spec":{"template":{"spec":{"containers":[{"name":"web","resources":{"requests":{"cpu":"2500m"}}}]}}}}'''}`}, "Pod web-2",
			[]string{"rollout undo", `"value":"2"}]'`}, "--replicas=2"},
		{"a drained pod that only the drained node can take", setting{class: "-", replicas: "1", steps: `{at: 60s, name: drain, kubectl: drain node-a node-b node-c}`,
			more: `- {apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: web}, spec: {minAvailable: 1, selector: {matchLabels: {app: web}}}}`}, "PodDisruptionBudget web",
			[]string{"but web-0 is Pending from then on (", "until kubectl uncordon node-"}, ""},
		{"a dead machine that alone can have the volume, in a run of many events", setting{class: "-", raft: true, length: "800s", steps: `{at: 60s, crash: the node of web-1}`}, "Pod web-1",
			[]string{"# power on the machine", "kubectl delete pvc data-web-1 --wait=false && kubectl delete pod web-1 --grace-period=0 --force   # "}, "not tried"},
		{"a host port that each node has only once", setting{cluster: "nodes: [{name: a}, {name: b}]", container: "ports: [{containerPort: 80, hostPort: 8080}]"}, "Pod web-2",
			[]string{`{"op":"remove","path":"/spec/template/spec/containers/0/ports/0/hostPort"}]' && kubectl delete pod web-2   # tried: web-2 is Ready`}, "kubectl delete pod web-1"},
		{"a claim for several nodes, of a driver that has disks", setting{class: "disks", replicas: "1", modes: "ReadWriteMany",
			more: `- {apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: disks}, provisioner: ebs.csi.aws.com}`}, "PersistentVolumeClaim data-web-0",
			[]string{"kubectl delete pvc data-web-0 && kubectl create -f web-new.yaml   # tried: data-web-0 is "}, ""},
	} {
		t.Run(c.name, func(t *testing.T) {
			f := proved(t, c.setting, c.object)
			cures := everything(&f)
			require.GreaterOrEqual(t, len(cures), len(c.cures), "%v", cures)
			for i, part := range c.cures {
				require.Contains(t, cures[i], part)
				if strings.HasPrefix(part, rescue) {
					require.Contains(t, cures[i], ", nothing lost")
				}
			}
			if c.never != "" {
				require.NotContains(t, strings.Join(cures, "\n"), c.never)
			}
		})
	}
}

// proved is the first finding about an object at the end of a run, with its cures tried.
func proved(t *testing.T, s setting, object string) why.Finding {
	t.Helper()
	rec := s.run(t)
	found := why.At(rec, rec.Virtual)
	for _, f := range cure.Prove(context.Background(), rec, rec.Virtual, found) {
		if f.Object == object {
			return f
		}
	}
	t.Fatalf("%s is not stuck, but only: %v", object, said(found))
	return why.Finding{}
}
