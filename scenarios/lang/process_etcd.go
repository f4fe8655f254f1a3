package lang

import "time"

// Etcd has the settings of etcd, besides Process.HeartbeatTimeout (its interval) and ElectionTimeout. Where one is zero, the manifest decides, or else etcd's default.
type Etcd struct {
	ClusterState string // EtcdNew or EtcdExisting
	OnStart      string // EtcdNothing, EtcdAdd or EtcdReplace
	OnStop       string // EtcdNothing or EtcdRemove
}

// The words of etcd's options.
const (
	EtcdNew      = "new"
	EtcdExisting = "existing"
	EtcdNothing  = "nothing"
	EtcdAdd      = "add"
	EtcdReplace  = "replace"
	EtcdRemove   = "remove"
)

var etcdKind = ProcessKind{
	Name: "etcd", Family: Quorum, Software: "etcd", Stores: true, Leads: true, Turn: "term", Promises: Consensus,
	Source: `etcd.io/docs/v3.6/faq, "What is failure tolerance?"`,
	Options: append(own(
		optional("initialClusterState", "whether a member with an empty volume founds the cluster (new) or joins it (existing); by default what the manifest says, or new.",
			oneWord(EtcdNew, EtcdExisting), func(e *Etcd) *string { return &e.ClusterState }),
		optional("onStart", "what a start script does: nothing, add the member if the cluster does not list it, or also replace a listed one that has lost "+
			"its data; by default what the manifest does.", oneWord(EtcdNothing, EtcdAdd, EtcdReplace), func(e *Etcd) *string { return &e.OnStart }),
		optional("onStop", "what a preStop hook does: nothing, or remove the member; by default what the manifest does.",
			oneWord(EtcdNothing, EtcdRemove), func(e *Etcd) *string { return &e.OnStop }),
	),
		timeout("heartbeatInterval", "how often the leader sends a heartbeat; by default what the manifest says, or 100ms.", time.Millisecond,
			func(p *Process) *time.Duration { return &p.HeartbeatTimeout }),
		timeout("electionTimeout", "a follower calls an election after one to two times this long without a heartbeat; by default what the manifest says, or 1s.",
			5*time.Millisecond, func(p *Process) *time.Duration { return &p.ElectionTimeout }),
		readyOption, membersOption, joinsOption),
}
