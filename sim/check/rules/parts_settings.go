package rules

import (
	"strconv"
	"strings"

	"statefulsim/controller/lazy"
	"statefulsim/sim/check/software"
	"statefulsim/sim/internal/workload"
)

// KnowsZones reports whether a database in parts is told to keep the copies of a part in different zones.
func (m *Manifests) KnowsZones(s *Set) bool { return zoneAware.MatchString(m.said(s)) }

// eachWrite finds the settings with which NATS, Redis and Kafka sync a write before they acknowledge it.
var eachWrite = lazy.Regexp(`(?i)(?:sync_interval|appendfsync)\W+always|flush[._]interval[._]messages\W+1\b`)

// SyncsEachWrite reports whether a database in parts is told to do so.
func (m *Manifests) SyncsEachWrite(s *Set) bool { return eachWrite.MatchString(m.said(s)) }

var partlyCovered = lazy.Regexp(`(?i)require.full.coverage\W+no\b`)

// NeedsAllParts reports whether a database refuses all keys while any part is offline, as a Redis Cluster does by default.
func (m *Manifests) NeedsAllParts(s *Set) bool {
	return m.preset(s) == software.RedisCluster && !partlyCovered.MatchString(m.said(s))
}

// numberOf returns a setting of the server, which may be a variable with a number, or else the default. known is false if it is set to something else.
func (s *subject) numberOf(name string, usual int) (n int, known bool) {
	told := workload.Configuration(s.serverTold())
	value := told.Setting(name)
	if strings.HasPrefix(value, "$") {
		if n, err := strconv.Atoi(told.Setting(strings.Trim(value, "$(){}"))); err == nil {
			return n, true
		}
	}
	return told.Number(usual, name), value == "" || told.Number(-1, name) >= 0
}
