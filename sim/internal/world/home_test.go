package world

import (
	"context"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/require"

	"statefulsim/scenarios"
	"statefulsim/sim/trace"
)

// Data lasts as long as the place where it is written: the container's file system, the pod's emptyDir, or the node's directory.
func TestHomes(t *testing.T) {
	const world = `for: 250s
cluster: {nodes: [{name: one, zone: a}]}
manifests:
- {apiVersion: v1, kind: Service, metadata: {name: db}, spec: {clusterIP: None, selector: {app: db}, publishNotReadyAddresses: true, ports: [{port: 80}]}}
- {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
- apiVersion: apps/v1
  kind: StatefulSet
  metadata: {name: db}
  spec:
    serviceName: db
    replicas: 1
    selector: {matchLabels: {app: db}}
    template:
      metadata: {labels: {app: db}}
      spec:
        containers: [{name: db, image: "db:1", volumeMounts: [{name: config, mountPath: /etc/db}, MOUNT]}]
        volumes: [{name: config, emptyDir: {}}, {name: data, VOLUME}]
runs: {db: {process: PROCESS}}
clients: [{name: writer, writes: db, until: 60s}]
steps:
- {at: 80s, kill: db-0}
- {at: 130s, for: 10s, crash: node one}
- {at: 190s, kubectl: delete pod db-0}
`
	const data = "{name: data, mountPath: /data}"
	for _, c := range []struct{ mount, volume, kept string }{
		{data, "persistentVolumeClaim: {claimName: data}", "yes yes yes"},
		{"{name: config, mountPath: /etc/other}", "persistentVolumeClaim: {claimName: data}", "no no no"}, // the claim is not mounted
		{data + "], env: [{name: PGDATA, value: /data/pg}", "persistentVolumeClaim: {claimName: data}", "yes yes yes"},
		{data + "], env: [{name: PGDATA, value: /database}", "persistentVolumeClaim: {claimName: data}", "no no no"}, // it writes elsewhere
		{data + "], env: [{name: PGDATA, value: /database}", "emptyDir: {}", "no no no"},
		{data, "emptyDir: {}", "yes yes no"},
		{data, "emptyDir: {medium: Memory}", "yes no no"},
		{data, "hostPath: {path: /mnt/disk}", "yes yes yes"},
		{data, "nfs: {server: files.example.com, path: /db}", "yes yes yes"},
		{data, "iscsi: {targetPortal: 10.0.2.15, iqn: iqn.2001-04.com.example, lun: 0}", "yes yes yes"},
		{data, "ephemeral: {volumeClaimTemplate: {spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}}", "yes yes no"},
		{"{name: data, mountPath: /data, subPathExpr: $(POD)}", "hostPath: {path: /mnt/disk, type: DirectoryOrCreate}", "yes yes yes"},
		{data, "hostPath: {path: /run/db.sock, type: Socket}", "no no no"},
		{"{name: data, mountPath: /data, readOnly: true}", "emptyDir: {}", "no no no"},
		{"{name: data, mountPath: /tmp}", "emptyDir: {}", "no no no"},
	} {
		for _, process := range []string{scenarios.Raft, scenarios.Replicated} {
			s, err := scenarios.Parse("homes.yaml", []byte(strings.NewReplacer("MOUNT", c.mount, "VOLUME", c.volume, "PROCESS", process).Replace(world)), fstest.MapFS{})
			require.NoError(t, err)
			rec, err := Run(context.Background(), s, Options{Seed: 1})
			require.NoError(t, err)
			var kept []string
			for _, e := range matching(rec, func(e *trace.Event) bool {
				return (e.Kind == "Peer" || e.Kind == "Instance") && e.Verb == "open" || e.Kind == "Peer" && e.Verb == "bootstrap"
			}) {
				kept = append(kept, map[bool]string{true: "no", false: "yes"}[e.Verb == "bootstrap" || e.Detail == "0 entries"])
			}
			require.Equal(t, "no "+c.kept, strings.Join(kept, " "), "%s in %s: %s", process, c.mount, c.volume)
		}
	}
}

// A PersistentVolume that is a directory has other data on each node, unless it says on which one it is.
func TestVolumesThatAreDirectories(t *testing.T) {
	const world = `for: 90s
cluster: {nodes: [{name: one, zone: a}, {name: two, zone: a}]}
manifests:
- {apiVersion: v1, kind: Service, metadata: {name: db}, spec: {clusterIP: None, selector: {app: db}, publishNotReadyAddresses: true, ports: [{port: 80}]}}
- {apiVersion: v1, kind: PersistentVolume, metadata: {name: disk}, spec: {storageClassName: own, capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce], VOLUME}}
- apiVersion: apps/v1
  kind: StatefulSet
  metadata: {name: db}
  spec:
    serviceName: db
    replicas: 1
    selector: {matchLabels: {app: db}}
    template:
      metadata: {labels: {app: db}}
      spec:
        containers: [{name: db, image: "db:1", volumeMounts: [{name: data, mountPath: /data}]}]
    volumeClaimTemplates: [{metadata: {name: data}, spec: {storageClassName: own, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}]
runs: {db: {process: raft}}
clients: [{name: writer, writes: db, until: 30s}]
steps:
- {at: 40s, kubectl: cordon NODE}
- {at: 41s, kubectl: delete pod db-0 --wait=false}
`
	const hostPath, local = "hostPath: {path: /disk}", "local: {path: /disk}"
	affinity := func(nodes string) string {
		return ", nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [" + nodes + "]}]}]}}"
	}
	opens := func(volume, node string) (all []string) {
		s, err := scenarios.Parse("directories.yaml", []byte(strings.NewReplacer("VOLUME", volume, "NODE", node).Replace(world)), fstest.MapFS{})
		require.NoError(t, err)
		rec, err := Run(context.Background(), s, Options{Seed: 1})
		require.NoError(t, err)
		for _, e := range matching(rec, func(e *trace.Event) bool { return e.Kind == "Peer" && (e.Verb == "open" || e.Verb == "bootstrap") }) {
			all = append(all, e.Verb)
		}
		return all
	}
	require.ElementsMatch(t, [][]string{{"bootstrap", "bootstrap"}, {"bootstrap", "open"}}, [][]string{opens(hostPath, "one"), opens(hostPath, "two")}, "where it moves, it begins anew")
	require.Equal(t, []string{"bootstrap"}, opens(hostPath+affinity("one"), "one"), "it waits for its node")
	either := local + affinity("one, two")
	require.ElementsMatch(t, [][]string{{"bootstrap", "bootstrap"}, {"bootstrap", "open"}}, [][]string{opens(either, "one"), opens(either, "two")}, "a local volume, too")
}
