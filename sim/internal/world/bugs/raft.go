package bugs

import (
	"statefulsim/sim/internal/cluster"
	"statefulsim/sim/internal/database/raftdb"
)

var raftBugs = []Bug{
	{"vote-not-persisted", "A raft peer does not persist its vote, so it may vote twice in one term.",
		"one-leader-per-term", func(c *cluster.Cluster) { c.Raft.Bug = raftdb.ForgetsVotes }},
	{"log-not-flushed",
		"A raft peer flushes its log only on every eighth write, but confirms each one: later entries are " +
			"lost when the process ends.",
		"no-acknowledged-write-lost", func(c *cluster.Cluster) { c.Raft.Bug = raftdb.Unflushed() }},
	{"snapshot-restores-nothing", "A raft peer that starts from a snapshot restores no data.",
		"state-machines-agree", func(c *cluster.Cluster) { c.Raft.Bug = raftdb.EmptySnapshots }},
	{"leader-acknowledges-alone", "A leader acknowledges a write as soon as it is in its own log.",
		"no-acknowledged-write-lost", func(c *cluster.Cluster) { c.Raft.Bug = raftdb.AcknowledgesAlone }},
	{"replica-answers-as-primary", "A replica answers reads that only the primary may answer.",
		"linearizable", func(c *cluster.Cluster) { c.Raft.Bug = raftdb.ReadsAnywhere }},
}
