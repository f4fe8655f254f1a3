package rules

import (
	"statefulsim/scenarios/software/profile/fact"
	config "statefulsim/scenarios/software/settings"
)

// SnapshotsOnly reports whether the set's server writes snapshots and no log: what was written since the last one is lost with the process,
// be it on a disk or in an emptyDir, which a container finds again when it restarts.
func (m *Manifests) SnapshotsOnly(s *Set) bool {
	sub := &subject{s, m}
	logless := sub.fact(fact.AppendOnly).Ground != config.Unknown && !settingOf(m, s, fact.AppendOnly)
	return logless && !m.Caches(s) && (sub.claims() || sub.dataMount() != nil)
}
