package ring

import (
	"statefulsim/controller/store"
	"statefulsim/scenarios/lang"
	"statefulsim/sim/internal/kubecmd"
	"statefulsim/sim/trace"
)

const storageService = "apache/cassandra: service/StorageService.java"

var (
	seeking  = &trace.Trouble{Says: "it asks the seeds about the ring"}
	arriving = &trace.Trouble{Says: "it joins the ring"}
	starting = &trace.Trouble{Says: "it waits for gossip to settle"}
	stopping = &trace.Trouble{Says: "it shuts down"}
	noSpace  = &trace.Trouble{Says: "no space left on device"}

	noSeeds = &trace.Trouble{Says: "unable to gossip with any peers", Source: "apache/cassandra: gms/Gossiper.java",
		Rule: "A member that is no seed exits if neither a seed nor a member that it remembers answers. A seed has to run, and its name has to resolve."}
	seedsUnknown = &trace.Trouble{Says: "the seed provider lists no seeds", Source: "apache/cassandra: locator/SimpleSeedProvider.java",
		Rule: "A member exits, with or without data, if the name of no seed resolves when it starts."}
	notAlone = &trace.Trouble{Says: "other bootstrapping/leaving/moving nodes detected", Source: storageService,
		Rule: "Members join one at a time. A new one exits while another joins or leaves, and tries again when it is restarted."}
)

func (r *Ring) unlisted() *trace.Trouble {
	return &trace.Trouble{Says: "its host is not among the servers in its command", Source: "minio/minio: docs/distributed/README.md",
		Rule:     "The list of servers fixes the size of a pool. More replicas do not enlarge it.",
		Remedies: []trace.Remedy{{Action: trace.Action{Runbook: "minio/add-pool", Roles: trace.Roles{trace.Subject: {r.ID}, "listed": r.Listed()}}}}}
}

func (r *Ring) stoppedByDisk() *trace.Trouble {
	return &trace.Trouble{Says: "it has stopped its transports, because its disk was full", Source: "apache/cassandra: db/commitlog/CommitLog.java",
		Rule:     "A member that cannot write closes its ports and keeps running. It takes no requests until it is restarted.",
		Remedies: []trace.Remedy{{Steps: []trace.Order{kubecmd.On(r.Pod).Delete().Order()}, Note: "Its volume needs free space first."}}}
}

func (r *Ring) drainedByHand() *trace.Trouble {
	return &trace.Trouble{Says: "it is drained", Source: storageService, Rule: "A drained member takes no requests until it is restarted.",
		Remedies: []trace.Remedy{{Steps: []trace.Order{kubecmd.On(r.Pod).Delete().Order()}, Note: "The new pod starts with the same data."}}}
}

func (r *Ring) decommissioned() *trace.Trouble {
	var steps []trace.Order
	for _, v := range r.Pod.Spec.Volumes {
		if claim := v.PersistentVolumeClaim; claim != nil && steps == nil {
			steps = append(steps, kubecmd.Named(store.PersistentVolumeClaim, r.Pod.Namespace, claim.ClaimName).Delete(kubecmd.NoWait).Order())
		}
	}
	return &trace.Trouble{Says: "this node was decommissioned and will not rejoin the ring", Source: storageService,
		Rule: "A member that has left the ring stays out for as long as it has its data.",
		Remedies: []trace.Remedy{{Steps: append(steps, kubecmd.On(r.Pod).Delete().Order()),
			Note: "With an empty volume it joins as a new member. If it is meant to be gone, scale the set down instead."}}}
}

// sourceDown is why it cannot join while a member is down. If that is its own former self, it never comes back.
func (r *Ring) sourceDown(id string) *trace.Trouble {
	t := &trace.Trouble{Says: "a node required to move the data consistently is down (" + r.name(id) + ")", Source: "apache/cassandra: dht/RangeStreamer.java",
		Rule: "A new member streams each range from the owner that gives it up, and exits if that one is down."}
	if r.entry(id).Pod == r.ID {
		t.Rule, t.Remedies = t.Rule+lostVolume, r.replacement(r.Table)
	}
	return t
}

const lostVolume = " This pod has lost its volume, and with it its host ID. The ring keeps the old ID as a dead member until somebody replaces or removes it."

// addressTaken is why it cannot join at the address of a member in a table.
func (r *Ring) addressTaken(table []entry) *trace.Trouble {
	return &trace.Trouble{Says: "a node with its address already exists, cancelling join", Source: storageService,
		Rule: "A new member exits, even a seed, if the ring has another host ID at its address." + lostVolume, Remedies: r.replacement(table)}
}

// replacement is how it takes the place of its former self in a table.
func (r *Ring) replacement(table []entry) []trace.Remedy {
	action := trace.Action{Runbook: "cassandra/replace-node", Roles: trace.Roles{trace.Subject: {r.ID}, "via": {r.via}, "others": r.podsOf(table)}}
	if r.Options.Preset == lang.Scylla {
		action.Runbook = "scylladb/replace-node"
	}
	return []trace.Remedy{{Action: action, Steps: []trace.Order{{Pod: r.ID, Command: replaceCommand + r.Pod.Name}}}}
}
