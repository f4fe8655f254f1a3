package rules

import (
	"cmp"
	"fmt"
	"path"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/scenarios"
	"statefulsim/scenarios/software/profile"
	"statefulsim/scenarios/software/profile/fact"
	"statefulsim/sim/check/software"
)

// ProgramOf recognises what a container runs by itself; nil is something unknown.
func ProgramOf(c *corev1.Container) *software.Program { return software.Of(c) }

// Program is what the set runs; nil is something unknown.
func (m *Manifests) Program(s *Set) *software.Program {
	if server := m.Server(s); server != nil {
		return software.From(server.Profile)
	}
	return nil
}

// settingOf returns a setting of the set's server; the zero value if its profile has none such, or it is not recognised.
func settingOf[T fact.Type](m *Manifests, s *Set, key fact.Key[T]) T {
	return profile.Value(m.Server(s), key)
}

// defines reports whether the profile of the set's software states a fact.
func (m *Manifests) defines(s *Set, key fact.Any) bool {
	server := m.Server(s)
	return server != nil && server.Profile.Setting(key) != nil
}

// mode is that of the set's server. It is never nil.
func (m *Manifests) mode(s *Set) *profile.Mode {
	if server := m.Server(s); server != nil && server.Mode().Mode != nil {
		return server.Mode().Mode
	}
	return &profile.Mode{Shape: software.Alone.Shape.Name}
}

// Recognised is what the set runs, and how its members stand to each other; nil is something unknown.
func (m *Manifests) Recognised(s *Set) (*software.Program, software.Kind) {
	key := running{s.StatefulSet, s.Replicas}
	known, is := m.recognised[key]
	if !is {
		defer m.Remember()()
		if known.program = m.Program(s); known.program != nil {
			known.kind = m.kind(s)
		}
		m.recognised[key] = known
	}
	return known.program, known.kind
}

// kind corrects that of the set's mode by what stands around it.
func (m *Manifests) kind(s *Set) software.Kind {
	kind := software.KindOf(m.mode(s))
	switch d := s.Operated(); {
	case s.Shipped(), d != nil && ProcessOf(d.In(s.Name).Runs).Kind == scenarios.Replicated:
		return software.Primaries
	case d != nil:
		if usual := m.Program(s).Kind; usual != software.Alone {
			return usual // the operator writes its settings
		}
		return kind
	case kind.Operated() && s.Unmanaged: // its settings only prepare for replication
		return software.Alone
	case m.source(s) != nil, s.Pinned() == Replica && (kind == software.Unrelieved || kind.Asynchronous()): // none of them can be the primary
		return software.Standbys
	case kind == software.Alone && m.WantsPrimary(s) != "" && m.monitors(s) != nil: // what labels its primary has made the replicas
		return software.Watched
	case kind == software.Watched && m.blind(s) != nil:
		return software.Unrelieved
	}
	if _, asks := m.AsksNobody(s); asks {
		kind = software.Unrelieved
	}
	if kind == software.Unrelieved && m.WantsPrimary(s) != "" && !m.LabelsOnce(s) {
		return software.Primaries // something labels the primary, and so knows of another
	}
	return kind
}

// Timers are how soon members miss one that falls silent.
type Timers struct {
	Settings string // of the simulated process, as in --runs
	Says     string // how long that is and where it comes from, as a clause
}

// Untimed are settings of raft peers that stand for members of which nobody knows how soon they miss each other. No card shows how long that takes, and half
// of the work of a run is the heartbeats of idle leaders.
const Untimed = ",heartbeatTimeout=5s,electionTimeout=5s"

// Timers returns those of the set; nil if they are not known.
func (m *Manifests) Timers(s *Set) *Timers {
	_, kind := m.Recognised(s)
	silence := settingOf(m, s, fact.Detection)
	if !kind.Timed || silence <= 0 {
		return nil
	}
	server := m.Server(s)
	name := path.Ext("." + cmp.Or(append(server.Profile.Setting(fact.Detection).Keys, "detection")...))[1:]
	t := &Timers{fmt.Sprintf("heartbeatTimeout=%v,electionTimeout=%[1]v", silence), fmt.Sprintf("%v, the default of %s", silence, name)}
	if server.Fact(fact.Detection).From.Via != "" {
		t.Says = fmt.Sprintf("%v, as %s says", silence, name)
	}
	if software.IsModel(kind.Runs) { // a preset has a lease for its usual timeouts
		t.Settings += fmt.Sprintf(",leaderLeaseTimeout=%v", silence/2)
	}
	return t
}

// AsksAll reports whether the readinessProbe of a set is known to succeed only while the member has a leader, for which it needs others of the set.
func (m *Manifests) AsksAll(s *Set) bool {
	return m.Founders(s) > 1 && (&subject{s, m}).needsLeader(MainContainer(s).ReadinessProbe) != nil
}

// Founders is how many members of a set have to see each other before they found a cluster; 0 if the first one does it alone.
func (m *Manifests) Founders(s *Set) int {
	if len(m.Ensemble(s)) > 1 {
		return 0
	}
	return min(int(settingOf(m, s, fact.Founders)), s.Replicas)
}

// Assumes is what the profile of the set's software takes for granted, as a clause; "" is nothing.
func (m *Manifests) Assumes(s *Set) string { return settingOf(m, s, fact.Assumes) }

// NeedsFiles reports whether the manifests back up or restore the set in a way for which only raft and replicated have the files.
func (m *Manifests) NeedsFiles(s *Set) bool { return settingOf(m, s, fact.BackupNeedsFiles) }

// Once is what someone has to do once so that the set's members become one cluster; "" if that is nothing, or the manifests do it.
func (m *Manifests) Once(s *Set) string {
	if s.Replicas < 2 {
		return ""
	}
	return m.once(s)
}

// once is likewise what makes one member, or several, a database.
func (m *Manifests) once(s *Set) string {
	mode := m.mode(s)
	if mode.Once == "" || software.KindOf(mode) == software.Alone || settingOf(m, s, fact.Formed) {
		return ""
	}
	return m.Server(s).Text(mode.Once)
}
