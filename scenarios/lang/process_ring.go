package lang

import "time"

// The presets of the kind ring.
const (
	Cassandra  = "cassandra"
	Scylla     = "scylla"
	BookKeeper = "bookkeeper"
	MinIO      = "minio"
	ClickHouse = "clickhouse"
)

// When a member of a ring syncs its commit log.
const (
	SyncPeriodic = "periodic" // now and then, after it has acknowledged
	SyncBatch    = "batch"    // before it acknowledges
)

// Ring has the settings of a database without a leader. A zero leaves the choice to the manifest, and then to the software.
type Ring struct {
	Copies, Acks int
	Seeds        int
	Sync         string

	HintWindow, GCGrace, RingDelay time.Duration
}

var ringKind = ProcessKind{
	Name: "ring", Software: "Cassandra", Stores: true, Promises: ringPromises,
	Source:   "apache/cassandra: doc/modules/cassandra/pages/architecture/dynamo.adoc",
	Levels:   []string{"LOCAL_ONE", "ONE", "TWO", "THREE", "LOCAL_QUORUM", "QUORUM", "ALL"},
	Defaults: change(func(r *Ring) { r.Copies = 3 }),
	Presets: []Preset{
		{Name: Cassandra, Software: "Cassandra"},
		{Name: Scylla, Software: "ScyllaDB"},
		// The quorums are those of Pulsar (apache/pulsar: conf/broker.conf, managedLedgerDefaultWriteQuorum and managedLedgerDefaultAckQuorum).
		{Name: BookKeeper, Software: "BookKeeper", Set: change(func(r *Ring) { r.Copies, r.Acks, r.Sync = 2, 2, SyncBatch })},
		{Name: MinIO, Software: "MinIO", Set: change(func(r *Ring) { r.Sync = SyncBatch })},
		{Name: ClickHouse, Software: "ClickHouse"},
	},
	Options: append(own(
		optional("replicationFactor", "how many members keep each row; 3 by default, an assumption, and 2 for bookkeeper. With minio and clickhouse all do.",
			wholeNumber[int](1, maxPeers), func(r *Ring) *int { return &r.Copies }),
		optional("ackQuorum", "for bookkeeper, how many of them must have a write; 2 by default.", wholeNumber[int](1, maxPeers), func(r *Ring) *int { return &r.Acks }),
		optional("seeds", "how many of the first pods are seeds; by default those that the manifest names.", wholeNumber[int](1, maxPeers),
			func(r *Ring) *int { return &r.Seeds }),
		optional("commitlogSync", "whether a member syncs its log every 10s, or before it acknowledges; periodic by default, and batch for bookkeeper and minio.",
			oneWord(SyncPeriodic, SyncBatch), func(r *Ring) *string { return &r.Sync }),
		optional("hintWindow", "for how long after a member went down the others store hints for it; 3h by default.", positiveTime,
			func(r *Ring) *time.Duration { return &r.HintWindow }),
		optional("gcGrace", "how long tombstones and hints are kept; 240h by default.", positiveTime, func(r *Ring) *time.Duration { return &r.GCGrace }),
		optional("ringDelay", "how long a member that joins or leaves waits for the others to learn of it; 30s by default.", positiveTime,
			func(r *Ring) *time.Duration { return &r.RingDelay }),
	), readyOption, membersOption, joinsOption),
}

// BlockFor returns how many of so many copies must answer at a consistency level (apache/cassandra: db/ConsistencyLevel.java). The default
// is LOCAL_ONE, as in the Java driver.
func BlockFor(level string, copies int) int {
	switch level {
	case "TWO":
		return 2
	case "THREE":
		return 3
	case "QUORUM", "LOCAL_QUORUM":
		return copies/2 + 1
	case "ALL":
		return copies
	}
	return 1
}

// ringPromises promises nothing unless a write is on two disks before it is acknowledged. Reads are fresh if they overlap with writes, and
// if there is one seed: further ones join without their data, and without any each pod is a ring of its own.
func ringPromises(p *Process, writes, reads string) Promise {
	r := Settings[Ring](p)
	switch {
	case r.Sync != SyncBatch || p.Preset == MinIO || p.Preset == ClickHouse: // their copies depend on the size of the set
		return Promise{}
	case p.Preset == BookKeeper:
		return Promise{Durable: min(r.Acks, r.Copies) > 1}
	}
	w := BlockFor(writes, r.Copies)
	return Promise{Durable: w > 1, Fresh: w > 1 && r.Seeds == 1 && w+BlockFor(reads, r.Copies) > r.Copies}
}
