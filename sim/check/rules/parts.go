package rules

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/identity"
	"statefulsim/controller/lazy"
	"statefulsim/controller/words"
	"statefulsim/scenarios"
	"statefulsim/scenarios/lang"
	"statefulsim/sim/check/software"
)

// Divides reports whether the set runs as a database that cuts its data into parts.
func (s *Set) Divides() bool { return ProcessOf(s.Runs).Is().Divides }

// Spreads reports whether that database has several members.
func (m *Manifests) Spreads(s *Set) bool {
	return s.Divides() && s.Replicas > 0 && (s.Replicas > 1 || len(m.Ensemble(s)) > 1)
}

// preset returns the preset of the kind partitions for the set's software; "" if there is none.
func (m *Manifests) preset(s *Set) string {
	program, kind := m.Recognised(s)
	if program == nil {
		return ""
	}
	return program.Preset(kind, MainContainer(s).Image)
}

// Duty returns what the set's members do for a database in parts.
func (m *Manifests) Duty(s *Set) software.Duty {
	return software.DutyOf(m.preset(s), (&subject{s, m}).serverTold())
}

// holders returns the sets that keep the parts of the set's database, and how many pods they have.
func (m *Manifests) holders(s *Set) (sets []*Set, pods int) {
	for _, part := range m.Ensemble(s) {
		if m.Duty(part).Holds {
			sets, pods = append(sets, part), pods+identity.Replicas(part.StatefulSet)
		}
	}
	return sets, pods
}

// Holding names those sets, or the set itself if there are none.
func (m *Manifests) Holding(s *Set) string {
	sets, _ := m.holders(s)
	if sets == nil {
		return s.Name
	}
	names := make([]string, len(sets))
	for i, set := range sets {
		names[i] = set.Name
	}
	return words.And(names)
}

// Parted returns the process of a set that belongs to a database in parts; "" if it does not, or if the manifests lack the members that elect or those
// that keep the data.
func (m *Manifests) Parted(s *Set) string {
	defer m.Remember()()
	runs := m.preset(s)
	if runs == "" {
		return ""
	}
	all := m.Ensemble(s)
	holders, _ := m.holders(s)
	head := slices.IndexFunc(all, func(part *Set) bool {
		return m.Duty(part).Elects || runs == software.Kafka && software.Registers((&subject{part, m}).serverTold())
	})
	if head < 0 || holders == nil || slices.ContainsFunc(all, func(part *Set) bool { return m.Shares(part) != "" }) {
		return ""
	}
	preset := runs
	if all[head].StatefulSet != s.StatefulSet {
		runs += ",joins=" + all[head].Name
	}
	if roles := m.Duty(s).Roles; roles != nil && len(all) > 1 {
		roles = slices.DeleteFunc(slices.Clone(roles), func(role string) bool { return !slices.Contains(lang.RolesOf(preset), role) })
		runs += ",roles=" + cmp.Or(strings.Join(roles, " "), "ingest") // a node with no role that matters only coordinates
	}
	if keeper := m.Keeper(s); keeper != nil && preset == software.Kafka {
		runs += ",needs=" + keeper.Name
	}
	if copies := m.Copies(s); !copies.read {
		runs += fmt.Sprintf(",copies=%d", copies.N)
	}
	data, ingest := m.Load(s)
	if data != inBytes(lang.UsualData) {
		runs += ",data=" + data
	}
	return runs + ",ingest=" + ingest
}

// Load returns how much data each member is assumed to have, and how much the database takes in per second. These decide how long a member needs to
// catch up. Small volumes get less, so that no drill fills them. The data of Redis has to fit into its memory.
func (m *Manifests) Load(s *Set) (data, ingest string) {
	const usualIngest, secondsToFill = 10 << 20, 4096
	room, most := int64(usualIngest*secondsToFill), int64(lang.UsualData)
	holders, _ := m.holders(s)
	for _, set := range holders {
		if limit := MainContainer(set).Resources.Limits.Memory().Value(); limit > 0 && m.preset(set) == software.RedisCluster {
			most = min(most, limit/2)
		}
		for _, claim := range set.Spec.VolumeClaimTemplates {
			if size := claim.Spec.Resources.Requests.Storage().Value(); size > 0 {
				room = min(room, size)
			}
		}
	}
	return inBytes(min(room/8, most)), inBytes(room / secondsToFill)
}

// inBytes writes an amount in its largest unit, rounded down.
func inBytes(n int64) string {
	switch {
	case n >= 1<<30:
		return fmt.Sprintf("%dGi", n>>30)
	case n >= 1<<20:
		return fmt.Sprintf("%dMi", n>>20)
	}
	return fmt.Sprintf("%dKi", max(n>>10, 1))
}

// Keeper returns the set of ZooKeeper in which brokers of Kafka keep their map; nil if they do not, or the manifests do not have it.
func (m *Manifests) Keeper(s *Set) *Set {
	if m.preset(s) != software.Kafka {
		return nil
	}
	told := (&subject{s, m}).serverTold()
	if !software.Registers(told) {
		return nil
	}
	host := keeperHost(told)
	for i := range m.Sets {
		other := &m.Sets[i]
		if program, _ := m.Recognised(other); program != nil && program.Name == "ZooKeeper" && other.Replicas > 0 && other.Namespace == s.Namespace &&
			(&subject{other, m}).governing() != nil && m.leadsTo(host, other) {
			return other
		}
	}
	return nil
}

// keeperHost returns the first host of zookeeper.connect, without its domain; "" if there is none.
func keeperHost(told string) string {
	if found := connectsTo.FindStringSubmatch(told); found != nil {
		return firstLabel.FindString(found[1])
	}
	return ""
}

var firstLabel = lazy.Regexp(`^[a-z0-9-]+`)

// leadsTo reports whether a host is a pod of the set, or a Service that selects its pods.
func (m *Manifests) leadsTo(host string, s *Set) bool {
	return s.number(host) >= 0 || slices.ContainsFunc(m.Objects, func(o scenarios.Manifest) bool {
		service, is := o.Object.(*corev1.Service)
		return is && service.Name == host && Selects(service, s, "")
	})
}

// seededTogether reports whether two sets are members of one database in parts: their seeds lead to the same set, or they register in the same ZooKeeper.
func (m *Manifests) seededTogether(one, other *Set) bool {
	if m.preset(one) == "" || m.preset(one) != m.preset(other) {
		return false
	}
	if m.preset(one) == software.RedisCluster && m.slottedTogether(one, other) {
		return true
	}
	told, same := (&subject{one, m}).serverTold(), (&subject{other, m}).serverTold()
	if at := connectsTo.FindStringSubmatch(told); at != nil && m.preset(one) == software.Kafka {
		there := connectsTo.FindStringSubmatch(same)
		return there != nil && there[1] == at[1]
	}
	if name, is := clusterName.FindStringSubmatch(told), clusterName.FindStringSubmatch(same); name != nil && is != nil && name[1] != is[1] {
		return false
	}
	reaches := func(s *Set, told string, to *Set) bool {
		return s.StatefulSet == to.StatefulSet || slices.ContainsFunc(software.Seeds(told), func(host string) bool { return m.leadsTo(host, to) })
	}
	return slices.ContainsFunc(m.Sets, func(to Set) bool {
		return to.Namespace == one.Namespace && m.preset(&to) != "" && reaches(one, told, &to) && reaches(other, same, &to)
	})
}

// clusterName finds the name of a cluster of Elasticsearch. A node does not join one with another name.
var clusterName = lazy.Regexp(`(?m)^\s*cluster[._]name["']?\s*[:=]\s*["']?([\w.-]+)`)

// coordinates reports whether the set's members only pass requests on to the others of their database.
func (m *Manifests) coordinates(s *Set) bool {
	if !s.Divides() {
		return false
	}
	duty := m.Duty(s)
	return !duty.Holds && !duty.Elects
}

// WrittenElsewhere reports whether clients write to the set's database in parts through any of its sets.
func (m *Manifests) WrittenElsewhere(s *Set) bool {
	return s.Divides() && slices.ContainsFunc(m.Ensemble(s), func(part *Set) bool { return part.Written })
}

// OnlyControls reports whether the set runs controllers of Kafka, which take no records.
func (m *Manifests) OnlyControls(s *Set) bool {
	return KindOf(s.Runs) == software.Kafka && !m.Duty(s).Holds
}
