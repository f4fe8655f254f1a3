package lang

import (
	"strconv"
	"strings"
	"time"

	"statefulsim/scenarios/source"
)

// Zab has the settings of ZooKeeper. Zero stands for what the manifest says, or else for the default.
type Zab struct {
	TickTime             time.Duration
	InitLimit, SyncLimit int
	Weights, Groups      PerPod
	Observers            int
	Validates            bool // zookeeper.db.autocreate=false
	Unsynced             bool // forceSync=no
}

var zabKind = ProcessKind{
	Name: "zab", Family: Quorum, Software: "ZooKeeper", Stores: true, Leads: true, Turn: "epoch",
	Source:  `apache/zookeeper: zookeeperInternals.md, "Quorums"`,
	Presets: []Preset{{Name: "zookeeper", Software: "ZooKeeper"}},
	// Each server answers reads from its own state, so they are not linearizable (ZooKeeper Internals, "Consistency Guarantees").
	Promises: func(p *Process, _, _ string) Promise {
		synced := !Settings[Zab](p).Unsynced
		return Promise{Durable: synced, OneLog: synced}
	},
	Options: append(own(
		timeout("tickTime", "the unit of its timeouts; 2s by default.", 10*time.Millisecond, func(z *Zab) *time.Duration { return &z.TickTime }),
		optional("initLimit", "how many ticks a follower has to connect and to catch up; 5 in the official image, otherwise 10.", wholeNumber[int](1, 10000),
			func(z *Zab) *int { return &z.InitLimit }),
		optional("syncLimit", "after how many ticks of silence a leader and a follower give each other up; 2 in the official image, otherwise 5.",
			wholeNumber[int](1, 10000), func(z *Zab) *int { return &z.SyncLimit }),
		optional("weights", "the weight of each pod's vote, from the first pod on: [3, 1, 1]; 1 by default.", perPod, func(z *Zab) *PerPod { return &z.Weights }),
		optional("groups", "the group of each pod: [1, 1, 1, 2, 2, 2, 3, 3, 3]; 1 by default. A quorum has most of the weight in most of the groups.", perPod,
			func(z *Zab) *PerPod { return &z.Groups }),
		optional("observers", "how many of the set's last pods serve clients without a vote; none by default.", wholeNumber[int](0, maxPeers),
			func(z *Zab) *int { return &z.Observers }),
		optional("autocreate", "whether a server without data votes (zookeeper.db.autocreate); true by default.", opposite, func(z *Zab) *bool { return &z.Validates }),
		optional("forceSync", "whether a server syncs a transaction to its disk before it acknowledges it; true by default.", opposite,
			func(z *Zab) *bool { return &z.Unsynced }),
	), readyOption, membersOption, joinsOption),
}

// PerPod has a number for each pod of a set, as text so that it can be compared: "3, 1, 1".
type PerPod string

// At returns the number of a pod, or the default if the list is too short.
func (p PerPod) At(i, usual int) int {
	if all := strings.Split(string(p), ", "); i < len(all) && p != "" {
		usual, _ = strconv.Atoi(all[i])
	}
	return usual
}

var perPod = value[PerPod]{listOf(whole(0, maxPeers)), func(d *source.Decoder, n *source.Node) PerPod {
	var all []string
	for _, item := range d.List(n, "the numbers of the pods") {
		all = append(all, strconv.FormatInt(d.Int(item, 0, maxPeers), 10))
	}
	return PerPod(strings.Join(all, ", "))
}, func(p PerPod) string { return "[" + string(p) + "]" }}
