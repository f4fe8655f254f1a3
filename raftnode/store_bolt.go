//go:build !js

package raftnode

import (
	"errors"
	"path/filepath"

	raftboltdb "github.com/hashicorp/raft-boltdb/v2"
	"go.etcd.io/bbolt"
	bolterrors "go.etcd.io/bbolt/errors"
)

// openStore opens the store in a peer's directory. Bolt does not sync: what survives a crash is up to the volume, and virtual.
func openStore(dir string) (logStore, error) {
	bolt, err := raftboltdb.New(raftboltdb.Options{
		Path:        filepath.Join(dir, logFile),
		NoSync:      true,
		BoltOptions: &bbolt.Options{NoSync: true, NoGrowSync: true, NoFreelistSync: true, Timeout: lockPatience},
	})
	switch {
	case errors.Is(err, bolterrors.ErrTimeout):
		return nil, ErrLocked
	case err != nil:
		return nil, err
	}
	return bolt, nil
}
