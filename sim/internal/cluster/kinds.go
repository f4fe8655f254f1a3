package cluster

import (
	"statefulsim/sim/internal/database/etcd"
	"statefulsim/sim/internal/database/galera"
	"statefulsim/sim/internal/database/gossip"
	"statefulsim/sim/internal/database/group"
	"statefulsim/sim/internal/database/mongo"
	"statefulsim/sim/internal/database/partitions"
	"statefulsim/sim/internal/database/patroni"
	"statefulsim/sim/internal/database/paxos"
	"statefulsim/sim/internal/database/ring"
	"statefulsim/sim/internal/database/sentinel"
	"statefulsim/sim/internal/database/shards"
	"statefulsim/sim/internal/database/single"
	"statefulsim/sim/internal/database/zab"
	"statefulsim/sim/internal/workload"
)

// Databases lists the kinds whose programs share nothing and have no goroutines.
var Databases = []workload.Kind{
	etcd.Kind,
	galera.Kind,
	gossip.Kind,
	group.Kind,
	mongo.Kind,
	paxos.Kind,
	sentinel.Kind,
	single.Kind,
	zab.Kind,
	patroni.Kind,
	ring.Kind,
	partitions.Kind,
	shards.Kind,
}
