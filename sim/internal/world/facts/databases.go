package facts

import (
	appsv1 "k8s.io/api/apps/v1"

	"statefulsim/controller/identity"
	"statefulsim/controller/store"
	"statefulsim/scenarios"
	"statefulsim/sim/record"
)

// Sets returns the StatefulSets, with the state of their databases.
func (f *Cluster) Sets() (all []*scenarios.SetFact) {
	for set := range store.All[*appsv1.StatefulSet](f.in.Store.View()) {
		s := set.Status
		fact := scenarios.SetFact{
			Name: set.Name, Namespace: set.Namespace, Replicas: int64(identity.Replicas(set)),
			ReadyReplicas: int64(s.ReadyReplicas), AvailableReplicas: int64(s.AvailableReplicas),
			CurrentReplicas: int64(s.CurrentReplicas), UpdatedReplicas: int64(s.UpdatedReplicas),
			CurrentRevision: s.CurrentRevision, UpdateRevision: s.UpdateRevision,
		}
		if p := f.in.Failovers.PrimaryOf(store.KeyOf(set)); p != nil {
			fact.Primary = p.Sandbox.Pod.Name
		}
		fact.UpdateStrategy = string(set.Spec.UpdateStrategy.Type)
		fact.Writable = int64(len(f.in.Writers.Of(f.in.Membership.WholeOf(store.KeyOf(set)))))
		f.countParts(store.KeyOf(set), &fact)
		f.in.Standbys.Describe(store.KeyOf(set), &fact)
		all = append(all, &fact)
	}
	return all
}

// countParts adds to the facts of a set how the parts of its database are.
func (f *Cluster) countParts(set store.Key, fact *scenarios.SetFact) {
	if !f.in.Scenario.Runs.In(set.Namespace, set.Name).Is().Divides {
		return
	}
	for _, part := range f.in.Survey(set) {
		fact.Parts++
		for health, count := range map[record.Health]*int64{
			record.Degraded:   &fact.DegradedParts,
			record.Unwritable: &fact.UnwritableParts,
			record.Offline:    &fact.OfflineParts,
		} {
			if part.Health >= health {
				*count++
			}
		}
	}
}

// Clients returns the clients of all clusters.
func (f *Cluster) Clients() (all []*scenarios.ClientFact) {
	for _, c := range f.clients.All() {
		r := c.Result()
		all = append(all, &scenarios.ClientFact{
			Name: r.Name, Cluster: c.Cluster().ClusterName, Acknowledged: int64(r.Acknowledged),
			Failed: int64(r.Failed), Unknown: int64(r.Unknown), Lost: int64(r.Lost), Old: int64(r.Old),
			Found: c.Found(), Outdated: c.Outdated(), MaxOutageSeconds: c.LongestOutage().Seconds(),
		})
	}
	return all
}

// Failovers returns the failovers so far.
func (f *Cluster) Failovers() (all []*scenarios.FailoverFact) {
	for _, r := range f.rec.Failovers {
		if r.Cluster != f.in.ClusterName {
			continue
		}
		all = append(all, &scenarios.FailoverFact{
			Set: r.Set, AtSeconds: r.At.Seconds(), RecoverySeconds: (r.End() - r.At).Seconds(), Recovered: r.Recovered,
			OldPrimary: r.OldPrimary, NewPrimary: r.NewPrimary, LostWrites: int64(r.LostWrites),
		})
	}
	return all
}

// Members returns the running members of all databases.
func (f *Cluster) Members() (all []*scenarios.MemberFact) {
	for i, m := range f.in.Membership.States() {
		s := f.in.Membership.Running()[i].Sandbox
		all = append(all, &scenarios.MemberFact{
			Pod: s.Pod.Name, Namespace: s.Pod.Namespace, Set: s.Set.Name, Role: m.Role, Leader: m.Leader,
			Trouble: m.Trouble.String(), Owes: m.Owes, Term: int64(m.Term), LastIndex: int64(m.LastIndex),
			Voters: m.Voters, Missing: m.Missing,
		})
	}
	return all
}

// Peers returns the running Raft peers.
func (f *Cluster) Peers() (all []*scenarios.PeerFact) {
	for _, r := range f.in.Raft.Live() {
		s := r.Status()
		all = append(all, &scenarios.PeerFact{
			Pod: r.Pod.Name, Namespace: r.Pod.Namespace, Set: r.Set.Name, State: s.State, Leader: s.LeaderID,
			Term: int64(s.Term), LastIndex: int64(s.LastIndex), Commit: int64(s.Commit), Applied: int64(s.Applied),
			Voters: int64(len(s.Voters)),
		})
	}
	return all
}
