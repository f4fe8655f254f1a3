package rules

import (
	config "statefulsim/scenarios/software/settings"
)

// SnapshotsOnly reports whether the set's server writes snapshots and no log: what was written since the last one is lost with the process,
// be it on a disk or in an emptyDir, which a container finds again when it restarts.
func (m *Manifests) SnapshotsOnly(s *Set) bool {
	sub := &subject{s, m}
	logs := sub.fact("appendOnly")
	return logs.Typed == false && logs.Ground != config.Unknown && !m.Caches(s) && (sub.claims() || sub.dataMount() != nil)
}
