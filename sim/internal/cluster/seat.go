package cluster

import (
	"cmp"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/store"
	"statefulsim/network"
	"statefulsim/scenarios"
	"statefulsim/sim/internal/core"
	"statefulsim/sim/internal/workload"
	"statefulsim/sim/trace"
	"statefulsim/volume/files"
)

// seat is a process as its program sees it. It implements workload.Host.
type seat struct {
	*core.Run
	p     *Process
	self  workload.Self
	names *network.Cache // the process's DNS cache

	settings *workload.Settings // nil until its program asks

	member       bool // it runs a database, whose clock began with the prelude
	locksOutside bool // it has called the store outside the cluster
}

func newSeat(p *Process) *seat {
	s := p.Sandbox
	self := workload.Self{Pod: s.Pod, ID: s.Name(), Set: s.Set, Container: p.Name(), IP: s.ip, Birth: p.Birth, Began: p.Started, Options: s.Runs, Listens: s.asksProcess()}
	self.Zone, self.Labelling = s.Place.Zone, p.cluster().Labelling(s.Set)
	self.Service, self.Headless = p.cluster().peerService(s.Pod)
	self.Shared = self.Service != "" && p.cluster().shares(s.Set, self.Service)
	self.BaseBackups = s.Runs.Replication.Recovers != "" && s.hasBaseBackups()
	if s.Runs.Stores() {
		self.Database, self.Bug = s.database(self.Service), p.cluster().Bugs.Database
	}
	return &seat{Run: p.cluster().Run, p: p, self: self, names: network.NewCache(CachedNames), member: s.Runs.Stores()}
}

// peerService returns the Service through which a pod finds its peers: that of its set, or a headless Service that selects the pod. The pod's
// configuration would contain it.
func (c *Cluster) peerService(pod *corev1.Pod) (name string, headless bool) {
	view := c.Store.View()
	if name := pod.Spec.Subdomain; name != "" {
		service, ok := store.Get[*corev1.Service](view, pod.Namespace, name)
		return name, ok && service.Spec.ClusterIP == corev1.ClusterIPNone
	}
	for service := range store.In[*corev1.Service](view, pod.Namespace) {
		if scenarios.Gathers(service, pod.Labels) {
			return service.Name, true
		}
	}
	return "", false
}

// shares reports whether a Service governs another set with raft peers, too. Its name then resolves to the pods of both.
func (c *Cluster) shares(own store.Key, service string) bool {
	for set := range store.In[*appsv1.StatefulSet](c.Store.View(), own.Namespace) {
		if set.Name != own.Name && set.Spec.ServiceName == service && c.Scenario.Runs.Of(set).Kind == scenarios.Raft {
			return true
		}
	}
	return false
}

// asksProcess reports whether the readiness probe checks only that the process listens: if that is set, or by default for a tcpSocket.
func (s *Sandbox) asksProcess() bool {
	if s.Runs.Ready != "" {
		return s.Runs.Ready == scenarios.ReadyProcess
	}
	probe := s.spec(s.Main).ReadinessProbe
	return probe != nil && probe.TCPSocket != nil
}

func (s *seat) Self() workload.Self {
	self := s.self
	self.Began += s.ahead()
	return self
}

func (s *seat) Now() time.Duration { return s.Run.Now() + s.ahead() }

// ahead returns how far the clock of the program is ahead of that of the run.
func (s *seat) ahead() time.Duration {
	if s.member {
		return s.p.cluster().ahead
	}
	return 0
}

func (s *seat) Set() *appsv1.StatefulSet  { return s.p.Sandbox.owner }
func (s *seat) Ended() bool               { return s.p.Ended }
func (s *seat) Stopping() bool            { return s.p.stopping }
func (s *seat) Health(cause int)          { s.p.health(cause) }
func (s *seat) Labels() map[string]string { return s.p.Sandbox.labels() }

// labels returns the pod's labels as its kubelet knows them. A kubelet that has just started knows none.
func (s *Sandbox) labels() map[string]string {
	if known, ok := store.Get[*corev1.Pod](&s.Machine.Cache, s.Pod.Namespace, s.Pod.Name); ok && known.UID == s.Pod.UID {
		return known.Labels
	}
	return s.Pod.Labels
}

func (s *seat) Choose(purpose, about string, n int) int { return s.Dice.Choose(purpose, about, n) }

func (s *seat) Awake(f func()) { s.p.whenRunning(f) }

func (s *seat) Complete() { s.p.complete() }

func (s *seat) Exit(reason string, code int32, level trace.Level) {
	s.p.End(trace.VerbExit, reason, level)
	s.p.Sandbox.Machine.Exited(s.p, code, "Error")
}

// The following methods are the process's access to the network.

func (s *seat) place() network.Place { return s.p.Sandbox.Place }

func (s *seat) Resolve(name string, done func(ips []string, err error)) {
	s.p.resolve(s.names, name, func(ips []string, err error) {
		if s.member {
			s.p.noteLookup(name, err)
		}
		done(ips, err)
	})
}

func (s *seat) Forget(name string) { s.names.Learn(s.Time(), name, nil, 0) }

func (s *seat) Request(ip, kind string, body any, timeout time.Duration, done workload.Reply) {
	s.p.request(s.peer(ip), kind, body, timeout, done)
}

func (s *seat) Call(kind string, apply func(api *store.Client) (answered func())) {
	c := s.p.cluster()
	if !s.p.mayCall(kind) {
		return
	}
	c.call(s.place(), kind, func(api *store.Client) {
		if answered := apply(api); answered != nil {
			c.send(c.controlPlane, s.place(), kind+" answer", answered)
		}
	})
}

func (s *seat) Ask(kind string, arrive func(reply func(answered func()))) {
	c := s.p.cluster()
	if !s.p.mayCall(kind) { // a real member asks its operator through the API server
		return
	}
	c.send(s.place(), c.controlPlane, kind, func() {
		arrive(func(answered func()) { c.send(c.controlPlane, s.place(), kind+" answer", answered) })
	})
}

func (s *seat) Find(ip string) workload.Peer {
	if target := s.p.cluster().SandboxAt(s.peer(ip)); target != nil {
		return target
	}
	return nil
}

func (s *seat) Send(to workload.Peer, kind string, size int, arrive func()) (lost string) {
	return s.SendAt(0, to, kind, size, arrive)
}

// Acted implements workload.Auditor.
func (s *seat) Acted() { s.p.cluster().observer.Acted(s.p) }

// AsksVote and GotVote implement workload.Poller.
func (s *seat) AsksVote(voter string) { s.p.cluster().observer.AsksVote(s.p, voter) }

func (s *seat) GotVote(voter string, granted bool) {
	s.p.cluster().observer.GotVote(s.p, voter, granted)
}

func (s *seat) Receive(from workload.Peer, kind string, arrive func()) {
	s.p.cluster().send(from.(*Sandbox).Place, s.place(), kind, arrive)
}

// Name returns the pod's name, prefixed by its namespace unless that is "default".
func (s *Sandbox) Name() string { return trace.Name(s.Pod.Namespace, s.Pod.Name) }

// Up reports whether the pod's machine is running.
func (s *Sandbox) Up() bool { return s.Machine.Down == nil }

// Deliver hands a message to the program of the pod that listens for it.
func (s *Sandbox) Deliver(message any) (taken bool) {
	for _, containers := range [][]corev1.Container{s.Pod.Spec.Containers, s.Pod.Spec.InitContainers} {
		for i := range containers {
			if p := s.Processes[containers[i].Name]; p != nil {
				if listener, is := p.Program.(workload.Listener); is && listener.Deliver(message) {
					return true
				}
			}
		}
	}
	return false
}

// The following methods report the state of a set's member, to track failovers.

func (s *seat) Changed() {
	s.p.cluster().observer.MembersChanged()
}
func (s *seat) Replaced()                        { s.p.cluster().Altered[s.p.Sandbox.Database()] = true }
func (s *seat) Serves(part string, cause int)    { s.p.cluster().observer.Serves(s.p, part, cause) }
func (s *seat) Lost(part string, why trace.Lost) { s.p.cluster().observer.Lost(s.p, part, why) }
func (s *seat) Missed(part string, cause int)    { s.p.cluster().observer.Missed(s.p.Part(part), cause) }
func (s *seat) Silence(own int) int              { return s.p.cluster().observer.Silence(s.p, own) }

func (s *seat) Opened() {
	s.p.cluster().Members = append(s.p.cluster().Members, s.p)
	s.p.cluster().observer.Opened(s.p)
}

func (s *seat) TakesWrites(part string, takes bool, cause int) {
	s.p.cluster().observer.TakesWrites(s.p, part, takes, cause)
}

func (s *seat) Died() (closed bool) {
	closed = s.p.Sandbox.Machine.Down == nil
	what := "its node went down"
	if closed {
		what = "its process ended"
	}
	s.p.cluster().observer.Died(s.p, what)
	return closed
}

// seatDisk is the disk with the files of a process. It implements workload.Disk.
type seatDisk struct {
	p  *Process
	id string // "" means a directory of the node
}

func (s *seat) Disk() workload.Disk {
	return &seatDisk{s.p, s.p.Sandbox.Volumes[s.p.Sandbox.claim()]}
}

func (d *seatDisk) ID() string                 { return d.id }
func (d *seatDisk) Open()                      { d.p.cluster().openDisk(d.id, d.p.Sandbox.Runs.DataSize()) }
func (d *seatDisk) Synced(f func())            { d.p.cluster().afterDisk(d.id, d.p.Sandbox.Name(), f) }
func (d *seatDisk) Transfer(n int64, f func()) { d.p.cluster().transfer(d.id, n, f) }
func (d *seatDisk) Delay() time.Duration       { return d.p.cluster().delay(d.id) }
func (d *seatDisk) OpenFault() error           { return d.p.cluster().Disks.OpenFault(d.id) }
func (d *seatDisk) Fault(write bool) error     { return d.p.cluster().Disks.Fault(d.id, write) }

// Dir creates the directory, because most volumes are never written to and have none.
func (d *seatDisk) Dir() string {
	dir := d.p.dir()
	if err := files.MkdirAll(dir, 0o755); err != nil {
		d.p.cluster().Fail("create the directory of "+d.p.Name(), err)
	}
	return dir
}

func (d *seatDisk) Spoilt() (event int, still bool) {
	return d.p.cluster().Spoilt[d.id], d.Fault(true) != nil || d.OpenFault() != nil
}

func (d *seatDisk) Close() error { return cmp.Or(d.p.leave(), d.p.cluster().Disks.Release(d.id)) }
