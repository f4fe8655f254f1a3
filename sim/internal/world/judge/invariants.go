package judge

import (
	"statefulsim/controller/store"
	"statefulsim/sim/internal/cluster"
	"statefulsim/sim/internal/database/raftdb"
	"statefulsim/sim/internal/workload"
	"statefulsim/sim/internal/world/recorder"
	"statefulsim/sim/internal/world/site"
	"statefulsim/sim/invariants"
	"statefulsim/sim/record"
	"statefulsim/sim/trace"
)

// Invariants collects what a step of the loop changes in one cluster, and then checks the invariants.
type Invariants struct {
	site *site.Site
	rec  *record.Recording

	all   []invariant
	step  invariants.Step // the changes since the last check
	peers bool            // a member has changed whose log the invariants check
}

type invariant struct {
	invariants.Invariant
	judge invariants.Judge
}

// NewInvariants begins to check the invariants of a cluster.
func NewInvariants(s *site.Site, rec *record.Recording) *Invariants {
	j := &Invariants{site: s, rec: rec, step: invariants.Step{Before: s.Store.View()}}
	for _, i := range invariants.Invariants() {
		j.all = append(j.all, invariant{i, i.New()})
	}
	return j
}

// Adopt tells the invariants of the objects with which a cluster begins. They do not judge how those came about.
func (j *Invariants) Adopt(view *store.View, created []store.Change) {
	past := invariants.Step{Before: j.step.Before, After: view, Changes: created}
	for _, i := range j.all {
		i.judge(&past)
	}
	j.step.Before = view
}

// Changed notes a change in the API server.
func (j *Invariants) Changed(change store.Change) { j.step.Changes = append(j.step.Changes, change) }

// Reconciles notes which controller makes the changes of this step.
func (j *Invariants) Reconciles(controller string) { j.step.Actor = controller }

// Started notes the start of a process.
func (j *Invariants) Started(p *cluster.Process) {
	j.step.Started = append(j.step.Started, processFacts(p))
}

// Ended notes the end of a process.
func (j *Invariants) Ended(p *cluster.Process) {
	j.step.Stopped = append(j.step.Stopped, processFacts(p))
}

// DiskMoved notes that a disk was attached or detached.
func (j *Invariants) DiskMoved(disk string) {
	j.step.Disks = append(j.step.Disks, invariants.Disk{Volume: j.site.Volumes[disk], Nodes: j.site.AttachedTo(disk)})
}

// PeersChanged makes the next check read the logs of the members.
func (j *Invariants) PeersChanged() { j.peers = true }

// ForgePeers makes the next check see members whose state is altered. That tests the invariants which no fault can make
// the real Raft break.
func (j *Invariants) ForgePeers(alter func([]invariants.Peer)) {
	j.step.Peers, j.peers = j.peerFacts(), false
	alter(j.step.Peers)
}

// ObjectsChanged reports whether an object has changed, or a disk has moved, since the last check.
func (j *Invariants) ObjectsChanged() bool { return len(j.step.Changes) > 0 || len(j.step.Disks) > 0 }

// Check checks the invariants if anything has changed since the last check, and reports whether it has.
func (j *Invariants) Check() (changed bool) {
	processes := len(j.step.Started) > 0 || len(j.step.Stopped) > 0
	peers := j.peers || j.step.Peers != nil
	changed = j.ObjectsChanged() || processes || peers
	if changed {
		j.judgeStep()
	}
	j.step.Actor = ""
	return changed
}

func (j *Invariants) judgeStep() {
	j.step.Now, j.step.After = j.site.Now(), j.site.Store.View()
	if j.peers {
		j.step.Peers, j.step.Owners = j.peerFacts(), j.ownerFacts()
	}
	for _, i := range j.all {
		for _, message := range i.judge(&j.step) {
			recorder.AddViolation(j.rec, record.Violation{
				Cluster: j.site.ClusterName, Invariant: i.Name, Why: i.Why, At: j.site.Now(), Message: message,
			})
			// The latest event is the best guess for the cause of a violation.
			j.site.Because(j.rec.Total(), "invariant", func() {
				j.site.Tell(trace.Event{
					Verb: trace.VerbViolate, Kind: trace.KindInvariant, Name: i.Name, Reason: trace.ReasonViolated,
					Detail: message, Level: trace.Headline,
				})
			})
		}
	}
	j.step = invariants.Step{Before: j.step.After}
	j.peers = false
}

func processFacts(p *cluster.Process) invariants.Process {
	pod := p.Sandbox.Pod
	return invariants.Process{
		Namespace: pod.Namespace, Pod: pod.Name, UID: pod.UID, Node: p.Sandbox.Place.Node, Container: p.Container,
		Started: p.Started,
	}
}

// peerFacts returns the members whose kind promises one log, as the invariants see them.
func (j *Invariants) peerFacts() []invariants.Peer {
	all := make([]invariants.Peer, 0, len(j.site.Membership.Running()))
	for i, p := range j.site.Membership.Running() {
		in, s := p.Sandbox, &j.site.Membership.States()[i]
		peer := invariants.Peer{
			Started: p.Started, State: s.Role, Term: s.Term, LastIndex: s.LastIndex, Commit: s.Commit,
			Applied: s.Applied, Digest: s.Digest,
		}
		switch raft, is := p.Program.(*raftdb.Peer); {
		case is:
			peer.Log = raft.Chain()
		case !in.OneLog:
			continue
		case s.Leads:
			peer.State = "Leader"
		default:
			peer.State = "Follower"
		}
		peer.Set, peer.Pod = in.Set.Namespace+"/"+in.Database().Name, in.Pod.Namespace+"/"+in.Pod.Name
		all = append(all, peer)
	}
	return all
}

// ownerFacts returns the members whose shards are ranges of keys, as the invariants see them.
func (j *Invariants) ownerFacts() (all []invariants.RangeOwner) {
	for _, p := range j.site.Membership.Running() {
		if owner, is := p.Program.(workload.RangeOwner); is {
			set := j.site.DatabaseOf(p.Sandbox.Set)
			o := invariants.RangeOwner{Database: trace.Name(set.Namespace, set.Name), Pod: p.Sandbox.Name()}
			o.Keys, o.Mapped, o.Served = owner.Ranges()
			all = append(all, o)
		}
	}
	return all
}
