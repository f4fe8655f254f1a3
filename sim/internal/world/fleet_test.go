package world

import (
	"strings"
	"testing"
	"testing/fstest"
	"time"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	storagev1 "k8s.io/api/storage/v1"

	"statefulsim/controller/condition"
	"statefulsim/controller/store"
	"statefulsim/scenarios"
	"statefulsim/sim/record"
)

// fleet runs three plain pods with volumes, with one node per zone and the given options of the cluster.
func fleet(t *testing.T, length, cluster string, steps ...string) *record.Recording {
	t.Helper()
	text := `
for: ` + length + `
cluster: {` + cluster + `}
manifests:
- |
  apiVersion: v1
  kind: Service
  metadata: {name: db}
  spec: {clusterIP: None, selector: {app: db}, ports: [{port: 3306}]}
  ---
  apiVersion: apps/v1
  kind: StatefulSet
  metadata: {name: db}
  spec:
    serviceName: db
    replicas: 3
    selector: {matchLabels: {app: db}}
    template:
      metadata: {labels: {app: db}}
      spec:
        affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: db}}}]}}
        containers: [{name: db, image: "db:1", ports: [{containerPort: 3306}], readinessProbe: {tcpSocket: {port: 3306}, periodSeconds: 2}}]
    volumeClaimTemplates: [{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}]
steps:
- ` + strings.Join(steps, "\n- ") + "\n"
	s, err := scenarios.Parse("fleet.yaml", []byte(text), fstest.MapFS{})
	require.NoError(t, err)
	return run(t, s, 1)
}

func podAt(t *testing.T, rec *record.Recording, at time.Duration, name string) *corev1.Pod {
	t.Helper()
	pod, ok := store.Get[*corev1.Pod](viewAt(rec, at), "default", name)
	require.True(t, ok, name)
	return pod
}

// If the kubelet has a shutdown grace period, its pods end and are replaced while the machine is down. Without one, the same pods run again
// when it is back.
func TestGracefulShutdown(t *testing.T) {
	const shutdown = "{at: 60s, for: 3m, reboot: the node of db-1}"
	text, _, _ := strings.Cut(head("OrderedReady", 3), "runs:")
	for config, again := range map[string]bool{"shutdownGracePeriod: 0s": false, "": true} {
		world := strings.Replace(text, "nodesPerZone: 2", "nodesPerZone: 2, node: {"+config+"}", 1)
		require.NotEqual(t, text, world)
		s, err := scenarios.Parse("shutdown.yaml", []byte("for: 300s\n"+world+"steps: ["+shutdown+"]\n"), fstest.MapFS{})
		require.NoError(t, err)
		rec := run(t, s, 1)
		before, while := podAt(t, rec, 59*time.Second, "db-1"), podAt(t, rec, 200*time.Second, "db-1")
		require.Equal(t, again, before.UID != while.UID)
		require.Equal(t, again, condition.PodReady(while))
		require.Equal(t, again, told(rec, before.Spec.NodeName, "NodeShutdown", "shutdown event") == 1)
		require.Equal(t, 240*time.Second, find(rec, 0, "boot", "Machine", before.Spec.NodeName).At.Truncate(time.Millisecond))
		require.True(t, condition.PodReady(podAt(t, rec, 300*time.Second, "db-1")))
	}
}

// A machine that is switched off is marked by the cloud controller, and boots when it is switched on.
func TestPowerOff(t *testing.T) {
	rec := fleet(t, "400s", "", "{at: 60s, for: 200s, powerOff: node node-a}")
	off, _ := store.Get[*corev1.Node](viewAt(rec, 250*time.Second), "", "node-a")
	require.Contains(t, describeTaints(off), "node.cloudprovider.kubernetes.io/shutdown")
	require.Greater(t, find(rec, 0, "boot", "Machine", "node-a").At, 260*time.Second)
	on, _ := store.Get[*corev1.Node](viewAt(rec, 400*time.Second), "", "node-a")
	require.Empty(t, on.Spec.Taints)
}

func nodeIn(rec *record.Recording, at time.Duration, name string) *corev1.Node {
	node, _ := store.Get[*corev1.Node](viewAt(rec, at), "", name)
	return node
}

func describeTaints(n *corev1.Node) (all string) {
	for i := range n.Spec.Taints {
		all += n.Spec.Taints[i].ToString() + " "
	}
	return all
}

// The Node of a deleted machine is deleted when it is no longer Ready, and its pods a minute later. Its volumes are detached six minutes
// after that. Then a new machine in the zone can run the pod.
func TestDeletedMachine(t *testing.T) {
	rec := fleet(t, "15m", "node: {shutdownGracePeriod: 0s}", "{at: 60s, deleteMachine: the node of db-0}", "{name: more, at: 100s, joinNode: {name: spare, zone: zone-a, labels: disk=ssd, taints: 'a=b:PreferNoSchedule', readyAfter: 40s}}",
		"{follows: more, joinNode: {name: other, zone: zone-b}}")
	at := podAt(t, rec, 59*time.Second, "db-0")
	node := at.Spec.NodeName
	deleted := find(rec, 60*time.Second, "remove", "Node", node)
	require.InDelta(t, 115, deleted.At.Seconds(), 10)
	gone := find(rec, 60*time.Second, "remove", "Pod", "db-0")
	require.InDelta(t, deleted.At.Seconds()+50, gone.At.Seconds(), 15)
	zone := ""
	for _, m := range rec.Scenario.Cluster.Nodes {
		if m.Name == node {
			zone = m.Zone
		}
	}
	if zone == "zone-a" {
		require.Equal(t, "spare", podAt(t, rec, 14*time.Minute, "db-0").Spec.NodeName)
	}
	for a := range store.All[*storagev1.VolumeAttachment](viewAt(rec, gone.At+5*time.Minute)) {
		if a.Spec.NodeName == node {
			zone = "still attached"
		}
	}
	require.Equal(t, "still attached", zone)
	for a := range store.All[*storagev1.VolumeAttachment](viewAt(rec, 15*time.Minute)) {
		require.NotEqual(t, node, a.Spec.NodeName)
	}
	spare, _ := store.Get[*corev1.Node](viewAt(rec, 15*time.Minute), "", "spare")
	require.Equal(t, "ssd", spare.Labels["disk"])
	require.Equal(t, 130*time.Second, find(rec, 0, "join", "Machine", "spare").At.Truncate(time.Second))
	require.True(t, condition.NodeReady(nodeIn(rec, 141*time.Second, "spare")))
	require.False(t, condition.NodeReady(nodeIn(rec, 138*time.Second, "spare")))
	require.NotNil(t, find(rec, 140*time.Second, "join", "Machine", "other"))
}

// Without a cloud controller the Node stays.
func TestDeletedMachineKeepsItsNode(t *testing.T) {
	rec := fleet(t, "400s", "", "{at: 60s, deleteMachine: {target: node node-a, keepsNode: true}}", "{at: 61s, heal: all}")
	node, ok := store.Get[*corev1.Node](viewAt(rec, 400*time.Second), "", "node-a")
	require.True(t, ok)
	require.False(t, condition.NodeReady(node))
	require.Nil(t, find(rec, 0, "boot", "Machine", "node-a"), "it never comes back")
}

// A spot machine is drained before it is removed.
func TestReclaim(t *testing.T) {
	for answer, drained := range map[string]bool{"drain": true, "shutDown": false, "nothing": false} {
		rec := fleet(t, "300s", "node: {shutdownGracePeriod: 20s}", "{name: notice, at: 60s, reclaim: {target: node node-a, notice: 30s, answer: "+answer+"}}", "{follows: notice, restartKubelet: node node-b}")
		node, _ := store.Get[*corev1.Node](viewAt(rec, 80*time.Second), "", "node-a")
		require.Equal(t, drained, node != nil && node.Spec.Unschedulable, answer)
		down := find(rec, 0, "terminate", "Machine", "node-a")
		if answer == "shutDown" {
			require.Less(t, down.At, 80*time.Second)
		} else {
			require.Equal(t, 90*time.Second, down.At.Truncate(time.Second), answer)
		}
		require.NotNil(t, find(rec, 90*time.Second, "restart", "Kubelet", "node-b"), "the step is over with the machine")
	}
}

// Every node is replaced by a new one in its zone, one at a time, and the pods move with their volumes.
func TestReplaceNodes(t *testing.T) {
	rec := fleet(t, "25m", "node: {labels: {pool: db}}", "{name: upgrade, at: 60s, replaceNodes: every node}", "{follows: upgrade, kubectl: get nodes}")
	require.True(t, rec.Passed(), "%+v", rec.Violations)
	end := viewAt(rec, rec.Virtual)
	names := []string{}
	for node := range store.All[*corev1.Node](end) {
		names = append(names, node.Name)
		require.Equal(t, "db", node.Labels["pool"])
		require.Equal(t, node.Name, node.Labels[corev1.LabelHostname])
	}
	require.Equal(t, []string{"node-a-v2", "node-b-v2", "node-c-v2"}, names)
	for _, pod := range []string{"db-0", "db-1", "db-2"} {
		require.True(t, condition.PodReady(podAt(t, rec, rec.Virtual, pod)), pod)
	}
}

// A budget that allows no disruption blocks the drain. Then the machine is deleted anyway, or the replacement stops.
func TestReplaceNodesAgainstABudget(t *testing.T) {
	for then, stops := range map[string]bool{"force": false, "stop": true} {
		rec := fleet(t, "12m", "", "{at: 1s, kubectl: scale statefulset/db --replicas=3}", "{at: 50s, kubectl: label node node-a x=y}",
			"{at: 60s, replaceNodes: {target: node node-a, timeout: 1ms, then: "+then+"}}")
		require.Equal(t, stops, len(rec.Violations) > 0, then)
		if stops {
			require.Contains(t, rec.Violations[0].Message, "node node-a could not be drained")
		}
		require.Equal(t, !stops, find(rec, 0, "terminate", "Machine", "node-a") != nil, then)
	}
}

// A cluster autoscaler adds a node for a pod that cannot be scheduled, and removes the node when it is not needed. It looks again every five
// minutes whether the node can be emptied, and then waits for ten.
func TestAutoscale(t *testing.T) {
	rec := fleet(t, "40m", "", "{at: 1s, autoscale: {max: 2, readyAfter: 90s}}", "{at: 60s, kubectl: scale statefulset/db --replicas=4}",
		"{at: 10m, kubectl: scale statefulset/db --replicas=3}")
	require.True(t, rec.Passed(), "%+v", rec.Violations)
	extra := podAt(t, rec, 5*time.Minute, "db-3").Spec.NodeName
	require.Regexp(t, "^node-.-auto-1$", extra)
	require.InDelta(t, 146, find(rec, 0, "join", "Machine", extra).At.Seconds(), 12)
	gone := find(rec, 10*time.Minute, "terminate", "Machine", extra)
	require.InDelta(t, 22.5*60, gone.At.Seconds(), 2.5*60+30)
	require.Nil(t, nodeIn(rec, 30*time.Minute, extra))
}

// The name of a new node is taken as soon as it is requested. Only one step at a time can replace nodes.
func TestNamesAreTaken(t *testing.T) {
	rec := fleet(t, "10m", "", "{at: 60s, joinNode: {name: extra, readyAfter: 60s}}", "{at: 70s, joinNode: {name: extra}}",
		"{name: first, at: 80s, replaceNodes: node node-a}", "{at: 90s, replaceNodes: node node-b}", "{follows: first, replaceNodes: node node-a-v2}")
	require.Len(t, rec.Violations, 2)
	require.Contains(t, rec.Violations[0].Message, "node extra already exists")
	require.Contains(t, rec.Violations[1].Message, "nodes are already being replaced by first")
	require.NotNil(t, find(rec, 0, "join", "Machine", "node-a-v3"))
}

// Data on a local disk is lost with the machine, although the claim and its volume stay in the API.
func TestLocalDataGoesWithTheMachine(t *testing.T) {
	const world = `
for: 200s
cluster: {zones: [zone-a]}
manifests:
  - {apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: local}, provisioner: kubernetes.io/no-provisioner, volumeBindingMode: WaitForFirstConsumer}
  - apiVersion: v1
    kind: PersistentVolume
    metadata: {name: disk}
    spec:
      capacity: {storage: 1Gi}
      accessModes: [ReadWriteOnce]
      storageClassName: local
      local: {path: /disk}
      nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [node-a]}]}]}}
  - {apiVersion: v1, kind: Service, metadata: {name: db}, spec: {clusterIP: None, selector: {app: db}, ports: [{port: 80}]}}
  - apiVersion: apps/v1
    kind: StatefulSet
    metadata: {name: db}
    spec:
      serviceName: db
      selector: {matchLabels: {app: db}}
      template:
        metadata: {labels: {app: db}}
        spec: {containers: [{name: db, image: "db:1", ports: [{containerPort: 80}]}]}
      volumeClaimTemplates: [{metadata: {name: data}, spec: {storageClassName: local, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}]
runs: {db: raft}
clients: [{name: writer, writes: db, from: 40s}]
steps: [{at: 60s, `
	for step, lost := range map[string]bool{"deleteMachine: node node-a}]": true, "powerOff: node node-a}]": false} {
		s, err := scenarios.Parse("local.yaml", []byte(world+step), fstest.MapFS{})
		require.NoError(t, err)
		c := run(t, s, 1).Clients[0]
		require.Positive(t, c.Acknowledged)
		require.Equal(t, lost, c.Lost == c.Acknowledged, step)
		require.Equal(t, !lost, c.Lost == 0, step)
	}
}

// drainsAtOnce returns the most drains that were between their beginning and the end of their soak at one time.
func drainsAtOnce(rec *record.Recording) (most int) {
	for _, d := range rec.Drains {
		n := 0
		for _, other := range rec.Drains {
			if other.From <= d.From && d.From < other.Until+10*time.Minute {
				n++
			}
		}
		most = max(most, n)
	}
	return most
}

func TestReplaceSeveralNodesAtATime(t *testing.T) {
	for how, want := range map[string]int{"surge: 2, unavailable: 1": 3, "surge: 3, order: zones": 1, "surge: 0, unavailable: 2, order: random": 2} {
		rec := fleet(t, "45m", "", "{at: 60s, replaceNodes: {target: every node, soak: 10m, "+how+"}}")
		require.True(t, rec.Passed(), "%s: %+v", how, rec.Violations)
		require.Len(t, rec.Drains, 3, how)
		require.Equal(t, want, drainsAtOnce(rec), how)
		require.True(t, condition.PodReady(podAt(t, rec, rec.Virtual, "db-0")), how)
		require.True(t, strings.HasSuffix(podAt(t, rec, rec.Virtual, "db-0").Spec.NodeName, "-v2"), how)
	}
}

// Nodes that keep their names are uncordoned again, and a spare node is there only meanwhile.
func TestUpgradeNodesInPlace(t *testing.T) {
	for machine, verb := range map[string]string{"kept": "restart", "reimaged": "boot"} {
		rec := fleet(t, "25m", "", "{at: 60s, replaceNodes: {target: every node, surge: 0, unavailable: 1, spare: 1, machine: "+machine+"}}")
		require.True(t, rec.Steps[0].Over && rec.Passed(), "%s: %+v", machine, rec.Violations)
		require.Len(t, rec.Drains, 4)
		require.Contains(t, rec.Drains[3].Node, "-spare-1")
		require.Equal(t, 3, viewAt(rec, rec.Virtual).Len(store.Node))
		require.False(t, nodeIn(rec, rec.Virtual, "node-c").Spec.Unschedulable)
		require.NotNil(t, find(rec, 60*time.Second, verb, map[string]string{"kept": "Kubelet", "reimaged": "Machine"}[machine], "node-c"))
		require.True(t, condition.PodReady(podAt(t, rec, rec.Virtual, "db-2")), machine)
	}
}

// A drain that fails leaves its node cordoned until there are too many of these, unless its pods are deleted.
func TestReplaceNodesPastFailedDrains(t *testing.T) {
	rec := fleet(t, "12m", "", "{at: 60s, replaceNodes: {target: every node, timeout: 1ms, blocked: 1}}")
	require.Len(t, rec.Drains, 2)
	require.ErrorContains(t, rec.Steps[0].Err, "node node-b could not be drained")
	rec = fleet(t, "12m", "", "{at: 60s, replaceNodes: {target: every node, timeout: 1ms, then: delete, cordon: true}}")
	require.True(t, rec.Passed() && rec.Drains[2].Failed, "%+v", rec.Violations)
	require.True(t, nodeIn(rec, 61*time.Second, "node-c").Spec.Unschedulable)
	require.NotNil(t, find(rec, 0, "terminate", "Machine", "node-c"))
}
