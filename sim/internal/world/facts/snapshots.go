package facts

import (
	volumesnapshotv1 "github.com/kubernetes-csi/external-snapshotter/client/v8/apis/volumesnapshot/v1"

	"statefulsim/controller/addon/snapshot"
	"statefulsim/controller/store"
	"statefulsim/scenarios"
)

// Snapshots returns the VolumeSnapshots.
func (f *Cluster) Snapshots() (all []*scenarios.SnapshotFact) {
	for s := range store.All[*volumesnapshotv1.VolumeSnapshot](f.in.Store.View()) {
		fact := scenarios.SnapshotFact{
			Name: s.Name, Namespace: s.Namespace, Content: snapshot.BoundTo(s), Ready: snapshot.Ready(s),
			CutSeconds: -1, Terminating: s.DeletionTimestamp != nil,
		}
		if claim := s.Spec.Source.PersistentVolumeClaimName; claim != nil {
			fact.Claim = *claim
		}
		if status := s.Status; status != nil {
			fact.CutSeconds = f.secondsAt(status.CreationTime)
			if status.RestoreSize != nil {
				fact.RestoreSize = status.RestoreSize.String()
			}
			if status.Error != nil && status.Error.Message != nil {
				fact.Error = *status.Error.Message
			}
		}
		all = append(all, &fact)
	}
	return all
}
