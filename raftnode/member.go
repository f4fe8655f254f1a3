package raftnode

import (
	"errors"
	"fmt"
	"path/filepath"

	"github.com/hashicorp/raft"

	"statefulsim/volume/files"
)

// restored is the ID of the snapshot that NewMember writes.
const restored = "restored"

// NewMember writes the directory of a member of a new cluster that begins with the given values of registers, oldest first. The cluster has
// these members, and its log begins in term 1 after one entry for each of them, as `etcdutl snapshot restore` writes it
// (etcdutl/snapshot/v3_snapshot.go:saveWALAndSnap). raised is how far the revision is above the number of values.
func NewMember(dir string, members []Server, values map[string][]string, raised uint64) error {
	meta := &raft.SnapshotMeta{Version: raft.SnapshotVersionMax, ID: restored, Index: uint64(len(members)), Term: 1, ConfigurationIndex: uint64(len(members))}
	for _, m := range members {
		meta.Configuration.Servers = append(meta.Configuration.Servers, raft.Server{ID: raft.ServerID(m.ID), Address: raft.ServerAddress(m.Address)})
	}
	if err := writeSnapshot(filepath.Join(dir, restored+snapshotSuffix), meta, imageOf(values, raised)); err != nil {
		return fmt.Errorf("write the snapshot of a new member: %w", err)
	}
	store, err := openStore(dir)
	if err != nil {
		return fmt.Errorf("write the log of a new member: %w", err)
	}
	return errors.Join(store.SetUint64([]byte("CurrentTerm"), meta.Term), store.Close())
}

// Restored reports whether NewMember has written a directory, and the peer has not replaced the data by later snapshots yet.
func Restored(dir string) bool {
	_, err := files.Stat(filepath.Join(dir, restored+snapshotSuffix))
	return err == nil
}
