// Package facts gives the variables of a scenario's conditions their values, such as pods, sets and clients.
package facts

import (
	"time"

	"statefulsim/controller/store"
	"statefulsim/scenarios"
	"statefulsim/sim/internal/world/client"
	"statefulsim/sim/internal/world/site"
	"statefulsim/sim/record"
)

// Cluster is a cluster as conditions see it. It implements scenarios.Facts.
type Cluster struct {
	in      *site.Site
	all     []*Cluster // those of all clusters
	links   []site.Link
	clients *client.Pool
	rec     *record.Recording

	kept   keptFacts
	events tally
}

// Of returns the facts of each of the clusters, in their order.
func Of(sites []*site.Site, links []site.Link, clients *client.Pool, rec *record.Recording) []*Cluster {
	all := make([]*Cluster, len(sites))
	for i, s := range sites {
		all[i] = &Cluster{in: s, all: all, links: links, clients: clients, rec: rec, kept: newKeptFacts()}
	}
	return all
}

// Changed must be called for each change in the API server.
func (f *Cluster) Changed(change store.Change) { f.kept.changed(change) }

// DiskPaced must be called when a disk is throttled, or no longer is.
func (f *Cluster) DiskPaced(disk string) {
	f.kept.claims.touch(f.kept.claimed[volumeKey(f.in.Volumes[disk])]...)
}

// Now returns the time since the start of the run.
func (f *Cluster) Now() time.Duration { return f.in.Now() }

// Clusters returns all clusters of the run.
func (f *Cluster) Clusters() (all []*scenarios.ClusterFact) {
	for _, other := range f.all {
		c := other.in
		all = append(all, &scenarios.ClusterFact{
			Name: c.ClusterName, Region: c.Scenario.Region(), Lost: c.Powerless(), Facts: other,
		})
	}
	return all
}

// Links returns the links between the clusters.
func (f *Cluster) Links() (all []*scenarios.LinkFact) {
	for _, l := range f.links {
		carried, a, b := l.Carried(f.in.Time()), l.Between[0], l.Between[1]
		all = append(all, &scenarios.LinkFact{
			Name: l.Name(), Bytes: carried.Bytes, Cost: carried.Cost, QueueSeconds: l.Queue(f.in.Time()).Seconds(),
			Cut: f.in.Network.Severs(a, b) || f.in.Network.Severs(b, a),
		})
	}
	return all
}
