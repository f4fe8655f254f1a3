package cluster

import (
	"fmt"
	"time"

	"statefulsim/controller/addon/clusterset"
	"statefulsim/controller/addon/snapshot"
	"statefulsim/controller/addon/snapshot/sidecar"
	"statefulsim/controller/api/customresource"
	"statefulsim/controller/attachdetach"
	"statefulsim/controller/cronjob"
	"statefulsim/controller/disruption"
	"statefulsim/controller/endpoints"
	"statefulsim/controller/garbagecollector"
	"statefulsim/controller/job"
	"statefulsim/controller/namespace"
	"statefulsim/controller/nodelifecycle"
	"statefulsim/controller/podautoscaler"
	"statefulsim/controller/podgc"
	"statefulsim/controller/pvcprotection"
	"statefulsim/controller/resize"
	"statefulsim/controller/resourcequota"
	"statefulsim/controller/scheduler"
	"statefulsim/controller/statefulset/reconcile"
	"statefulsim/controller/store"
	"statefulsim/controller/tainteviction"
	"statefulsim/controller/volumebinding"
	replicas "statefulsim/controller/workload"
	"statefulsim/network"
	"statefulsim/scenarios"
	"statefulsim/scenarios/redact"
	"statefulsim/sim/internal/apiserver"
	"statefulsim/sim/internal/core"
	"statefulsim/sim/internal/database/raftdb"
	"statefulsim/sim/internal/database/replicated"
	"statefulsim/sim/internal/loaded"
	"statefulsim/sim/internal/script"
	"statefulsim/sim/internal/workload"
	"statefulsim/volume"
)

// Cluster is a cluster: its API server, its control plane, its machines and its DNS. It belongs to the loop's goroutine.
type Cluster struct {
	*core.Run
	Scenario *scenarios.Scenario
	observer Observer
	real     realResources
	realPrograms
	found loaded.Cluster // the real cluster that it began as; zero if there is none

	Siblings []*Cluster // the other clusters of the run
	number   int        // its place among all clusters
	losses   int        // the active faults that cut its power

	Draws int // how often a controller chose among equals by chance

	Store      *store.Store
	Components []*Component
	DNS        *Component // CoreDNS, which answers from its cache
	Machines   []*Machine
	MachineOf  map[string]*Machine   // by node
	asleep     map[string]bool       // see LetSleep
	ordered    map[string]bool       // the nodes of requested machines
	Sandboxes  map[string]*Sandbox   // by pod IP
	Kinds      []namedKind           // of programs
	Raft       *raftdb.Peers         // one kind of program …
	replicated *replicated.Instances // … and another
	Members    []*Process            // members of databases that ever opened their files
	Altered    map[store.Key]bool    // sets whose data somebody has replaced or deleted
	rosters    map[store.Key]workload.Roster
	orders     map[string][]order // by pod
	pulses     []*pulse
	pulseOf    map[string]*pulse
	locks      locks
	firstUsers map[store.Key]firstUsers // by set
	owners     map[string]int64         // the users whose scripts have made directories
	Secrets    *redact.Table            // see secretsOf
	costs      script.Costs             // of scripts
	scripts    map[string]bool          // what the user has been told about scripts
	used       map[string]bool          // the disks that a main container has run on

	Network       *network.Network
	controlPlane  network.Place // the place of the API server, the controllers, the scheduler and CoreDNS
	held          []held
	plugin        *plugin // nil without NetworkPolicies
	Disks         *volume.Disks
	Volumes       map[string]string        // the PersistentVolume of each disk
	directories   map[string]string        // the node that has the disk of each volume that is a directory of any node
	Spoilt        map[string]int           // the event of each disk's latest fault
	diskUses      []*diskUse               // pending operations of slow disks
	copied        map[string]time.Duration // when the storage has copied everything to a new disk
	snapshots     map[string]diskSnapshot  // those on the storage, by handle
	snapshotsMade int                      // how many snapshots the storage has ever taken
	Healed        int                      // the event that last healed a fault
	Faults        Faults
	cuts          []cut // network cuts and hangs of steps, oldest first

	revision    int64                  // the resource version of the last change
	unannounced []news                 // changes that a stale API server has not announced yet
	lastCall    time.Duration          // when a slow API server starts its last pending call
	outages     int                    // how often the API server was stopped
	transfers   map[string]*transfer   // of volumes to and from buckets, by name
	installed   []store.Kind           // the built-in custom kinds
	unapplied   []scenarios.Manifest   // custom resources that wait for their definitions
	imports     *clusterset.Controller // nil until a cluster exports a Service
	joined      *joined                // nil unless a hub can choose it
	erased      map[string]string      // the disks that another cluster has deleted, and which one
	doubted     []store.Key            // the DaemonSets of doubtPlugins
	Bugs        Bugs
}

// New returns an empty cluster with a running control plane.
func New(run *core.Run, s *scenarios.Scenario, net *network.Network, disks *volume.Disks, observer Observer) *Cluster {
	c := &Cluster{
		Run: run, Scenario: s, observer: observer, Network: net, controlPlane: network.Place{Cluster: run.ClusterName, ControlPlane: true}, Disks: disks,
		Secrets: secretsOf(s), Store: store.New(), MachineOf: map[string]*Machine{}, ordered: map[string]bool{}, Sandboxes: map[string]*Sandbox{}, Volumes: map[string]string{}, directories: map[string]string{}, Altered: map[store.Key]bool{}, scripts: map[string]bool{}, costs: script.Costs{}, owners: map[string]int64{}, Spoilt: map[string]int{},
		used:    map[string]bool{},
		rosters: map[store.Key]workload.Roster{}, orders: map[string][]order{}, pulseOf: map[string]*pulse{},
		copied: map[string]time.Duration{}, snapshots: map[string]diskSnapshot{},
	}
	c.Store.OnChange, c.Store.Salt = c.changed, run.ClusterName
	c.Store.Compile, c.Store.Install = customresource.Compile, c.Install
	c.Store.Manage = c.manageFields
	c.Store.Gates = apiserver.Gates(s.Kubernetes)
	c.expectPolicies()
	c.addKinds()
	c.addControlPlane()
	if s.KeepsTemplates() {
		c.keepTemplates()
	}
	return c
}

// addControlPlane starts the processes of the control plane with their reconcilers.
func (c *Cluster) addControlPlane() {
	kcm := c.AddComponent("kube-controller-manager")
	kcm.Add("statefulset-controller", func() Reconciler { return reconcile.New(setGates(c.Scenario.Kubernetes)) })
	kcm.Add("endpointslice-controller", func() Reconciler { return endpoints.New() })
	if c.Scenario.Endpoints {
		kcm.Add(endpoints.LegacyName, func() Reconciler { return endpoints.NewLegacy(apiserver.Minor(c.Scenario.Kubernetes)) })
	}
	kcm.Add("persistentvolume-binder", func() Reconciler { return volumebinding.New(c.Latency, Storage{c}) })
	kcm.Add("volume-expand-controller", func() Reconciler { return resize.NewExpander() })
	kcm.Add("attachdetach-controller", func() Reconciler { return attachdetach.New(attachOptions(c.Scenario.Kubernetes)) })
	kcm.Add("pvc-protection-controller", func() Reconciler { return pvcprotection.New() })
	kcm.Add("garbage-collector", func() Reconciler { return garbagecollector.New() })
	kcm.Add("node-lifecycle-controller", func() Reconciler { return nodelifecycle.New(nodeGates(c.Scenario.Kubernetes)) })
	kcm.Add("taint-eviction-controller", func() Reconciler { return tainteviction.New() })
	kcm.Add("pod-garbage-collector", func() Reconciler { return podgc.New() })
	kcm.Add("disruption-controller", func() Reconciler { return disruption.New() })
	kcm.Add("job-controller", func() Reconciler { return job.New() })
	kcm.Add("cronjob-controller", func() Reconciler { return cronjob.New() })
	kcm.Add("ttl-after-finished-controller", func() Reconciler { return job.NewCleaner() })
	kcm.Add("replicaset-controller", func() Reconciler { return replicas.NewReplicaSets() })
	kcm.Add("deployment-controller", func() Reconciler { return replicas.NewDeployments() })
	kcm.Add("daemonset-controller", func() Reconciler { return replicas.NewDaemonSets() })
	kcm.Add("horizontal-pod-autoscaler", func() Reconciler {
		return podautoscaler.New(podMetrics{c}, podautoscaler.GatesOf(apiserver.Minor(c.Scenario.Kubernetes)))
	})
	kcm.Add("namespace-controller", func() Reconciler { return namespace.New() })
	kcm.Add("resourcequota-controller", func() Reconciler { return resourcequota.New() })
	for _, controller := range kcm.Controllers {
		if controller.Name != "namespace-controller" { // it may make 20 times as many calls: cmd/kube-controller-manager/app/core.go
			controller.calls = &throttle{}
		}
	}

	sched := c.AddComponent("kube-scheduler", store.Lease, store.EndpointSlice, store.ControllerRevision)
	sched.Add("default-scheduler", func() Reconciler {
		s := scheduler.New(c.chooser("node"))
		s.Gates = schedulerGates(c.Scenario.Kubernetes)
		return s
	}, "schedule")

	csi := c.AddComponent(csiDriver, store.Lease, store.EndpointSlice, store.ControllerRevision, store.Pod)
	csi.Add("csi-attacher", func() Reconciler { return attachdetach.NewAttacher(Storage{c}, c.storageLatency) })
	csi.Add("csi-resizer", func() Reconciler { return resize.New(c.Latency) })
	csi.Add("csi-provisioner", func() Reconciler { return volumebinding.NewProtection() })
	csi.Add("csi-snapshotter", func() Reconciler { return sidecar.New(c.Latency, snapshotDriver{c}) })

	snapshotter := c.AddComponent(scenarios.SnapshotController, store.Lease, store.EndpointSlice, store.ControllerRevision, store.Pod, store.Node)
	snapshotter.idle = []store.Kind{store.VolumeSnapshot, store.VolumeSnapshotContent, store.VolumeGroupSnapshot, store.VolumeGroupSnapshotContent}
	snapshotter.Add(scenarios.SnapshotController, func() Reconciler { return snapshot.New() })

	c.addOperator()
	c.addLifecycle()

	c.DNS = c.AddComponent(coreDNS, store.Pod, store.Lease, store.ControllerRevision, store.Node)
}

// chooser returns a function that makes random choices for a purpose.
func (c *Cluster) chooser(purpose string) func(about string, n int) int {
	return func(about string, n int) int {
		if n > 1 {
			c.Draws++
		}
		return c.Dice.Choose(purpose, about, n)
	}
}

// API returns a client of the API server at the present time.
func (c *Cluster) API() *store.Client {
	api := c.Store.At(c.Time(), c.kubernetesEvent)
	if c.Bugs.Write != nil {
		api.Alter = func(write *store.Write) { c.Bugs.Write(api, write) }
	}
	if c.stopped(APIServer) {
		api.Down = errDown
	}
	return api
}

// changed is called for every change in the API server. It records an event and notifies the watchers.
func (c *Cluster) changed(change store.Change) {
	c.startVelero(change.Kind)
	c.startExtensions(change.Kind)
	seq := c.told(change)
	c.applyWhenServed(change, seq)
	c.revision = change.Revision
	if c.stale(APIServer) {
		c.unannounced = append(c.unannounced, news{change, seq})
	} else {
		c.announce(change, seq)
	}
	c.locks.notify(c.controlPlane, change, seq)
	c.followPolicies(change, seq)
	c.provision(change)
	c.enlarge(change)
	c.observer.Changed(change, seq)
}

// announce sends a change to all watchers.
func (c *Cluster) announce(change store.Change, seq int) {
	for _, i := range c.Components {
		i.watch(change, seq)
	}
	if m := c.MachineOf[nodeOf(change.Object())]; m != nil {
		m.rouse()
		m.watch(change, seq)
	}
	if change.Kind == store.StatefulSet {
		c.tellOwned(change)
	}
	c.tellProxies(change, seq)
	c.tellHub(change, seq)
	c.observer.Announced(change, seq)
}

// Fail stops the run because of an error of the host, not of a simulated machine.
func (c *Cluster) Fail(what string, err error) {
	panic(fmt.Errorf("%s: %w", what, err))
}

func (c *Cluster) kubernetesEvent(about store.Object, _, reason string, message any) {
	c.event(about, reason, message)
}
