package check

import (
	"strings"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/require"

	"statefulsim/sim/check/rules"
)

// Nobody needs the name of the only pod, unless it is told that itself.
func TestNamesOfOnePod(t *testing.T) {
	service := serviceOf("web", anyPod)
	several := reachedBy("image: 'ours:1', ports: [{containerPort: 5432}]", service)
	one := strings.Replace(several, "replicas: 3", "replicas: 1", 1)
	require.NotNil(t, found(t, several, "no-service-names"))
	require.Nil(t, found(t, one, "no-service-names"))
	require.NotNil(t, found(t, strings.Replace(one, "'ours:1'", "'ours:1', args: ['--advertise=db-0.db:5432']", 1), "no-service-names"))
}

// Volumes that are on the nodes do not follow their pods to others.
func TestSpreadOfVolumesOnNodes(t *testing.T) {
	manifest := reachedBy(runsGalera, serviceOf("db", "clusterIP: None, selector: {app: db}"))
	require.NotContains(t, found(t, manifest, "no-spread").Why, "which nodes hold its volumes")
	onNodes := strings.Replace(manifest, "spec: {accessModes", "spec: {storageClassName: local-path, accessModes", 1)
	require.Contains(t, found(t, onNodes, "no-spread").Why, "leaves one of their pods Pending")
}

// A disk that every node reaches may be there before its pod.
func TestDisksOfEveryNode(t *testing.T) {
	for provisioner, bound := range map[string]bool{"ebs.csi.aws.com": true, "driver.longhorn.io": false, "rook-ceph.rbd.csi.ceph.com": false, "k8s.io/minikube-hostpath": false} {
		class := "{apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: disks}, provisioner: " + provisioner + "}"
		manifest := strings.Replace(reachedBy(runsGalera, serviceOf("db", "clusterIP: None, selector: {app: db}"), class), "spec: {accessModes", "spec: {storageClassName: disks, accessModes", 1)
		require.Equal(t, bound, found(t, manifest, "immediate-binding") != nil, provisioner)
	}
}

// The version that runs now starts as the tag that moves does.
func TestVersionProvesNothing(t *testing.T) {
	manifest := strings.Replace(reachedBy(`image: "postgres:latest"`, serviceOf("db", anyPod)), "mountPath: /data", "mountPath: /var/lib/postgresql/data", 1)
	for _, a := range card(t, fstest.MapFS{"m.yaml": {Data: []byte(manifest)}}, "m.yaml", Options{Drills: []string{"start"}}).Advice {
		if a.Rule == "image-latest" {
			require.Equal(t, rules.Should, a.Severity)
			require.False(t, a.Proved)
			return
		}
	}
	t.Fatal("the tag moves")
}

// A pod that is known to have data may be about to read them when it is not Ready.
func TestBudgetOfPodsWithData(t *testing.T) {
	const budget = "{apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: db}, spec: {maxUnavailable: 1, selector: {matchLabels: {app: db}}}}"
	for container, said := range map[string]bool{"image: 'ours:1'": true, "image: 'quay.io/thanos/thanos:v0.36.0', args: [receive]": false} {
		require.Equal(t, said, found(t, reachedBy(container, serviceOf("db", anyPod), budget), "budget-holds-broken") != nil, container)
	}
}

// Operators copy volumes, too.
func TestCopiesByOperators(t *testing.T) {
	const source = "{apiVersion: volsync.backube/v1alpha1, kind: ReplicationSource, metadata: {name: nightly}, spec: {sourcePVC: CLAIM}}"
	for claim, says := range map[string]string{"data-db-0": "ReplicationSource nightly may back up the volumes.", "data-web-0": nothing} {
		all := baseOf(t, reachedBy(runsGalera, serviceOf("db", anyPod), strings.Replace(source, "CLAIM", claim, 1))).copies()
		require.Len(t, all, 1)
		require.Contains(t, all[0].Says, says)
	}
}

// Containers that lack the same are one piece of advice.
func TestRequestsOfSeveralContainers(t *testing.T) {
	a := found(t, reachedBy(`image: "ours:1"}, {name: log, image: "log:1"`, serviceOf("db", anyPod)), "no-requests")
	require.Equal(t, "containers db and log request no CPU and no memory", a.What)
	require.Contains(t, a.Why, "reserves nothing for these containers")
}

// A budget that is called after a set and selects nobody is the one to change.
func TestBudgetWithOtherLabels(t *testing.T) {
	const budget = "{apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: shop-db}, spec: {maxUnavailable: 1, selector: {matchLabels: {app: sql}}}}"
	const other = "{apiVersion: apps/v1, kind: Deployment, metadata: {name: sql}, spec: {selector: {matchLabels: {app: sql}}, template: {metadata: {labels: {app: sql}}, spec: {containers: [{name: c, image: 'c:1'}]}}}}"
	a := found(t, reachedBy(runsGalera, serviceOf("db", anyPod), budget), "no-budget")
	require.Equal(t, "PodDisruptionBudget shop-db", a.Object)
	require.Equal(t, "selector: {matchLabels: {app: db}}", a.YAML)
	require.Equal(t, "StatefulSet db", found(t, reachedBy(runsGalera, serviceOf("db", anyPod), budget, other), "no-budget").Object)
}
