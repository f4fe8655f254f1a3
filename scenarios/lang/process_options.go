package lang

import (
	"reflect"
	"slices"
	"strings"
	"time"

	"statefulsim/scenarios/source"
)

// ProcessForm has the keys of a process in its long form.
var ProcessForm = Form{"a process", append([]Entry{
	{"process", "The kind of process; plain by default.", aProcess},
	{"preset", "For a family or a kind of process: which one of it.", aProcess},
	{"container", "The container that runs it and serves the pod's address; by default the first.", aText},
	{"waits", "For each container, what it waits for first: mysql:3306, or only a name. By default the command of an init container decides.",
		mappingOf(either(aText, listOf(aText)))},
}, processEntries()...), nil}

// AnyProcessOptions are the options of every kind of process.
var AnyProcessOptions = []Option[Process]{
	optional("memory", "How much memory it uses: 300Mi, or {start: 200Mi, grows: 10Mi, every: 1s, most: 2Gi}; none by default.", workingSet,
		func(p *Process) *Memory { return &p.Memory }),
	optional("data", "How much data its volume holds besides what clients write, which backups and restores have to copy: 20Gi; by default 1Gi, an assumption.",
		bytesOfData, func(p *Process) *int64 { return &p.Data }),
	optional("opensEarly", "Whether its port is open while it starts, so that a tcpSocket probe succeeds long before it serves; false by default.", trueOrFalse,
		func(p *Process) *bool { return &p.OpensEarly }),
	optional("listens", "The ports at which it takes connections: a probe of another port fails; any port by default.", somePorts,
		func(p *Process) *Ports { return &p.Listens }),
	optional("needs", "The StatefulSet that it asks before each write, such as its keeper: writes fail while that set has no quorum; none by default.",
		nameOf("a StatefulSet"), func(p *Process) *string { return &p.Needs }),
	optional("operator", "The operator that updates, scales, resizes and protects the set: the name of a preset, or a mapping of options; none by default.", anOperator,
		func(p *Process) *Operator { return &p.Operator }),
}

// processEntries returns the keys of all options, including those that apply to only some kinds.
func processEntries() (all []Entry) {
	all = entries(AnyProcessOptions)
	type meaning struct{ option, doc string }
	var meanings []meaning
	kinds := map[meaning][]string{}
	for _, kind := range ProcessKinds {
		for _, e := range entries(kind.Options) {
			m := meaning{e.Name, e.doc}
			if kinds[m] = append(kinds[m], kind.Name); len(kinds[m]) == 1 {
				meanings = append(meanings, m)
			}
			if at := slices.IndexFunc(all, func(known Entry) bool { return known.Name == e.Name }); at < 0 {
				e.doc = ""
				all = append(all, e)
			} else if !reflect.DeepEqual(all[at].Schema, e.Schema) {
				all[at].Schema = either(all[at].Schema, e.Schema)
			}
		}
	}
	for _, m := range meanings {
		e := &all[slices.IndexFunc(all, func(known Entry) bool { return known.Name == m.option })]
		e.doc = strings.TrimSpace(e.doc + " " + strings.Join(kinds[m], ", ") + ": " + m.doc)
	}
	return all
}

// Options that several kinds have.
var (
	readyOption = optional("ready", "what a readiness probe checks: that the member can serve clients (leader), or that its process listens (process); by default what the "+
		"probe in the manifest asks.", oneWord(ReadyLeader, ReadyProcess), func(p *Process) *string { return &p.Ready })
	membersOption = optional("members", "how many members its configuration lists; by default those that the manifest names, or else the replicas with which the set began.",
		wholeNumber[int](1, maxPeers), func(p *Process) *int { return &p.Members })
	joinsOption = optional("joins", "the StatefulSet to whose database its members belong; by default they are a database of their own.", nameOf("a StatefulSet"),
		func(p *Process) *string { return &p.Joins })
)

// maxPeers is the most peers or replicas that a file can ask for.
const maxPeers = 1000

// raftOptions are the options of Raft.
var raftOptions = []Option[Process]{
	timeout("heartbeatTimeout", "how long a follower waits for a heartbeat of the leader; 1s by default.", 5*time.Millisecond,
		func(p *Process) *time.Duration { return &p.HeartbeatTimeout }),
	timeout("electionTimeout", "how long a candidate waits for votes; 1s by default.", 5*time.Millisecond,
		func(p *Process) *time.Duration { return &p.ElectionTimeout }),
	timeout("leaderLeaseTimeout", "how long a leader continues without a majority; 500ms by default, or heartbeatTimeout if that is shorter.",
		5*time.Millisecond,
		func(p *Process) *time.Duration { return &p.LeaderLeaseTimeout }),
	timeout("commitTimeout", "how long an idle leader waits before it sends followers the commit index; 50ms by default, and 1s in "+
		"runs of more than an hour.", time.Millisecond,
		func(p *Process) *time.Duration { return &p.CommitTimeout }),
	timeout("snapshotInterval", "how often a peer checks whether a snapshot is due; 2m by default.", 5*time.Millisecond,
		func(p *Process) *time.Duration { return &p.SnapshotInterval }),
	optional("snapshotThreshold", "how many new entries make a snapshot due; 8192 by default.", wholeNumber[uint64](1, 1<<40),
		func(p *Process) *uint64 { return &p.SnapshotThreshold }),
	optional("trailingLogs", "how many entries stay in the log after a snapshot; 10240 by default.", wholeNumber[uint64](1, 1<<40),
		func(p *Process) *uint64 { return &p.TrailingLogs }),
	optional("ready", "what a readiness probe checks: that the peer has a leader, or that its process listens; leader by default, and "+
		"process if the probe is a tcpSocket.", oneWord(ReadyLeader, ReadyProcess),
		func(p *Process) *string { return &p.Ready }),
	optional("addresses", "how peers address each other: by DNS names or IP addresses; dns by default.", oneWord(AddressesDNS, AddressesIP),
		func(p *Process) *string { return &p.Addresses }),
	optional("bootstrapExpect", "how many peers must see each other before they found the cluster; by default the first ordinal founds it alone.",
		wholeNumber[int](0, maxPeers), func(p *Process) *int { return &p.BootstrapExpect }),
	optional("leaves", "whether a peer leaves the cluster when it is scaled down; true by default.", opposite,
		func(p *Process) *bool { return &p.Stays }),
	optional("peersJSON", "whether a peer that finds no leader when it starts recovers with the peers that DNS lists.", trueOrFalse,
		func(p *Process) *bool { return &p.PeersJSON }),
	optional("autoUnseal", "whether a peer that starts again goes to work without the command vault operator unseal; true by default, and false "+
		"for vault unless its configuration has a seal stanza.", opposite, func(p *Process) *bool { return &p.Sealed }),
}

// timeout returns an option for a duration that must be at least least. For raft that is what its ValidateConfig requires.
func timeout[T any](name, doc string, least time.Duration, field func(*T) *time.Duration) Option[T] {
	read := func(d *source.Decoder, n *source.Node) time.Duration {
		length := d.PositiveDuration(n)
		if length < least && length > 0 {
			d.Wrong(n, name+" is below "+least.String(), "")
		}
		return length
	}
	return optional(name, doc, value[time.Duration]{aDuration, read, time.Duration.String}, field)
}

// replicatedOptions are the options of Replicated.
var replicatedOptions = []Option[Process]{
	optional("replication", "when a write is acknowledged; async by default.", oneWord(Async, SemiSync, Sync),
		func(p *Process) *string { return &p.Replication.Mode }),
	optional("semiSyncTimeout", "how long a write waits for a replica before the primary continues without one; 10s by default.", positiveTime,
		func(p *Process) *time.Duration { return &p.Replication.SemiSyncTimeout }),
	optional("syncReplicas", "how many instances must have a write, including the primary; by default a majority.", wholeNumber[int](1, maxPeers),
		func(p *Process) *int { return &p.Replication.SyncReplicas }),
	optional("failover", "whether another instance takes over from a primary that is lost or shuts down; automatic by default. With never, the first ordinal stays "+
		"the primary, and begins with an empty database if it has lost its data.", oneWord(FailoverAutomatic, FailoverNever),
		func(p *Process) *string { return &p.Replication.Failover }),
	optional("detects", "whether the operator watches the primary's pod or its node; pod by default.", oneWord(DetectsPod, DetectsNode),
		func(p *Process) *string { return &p.Replication.Detects }),
	optional("failoverDelay", "how long it must be lost without interruption; 0s by default.", lengthOfTime,
		func(p *Process) *time.Duration { return &p.Replication.FailoverDelay }),
	optional("maxLag", "how many entries a replica may be behind and still be promoted; by default any number.", wholeNumber[int64](0, 1<<40),
		func(p *Process) *int64 { return &p.Replication.MaxLag }),
	optional("switchover", "whether the primary moves when its node is cordoned, as before a drain; cordon by "+
		"default.", oneWord(SwitchoverCordon, SwitchoverNever),
		func(p *Process) *string { return &p.Replication.Switchover }),
	optional("fencing", "what keeps a replaced primary from accepting writes; none by default.", oneWord(FencingNone, FencingLease),
		func(p *Process) *string { return &p.Replication.Fencing }),
	optional("leaseDuration", "how long the lease is valid; 15s by default.", positiveTime,
		func(p *Process) *time.Duration { return &p.Replication.LeaseDuration }),
	optional("leaseRenew", "how often it is renewed; 2s by default.", positiveTime,
		func(p *Process) *time.Duration { return &p.Replication.LeaseRenew }),
	optional("relabels", "when the old primary's label changes; early by default.", oneWord(RelabelsEarly, RelabelsLate),
		func(p *Process) *string { return &p.Replication.Relabels }),
	optional("rejoin", "what happens to entries that the new primary does not have; rewind by default.", oneWord(Rewind, Refuse),
		func(p *Process) *string { return &p.Replication.Rejoin }),
	optional("archive", "the bucket, and a folder in it, to which the primary copies its log: backups/mysql. By default it copies it nowhere.", aPlace,
		func(p *Process) *string { return &p.Replication.Archive }),
	optional("archiveTimeout", "how long a write waits for that at most; 1m by default.", positiveTime,
		func(p *Process) *time.Duration { return &p.Replication.ArchiveTimeout }),
	optional("recoverFrom", "the archive with which a new database starts: its newest full copy, and the log from there. By default it starts empty.", aPlace,
		func(p *Process) *string { return &p.Replication.Recovers }),
	optional("recoverUntil", "up to which time since the start of the run it recovers; by default as far as the archive goes.", positiveTime,
		func(p *Process) *time.Duration { return &p.Replication.RecoversUntil }),
	followsOption,
}
