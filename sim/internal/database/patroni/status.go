package patroni

import (
	"cmp"
	"errors"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/scenarios"
	"statefulsim/sim/internal/workload"
	"statefulsim/sim/trace"
)

const source = "patroni/patroni: patroni/ha.py, "

// The troubles that are the same for all members.
var (
	noStore = &trace.Trouble{Says: "DCS is not accessible", Source: source + "_handle_dcs_error",
		Rule: "A primary that cannot renew the leader lock for retry_timeout restarts read-only, and nobody can take the lock without the store. " +
			"With failsafe_mode the primary goes on while all members answer it."}
	noAddress = &trace.Trouble{Says: "DNS does not answer for the name of its store", Source: "patroni/patroni: patroni/dcs/etcd.py, DnsCachingResolver",
		Rule: "Patroni starts nothing until it has reached its store. Once it has the address, it keeps it while lookups fail."}
	noLeader = &trace.Trouble{Says: "the cluster has no leader", Source: source + "is_healthiest_node",
		Rule: "A member takes the free leader lock only if no member that answers it is a primary or has more WAL."}
	notStreaming = &trace.Trouble{Says: "it does not stream from the leader", Source: source + "process_healthy_cluster",
		Rule: "A replica waits for the member that has the leader lock. That lock expires ttl after its last renewal."}
	readOnly = &trace.Trouble{Says: "it has the leader lock, but is still read-only", Source: source + "recover",
		Rule: "A member that starts while it has the lock starts Postgres as a standby, and promotes it in a later cycle."}
	noStandby = &trace.Trouble{Says: "commits wait for a synchronous standby", Source: "patroni/patroni: docs/replication_modes.rst",
		Rule: "With synchronous_mode_strict the primary acknowledges no write while no standby streams from it."}
)

func notRunning(task string) *trace.Trouble {
	return &trace.Trouble{Says: strings.TrimSuffix("PostgreSQL is not running: "+task, ": "), Source: source + "_run_cycle",
		Rule: "Patroni looks at Postgres every loop_wait, and starts it in place if it does not run. A leader keeps its lock meanwhile."}
}

// Status returns the state in the words of patronictl list.
func (p *Patroni) Status() workload.MemberState {
	s := workload.MemberState{Role: "Replica", Leads: p.state == asPrimary, Seeks: p.state == asStandby && p.leader == "" && !p.unreachable, Term: p.timeline(),
		LastIndex: uint64(p.wal.Len()), Commit: uint64(p.applied), Applied: uint64(p.applied), Trouble: p.trouble()}
	switch {
	case s.Leads:
		s.Role, s.Leader = "Leader", p.ID
	case p.wal.Len() == 0:
		s.Role = "Uninitialized"
	case !p.up():
		s.Role = "Stopped"
	case p.streaming && p.seen.SyncStandby == p.ID:
		s.Role = "Sync Standby"
	}
	if !s.Leads && !p.holds() {
		s.Leader = p.leader
	}
	return s
}

func (p *Patroni) trouble() *trace.Trouble {
	switch {
	case p.state == asPrimary && p.strict && len(p.senders) == 0:
		return noStandby
	case p.state == asPrimary, p.streaming:
		return nil
	case p.unresolved:
		return noAddress
	case p.unreachable:
		return noStore
	case p.wal.Len() == 0 && p.leader == "" && p.seen.Initialize != "":
		return p.orphaned()
	case !p.up():
		return notRunning(p.task)
	case p.holds():
		return readOnly
	case p.leader == "":
		return cmp.Or(p.barred, noLeader)
	case p.diverged != "":
		return p.forked()
	}
	return notStreaming
}

// remedy returns a runbook for the member, and the command in its own pod that stands for it, if there is one.
func (p *Patroni) remedy(runbook, command, note string) []trace.Remedy {
	r := trace.Remedy{Action: trace.Action{Runbook: "patroni/" + runbook, Roles: trace.Roles{trace.Subject: {p.ID}}}, Note: note, Loses: true}
	if command != "" {
		r.Steps = []trace.Order{{Pod: p.ID, Command: command}}
	}
	return []trace.Remedy{r}
}

// holders returns the members that have data, whether they run or not.
func (p *Patroni) holders() (all []*Patroni) {
	for _, m := range p.Host.Fellows() {
		if f, is := m.(*Patroni); is && f.wal != nil && f.wal.Len() > 0 {
			all = append(all, f)
		}
	}
	return all
}

// passedOver offers a failover to this member, unless a better one could take over now.
func (p *Patroni) passedOver(why, rule string) *trace.Trouble {
	t := &trace.Trouble{Says: "the cluster has no leader, and " + why, Rule: rule, Source: source + "is_healthiest_node"}
	note := "no other member has more WAL, and the writes that this one lacks are lost"
	for _, f := range p.holders() {
		switch {
		case cmp.Or(cmp.Compare(f.timeline(), p.timeline()), f.wal.Len()-p.wal.Len()) <= 0:
		case f.Running() && f.up() && !f.unreachable:
			return t
		default:
			note = "only if " + f.ID + " cannot come back: it has more WAL, and the writes that this one lacks are lost"
		}
	}
	t.Remedies = p.remedy("failover", "patronictl failover --candidate "+p.Pod.Name+" --force", note)
	return t
}

// orphaned offers an empty database only if there is no other left.
func (p *Patroni) orphaned() *trace.Trouble {
	t := &trace.Trouble{Says: "waiting for leader to bootstrap", Source: source + "bootstrap",
		Rule: "A member without data copies it from the leader. While the store has the key initialize, no member begins an empty database."}
	if len(p.holders()) == 0 {
		t.Remedies = p.remedy("start-empty", "patronictl remove "+p.Set.Name, "no member has data any more")
	}
	return t
}

func (p *Patroni) forked() *trace.Trouble {
	return &trace.Trouble{Says: "the leader's timeline forked off before the end of its WAL", Source: source + "_handle_rewind_or_reinitialize",
		Rule:     "A member with WAL that the leader lacks cannot stream. " + p.diverged,
		Remedies: p.remedy("reinit", "patronictl reinit "+p.Set.Name+" "+p.Pod.Name+" --force", "")}
}

// foreign offers nothing that deletes data: either database may be the one that people need, and this may be its last copy.
func (p *Patroni) foreign() *trace.Trouble {
	t := &trace.Trouble{Says: "system ID mismatch, node " + p.Pod.Name + " belongs to a different cluster", Source: source + "_run_cycle",
		Rule:     "Patroni exits if its data is of another database than the key initialize names.",
		Remedies: p.remedy("go-back", "", "")}
	if p.leader != "" && !p.holds() {
		roles := trace.Roles{trace.Subject: {p.ID}, "via": {p.leader}}
		t.Remedies = append(t.Remedies, trace.Remedy{Action: trace.Action{Runbook: "patroni/set-aside", Roles: roles}, Loses: true})
	}
	return t
}

// Ready is the answer to the readiness probe.
func (p *Patroni) Ready() error {
	switch trouble := p.State().Trouble; {
	case p.Options.Ready == "":
		return p.Probed(p.Spec().ReadinessProbe)
	case p.Options.Ready == scenarios.ReadyLeader && trouble != nil && p.state != asPrimary:
		return errors.New(trouble.Says)
	}
	return nil
}

// Probed is the answer to any probe. /liveness and all that it does not know ask only for Patroni's process.
func (p *Patroni) Probed(probe *corev1.Probe) error {
	if probe == nil || probe.GRPC != nil {
		return nil
	}
	asked, passes := p.Host.Settings().Probe(probe), true
	port := ""
	if probe.TCPSocket != nil {
		port = probe.TCPSocket.Port.String()
	}
	switch { // patroni/patroni: docs/rest_api.rst
	case asked.Requests("readiness"):
		passes = p.holds() || p.up() && (p.lenient || p.streaming)
	case asked.Requests("primary", "master", "read-write"), probe.HTTPGet != nil && asked.URLs()[0].Path == "/":
		passes = p.holds() && p.state == asPrimary
	case asked.Requests("leader"):
		passes = p.holds()
	case asked.Requests("replica"):
		passes = p.state == asStandby && !p.holds()
	case asked.Requests("health", "read-only"), asked.Runs("pg_isready", "psql"),
		port == "5432", strings.HasPrefix(port, "postgres"):
		passes = p.up()
	}
	if passes {
		return nil
	}
	return errors.New(cmp.Or(p.State().Trouble.String(), "its role is "+p.State().Role))
}
