package whatif

import (
	"slices"
	"time"

	"statefulsim/controller/store"
	"statefulsim/sim/internal/measure"
)

// Outcome is what became of a question. Its times count from the beginning of the first step.
type Outcome struct {
	*measure.Pods

	Pending   []Pending // the pods without a node at the end that the question has caused, by namespace and name
	Unready   []Unready // likewise those that have a node, and are terminating or not Ready
	Drains    []Drain   // one for each node of each drain that began, in the order of the steps
	Failed    []Failure // the other steps that failed or never began
	Lost      []Loss    // by volume, then by database
	LostEarly []Loss    // what the preparations for the question have lost already

	Drawn bool // the scheduler drew among equal nodes, so that another seed may have another outcome

	AlreadyPending []Pending // the pods that had no node before the question either
}

// Pending is a pod for which the scheduler finds no node.
type Pending struct {
	Pod       store.Key
	Of        measure.Ref
	Since     time.Duration  // negative if it was before the question
	Message   string         // the scheduler's, with the number of nodes for each reason
	Obstacles store.Obstacle // the kinds of these reasons
}

// Unready is a pod that has a node, and does not serve.
type Unready struct {
	Pod        store.Key
	Of         measure.Ref
	Status     string // as kubectl shows it
	Node       string
	NodeSilent bool // that node is not Ready, or gone
}

// Drain is what became of the drain of one node.
type Drain struct {
	Step     int // its index among the scenario's steps
	Node     string
	Finished bool
	Over     bool // the command has ended, with or without success
	Since    time.Duration
	Took     time.Duration // until it finished or gave up; 0 if it still runs at the end
	Blockers []Blocker     // the pods that it could not remove, by namespace and name
}

// Blocker is a pod that a drain could not remove.
type Blocker struct {
	Pod     store.Key
	Of      measure.Ref
	Reason  Block
	Budgets []Budget // with ByBudget and ByBudgets
}

// Block is why a drain could not remove a pod.
type Block string

// The reasons. With the first three, kubectl refuses to evict any pod of the node.
const (
	NoController  Block = "no-controller" // it needs --force
	LocalStorage  Block = "emptydir"      // it needs --delete-emptydir-data
	OfDaemonSet   Block = "daemonset"     // it needs --ignore-daemonsets
	ByBudget      Block = "budget"
	ByBudgets     Block = "several-budgets" // the API server evicts no pod that has more than one
	NotTerminated Block = "terminating"     // it was evicted, but does not go away
	OtherBlock    Block = "other"
)

// Budget is a PodDisruptionBudget when it blocked a drain.
type Budget struct {
	Name           string
	Healthy, Needs int
	AllowedBefore  int // the disruptions that it allowed before the question
}

// Failure is a step that failed, or never began.
type Failure struct {
	Step int   // its index among the scenario's steps
	Err  error // nil if it never began
}

// Cost sums up what the question has done to the cluster.
func (o *Outcome) Cost() measure.Outcome {
	blocked := slices.ContainsFunc(o.Drains, func(d Drain) bool { return !d.Finished })
	cost := measure.Outcome{Failed: blocked || len(o.Failed) > 0, NeedsPerson: len(o.Pending) > 0}
	if len(o.Lost) > 0 {
		cost.Loss.Extent = measure.AllData
	}
	for i := range o.Workloads {
		cost = cost.And(o.Workloads[i].Outcome())
	}
	return cost
}

// Hurts reports whether the question did any harm.
func (o *Outcome) Hurts() bool { return o.Cost().Harmful() }
