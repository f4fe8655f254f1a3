package world

import "statefulsim/sim/record"

// A Recording is the complete result of a run. The other types are its parts.
//
// To see their fields: go doc statefulsim/sim/record.Recording
type (
	Recording    = record.Recording
	Blackout     = record.Blackout
	ClientResult = record.ClientResult
	Cut          = record.Cut
	Cutover      = record.Cutover
	Double       = record.Double
	Failover     = record.Failover
	Frame        = record.Frame
	Healed       = record.Healed
	Holder       = record.Holder
	Link         = record.Link
	LostWrite    = record.LostWrite
	MemberState  = record.MemberState
	Noted        = record.Noted
	Outcome      = record.Outcome
	PartState    = record.PartState
	PeerState    = record.PeerState
	Phase        = record.Phase
	Place        = record.Place
	PodState     = record.PodState
	Primary      = record.Primary
	Process      = record.Process
	Request      = record.Request
	Side         = record.Side
	SplitBrain   = record.SplitBrain
	StepResult   = record.StepResult
	Violation    = record.Violation
)

// How a Failover or a Cutover ends.
const (
	Overtaken    = record.Overtaken
	WithToken    = record.WithToken
	WithoutToken = record.WithoutToken
	ByForce      = record.ByForce
	ByChoice     = record.ByChoice
	Undone       = record.Undone
	Unfinished   = record.Unfinished
)

// InCluster returns a name with its cluster, unless that is "".
func InCluster(name, cluster string) string { return record.InCluster(name, cluster) }
