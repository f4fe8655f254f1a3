package voting

import (
	"statefulsim/sim/internal/database/partitions/quorum"
	"statefulsim/sim/internal/workload"
)

// flaw is a deliberate mistake in the groups of the parts.
type flaw struct {
	raft                                                 quorum.Bug
	readsOwnCopy, acksAtOnce, acksForwarded, acksInDoubt bool
}

const lostWrite = "no-acknowledged-write-lost"

var flaws = []struct {
	flaw
	name, doc, caughtBy string
}{
	{flaw{readsOwnCopy: true}, "cockroachdb-reads-without-lease", "A CockroachDB node answers a read from its own replica, although it does not hold the lease.", "linearizable"},
	{flaw{raft: quorum.CommitsWithMinority}, "cockroachdb-commits-without-majority", "A CockroachDB range commits a write with one replica too few.", lostWrite},
	{flaw{acksInDoubt: true}, "cockroachdb-hides-ambiguous-result", "A CockroachDB gateway reports success when the leaseholder vanishes during a write.", lostWrite},
	{flaw{raft: quorum.CommitsWithMinority}, "rabbitmq-commits-without-majority", "A quorum queue confirms a message with one member too few.", lostWrite},
	{flaw{acksForwarded: true}, "rabbitmq-confirms-on-routing", "A RabbitMQ channel confirms a message when it has routed it, not when the queue has it.", lostWrite},
	{flaw{acksInDoubt: true}, "rabbitmq-confirms-when-queue-is-down", "A RabbitMQ channel confirms its open messages when the queue's leader goes down.", lostWrite},
	{flaw{raft: quorum.CommitsWithMinority}, "nats-commits-without-majority", "A NATS stream acknowledges a message with one replica too few.", lostWrite},
	{flaw{acksAtOnce: true}, "nats-acks-before-commit", "The leader of a NATS stream acknowledges a message as soon as it has proposed it.", lostWrite},
	{flaw{acksForwarded: true}, "nats-acks-on-routing", "A NATS server acknowledges a message when it has passed it on to the stream's leader.", lostWrite},
}

func bugs() (all []workload.Bug) {
	for _, f := range flaws {
		all = append(all, workload.Bug{Name: f.name, Doc: f.doc, CaughtBy: f.caughtBy})
	}
	return all
}

func flawOf(bug string) flaw {
	for _, f := range flaws {
		if f.name == bug {
			return f.flaw
		}
	}
	return flaw{}
}
