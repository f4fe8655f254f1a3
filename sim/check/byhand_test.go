package check

import (
	"context"
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/require"

	"statefulsim/scenarios"
	"statefulsim/sim/check/rules"
)

// Volumes without a class belong to claims without one if there are enough of them, and otherwise to nobody: drills, advice and the card agree on that.
func TestVolumesWithoutClass(t *testing.T) {
	const volume = "---\n{apiVersion: v1, kind: PersistentVolume, metadata: {name: disk}, spec: {capacity: {storage: SIZE}, accessModes: [ReadWriteOnce], hostPath: {path: /mnt}}}\n"
	for size, used := range map[string]bool{"1Gi": true, "1Mi": false} {
		b, is := ran(t, kept("1", "image: 'redis:7', args: [--appendonly, 'yes']")+strings.Replace(volume, "SIZE", size, 1), "drain")
		require.Equal(t, used, is["drain"].Verdict == Lost, is["drain"].Reason)
		require.Equal(t, used, slices.ContainsFunc(b.tips, func(tip rules.Tip) bool { return tip.Rule.ID == "data-on-node" }))
		assumed := strings.Join(b.base.assumed, "\n")
		require.Equal(t, used, strings.Contains(assumed, "the cluster has no default StorageClass, so claims without a class bind to the volumes without one (disk)"))
		require.Equal(t, !used, strings.Contains(assumed, "the cluster's default StorageClass provisions a disk"))
	}
}

// A claim that is only assumed keeps no pod from a zone, whoever else has it.
func TestAssumedClaims(t *testing.T) {
	const set = `---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: NAME}
spec:
  serviceName: NAME
  selector: {matchLabels: {app: NAME}}
  template:
    metadata: {labels: {app: NAME}}
    spec:
      SELECTOR
      containers: [{name: server, image: 'example.com/ours:1', volumeMounts: [{name: one, mountPath: /one}, {name: two, mountPath: /two}]}]
      volumes: [{name: one, persistentVolumeClaim: {claimName: ONE}}, {name: two, persistentVolumeClaim: {claimName: TWO}}]
`
	manifest := ""
	for name, with := range map[string][]string{"a": {"nodeSelector: {topology.kubernetes.io/zone: zone-a}", "films", "own-a"}, "b": {"nodeSelector: {topology.kubernetes.io/zone: zone-b}", "songs", "own-b"}, "c": {"", "films", "songs"}} {
		manifest += strings.NewReplacer("NAME", name, "SELECTOR", with[0], "ONE", with[1], "TWO", with[2]).Replace(set)
	}
	b, err := New(context.Background(), fstest.MapFS{"m.yaml": {Data: []byte(manifest)}}, ".", []string{"m.yaml"}, usual(Options{Drills: []string{}}))
	require.NoError(t, err)
	require.Equal(t, Yes, b.baseline.Verdict, b.baseline.Reason)
}

// A name that no node can have is a mistake of the manifest that has it. Names with dots are those of many clouds.
func TestNamesOfNodes(t *testing.T) {
	const volume = "---\n{apiVersion: v1, kind: PersistentVolume, metadata: {name: disk}, spec: {storageClassName: own, capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce], local: {path: /mnt}, " +
		"nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [NODE]}]}]}}}}\n"
	manifest := kept("1", "image: 'redis:7'", "accessModes", "storageClassName: own, accessModes") + volume
	for node, fits := range map[string]bool{"HOSTNAME": false, "ip-10-0-0-1.ec2.internal": true} {
		b, err := New(context.Background(), fstest.MapFS{"m.yaml": {Data: []byte(strings.Replace(manifest, "NODE", node, 1))}}, ".", []string{"m.yaml"}, usual(Options{Drills: []string{}}))
		if !fits {
			var problems scenarios.Problems
			require.ErrorAs(t, err, &problems)
			require.Equal(t, "m.yaml", problems[0].Pos.File)
			require.Equal(t, `no node can be named "HOSTNAME"`, problems[0].What)
			continue
		}
		require.NoError(t, err)
		require.Equal(t, Yes, b.baseline.Verdict, b.baseline.Reason)
		require.Contains(t, b.base.text, "name: "+node)
	}
}
