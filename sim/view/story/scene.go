package story

import (
	"sort"
	"time"

	corev1 "k8s.io/api/core/v1"
	storagev1 "k8s.io/api/storage/v1"

	"statefulsim/controller/store"
	"statefulsim/sim/record"
)

// Scene is the world at one instant. Lists sorted by name compare trailing numbers by value: mysql-2 comes before mysql-10.
type Scene struct {
	At       time.Duration
	Seq      int       // the last event up to the instant
	Zones    []Zone    // by name; nodes without a zone are in one with the name ""
	Unbound  []Pod     // pods without a node
	Sets     []Set     // by namespace and name
	Services []Service // by namespace and name
	Claims   []Volume  // by namespace and name, including claims that no pod uses
	Links    []Link    // network faults in force
	Faults   []Fault   // all faults in force, including network faults
	Groups   []Group   // databases, by the name of their set
	Data     []*Data   // of the databases that cut it into parts
	Absent   []Absence
	UnderWay []string // the steps that have begun, and still last, run or repeat
}

// Zone is a zone of the cluster.
type Zone struct {
	Name  string
	Nodes []Node // by name
}

// Node is a machine and its Node object.
type Node struct {
	Name, Zone string
	Down       string // why its machine is down: "no power", "reboots"; "" if it is running
	Ready      string // the Ready condition's status: "True", "False", "Unknown"; "" if the Node object is gone
	Cordoned   bool
	Taints     []string // key=value:effect
	Cut        bool     // a network fault in force names the node on one side, or affects its connection to the control plane
	Pods       []Pod    // by namespace and name
	Strays     []Stray  // the other processes on this node, in the order in which they became strays
}

// Stray is a process that is still running although its pod no longer exists in the API server.
type Stray struct {
	Namespace, Name string
	Since           time.Duration
}

// Pod describes a pod.
type Pod struct {
	Namespace, Name string
	Node            string // "" if it is not bound
	Status          string // as in kubectl's STATUS column
	State           State
	Ready           bool
	Role            string // "primary", "replica" or ""
	Revision        string // the hash of its ControllerRevision, without the set's name
	Update          bool   // the set is being updated, and the pod is at the new revision
	Restarts        int32
	Deleting        bool
	Off             bool // its machine does not run, whatever its status still says
	Boots           bool // … but that has power, and is starting
	Volumes         []Volume
	Services        []string // the Services that send traffic to it now, by name
	Set             string   // the StatefulSet that controls it, or ""
	Ordinal         int      // -1 if it has none
	Cut             bool     // a network fault in force names the pod itself, not only its node
	Rivals          []string // the other pods of its set that also accept writes, with their nodes; nil for a replica or the only primary
	Twice           []string // the nodes on which processes of its name run at once; nil if it runs only once
	Truth           Truth    // usually empty
	OldLabel        bool     // it is labelled as the primary, but another pod has taken over: Role and State do not say primary
}

// Absence is a component of the control plane that is stopped, slow or stale.
type Absence struct{ Component, How string }

func (a Absence) String() string { return a.Component + " " + a.How }

// Volume is a claim, with its volume.
type Volume struct {
	Namespace, Claim string
	Phase            string   // of the claim: "Pending", "Bound", "Lost"; "" if the claim does not exist
	Name             string   // of the PersistentVolume; "" if none is bound
	Class            string   // the StorageClass
	Size             string   // from the claim's status, or its request
	Attached         []string // the nodes that it is attached to, according to the VolumeAttachments
	Attaching        []string // the nodes that it is being attached to
	Detaching        []string // the nodes that it is being detached from
	SkipsAttach      bool     // a node mounts it without a VolumeAttachment, as it does a local disk or NFS
	Pod              string   // the pod that mounts it, or ""
	Shared           bool     // the claim allows several nodes at once
	Deleting         bool     // the claim is being deleted
}

// Set is a StatefulSet.
type Set struct {
	Namespace, Name          string
	Replicas, Ready, Updated int32 // spec.replicas, status.readyReplicas, status.updatedReplicas
	Partition                int32
	Strategy, Policy         string // updateStrategy.type, podManagementPolicy
	Current, Update          string // revisions, without the set's name
	Image                    string // of its first container
	Container                string // the name of that container; "" if its pods have no other
}

// Service is a Service, with the pods that it reaches.
type Service struct {
	Namespace, Name string
	Headless        bool
	Selector        string   // "app=mysql,role=primary"
	Reaches         []string // the pods that it sends traffic to, by name
	Unused          bool     // it has had no pod so far, so that having none is no cause for alarm
}

// Fault is a step of the scenario with a lasting effect.
type Fault struct {
	Step  string
	Text  string // what it does, in the words of the scenario language
	Since time.Duration
	Seq   int
}

// At returns the world at an instant, after all events up to it. Instants outside the run count as its beginning or end. The cost is proportional to
// the number of objects.
func (s *Story) At(at time.Duration) *Scene {
	at = max(0, min(at, s.Rec.Virtual))
	now := &instant{story: s, scene: &Scene{At: at, Seq: s.lastBy(at)}, frame: s.frameBy(at), view: &store.View{}}
	if now.frame >= 0 {
		now.view, now.peers = s.Rec.Frames[now.frame].Store, s.Rec.Frames[now.frame].Members
	}
	now.findFaults()
	now.findSteps()
	now.findServices()
	now.findAttachments()
	now.findClaims()
	now.findPods()
	now.mountClaims()
	now.findSets()
	now.findGroups()
	now.findData()
	return now.scene
}

// lastBy returns the number of the last event up to an instant.
func (s *Story) lastBy(at time.Duration) int {
	i := sort.Search(len(s.Rec.Events), func(i int) bool { return s.Rec.Events[i].At > at })
	if i == 0 {
		return 0
	}
	return s.Rec.Events[i-1].Seq
}

// frameBy returns the index of the last frame up to an instant, or -1 if there is none.
func (s *Story) frameBy(at time.Duration) int {
	return sort.Search(len(s.Rec.Frames), func(i int) bool { return s.Rec.Frames[i].At > at }) - 1
}

// ViewAt returns the objects at an instant.
func (s *Story) ViewAt(at time.Duration) *store.View {
	if frame := s.frameBy(at); frame >= 0 {
		return s.Rec.Frames[frame].Store
	}
	return &store.View{}
}

// ViewAfter returns the objects after the step of the loop in which an event happened.
func ViewAfter(rec *record.Recording, e *record.Event) *store.View {
	i := sort.Search(len(rec.Frames), func(i int) bool { return rec.Frames[i].Seq >= e.Seq })
	if i == len(rec.Frames) || rec.Frames[i].At > e.At { // the step changed nothing
		i--
	}
	if i < 0 {
		return &store.View{}
	}
	return rec.Frames[i].Store
}

// ViewBefore returns the objects before that step.
func ViewBefore(rec *record.Recording, e *record.Event) *store.View {
	i := sort.Search(len(rec.Frames), func(i int) bool { return rec.Frames[i].Seq >= e.Seq })
	if i == 0 {
		return &store.View{}
	}
	return rec.Frames[i-1].Store
}

// instant is a scene under construction, with the data that it is built from.
type instant struct {
	story *Story
	frame int
	view  *store.View
	peers []record.PeerState
	scene *Scene

	attachments map[string][]*storagev1.VolumeAttachment // by name of the PersistentVolume
	senders     map[store.Key][]string                   // by pod: the Services that send traffic to it
	claims      map[store.Key]int                        // the indexes of the claims in the scene
	mounts      []*corev1.Pod                            // by index of a claim: the pod that mounts it
}
