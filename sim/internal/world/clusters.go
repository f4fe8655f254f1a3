package world

import (
	"fmt"
	"slices"

	"statefulsim/network"
	"statefulsim/scenarios"
	"statefulsim/sim/internal/cluster"
	"statefulsim/sim/trace"
	"statefulsim/volume"
)

// link is a link of the scenario in the network.
type link struct {
	scenarios.Link
	*network.Line
}

// addClusters adds the scenario's clusters and the links between them.
func (w *world) addClusters(disks *volume.Disks) {
	var all []*cluster.Cluster
	for _, name := range w.Scenario.ClusterNames() {
		run := w.Run
		if name != "" {
			run = run.In(name)
		}
		all = append(all, w.addCluster(run, disks).Cluster)
	}
	cluster.Join(all)
	for _, l := range w.Scenario.AllLinks() {
		w.links = append(w.links, link{l, w.network.Connect(l.Between[0], l.Between[1], network.Quality{Latency: l.Latency, Bandwidth: l.Bandwidth, Loss: l.Loss})})
	}
}

// in returns the cluster of this name, or the first one if there is none.
func (w *world) in(name string) *watched {
	for _, c := range w.clusters[1:] {
		if c.ClusterName == name {
			return c
		}
	}
	return w.clusters[0]
}

// newest returns the latest frame, or if a cluster is named, the state of that cluster then.
func (w *world) newest(cluster string) *Frame {
	last := &w.rec.Frames[len(w.rec.Frames)-1]
	if cluster == "" || last.Cluster == cluster {
		return last
	}
	c := w.in(cluster)
	return &Frame{Cluster: cluster, At: last.At, Seq: last.Seq, Store: c.Store.View(), Members: c.members.states, Raft: c.members.raft}
}

// carried returns what a link has carried so far.
func (w *world) carried(l link) Link {
	bytes := l.Bytes(w.Time())
	return Link{Between: l.Between, Bytes: bytes, Cost: float64(bytes) / 1e9 * l.PricePerGB, LongestQueue: l.LongestQueue()}
}

// crash cuts the power of machines, and of whole clusters.
func (c *watched) crash(t scenarios.Target, step string) (undo func(), err error) {
	side, err := c.side(t)
	if err != nil {
		return nil, err
	}
	var undos []func()
	for _, name := range side.Clusters {
		if lost := c.world.in(name); !lost.Powerless() {
			undos = append(undos, lost.lose(step))
		}
	}
	switch rest, err := c.downAll(c.machinesIn(side), t, cluster.Outage{Step: step}); {
	case err == nil:
		undos = append(undos, rest)
	case undos == nil:
		return nil, err
	}
	return undoAll(undos), nil
}

// lose cuts the power of the whole cluster.
func (c *watched) lose(step string) (undo func()) {
	tell := func(verb, reason string, then func()) {
		c.touch(wholeClusters)
		c.Because(c.Tell(Event{Verb: verb, Kind: trace.KindCluster, Name: c.ClusterName, Reason: reason, Level: Headline}), c.Actor, then)
	}
	rec, at := c.world.rec, len(c.world.rec.Blackouts)
	rec.Blackouts = append(rec.Blackouts, Blackout{Cluster: c.ClusterName, From: c.Now()})
	var restore func()
	tell(trace.VerbCrash, trace.ReasonPowerLost, func() { restore = c.Cluster.Lose(step) })
	return func() {
		rec.Blackouts[at].Until = c.Now()
		tell(trace.VerbBoot, trace.ReasonPowerBack, restore)
	}
}

// blamed tells all clusters of a network fault, since any of them can have a place on one of its sides. undo heals it.
func (w *world) blamed(step string, seq int) (undo func()) {
	var undos []func()
	for _, c := range w.clusters {
		undos = append(undos, c.Blamed(step, seq))
	}
	w.network.DropQueues(w.Time(), w.network.Severs)
	return undoAll(undos)
}

func undoAll(undos []func()) func() {
	return func() {
		for _, undo := range undos {
			undo()
		}
	}
}

// context returns an error if a command names a cluster that does not exist. Source: k8s.io/client-go tools/clientcmd/client_config.go:getContext.
func (w *world) context(name string) error {
	if name == "" || slices.Contains(w.Scenario.ClusterNames(), name) || w.Scenario.Copies(name) {
		return nil
	}
	return fmt.Errorf("error: context %q does not exist", name)
}

// The following methods implement condition.World.

func (f facts) Clusters() (all []*scenarios.ClusterFact) {
	for _, c := range f.in.world.clusters {
		all = append(all, &scenarios.ClusterFact{Name: c.ClusterName, Region: c.Scenario.Region(), Lost: c.Powerless(), Facts: facts{c}})
	}
	return all
}

func (f facts) Links() (all []*scenarios.LinkFact) {
	w := f.in.world
	for _, l := range w.links {
		carried, a, b := w.carried(l), l.Between[0], l.Between[1]
		all = append(all, &scenarios.LinkFact{Name: l.Name(), Bytes: carried.Bytes, Cost: carried.Cost, QueueSeconds: l.Queue(w.Time()).Seconds(),
			Cut: w.network.Severs(a, b) || w.network.Severs(b, a)})
	}
	return all
}
