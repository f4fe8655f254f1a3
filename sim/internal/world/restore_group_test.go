package world

import (
	"context"
	"fmt"
	"strings"
	"testing"
	"testing/fstest"
	"time"

	volumesnapshotv1 "github.com/kubernetes-csi/external-snapshotter/client/v8/apis/volumesnapshot/v1"
	"github.com/stretchr/testify/require"

	"statefulsim/controller/store"
	"statefulsim/scenarios"
)

// groupWorld cuts all volumes of a Raft cluster at one instant, during writes and right after an election.
var groupWorld = strings.NewReplacer("PROCESS", "{process: raft, leaves: false}", "- {at: 50s, kubectl: apply -f copies.yaml}\n", `- {at: 40s, kubectl: apply -f classes.yaml}
- {at: 44s, transferLeadership: db-2}
- {at: 44500ms, kubectl: apply -f group.yaml}
`, "until: 45s}", "until: 44s}").Replace(restoreWorld)

const (
	groupClasses = `{apiVersion: groupsnapshot.storage.k8s.io/v1, kind: VolumeGroupSnapshotClass, metadata: {name: groups}, driver: disk.csi.statefulsim, deletionPolicy: Retain}`
	group        = `{apiVersion: groupsnapshot.storage.k8s.io/v1, kind: VolumeGroupSnapshot, metadata: {name: db}, spec: {volumeGroupSnapshotClassName: groups, source: {selector: {matchLabels: {app: db}}}}}`
)

// A group snapshot of a Raft cluster is safe: after the restore all peers agree, and nothing from before the cut is lost.
func TestAGroupSnapshotRestoresRaft(t *testing.T) {
	files := fstest.MapFS{"classes.yaml": {Data: []byte(groupClasses)}, "group.yaml": {Data: []byte(group)}}
	for seed := range uint64(3) {
		s, err := scenarios.Parse("group.yaml", []byte(groupWorld), files)
		require.NoError(t, err)
		claims := ""
		_, err = runWith(context.Background(), s, Options{Seed: seed}, func(w *watched) {
			w.Loop.Push(84*time.Second, func() {
				for member := range store.All[*volumesnapshotv1.VolumeSnapshot](w.Store.View()) {
					claims += fmt.Sprintf("---\n{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: %s}, spec: {accessModes: [ReadWriteOnce], storageClassName: disks, "+
						"resources: {requests: {storage: 1Gi}}, dataSource: {apiGroup: snapshot.storage.k8s.io, kind: VolumeSnapshot, name: %s}}}\n",
						*member.Spec.Source.PersistentVolumeClaimName, member.Name)
				}
			})
		})
		require.NoError(t, err)
		require.Equal(t, 3, strings.Count(claims, "---"), "the storage makes a snapshot of each claim")
		files["back.yaml"] = &fstest.MapFile{Data: []byte(claims)}

		s, err = scenarios.Parse("group.yaml", []byte(groupWorld+`- {at: 85s, kubectl: scale sts/db --replicas=0}
- {at: 100s, kubectl: delete pvc data-db-0 data-db-1 data-db-2}
- {at: 110s, kubectl: apply -f back.yaml}
- {at: 111s, kubectl: scale sts/db --replicas=3}
- {at: 190s, transferLeadership: db-1}
expect:
- {finally: client.before.acknowledged > 10 && client.before.lost == 0}
- {finally: client.restored.acknowledged > 50 && client.restored.lost == 0}
`), files)
		require.NoError(t, err)
		rec := run(t, s, seed)
		for _, o := range rec.Expectations {
			require.True(t, o.Passed, "seed %d: %s: %s", seed, o.Name, o.Message)
		}
		for _, v := range rec.Violations {
			require.NotContains(t, []string{"log-matching", "state-machines-agree", "one-leader-per-term"}, v.Invariant, "seed %d: %s", seed, v.Message)
		}
	}
}
