package stuck

import (
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/store"
	"statefulsim/scenarios/lang"
	"statefulsim/scenarios/objects/policy"
	"statefulsim/sim/record"
	"statefulsim/sim/view/story"
)

// Goal is what a fix has to achieve for a finding to be over. Package cure checks it in each trial. Most findings have
// nil, which is the usual goal for the kind of their object: a pod is Ready, a PVC is Bound, a Job succeeds.
type Goal interface{ isGoal() }

// Is reports whether a goal has the type G.
func Is[G Goal](goal Goal) bool {
	_, is := goal.(G)
	return is
}

// Goals for pods.
type (
	// PodGoal is that a pod is Ready and stays so.
	PodGoal struct {
		Needs     PodNeed
		LastRun   time.Duration // of a container in a restart loop, which has to run for longer than that
		SlowStart time.Duration // a start takes so much longer than usual, also after a fix
	}

	// ReplacedGoal is that a Ready pod whose database does not serve has a successor that does.
	ReplacedGoal struct{}

	// DataBackGoal is that a Ready pod whose database is empty has a successor with the data.
	DataBackGoal struct{}

	// OneProcessGoal is that only one process runs under a pod's name.
	OneProcessGoal struct{}

	// EvictedGoal is that a PDB lets a drain evict a pod.
	EvictedGoal struct{ Pod *corev1.Pod }

	// DrainedGoal is that a drain no longer asks for the eviction of a pod.
	DrainedGoal struct{ Pod *corev1.Pod }
)

// Goals for StatefulSets.
type (
	// CreatedGoal is that a StatefulSet has created some pods, and that they are Ready.
	CreatedGoal struct{ Pods []string }

	// UpdatedGoal is that all pods have the newest template, also those below the partition.
	UpdatedGoal struct{}

	// SteadyGoal is that a StatefulSet that is scaled once in each period keeps its pods for longer.
	SteadyGoal struct{ Period time.Duration }

	// RecreatedGoal is that a StatefulSet is created again, and that all its pods are Ready.
	RecreatedGoal struct{ Was *appsv1.StatefulSet }

	// AsRequestedGoal is that the operator of a StatefulSet has done what it was asked for.
	AsRequestedGoal struct{}
)

// Goals for databases.
type (
	// QuorumGoal is that enough members of a StatefulSet work together to serve.
	QuorumGoal struct {
		Clients []int // those known to wait for that, by their indices in the scenario
	}

	// PrimaryGoal is that a replicated database has a primary.
	PrimaryGoal struct{ Set *appsv1.StatefulSet }

	// OnePrimaryGoal is that only one of several primaries is left.
	OnePrimaryGoal struct{}

	// FollowsGoal is that a StatefulSet gets the writes of the one that it follows.
	FollowsGoal struct{}

	// RepairedGoal is that a member has the writes that it missed, and that clients read no old values.
	RepairedGoal struct{}

	// OneRingGoal is that a member that has formed a ring of its own is back with the others, and is repaired.
	OneRingGoal struct{}

	// PartsGoal is that all shards of a database take writes.
	PartsGoal struct {
		Database string
		Sets     []string // the StatefulSets that run it, as objects
		Word     string   // what its users call a shard
		Intact   bool     // each also needs all its replicas
	}
)

// Goals for Services, connections and clusters.
type (
	// ServedGoal is that the requests of some clients succeed.
	ServedGoal struct {
		Clients  []int // by their indices in the scenario
		Every    bool  // some succeed already, so each one has to
		ReadOnly bool  // they fail because they reach a StatefulSet that follows another
	}

	// SwitchedGoal is that a Service selects another StatefulSet.
	SwitchedGoal struct{ To *appsv1.StatefulSet }

	// DeselectedGoal is that a Service no longer selects some pods.
	DeselectedGoal struct{ Pods []*corev1.Pod }

	// AllowedGoal is that NetworkPolicies allow some connections.
	AllowedGoal struct {
		Connections []policy.Connection
		Behind      *Finding // what follows from them and has to end, or nil if nothing has failed yet
	}

	// ClusterGoal is that the clients of a lost cluster are served, or without any that its pods run again.
	ClusterGoal struct{ Clients []int }

	// LinkGoal is that a link between clusters, which a step has cut, carries messages.
	LinkGoal struct{ CutBy string }

	// PropagatedGoal is that a Federated object has reached all its clusters.
	PropagatedGoal struct{}
)

// Goals for other objects.
type (
	// GoneGoal is that a deleted object no longer exists.
	GoneGoal struct{}

	// ExpandedGoal is that a PVC has the size that it requests.
	ExpandedGoal struct{}

	// UrgentJobGoal is that a Job succeeds, where waiting for that does harm.
	UrgentJobGoal struct{}

	// InstanceGoal is that kro has made an instance ACTIVE, or has removed one that is being deleted.
	InstanceGoal struct{ Instance store.Object }
)

// PodNeed is what a PodGoal asks for besides readiness.
type PodNeed int

// The needs.
const (
	OnlyReady    PodNeed = iota
	MemberServes         // the member of a database in the pod serves
	PodResized           // the pod has the resources that its spec requests
)

func (PodGoal) isGoal()         {}
func (ReplacedGoal) isGoal()    {}
func (DataBackGoal) isGoal()    {}
func (OneProcessGoal) isGoal()  {}
func (EvictedGoal) isGoal()     {}
func (DrainedGoal) isGoal()     {}
func (CreatedGoal) isGoal()     {}
func (UpdatedGoal) isGoal()     {}
func (SteadyGoal) isGoal()      {}
func (RecreatedGoal) isGoal()   {}
func (AsRequestedGoal) isGoal() {}
func (QuorumGoal) isGoal()      {}
func (PrimaryGoal) isGoal()     {}
func (OnePrimaryGoal) isGoal()  {}
func (FollowsGoal) isGoal()     {}
func (RepairedGoal) isGoal()    {}
func (OneRingGoal) isGoal()     {}
func (PartsGoal) isGoal()       {}
func (ServedGoal) isGoal()      {}
func (SwitchedGoal) isGoal()    {}
func (DeselectedGoal) isGoal()  {}
func (AllowedGoal) isGoal()     {}
func (ClusterGoal) isGoal()     {}
func (LinkGoal) isGoal()        {}
func (PropagatedGoal) isGoal()  {}
func (GoneGoal) isGoal()        {}
func (ExpandedGoal) isGoal()    {}
func (UrgentJobGoal) isGoal()   {}
func (InstanceGoal) isGoal()    {}

// Reached reports whether the parts are so well in a frame.
func (g PartsGoal) Reached(s *lang.Scenario, now *record.Frame) bool {
	d := story.Surveyed(s, g.Database, now.Members)
	return d != nil && (d.Worst() == story.Intact || !g.Intact && d.Worst() == story.Degraded)
}

// Breaks reports whether the finding does more harm the longer it lasts, because there are two of what must be one.
func (f *Finding) Breaks() bool {
	return Is[OnePrimaryGoal](f.Goal) || Is[OneProcessGoal](f.Goal) || Is[OneRingGoal](f.Goal)
}

// AboutMembers reports whether the finding is about the members of a StatefulSet's database, and not about its pods.
func (f *Finding) AboutMembers() bool { return Is[QuorumGoal](f.Goal) || Is[PartsGoal](f.Goal) }

// AboutClusters reports whether the finding is about a whole cluster, or a link between two.
func (f *Finding) AboutClusters() bool { return Is[ClusterGoal](f.Goal) || Is[LinkGoal](f.Goal) }

// Clients returns the clients that the finding is about, by their indices in the scenario.
func (f *Finding) Clients() []int {
	switch goal := f.Goal.(type) {
	case ServedGoal:
		return goal.Clients
	case QuorumGoal:
		return goal.Clients
	case ClusterGoal:
		return goal.Clients
	case AllowedGoal:
		if goal.Behind != nil {
			return goal.Behind.Clients()
		}
	}
	return nil
}
