package lang

import (
	"cmp"
	"maps"
	"slices"
	"time"

	"statefulsim/scenarios/source"
)

// Side is a StatefulSet as one of several that hold the same database.
type Side struct {
	Cluster string // "" in a scenario with only one
	Set     string // its key in Runs
}

// String returns "green", or "mysql in west".
func (s Side) String() string {
	if s.Cluster == "" {
		return s.Set
	}
	return s.Set + " in " + s.Cluster
}

// Follows says that a set of a replicated database begins as a read-only copy of another one.
type Follows struct {
	Side                // as written: an empty field means the set's own cluster, or its own name
	By    string        // ByStream, ByFiles or BySnapshots; "" if it follows nothing
	Every time.Duration // for files and snapshots; 0: see Interval
}

// How the writes of one set reach another.
const (
	ByStream    = "stream"    // the log, as it is written
	ByFiles     = "files"     // files of the log in an object store
	BySnapshots = "snapshots" // what has changed on the volume since the last snapshot
)

// Interval returns the time between two files or snapshots. The default is CloudNativePG's archive_timeout (docs/src/wal_archiving.md), and the
// interval in the manual of OpenShift Data Foundation (DRPolicy).
func (f Follows) Interval() time.Duration { return cmp.Or(f.Every, 5*time.Minute) }

// Source returns the set that another one follows at first. It reports false for a set that names itself, as the first of several clusters does if
// they share their runs.
func (f Follows) Source(of Side) (Side, bool) {
	source := Side{cmp.Or(f.Cluster, of.Cluster), cmp.Or(f.Set, of.Set)}
	return source, f.By != "" && source != of
}

// SourceOf returns the set that a set follows at first.
func (s *Scenario) SourceOf(side Side) (Side, bool) {
	source, follows := s.In(side.Cluster).Runs[side.Set].Replication.Follows.Source(side)
	if home, _ := CutNamespace(side.Set); follows && home != "" { // a name alone means a set of the same namespace
		in, name := CutNamespace(source.Set)
		source.Set = s.In(source.Cluster).Runs.Key(cmp.Or(in, home), name)
	}
	return source, follows && source != side
}

// OriginOf returns the set that takes the writes of a set's database at first. It reports false if the sets follow each other in a circle.
func (s *Scenario) OriginOf(side Side) (Side, bool) {
	for seen := []Side{}; !slices.Contains(seen, side); {
		source, follows := s.SourceOf(side)
		if !follows {
			return side, true
		}
		seen, side = append(seen, side), source
	}
	return side, false
}

// Followed returns the databases that have several sets. The first set of each takes its writes at first.
func (s *Scenario) Followed() (all [][]Side) {
	for _, cluster := range s.ClusterNames() {
		runs := s.In(cluster).Runs
		for _, set := range slices.Sorted(maps.Keys(runs)) {
			side := Side{cluster, set}
			origin, _ := s.OriginOf(side)
			switch at := slices.IndexFunc(all, func(sides []Side) bool { return sides[0] == origin }); {
			case origin == side:
			case at < 0:
				all = append(all, []Side{origin, side})
			default:
				all[at] = append(all[at], side)
			}
		}
	}
	return all
}

var followsOptions = []Option[Follows]{
	optional("set", "The StatefulSet that it follows; by default the one with its own name.", setName, func(f *Follows) *string { return &f.Set }),
	optional("cluster", "The cluster of that set; by default its own.", nameOf("a cluster"), func(f *Follows) *string { return &f.Cluster }),
	optional("by", "How writes reach it: as a stream, as files in an object store, or with snapshots of the volume; stream by default.",
		oneWord(ByStream, ByFiles, BySnapshots), func(f *Follows) *string { return &f.By }),
	optional("every", "The time between two files or snapshots; 5m by default.", positiveTime, func(f *Follows) *time.Duration { return &f.Every }),
}

var (
	followsForm  = Form{"what a set follows", entries(followsOptions), nil}
	usualFollows = Follows{By: ByStream}
)

var followsOption = optional("follows", "the set of which it is a read-only copy until it is promoted: its name, or {cluster, set, by, every}. By default it follows none.",
	value[Follows]{either(aText, followsForm.schema()), readFollows, Follows.written}, func(p *Process) *Follows { return &p.Replication.Follows })

func readFollows(d *source.Decoder, n *source.Node) Follows {
	f := usualFollows
	if n.Kind != source.Mapping {
		f.Set = readSetName(d, n)
		return f
	}
	if !d.Mapping(n, followsForm.What, followsForm.Names()...) {
		return Follows{}
	}
	ReadOptions(d, n, followsOptions, &f)
	switch {
	case n.Get("set") == nil && n.Get("cluster") == nil:
		d.Wrong(n, "follows names neither a set nor a cluster", "write follows: {set: blue}, or follows: {cluster: east}")
		return Follows{}
	case f.Every > 0 && f.By == ByStream:
		d.Wrong(n.Get("every"), "a stream has no interval", "remove every, or add by: files or by: snapshots")
	case f.Every > 0 && f.Every < time.Second:
		d.Wrong(n.Get("every"), "every is below 1s", "use by: stream")
	}
	return f
}

func (f Follows) written() string {
	var p source.Pairs
	WriteOptions(&p, followsOptions, &f, &usualFollows)
	return p.String()
}
