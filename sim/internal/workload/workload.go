// Package workload has the programs that run in pods. A program can access only its Host. It learns everything else over the network, like a
// real one.
package workload

import (
	"slices"
	"strings"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/store"
	"statefulsim/scenarios"
	"statefulsim/sim/engine"
	"statefulsim/sim/trace"
)

// Program is what a container runs. The kubelet controls it through its process.
type Program interface {
	// Boot is called when the start-up time has passed, and begins to serve.
	Boot()
	// Ready returns nil if the program can serve.
	Ready() error
	// Serve handles a request. It calls answer at most once, possibly later.
	Serve(request any, answer Reply)
	// Stop sends SIGTERM to a program that has booted. It calls ended when it has ended.
	Stop(ended func())
	// Kill ends the program at once.
	Kill()
}

// Reply answers a request. Only the first call counts.
type Reply func(answer any, err error)

// Recoverer is a program that may have to recover its data from an archive after it has booted.
type Recoverer interface {
	// Recovery returns how far that is.
	Recovery() Recovery
}

// Recovery is a stage of such a recovery.
type Recovery int

// The stages of a recovery.
const (
	Recovered Recovery = iota // or there is none
	Fetching                  // it fetches the full copy; no server runs yet
	Replaying                 // the server runs, and repeats the log
)

// Watcher is a program that reacts to changes of its set.
type Watcher interface {
	// SetChanged is called when Host.Set has changed.
	SetChanged()
}

// Listener is a program that takes messages of its peers.
type Listener interface {
	// Deliver is called when a message arrives. It returns false if the program does not listen.
	Deliver(message any) (taken bool)
}

// Host is the environment of a program, with everything that the program can do.
type Host interface {
	Clock
	Network
	Container
	Standing
	Disk() Disk
}

// Clock gives a program time and random latencies, and records its events.
type Clock interface {
	// Now returns the time since the start of the run, or for a database since that of its prelude. Time returns the date and the time of day.
	Now() time.Duration
	Time() time.Time
	// After calls f after a delay.
	After(d time.Duration, f func()) *engine.Event
	// Latency draws the duration of a hop. about distinguishes hops of one name.
	Latency(hop, about string) time.Duration
	// Choose draws a number from 0 to below n. about distinguishes choices for one purpose.
	Choose(purpose, about string, n int) int
	// Because runs f as an action of this actor, caused by an earlier event.
	Because(cause int, actor string, f func())
	// Ticks calls tick at a fixed period until the process ends, except while it hangs. To save work, the ticks of all members of a database
	// pause together while nothing happens to them. They go on for at least patience after a process of theirs starts or ends, after a fault
	// of the network, and after Stir.
	Ticks(period, patience time.Duration, tick func())
	// Stir keeps the ticks going.
	Stir()
	// Awake calls f now or, if the process hangs, when it continues.
	Awake(f func())
	// Causing returns the event that causes the present action.
	Causing() int
	// Tell adds an event to the trace and returns its number.
	Tell(e trace.Event) int
}

// Network gives a program access to others. Its messages can be lost, held back or delayed.
type Network interface {
	// Resolve looks up the addresses of a name. It returns an error if there are none, or if there is no answer.
	Resolve(name string, done func(ips []string, err error))
	// Forget drops a name from the resolver's cache.
	Forget(name string)
	// Connect opens a connection to a host in the cluster's DNS, which may be a Service, and returns the address of the pod that accepted it.
	Connect(host string, port int, done func(ip string, err error))
	// Request sends a request to the program at an address, and calls done once, at the latest after the timeout.
	Request(ip, kind string, body any, timeout time.Duration, done Reply)
	// Call sends a call to the API server. The function that apply returns is called when the answer arrives; with nil no answer is sent.
	// There is no error for a lost call, so the caller must retry if it needs the effect.
	Call(kind string, apply func(api *store.Client) (answered func()))
	// CallOutside is Call to a store outside the cluster, such as an etcd of the database's own. It does not fail with the control plane.
	CallOutside(kind string, apply func(api *store.Client) (answered func()))
	// WatchLease calls changed whenever a Lease in the pod's namespace changes in either store, and with nil when the API server stops.
	// Like any message, that news can be lost.
	WatchLease(name string, changed func(store.Object))
	// Ask sends a question to a control plane component other than the API server. reply sends the answer back.
	Ask(kind string, arrive func(reply func(answered func())))
	// Find returns the peer that has an address now, or nil.
	Find(ip string) Peer
	// Send sends a message of the given size. It returns the network rule that dropped or held it, if any.
	Send(to Peer, kind string, size int, arrive func()) (lost string)
	// Receive is Send in the other direction.
	Receive(from Peer, kind string, arrive func())
	// ObjectStore returns the object store.
	ObjectStore() ObjectStore
}

// Porter is a Network that has ports, for NetworkPolicies. Its Send uses the port at which members of the software usually talk to each other.
type Porter interface {
	// SendAt is Send to another of the software's usual ports.
	SendAt(port int32, to Peer, kind string, size int, arrive func()) (lost string)
}

// Poller is a Host that keeps the votes of its member's elections.
type Poller interface {
	AsksVote(voter string)
	GotVote(voter string, granted bool)
}

// Peer is a pod at the other end of a connection.
type Peer interface {
	// Name returns the pod's name, prefixed by its namespace unless that is "default".
	Name() string
	// Up reports whether its machine is running.
	Up() bool
	// Deliver hands a message that has arrived to the program that serves the pod's address. It returns false if none takes it, as when a
	// connection is refused.
	Deliver(message any) (taken bool)
}

// Container has what a program knows about itself, and what its kubelet does for it.
type Container interface {
	// Self returns what the program knows from its start.
	Self() Self
	// Settings returns what the manifests configure it with.
	Settings() *Settings
	// Mounted returns the disk behind a path in the container, and the path of the file on this computer.
	Mounted(path string) (on Disk, file string)
	// Labels returns the labels of its pod, as last written by the kubelet to a downward API volume.
	Labels() map[string]string
	// Set returns the StatefulSet of its pod, as last received by a watch, or nil if it was deleted.
	Set() *appsv1.StatefulSet
	// Ended reports whether the process has ended.
	Ended() bool
	// Stopping reports whether it has received SIGTERM.
	Stopping() bool
	// Health notifies the kubelet that the results of the process's probes have changed because of an event.
	Health(cause int)
	// Complete ends the process successfully; Exit ends it with an error.
	Complete()
	Exit(reason string, code int32, level trace.Level)
}

// Self has what a program knows from its start: from its manifest, the kubelet and its configuration.
type Self struct {
	Pod         *corev1.Pod
	ID          string    // the pod's name, prefixed by its namespace unless that is "default"
	Set         store.Key // the StatefulSet that owns the pod
	Container   string    // the names of the pod and the container
	IP          string
	Zone        string        // of its node
	Birth       int           // the event of the process's start
	Began       time.Duration // the time of that event
	Service     string        // the Service through which the pods of the set find each other, or ""
	Headless    bool          // … and whether it is headless, so that it resolves to the addresses of all pods
	Shared      bool          // … and whether another set whose pods elect a leader has it, too
	Options     scenarios.Process
	BaseBackups bool // a Job is meant to put base backups into the bucket from which it recovers
	Listens     bool // the readiness probe checks only that the process listens

	Labelling *Labelling // of the roles in its set

	Database []Roster // the sets whose pods are the members of its database, its own first
	Bug      string   // the name of the run's deliberate bug; normally ""
}

// Roster is a StatefulSet as the configuration of a database lists it.
type Roster struct {
	Set, Service    string
	Start, Replicas int // when its first member started
	Options         scenarios.Process
}

// Spec returns the spec of the program's container.
func (s *Self) Spec() *corev1.Container {
	name := s.Container[strings.LastIndexByte(s.Container, '/')+1:]
	for _, all := range [][]corev1.Container{s.Pod.Spec.InitContainers, s.Pod.Spec.Containers} {
		if at := slices.IndexFunc(all, func(c corev1.Container) bool { return c.Name == name }); at >= 0 {
			return &all[at]
		}
	}
	return &corev1.Container{}
}

// Image returns the image of the program's container.
func (s *Self) Image() string { return s.Spec().Image }

// Disk is where a program keeps its files: the pod's first claim, or a directory of its own.
type Disk interface {
	// ID identifies the disk.
	ID() string
	// Dir is the directory, which exists. Its content lasts as long as the disk.
	Dir() string
	// Open reports that files are in use; Close reports that they are closed.
	Open()
	Close() error
	// Synced calls f after the duration of a synced write.
	Synced(f func())
	// Transfer calls f when this many bytes have been read from the disk or written to it.
	Transfer(bytes int64, f func())
	// Capacity returns its size in bytes, or 0 if it has no size of its own.
	Capacity() int64
	// Room returns how many bytes are free on it, after its database and the copies of databases that lie there.
	Room() int64
	// Begins returns the names of what a new file system of its type has in its uppermost directory.
	Begins() string
	// Delay returns how much longer than usual a synced write takes.
	Delay() time.Duration
	// OpenFault returns why files cannot be opened; Fault returns why they cannot be read or written.
	OpenFault() error
	Fault(write bool) error
	// Spoilt returns the event of the disk's latest fault, and whether files still cannot be written or opened because of it.
	Spoilt() (event int, still bool)
}
