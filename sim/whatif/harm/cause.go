// Package harm says why the loss or the drain of nodes hurt the copy of a real cluster, and tries changes against that.
package harm

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"statefulsim/controller/words"
	"statefulsim/sim/internal/measure"
	"statefulsim/sim/whatif"
	"statefulsim/sim/whatif/workloads"
)

// Kind is the kind of a cause. It is the first part of its id.
type Kind string

// The kinds.
const (
	OnlyNode         Kind = "only-node" // the cluster has no other
	SingleReplica    Kind = "single-replica"
	OneZone          Kind = "one-zone" // too many of its pods are in one zone
	OneNode          Kind = "one-node" // or on the nodes that went
	FewReady         Kind = "few-ready"
	NoFailover       Kind = "no-failover"
	NoController     Kind = "no-controller"
	BudgetNever      Kind = "budget-allows-nothing"
	BudgetSpent      Kind = "budget-used-up"
	SeveralBudgets   Kind = "several-budgets"
	NotEvicted       Kind = "not-evicted"
	LocalVolume      Kind = "local-volume"
	NoOtherNode      Kind = "no-other-node"
	NoRoom           Kind = "no-room"
	AntiAffinity     Kind = "anti-affinity"
	Spread           Kind = "spread"
	Unschedulable    Kind = "unschedulable" // for another reason
	InOrder          Kind = "waits-in-order"
	BrokenTemplate   Kind = "broken-template"
	NotBack          Kind = "not-ready-again"
	StrandedVolume   Kind = "stranded-volume"
	ClaimTerminating Kind = "claim-terminating"
	DataNotKept      Kind = "data-not-kept" // a database has it in an emptyDir or the like
	VolumeLost       Kind = "volume-lost"   // for another reason
)

// Kinds are all kinds.
var Kinds = []Kind{SingleReplica, OneZone, OneNode, FewReady, NoFailover, NoController, BudgetNever, BudgetSpent, SeveralBudgets, NotEvicted,
	LocalVolume, NoOtherNode, NoRoom, AntiAffinity, Spread, Unschedulable, InOrder, BrokenTemplate, NotBack, StrandedVolume, OnlyNode,
	ClaimTerminating, DataNotKept, VolumeLost}

// Exposes reports whether a cause is why the other pods were not enough, rather than why a pod does not leave or come back.
func (k Kind) Exposes() bool {
	return slices.Contains([]Kind{OnlyNode, SingleReplica, OneZone, OneNode, FewReady, NoFailover}, k)
}

// Subject is a workload, a node, or a claim that no pod uses.
type Subject struct {
	Namespace string `json:"namespace"`
	Kind      string `json:"kind"`
	Name      string `json:"name"`
}

func (s Subject) String() string {
	if s.Namespace == "default" || s.Namespace == "" {
		return s.Name
	}
	return s.Namespace + "/" + s.Name
}

// Cause is a weakness of one workload.
type Cause struct {
	Kind Kind    `json:"kind"`
	Of   Subject `json:"of"`

	Place   string   `json:"place,omitempty"`   // the zone or the node that it is about
	Pod     string   `json:"pod,omitempty"`     // that finds no node or is not evicted, unless the next one would have another name
	Budgets []string `json:"budgets,omitempty"` // by name
	Volumes bool     `json:"volumes,omitempty"` // its pods have volumes that are tied to the place
	Data    string   `json:"data,omitempty"`    // what becomes of its data, as a sentence

	There int `json:"there,omitempty"` // its Ready pods in the place; with OnlyNode, the workloads that go down
	Ready int `json:"ready,omitempty"` // all its Ready pods, or those that the budget counts
	Needs int `json:"needs,omitempty"` // those that the budget requires, or with FewReady its replicas
}

// ID is the same in every failure that has this cause, and from one day to the next: "no-room:data/orders".
func (c Cause) ID() string {
	return string(c.Kind) + ":" + cmp.Or(c.Of.Namespace, "node") + "/" + c.Of.Name
}

// String returns the cause as a sentence without a full stop.
func (c Cause) String() string {
	of, pod := c.Of.String(), "a pod of "+c.Of.String()
	if c.Pod != "" {
		pod = Subject{Namespace: c.Of.Namespace, Name: c.Pod}.String()
	}
	in, things := "", "pods"
	if c.Place != "" {
		in = " in " + c.Place
	}
	if c.Volumes {
		things = "volumes"
	}
	switch budgets := words.And(c.Budgets); c.Kind {
	case OnlyNode:
		return "the cluster has one node"
	case SingleReplica:
		return of + " has only one replica"
	case OneZone:
		return fmt.Sprintf("%s has %s %s%s", of, share(c.There, c.Ready), things, in)
	case OneNode:
		return fmt.Sprintf("%s has %s pods on %s", of, share(c.There, c.Ready), c.Place)
	case FewReady:
		return fmt.Sprintf("%s has only %d of %d pods Ready, and none to spare", of, c.Ready, c.Needs)
	case NoFailover:
		return "no other pod of " + of + " takes over from its primary in time"
	case NoController:
		return "the pod " + of + " has no controller that would create it again"
	case BudgetNever:
		return fmt.Sprintf("the budget %s of %s never allows an eviction: it requires %s", budgets, of, words.Count(c.Needs, "healthy pod"))
	case BudgetSpent:
		return fmt.Sprintf("the budget %s of %s is used up: it requires %s and has %d", budgets, of, words.Count(c.Needs, "healthy pod"), c.Ready)
	case SeveralBudgets:
		return fmt.Sprintf("the pods of %s have the budgets %s, and a pod with several is never evicted", of, budgets)
	case NotEvicted:
		return pod + " does not leave its node"
	case LocalVolume:
		return pod + " fits nowhere: its volume is on " + c.Place
	case NoOtherNode:
		return pod + " fits nowhere: no other node" + in + " suits it"
	case NoRoom:
		return pod + " fits nowhere: no node" + in + " has room for it"
	case AntiAffinity:
		return pod + " fits nowhere: pod affinity or anti-affinity rules out the nodes" + in
	case Spread:
		return pod + " fits nowhere: its spread constraint rules out the nodes" + in
	case Unschedulable:
		return pod + " fits nowhere"
	case InOrder:
		return of + " replaces no pod while " + c.Pod + " is not Ready, because its podManagementPolicy is OrderedReady"
	case BrokenTemplate:
		return "a new pod of " + of + " gets a newer template, with which no pod becomes Ready"
	case ClaimTerminating, DataNotKept, VolumeLost:
		return c.Data
	case StrandedVolume:
		return "the volume of the claim " + of + " is" + cmp.Or(in, " in a place") + ", where no node can use it"
	}
	return pod + " does not become Ready again"
}

// share is "all three" or "two of three".
func share(some, all int) string {
	switch {
	case some < all:
		return number(some) + " of " + number(all)
	case all == 2:
		return "both"
	}
	return "all " + number(all)
}

func number(n int) string {
	if small := strings.Fields("no one two three four five six seven eight nine"); n >= 0 && n < len(small) {
		return small[n]
	}
	return strconv.Itoa(n)
}

// Effect is what a failure does to a workload.
type Effect string

// The effects.
const (
	LosesData  Effect = "loses-data"
	Down       Effect = "down" // no pod is Ready
	NoMajority Effect = "no-majority"
	NoPrimary  Effect = "no-primary"
	Blocks     Effect = "blocks-drain"
	Short      Effect = "short" // it goes on with fewer pods
)

// EffectOf returns the effect on a workload that is hurt, by what it lacks.
func EffectOf(lack measure.Lack) Effect {
	return [...]Effect{
		measure.LacksNothing: Short, measure.LacksPods: Down,
		measure.LacksMajority: NoMajority, measure.LacksPrimary: NoPrimary,
	}[lack]
}

// Outage reports whether the workload does not serve.
func (e Effect) Outage() bool { return e == Down || e == NoMajority || e == NoPrimary }

// Harm is what one failure does to one workload, for one cause.
type Harm struct {
	Cause   Cause   `json:"cause"`
	Effect  Effect  `json:"effect"`
	Lasts   bool    `json:"lasts"`               // it does not end by itself
	Seconds int     `json:"seconds,omitempty"`   // else for how long
	Message string  `json:"scheduler,omitempty"` // about a pod that fits nowhere
	Remedy  *Remedy `json:"remedy,omitempty"`    // see Mend; nil if no change is known

	Doubt *workloads.Doubt `json:"doubt,omitempty"` // why more replicas are not among the changes

	Changes []Change `json:"-"` // that may help, the most promising first

	losses []loss // with LosesData
}

// loss is the data of one pod or volume.
type loss struct {
	whatif.Loss
	early bool // it is gone before the failure begins
}

// Result says what happens to the workload: "is down for 20 s".
func (h *Harm) Result() string {
	is := map[Effect]string{Down: "is down", NoMajority: "has no majority", NoPrimary: "has no primary", Blocks: "blocks the drain",
		Short: "stays short of pods", LosesData: "loses data"}[h.Effect]
	switch {
	case !h.Effect.Outage():
		return is
	case h.Lasts:
		return is + " and stays so"
	}
	return is + " for " + words.Length(time.Duration(h.Seconds)*time.Second)
}
