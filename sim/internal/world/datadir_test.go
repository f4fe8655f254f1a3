package world

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"statefulsim/scenarios"
	"statefulsim/sim/invariants"
)

// etcd finds a restored member only in its own data directory, and a new volume with ext4 is not empty.
func TestDirectoryOfARestoredMember(t *testing.T) {
	for dir, c := range map[string]struct {
		found bool
		says  string
	}{
		"/var/lib/etcd/data":     {true, "as member etcd-0 of a new cluster"},
		"/var/lib/etcd/restored": {false, "etcd keeps its data in the directory /data of the volume, and the member that was restored is in /restored"},
		"/var/lib/etcd":          {false, "a new volume has lost+found there"},
		"":                       {false, "nothing: the new member is in /etcd-0.etcd of the container itself, and goes with it"},
	} {
		option := ""
		if dir != "" {
			option = "--data-dir=" + dir
		}
		job := func(name, volumes, mounts, script string) string {
			return "\n- {apiVersion: batch/v1, kind: Job, metadata: {name: " + name + "}, spec: {suspend: true, backoffLimit: 0, template: {spec: {restartPolicy: Never, volumes: [" + volumes + "], " +
				"containers: [{name: c, image: \"etcd:3.6\", command: [sh, -ec, \"" + script + "\"], volumeMounts: [" + mounts + "]}]}}}}"
		}
		s, err := scenarios.Parse("etcd.yaml", []byte(`
for: 5m
manifests:
- {apiVersion: v1, kind: Service, metadata: {name: etcd}, spec: {clusterIP: None, selector: {app: etcd}, ports: [{port: 2379}]}}
- apiVersion: apps/v1
  kind: StatefulSet
  metadata: {name: etcd}
  spec:
    serviceName: etcd
    selector: {matchLabels: {app: etcd}}
    template:
      metadata: {labels: {app: etcd}}
      spec: {containers: [{name: etcd, image: "etcd:3.6", command: [etcd, --data-dir, /var/lib/etcd/data], volumeMounts: [{name: data, mountPath: /var/lib/etcd}]}]}
    volumeClaimTemplates: [{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}]`+
			job("save", "", "", "etcdctl --endpoints=http://etcd-0.etcd:2379 snapshot save /tmp/db; aws s3 cp /tmp/db s3://copies/db")+
			job("load", "{name: data, persistentVolumeClaim: {claimName: data-etcd-0}}", "{name: data, mountPath: /var/lib/etcd}", "aws s3 cp s3://copies/db /tmp/db; etcdutl snapshot restore /tmp/db "+option+" --name=etcd-0 --initial-cluster=etcd-0=http://etcd-0.etcd:2380 --initial-advertise-peer-urls=http://etcd-0.etcd:2380")+`
files:
  claim.yaml: [{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data-etcd-0}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}]
runs: {etcd: {process: raft, data: 10Mi}}
clients: [{name: app, writes: etcd, from: 30s, until: 60s}, {name: after, reads: etcd, from: 4m}]
steps:
- {at: 70s, kubectl: "patch job save -p '{\"spec\": {\"suspend\": false}}'"}
- {at: 100s, kubectl: scale sts/etcd --replicas=0}
- {at: 135s, kubectl: delete pvc data-etcd-0}
- {at: 150s, kubectl: create -f claim.yaml}
- {at: 151s, kubectl: "patch job load -p '{\"spec\": {\"suspend\": false}}'"}
- {at: 200s, kubectl: scale sts/etcd --replicas=1}
`), nil)
		require.NoError(t, err)
		rec := run(t, s, 1)
		told := ""
		for i := range rec.Events {
			told += rec.Events[i].Detail + "\n"
		}
		require.Contains(t, told, c.says, dir)
		require.Equal(t, c.found, slices.ContainsFunc(rec.History, func(op invariants.Operation) bool { return op.Client == 1 && op.Value != "" }), dir)
		require.False(t, strings.Contains(told, "is not a complete snapshot"))
	}
}
