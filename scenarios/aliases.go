package scenarios

import (
	"statefulsim/scenarios/condition"
	"statefulsim/scenarios/internal/variants"
	"statefulsim/scenarios/lang"
	"statefulsim/scenarios/objects"
	"statefulsim/scenarios/software/handlers"
	"statefulsim/scenarios/source"
	"statefulsim/scenarios/surroundings"
)

// The result of Load, and its parts. Each has the fields and methods of the type of that name in package lang. To see them, for example:
// go doc statefulsim/scenarios/lang.Cluster
type (
	// Scenario is one run of a scenario file, read and checked: the cluster, its API objects, the processes in the pods, the clients, the
	// steps and the expectations. Load returns one for each variant of a file, and sim.Run runs it.
	//
	// To see its fields: go doc statefulsim/scenarios/lang.Scenario
	Scenario = lang.Scenario
	Cluster  = lang.Cluster
	Site     = lang.Site
	Link     = lang.Link
	DNS      = lang.DNS
	Node     = lang.Node
	Object   = lang.Object
	Manifest = lang.Manifest
	// Client is a program that reads or writes through a Service, with its rate, timeouts, start and end.
	//
	// To see its fields: go doc statefulsim/scenarios/lang.Client
	Client       = lang.Client
	Kubernetes   = lang.Kubernetes
	Process      = lang.Process
	Replication  = lang.Replication
	Distribution = lang.Distribution
	Hop          = lang.Hop
	Expectation  = lang.Expectation
	Mode         = lang.Mode
	// Step is something that happens in a run: when it begins, how long it lasts, and its Action. ParseStep parses one.
	//
	// To see its fields: go doc statefulsim/scenarios/lang.Step
	Step    = lang.Step
	Kubectl = lang.Kubectl
	Request = lang.Request
	// Drill is what a scenario says about a disaster and the recovery from it. The steps of the disaster and of the runbook are among the
	// scenario's steps.
	//
	// To see its fields: go doc statefulsim/scenarios/lang.Drill
	Drill = lang.Drill
)

// Choice selects runs of a file, and changes to make to them. The zero value selects all runs, unchanged. Each field is a list of texts: Set
// has changes such as "steps.0.at=10s", Kubernetes versions, and Variants the names of runs, such as "cure".
//
// To see its fields: go doc statefulsim/scenarios/internal/variants.Choice
type Choice = variants.Choice

// Errors and warnings about a file, with their positions. Problems is an error with a list of them.
//
// To see their fields: go doc statefulsim/scenarios/source.Problem
type (
	Problems = source.Problems
	Problem  = source.Problem
	Pos      = source.Pos
)

// When an expectation is checked.
const (
	Finally    = lang.Finally
	AtInstant  = lang.AtInstant
	Always     = lang.Always
	Never      = lang.Never
	Eventually = lang.Eventually
	InOrder    = lang.InOrder
)

// The kinds of processes, and their settings.
const (
	Plain              = lang.Plain
	Raft               = lang.Raft
	Replicated         = lang.Replicated
	DatabaseOperator   = lang.DatabaseOperator
	SnapshotController = lang.SnapshotController
	DeploymentRuns     = lang.DeploymentRuns
	ReadyLeader        = lang.ReadyLeader
	ReadyProcess       = lang.ReadyProcess
	AddressesDNS       = lang.AddressesDNS
	AddressesIP        = lang.AddressesIP
	Async              = lang.Async
	SemiSync           = lang.SemiSync
	Sync               = lang.Sync
	DetectsPod         = lang.DetectsPod
	DetectsNode        = lang.DetectsNode
	FencingNone        = lang.FencingNone
	FencingLease       = lang.FencingLease
	RelabelsEarly      = lang.RelabelsEarly
	FailoverAutomatic  = lang.FailoverAutomatic
	FailoverNever      = lang.FailoverNever
	SwitchoverCordon   = lang.SwitchoverCordon
	SwitchoverNever    = lang.SwitchoverNever
	RelabelsLate       = lang.RelabelsLate
	Rewind             = lang.Rewind
	Refuse             = lang.Refuse
)

// The distributions that a latency can have.
var (
	Constant  = lang.Constant
	Uniform   = lang.Uniform
	LogNormal = lang.LogNormal
	Hops      = lang.Hops
)

// Breakable lists the invariants that a scenario may declare as broken.
var Breakable = lang.Breakable

// Global reports whether an action names nothing inside the cluster of its step.
func Global(a Action) bool { return lang.Global(a) }

// Conditions, and the facts that they can use. Each has the fields and methods of the type of that name in package condition, for
// example in "go doc statefulsim/scenarios/condition.PodFact".
type (
	Expr         = condition.Expr
	Watch        = condition.Watch
	Facts        = condition.Facts
	PodFact      = condition.PodFact
	SetFact      = condition.SetFact
	NodeFact     = condition.NodeFact
	ClaimFact    = condition.ClaimFact
	SnapshotFact = condition.SnapshotFact
	ServiceFact  = condition.ServiceFact
	ClientFact   = condition.ClientFact
	MemberFact   = condition.MemberFact
	PeerFact     = condition.PeerFact
	EventFact    = condition.EventFact
	CronJobFact  = condition.CronJobFact
	JobFact      = condition.JobFact
	ResourceFact = condition.ResourceFact
	ClusterFact  = condition.ClusterFact
	LinkFact     = condition.LinkFact
	FailoverFact = condition.FailoverFact
)

// The alerting rules of a scenario, as texts.
//
// To see their fields: go doc statefulsim/scenarios/lang.Alerts
type (
	Alerts     = lang.Alerts
	AlertsFile = lang.AlertsFile
)

// Manifests that a user passes, and changes to them.
//
// To see their fields: go doc statefulsim/scenarios/objects.Given
type (
	Given     = objects.Given
	GivenFile = objects.GivenFile
	Amendment = objects.Amendment
	Refusal   = objects.Refusal
)

// Room is the size of the cluster that Around creates.
//
// To see its fields: go doc statefulsim/scenarios/surroundings.Room
type Room = surroundings.Room

// Functions for manifests without a scenario: what they need to run, and what can be derived from them.
var (
	Around       = surroundings.Around
	NoNodes      = surroundings.NoNodes
	FillSecrets  = surroundings.FillSecrets
	Requested    = surroundings.Requested
	NoMachineHas = surroundings.NoMachineHas
	PeerService  = lang.PeerService
	Gathers      = lang.Gathers
	AnswersEarly = handlers.AnswersEarly
	AsksNothing  = handlers.AsksNothing
	AsksEtcd     = handlers.AsksEtcd
	Remote       = lang.Remote
)

// AssumedValue is the value of every key in an assumed Secret or ConfigMap.
const AssumedValue = surroundings.AssumedValue
