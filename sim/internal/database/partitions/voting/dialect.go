package voting

import (
	"cmp"
	"time"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/sim/internal/database/partitions/layout"
	"statefulsim/sim/internal/workload"
	"statefulsim/sim/trace"
)

// dialect has what sets one software apart from the others.
type dialect struct {
	noun, prefix string // of a part, and of its name
	chief        string // the role of the meta group's leader, if people know of one
	copies       int
	classic      bool // a part lives on one member, and cannot have more copies

	heartbeat time.Duration
	suspects  window        // how long a leader may be silent before a copy calls an election
	retries   window        // the time between two elections, and before the first one after a start
	lostAfter time.Duration // of silence, a member counts as away
	leases    bool          // only a heartbeat shows that a member lives
	dialsBack bool          // the others accept a member only if they can look up its name
	hangsUp   bool          // a closed connection starts an election

	startsTogether bool          // the listed members elect the first meta leader; otherwise the first one begins alone
	awaitsInit     bool          // a person founds the cluster
	foundedOnce    bool          // the person who is assumed to found it does not do that again
	mnesia         *mnesia       // nil unless the node that stopped last boots first
	bootLimit      time.Duration // how long a start waits for the meta group; 0: it does not wait
	votesEmpty     bool          // copies that have lost their data vote if there is no other way

	syncEvery time.Duration // 0: before each acknowledgment
	rate      int64         // bytes per second for fetching a copy; 0: no limit
	deadAfter time.Duration // of absence, a member's copies are rebuilt elsewhere; 0: copies and leaders never move by themselves

	barsFor  time.Duration // a removed member turns itself off, and is not let in again for this long
	diskFull func(*Server) // nil: the process ends
	alarms   bool          // a full disk on any member holds all writes back

	noLeader error // the answer for a part without a leader; nil: the request waits
	noData   error // the answer before the data is created

	asks     func(*corev1.Probe, workload.Script) depth // the script is that of the probe
	troubled func(*Server) *trace.Trouble
	removed  trace.Trouble // what a removed member says
	commands []command
}

// window is a timeout that is drawn anew each time.
type window struct{ least, most time.Duration }

// depth is how much a probe asks for.
type depth int

const (
	listening depth = iota - 1 // even a member that has turned itself off passes
	process
	serving // the member has no trouble
	mapped  // … and knows a meta leader
	current // … and each of its copies has a leader, and has caught up
)

func dialectOf(preset, image string, o *layout.Options) dialect {
	switch config := o.Config; preset {
	case "cockroachdb":
		return cockroach(config, oldCockroach.MatchString(image))
	case "rabbitmq":
		return rabbit(config, image, o.Copies)
	case "nats":
		return nats(config)
	}
	return plain()
}

// plain is the kind without a preset. Its timers are assumed.
func plain() dialect {
	d := ranges(false)
	d.noun, d.prefix, d.rate, d.leases, d.dialsBack, d.foundedOnce = "part", "part-", 0, false, false, false
	d.heartbeat, d.suspects = time.Second, window{3 * time.Second, 6 * time.Second}
	d.removed = trace.Trouble{Says: "it was removed from the cluster", Rule: "A decommissioned member cannot return with its old data.", Source: "docs/parts.md"}
	d.asks = func(_ *corev1.Probe, asked workload.Script) depth {
		return depthIf(asked.Sends("ready", "readyz") || asked.Runs("*ready*"), serving)
	}
	d.commands = []command{{"decommission POD…", `^decommission (.+)`, (*Server).decommission}, {"copies N", `^copies ([1-9])$`, (*Server).setCopies}}
	return d
}

// patience is the longest timeout that counts ticks.
func (d *dialect) patience() time.Duration { return max(d.suspects.most, d.lostAfter) + tick }

// overdue is after how many ticks a heartbeat is missing for certain.
func (d *dialect) overdue() int { return ticksOf(d.heartbeat) + 2 }

func depthIf(is bool, d depth) depth {
	if is {
		return d
	}
	return process
}

// inCluster returns a setting that no file of a server has: it is an option of the scenario, or a script gives it to the running cluster.
func inCluster(config *workload.Settings, names ...string) string {
	return cmp.Or(config.Text(names...), config.Start().Value(names...))
}
