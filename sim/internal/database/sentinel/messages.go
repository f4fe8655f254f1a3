package sentinel

import (
	"time"

	"statefulsim/sim/internal/database/member"
	"statefulsim/sim/internal/database/single"
	"statefulsim/sim/internal/workload"
	"statefulsim/sim/trace"
)

// address is where a server or a Sentinel is looked for: at an IP address or, without one, by the name of its pod.
type address struct {
	Pod string // with an IP address: the pod that had it when it was noted
	IP  string `json:",omitempty"`
}

func (a address) is(b address) bool {
	if a.IP != "" && b.IP != "" {
		return a.IP == b.IP
	}
	return a.Pod == b.Pod
}

func (a address) String() string {
	if a.IP == "" {
		return a.Pod
	}
	return a.Pod + " at " + a.IP
}

// view is what a Sentinel announces to the others, and tells clients. It is immutable.
type view struct {
	id        string
	at        address
	epoch     uint64 // the latest that it knows
	primary   address
	primaryIP string // where a client finds that; "" if its name does not resolve
	since     uint64 // the epoch of the failover that chose the primary

	// What SENTINEL MASTER and SENTINEL CKQUORUM show.
	down            bool
	voters, missing []string
	needs           int
	trouble         *trace.Trouble // why the primary is not replaced
}

// referral returns what a client makes of the view.
func (v *view) referral() error {
	if v.primaryIP == "" {
		return workload.ErrNoSuchHost
	}
	return workload.Elsewhere{IP: v.primaryIP}
}

// routine marks the messages that are sent all the time.
type routine struct{}

func (routine) Routine() {}

// Between a Sentinel and a server. One exchange stands for PING, INFO and the channel __sentinel__:hello.
type (
	ping struct {
		routine
		to   address
		view *view
	}
	pong struct {
		routine
		to       address // as in the ping
		follows  address // zero for a primary
		unlinked time.Duration
		online   bool
		offset   int
		priority int
		replicas []address
		channel  []*view
	}
	// advice takes a view to a server that the Sentinel does not watch. It stands for the question of that server's clients.
	advice struct {
		routine
		view *view
	}
	// replicaOf is REPLICAOF with CONFIG REWRITE. The zero address is NO ONE.
	replicaOf struct{ primary address }
)

func (m replicaOf) String() string {
	if m.primary == (address{}) {
		return "no one"
	}
	return m.primary.String()
}

// Between Sentinels.
type (
	hello struct {
		routine
		view *view
	}
	// isMasterDown asks for a vote too, if it names a candidate.
	isMasterDown struct {
		routine
		primary   address
		epoch     uint64
		candidate string
	}
	verdict struct {
		routine
		id      string
		primary address
		down    bool
		vote    vote
		asker   string // the candidate of the question
	}
)

func (m isMasterDown) Cast(_, _ string) member.Cast { return member.Asks.If(m.candidate != "") }
func (m verdict) Cast(_, _ string) member.Cast {
	return member.Answer(m.vote.For == m.asker).If(m.asker != "")
}

// vote is the Sentinel that may lead the failover of an epoch.
type vote struct {
	For   string
	Epoch uint64
}

// Between a script and a Sentinel.
type (
	getMasterAddr struct{ from int } // the event that started the process
	masterAddr    struct {
		to      int
		primary address
	}
	sentinelCommand struct {
		number int
		words  []string
	}
	commandResult struct {
		number int
		err    error
	}
)

// connection identifies a connection of a replica to its primary.
type connection struct{ process, number int }

// Between a replica and its primary. The replica repeats psync, and then ack, once a second; so what is lost is sent again, as by TCP.
type (
	psync struct {
		routine
		connection
		id     string // of the history that it has
		offset int
	}
	// resync continues the replica's history, or with full replaces it.
	resync struct {
		connection
		id      string
		full    bool
		entries []single.Entry
	}
	ack struct {
		routine
		connection
		offset int
	}
	stream struct {
		routine
		connection
		from    int
		entries []single.Entry
	}
	disconnect struct{ connection }
)

// entrySize is what an entry is assumed to take in the replication stream.
const entrySize = 100

func (m resync) Size() int { return entrySize * (2 + len(m.entries)) }
func (m stream) Size() int { return entrySize * (1 + len(m.entries)) }
