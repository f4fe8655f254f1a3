package world

import (
	"time"

	"statefulsim/controller/store"
	"statefulsim/network"
	"statefulsim/scenarios"
	"statefulsim/sim/internal/cluster"
	"statefulsim/sim/internal/core"
	"statefulsim/sim/internal/world/client"
	"statefulsim/sim/internal/world/facts"
	"statefulsim/sim/internal/world/failover"
	"statefulsim/sim/internal/world/fault"
	"statefulsim/sim/internal/world/judge"
	"statefulsim/sim/internal/world/members"
	"statefulsim/sim/internal/world/recorder"
	"statefulsim/sim/internal/world/setup"
	"statefulsim/sim/internal/world/site"
	"statefulsim/sim/internal/world/standby"
	"statefulsim/sim/internal/world/steps"
	"statefulsim/sim/internal/world/terminal"
	"statefulsim/sim/internal/world/variable"
	"statefulsim/sim/record"
	"statefulsim/volume"
)

// World is the state of one run. Only the loop's goroutine uses it.
//
// Its life is New, SetUp, Play, Finish and ShutDown, all in one bubble of virtual time.
type World struct {
	run       *core.Run
	scenario  *scenarios.Scenario
	options   Options
	end       time.Duration
	dirty     variable.Set  // what may have changed in the present step of the loop
	askedRest time.Duration // when the sequel's AtRest was last called

	recorder *recorder.Recorder
	rec      *record.Recording
	logs     *recorder.Logs // nil without Options.Logs

	clusters   []*watched
	sites      []*site.Site // of the clusters
	links      []site.Link
	clients    *client.Pool
	standbys   *standby.Databases
	terminals  *terminal.Terminals
	schedule   *steps.Schedule
	conditions *judge.Conditions
	liveness   *judge.Liveness // nil: not checked
}

// New returns a world in which each cluster has only a running control plane. The caller applies the options Bug,
// Asleep and DataDir.
func New(s *scenarios.Scenario, o Options, disks *volume.Disks) *World {
	s = setup.Recognised(s)
	alone := !s.Served && !runsRaft(s)
	s = setup.Unannotated(s)

	w := &World{scenario: s, options: o, end: s.For, recorder: recorder.New(s, o.Seed, disks, o.Trace)}
	w.rec = w.recorder.Recording()
	if o.Logs {
		w.logs = recorder.NewLogs(w.rec)
	}
	w.run = core.New(s, o.Seed, w.recorder.Add)
	w.run.Loop.Alone = alone
	w.clients = client.NewPool(w.run, w.rec, &w.dirty, clientHooks{w})
	w.terminals = terminal.New(w.rec)
	w.schedule = steps.NewSchedule(w.run, w.rec, w.terminals, stepHooks{w})
	w.standbys = standby.New(w.run, w.rec, &w.dirty, w.clients, w.schedule)
	w.watch(w.addClusters(disks))
	w.standbys.Find(s)
	w.conditions = judge.NewConditions(w.run, w.rec, &w.dirty, w.Facts)
	w.liveness = judge.NewLiveness(w.sites, w.clients, w.schedule, w.conditions)
	w.planSequel()
	return w
}

func runsRaft(s *scenarios.Scenario) bool {
	for _, name := range s.ClusterNames() {
		for _, p := range s.In(name).Runs {
			if p.Kind == scenarios.Raft {
				return true
			}
		}
	}
	return false
}

// addClusters adds the scenario's clusters and the network between them.
func (w *World) addClusters(disks *volume.Disks) (all []*cluster.Cluster) {
	chance := func(purpose string, n uint64) uint64 { return w.run.Dice.At("network", purpose, n) }
	net := network.New(chance, w.run.Draw)
	for _, name := range w.scenario.ClusterNames() {
		run := w.run
		if name != "" {
			run = run.In(name)
		}
		observer := &watched{world: w, led: map[*cluster.Process][]string{}}
		w.clusters = append(w.clusters, observer)
		all = append(all, cluster.New(run, w.scenario.In(name), net, disks, observer))
	}
	cluster.Join(all)
	for _, l := range w.scenario.AllLinks() {
		w.links = append(w.links, site.Connect(net, l))
	}
	return all
}

// watch gives each new cluster its trackers, its facts, its invariants and its injector.
func (w *World) watch(all []*cluster.Cluster) {
	for i, membership := range members.Track(all, &w.dirty) {
		c := all[i]
		s := &site.Site{
			Cluster:    c,
			Membership: membership,
			Writers:    members.NewWriters(c, w.rec, &w.dirty),
			Failovers:  failover.NewTracker(c, membership, w.clients, w.rec, &w.dirty),
			Processes:  recorder.NewProcesses(c, membership, w.rec, w.logs),
		}
		s.Standbys = w.standbys.AddCluster(c, membership, s.Writers, s.Failovers)
		w.sites = append(w.sites, s)
	}
	known := facts.Of(w.sites, w.links, w.clients, w.rec)
	config := fault.Config{
		Clusters: all, Schedule: w.schedule, Terminals: w.terminals, Clients: w.clients, Recording: w.rec,
		Dirty: &w.dirty,
	}
	for i, c := range w.clusters {
		c.Site, c.facts = w.sites[i], known[i]
		c.invariants = judge.NewInvariants(c.Site, w.rec)
		c.injector = fault.NewInjector(c.Site, config)
	}
}

// in returns the cluster of this name, or the first one if there is none.
func (w *World) in(name string) *watched {
	for _, c := range w.clusters[1:] {
		if c.ClusterName == name {
			return c
		}
	}
	return w.clusters[0]
}

// Site returns the cluster of this name, or the first one if there is none.
func (w *World) Site(name string) *site.Site { return w.in(name).Site }

// Facts returns a cluster as conditions see it.
func (w *World) Facts(cluster string) scenarios.Facts { return w.in(cluster).facts }

// OnAnnounce has f called for each change that a cluster's API server sends to its watches.
func (w *World) OnAnnounce(cluster string, f func(store.Change)) { w.in(cluster).onAnnounce = f }

// Scenario returns the scenario as the run knows it.
func (w *World) Scenario() *scenarios.Scenario { return w.scenario }

// Recorder returns the recorder, which has the recording.
func (w *World) Recorder() *recorder.Recorder { return w.recorder }

// Steps returns the schedule of the steps.
func (w *World) Steps() *steps.Schedule { return w.schedule }

// Conditions returns the judge of conditions.
func (w *World) Conditions() *judge.Conditions { return w.conditions }
