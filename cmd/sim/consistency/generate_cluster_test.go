package consistency

import (
	"fmt"

	"pgregory.net/rapid"
)

const (
	dumpTime  = "2026-03-01T00:00:00Z"
	zoneLabel = "topology.kubernetes.io/zone"
	hostLabel = "kubernetes.io/hostname"
)

// anyCluster generates the dump of a small cluster, whose pods have zonal or local volumes.
var anyCluster = rapid.Custom(func(t *rapid.T) input {
	var nodes objects
	zones := rapid.IntRange(1, 3).Draw(t, "zones")
	for i := range rapid.IntRange(2, 4).Draw(t, "nodes") {
		nodes = append(nodes, readyNode(fmt.Sprint("rack-", i), fmt.Sprint("valley-", i%zones)))
	}
	all := nodes.clone()
	for _, name := range []string{"invoices", "tickets"}[:rapid.IntRange(1, 2).Draw(t, "sets")] {
		all = append(all, runningSet(t, name, nodes)...)
	}
	for _, o := range all {
		o.set("metadata.uid", o.kind()+"-"+o.name())
		o.set("metadata.creationTimestamp", dumpTime)
	}
	return generated(t, fmt.Sprintf("a cluster of %d nodes", len(nodes)), cluster, all)
})

func readyNode(name, zone string) object {
	node := newObject("v1", "Node", name, nil)
	node.set("metadata.labels", object{hostLabel: name, zoneLabel: zone, "pool": "main"})
	node["status"] = parse(`
allocatable: {cpu: "4", memory: 16Gi, pods: "110"}
conditions: [{type: Ready, status: "True"}]`)
	return node
}

func runningSet(t *rapid.T, name string, nodes objects) objects {
	image := oneOf([]string{"example.com/in-house:3", "redis:7.4", "zookeeper:3.9"}).Draw(t, "image")
	replicas := rapid.IntRange(1, 3).Draw(t, "replicas")
	set := newStatefulSet(name, image)
	set.set("spec.replicas", replicas)
	set.set("spec.updateStrategy.type", "OnDelete") // the pods have no revision, so they would be replaced
	mountPVC(set, "data", "/data")
	all := objects{set, newService(name, name, 7000), newPDB(set, rapid.IntRange(0, 1).Draw(t, "maxUnavailable"))}
	topology := oneOf([]string{zoneLabel, hostLabel}).Draw(t, "topology")
	for i := range replicas {
		node := oneOf(nodes).Draw(t, "node")
		pod := readyPod(set, i, node)
		all = append(append(all, pod), boundVolume("data-"+pod.name(), node, topology)...)
	}
	return all
}

func readyPod(set object, ordinal int, node object) object {
	pod := newObject("v1", "Pod", fmt.Sprint(set.name(), "-", ordinal), set.at(podSpec).clone())
	merge(pod, parse(fmt.Sprintf(`
metadata:
  labels: {app: %[1]s}
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: %[1]s, uid: StatefulSet-%[1]s, controller: true}]
spec:
  nodeName: %[2]s
  hostname: %[3]s
  subdomain: %[1]s
  volumes: [{name: data, persistentVolumeClaim: {claimName: data-%[3]s}}]
status:
  phase: Running
  conditions: [{type: Ready, status: "True"}]
  containerStatuses: [{name: %[1]s, ready: true, started: true, state: {running: {startedAt: %[4]q}}}]`,
		set.name(), node.name(), pod.name(), dumpTime)))
	return pod
}

func boundVolume(name string, node object, topology string) objects {
	pvc := newObject("v1", "PersistentVolumeClaim", name, parse(pvcSpec))
	pvc.set("metadata.annotations", object{"pv.kubernetes.io/bind-completed": "yes"})
	pvc.set("spec.volumeName", name)
	pvc.set("status.phase", "Bound")
	pv := newObject("v1", "PersistentVolume", name, parse(fmt.Sprintf(`
accessModes: [ReadWriteOnce]
capacity: {storage: 10Gi}
csi: {driver: disk.example.com, volumeHandle: %[1]s}
claimRef: {namespace: default, name: %[1]s, uid: PersistentVolumeClaim-%[1]s}
nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: %[2]s, operator: In, values: [%[3]s]}]}]}}`,
		name, topology, node.at("metadata.labels")[topology])))
	pv.set("status.phase", "Bound")
	return objects{pvc, pv}
}
