package lang

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"

	"statefulsim/controller/words"
)

// Lineup is what runs in a scenario: its databases, in the order of the manifests.
type Lineup []Database

// Database is a StatefulSet whose pods store data, together with the sets that join it.
type Database struct {
	Process Process
	Members int // at the beginning; 0 if its sets are created or scaled up later
}

// Lineup returns the databases of all clusters.
func (s *Scenario) Lineup() (all Lineup) {
	views := []*Scenario{s}
	for _, site := range s.Clusters {
		if site.Name != s.Here {
			views = append(views, s.In(site.Name))
		}
	}
	for _, view := range views {
		places := map[[2]string]int{}
		for set := range Initial[*appsv1.StatefulSet](view) {
			p := view.Runs.In(set.Namespace, set.Name)
			if !p.Stores() || p.Watches() {
				continue
			}
			key := [2]string{set.Namespace, view.DatabaseOf(set.Namespace, set.Name)}
			if _, known := places[key]; !known {
				places[key], all = len(all), append(all, Database{Process: p})
			}
			replicas := cmp.Or(set.Spec.Replicas, new(int32(1)))
			all[places[key]].Members += int(*replicas)
		}
	}
	if len(all) > 0 {
		return all
	}
	for _, name := range slices.Sorted(maps.Keys(s.Runs)) { // steps or an operator create the sets
		if p := s.Runs[name]; p.Stores() && p.Joins == "" {
			all = append(all, Database{Process: p})
		}
	}
	return all
}

// mostNamed is how many kinds of databases a Lineup names.
const mostNamed = 2

// String says what runs, for a headline: "3 Raft peers", or "PostgreSQL with Patroni, 3 members". It is "" without a database.
func (l Lineup) String() string {
	var names []string
	times := map[string]int{}
	for _, d := range l {
		name := d.String()
		if times[name]++; times[name] == 1 {
			names = append(names, name)
		}
	}
	for i, name := range names {
		if times[name] > 1 {
			names[i] = fmt.Sprintf("%d × %s", times[name], name)
		}
	}
	if len(names) > mostNamed {
		return words.Count(len(l), "database")
	}
	return strings.Join(names, "; ")
}

// standIns have the word for a member of each kind that stands for no particular software.
var standIns = map[string]string{Raft: "Raft peer", singleKind.Name: "single server", shardsKind.Name: "shard server", gossipKind.Name: "gossiping peer",
	partitionsKind.Name: "partitioned server"}

// String names the model that runs, whatever the image of its pods is called.
func (d Database) String() string {
	p := d.Process
	member, generic := standIns[p.Name()]
	switch {
	case generic && d.Members == 0:
		return member + "s"
	case generic:
		return words.Count(d.Members, member)
	case p.Name() == Replicated && d.Members == 0:
		return "a primary with replicas"
	case p.Name() == Replicated && d.Members == 1:
		return "a primary without replicas"
	case p.Name() == Replicated:
		return "a primary and " + words.Count(d.Members-1, "replica")
	case d.Members == 0:
		return p.Product()
	}
	return p.Product() + ", " + words.Count(d.Members, "member")
}

// forPostgres are the processes whose software looks after PostgreSQL.
var forPostgres = []string{Patroni, "cloudnative-pg"}

// Product is Software as the users of the database say it: "PostgreSQL with Patroni". It is "" for a model of no particular software.
func (p Process) Product() string {
	switch {
	case slices.Contains(forPostgres, p.Name()):
		return "PostgreSQL with " + p.Software()
	case p.Name() == Raft:
		return "Raft"
	case p.Preset == "" && p.Is().Software == "":
		return ""
	}
	return p.Software()
}
