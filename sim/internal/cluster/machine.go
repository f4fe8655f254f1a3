package cluster

import (
	"time"

	corev1 "k8s.io/api/core/v1"
	storagev1 "k8s.io/api/storage/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	"k8s.io/apimachinery/pkg/types"

	"statefulsim/controller/kubelet"
	"statefulsim/controller/store"
	"statefulsim/network"
	"statefulsim/scenarios"
	"statefulsim/sim/engine"
)

// Machine is a node: its kubelet with its cache, and its sandboxes.
type Machine struct {
	Cluster *Cluster
	spec    scenarios.Node
	like    *likeness // nil unless it is a copy of a real node
	Place   network.Place
	Kubelet *kubelet.Kubelet
	Cache   store.View
	last    time.Duration // when the latest change of the watch arrives
	Listed  int64         // the resource version of the last list: earlier changes are known
	listing bool          // the kubelet has started, but has not listed its pods yet
	behind  bool          // a change was lost, so the watch must restart
	lists   listBackOff
	Beat    *engine.Event // the next heartbeat
	syncing store.Key     // the pod that the kubelet syncs, or synced last
	syncs   map[store.Key]*engine.Event
	ips     int // how many pod addresses were assigned
	index   int
	Pods    map[types.UID]*Sandbox
	memory  workingSets
	proxy   *Proxy // its kube-proxy; nil while no program has needed it

	Down        *Outage  // nil while the machine runs
	leaving     *leaving // nil unless it is being shut down
	Gone        bool     // it was deleted for good …
	keepsNode   bool     // … and its Node is not deleted
	networkless bool     // it is new, and its pod network does not work yet
	unheard     int      // the event that set the node to Unknown; 0 if it is not
	Life        int      // how often it went down
	registered  bool     // the API server has answered the kubelet's registration
	rebooted    bool     // the API server does not know of the latest boot yet
}

// AddNode adds a machine that runs from the start. Its kubelet begins with what the API server has, so it hears nothing of its own Node's creation.
func (c *Cluster) AddNode(n scenarios.Node) {
	m := c.machine(n)
	c.Create(m.NodeObject())
	c.add(m)
}

// AddMachine adds a running machine with an idle kubelet, and no Node yet.
func (c *Cluster) AddMachine(n scenarios.Node) *Machine {
	m := c.machine(n)
	c.add(m)
	return m
}

func (c *Cluster) add(m *Machine) {
	c.Machines = append(c.Machines, m)
	c.MachineOf[m.Place.Node] = m
}

func (c *Cluster) machine(n scenarios.Node) *Machine {
	m := &Machine{Cluster: c, spec: n, Place: network.Place{Cluster: c.ClusterName, Node: n.Name, Zone: n.Zone}, index: len(c.Machines),
		syncs: map[store.Key]*engine.Event{}, Pods: map[types.UID]*Sandbox{}, registered: true}
	size := resource.MustParse(n.Memory)
	m.memory.allocatable = size.Value()
	m.Kubelet = kubelet.New(m.Config(), m)
	return m
}

// Config returns the configuration of the kubelet, including the source of its random delays.
func (m *Machine) Config() kubelet.Config {
	c := kubelet.Config{Node: m.Place.Node, HostIP: m.address(0), Memory: m.memory.allocatable, PullError: m.pullError, ShutdownGracePeriods: shutdownPeriods(&m.spec)}
	c.MissingPlugin = m.missingPlugin
	c.ReduceDefaultCrashLoopBackOffDecay = m.Cluster.Scenario.Kubernetes.Enabled("ReduceDefaultCrashLoopBackOffDecay")
	if m.Cluster.Scenario.Kubernetes.Number() >= "1.35" {
		c.MaxContainerRestartPeriod = maxContainerRestartPeriod
	}
	c.Fraction = func(about string) float64 {
		const parts = 1 << 20
		return float64(m.Cluster.Dice.Choose("kubelet", m.Place.Node+"/"+about, parts)) / parts
	}
	return c
}

// maxContainerRestartPeriod is the maximum back-off in a kubelet's default configuration since 1.35, where KubeletCrashLoopBackOffMax is on
// (pkg/kubelet/apis/config/v1beta1/defaults.go:SetDefaults_KubeletConfiguration).
const maxContainerRestartPeriod = 300 * time.Second

func (m *Machine) Actor() string { return "kubelet/" + m.Place.Node }

// Heartbeat sends the kubelet's heartbeat, and schedules the next one.
func (m *Machine) Heartbeat() {
	m.Cluster.Because(0, m.Actor(), func() {
		next := m.Kubelet.Heartbeat(m.Cluster.Time(), &m.Cache)
		m.Beat = m.Cluster.Loop.Push(max(m.Cluster.Since(next), m.Cluster.Now()+1), m.Heartbeat)
	})
}

// nodeOf returns the node whose kubelet watches an object: the node of a pod, of a Node object, or of a VolumeAttachment. It returns "" for
// an object that no kubelet watches. A pod never changes its node.
func nodeOf(obj store.Object) string {
	switch obj := obj.(type) {
	case *corev1.Pod:
		return obj.Spec.NodeName
	case *storagev1.VolumeAttachment:
		return obj.Spec.NodeName
	case *corev1.Node:
		return obj.Name
	}
	return ""
}

// watch sends a change of a watched object over the network to the kubelet's cache.
func (m *Machine) watch(c store.Change, cause int) {
	if m.behind {
		return
	}
	life := m.Life
	m.Cluster.Because(cause, m.Actor(), func() {
		at := max(m.Cluster.Now()+m.Cluster.Latency("watch", m.Place.Node)+m.Cluster.Slowness(APIServer), m.last+1)
		m.last = m.Cluster.Loop.Push(at, func() {
			m.Cluster.Because(cause, m.Actor(), func() {
				if lost := m.Cluster.send(m.Cluster.controlPlane, m.Place, "watch", func() { m.Deliver(c, life) }); lost != "" {
					m.broken()
				}
			})
		}).At
	})
}

// Deliver adds a change to the cache, unless the machine has gone down since it was sent. A kubelet reads claims and volumes from the API
// server when it needs them, so they are as fresh as the change.
func (m *Machine) Deliver(c store.Change, life int) {
	if m.Life != life || c.Revision <= m.Listed {
		return
	}
	m.Cache.Follow(c)
	m.readVolumes(c.After)
	for _, key := range m.Kubelet.Keys(c, &m.Cache) {
		m.Sync(key)
	}
}

// readVolumes reads the objects for the volumes and environments of pods.
func (m *Machine) readVolumes(live *store.View) {
	for _, kind := range []store.Kind{store.PersistentVolumeClaim, store.PersistentVolume, store.CSIDriver, store.Secret, store.ConfigMap} {
		m.Cache.Follow(store.Change{Kind: kind, After: live})
	}
}

// broken restarts the watch: the kubelet lists until it gets an answer, and then sees all changes that it missed.
func (m *Machine) broken() {
	if m.behind {
		return
	}
	m.behind = true
	m.relist()
}

// list refills the cache, or retries later.
func (m *Machine) list() {
	if !m.connected() {
		m.relist()
		return
	}
	m.behind, m.listing = false, false
	m.Listed = m.Cluster.revision
	m.Cache = *m.Cluster.Store.View()
	m.Cluster.Because(max(m.Cluster.Cause, m.Cluster.Healed), m.Cluster.Actor, m.catchUp)
	if len(m.memory.users) > 0 {
		m.planMemory()
	}
}

// catchUp makes the kubelet sync all pods that may have changed while it was disconnected.
func (m *Machine) catchUp() {
	for _, key := range m.Kubelet.Relist(&m.Cache) {
		m.Sync(key)
	}
}

// connected reports whether the kubelet and the API server can reach each other.
func (m *Machine) connected() bool { return m.Cluster.reaches(m.Place) }

// reaches reports whether a place and the API server can reach each other.
func (c *Cluster) reaches(place network.Place) bool {
	if c.stopped(APIServer) {
		return false
	}
	_, there := c.Network.Cuts(place, c.controlPlane)
	_, back := c.Network.Cuts(c.controlPlane, place)
	return !there && !back
}

// Sync lets the kubelet sync a pod, and schedules the next sync that it requests.
func (m *Machine) Sync(key store.Key) {
	if !m.Works() {
		return
	}
	if e := m.syncs[key]; e != nil {
		e.Cancel()
		delete(m.syncs, key)
	}
	if m.connected() {
		m.readVolumes(m.Cluster.Store.View())
	}
	m.syncing = key
	next := m.Kubelet.Sync(m.Cluster.Time(), key, &m.Cache)
	if next.IsZero() {
		return
	}
	cause := m.Cluster.Cause
	m.syncs[key] = m.Cluster.Loop.Push(max(m.Cluster.Since(next), m.Cluster.Now()+1), func() {
		m.Cluster.Because(cause, m.Actor(), func() { m.Sync(key) })
	})
}

// Wake has the kubelet sync another pod.
func (m *Machine) Wake(pod store.Key) {
	c, cause := m.Cluster, m.Cluster.Cause
	c.After(1, func() { c.Because(cause, m.Actor(), func() { m.Sync(pod) }) })
}

// Exited notifies the kubelet that a process has ended.
func (m *Machine) Exited(p *Process, code int32, reason string) {
	m.Kubelet.Exited(m.Cluster.Time(), p.Sandbox.Pod.UID, p.Container, code, reason)
	m.Sync(store.KeyOf(p.Sandbox.Pod))
}
