package rules

import (
	"fmt"

	"statefulsim/scenarios"
	"statefulsim/scenarios/software/profile/fact"
	"statefulsim/sim/check/software"
)

// deleting says in which order to delete the pods of a set that gets new disks. No order is right for all programs.
func (t *Tip) deleting() string {
	const stay = "Its pods do not change until you delete them. "
	inTurn := stay + "Delete them one at a time, starting with " + t.Set.Pod(0) + ", each only once " // the controller goes on only when the first pods have their volumes
	switch {
	case t.resynced != "":
		return inTurn + t.resynced + "."
	case t.Set.Replicas == 1:
		return "Its pod does not change until you delete it. Save the data first."
	case t.uploads:
		return inTurn + "the previous one is Ready: the others take the new data in the meantime."
	case t.members.Votes:
		// One by one they would lose their majority: Vault takes a member without its data for another one, and still counts the old one, and etcd ends (openbao/openbao:
		// internal/physical/raft/raft.go, NewRaftBackend; etcd-io/etcd: server/etcdserver/bootstrap.go, bootstrapNewClusterNoWAL). Where members do fill each other up, being Ready need not mean that they have.
		return stay + "Save the data first, then delete all pods at once: voting members may not take back a member that has lost its data."
	case t.members.Runs == scenarios.Plain && !t.members.Copies:
		return stay + "Save each pod's data first."
	}
	return stay + "Save the data first. sim does not know whether the others refill an empty member: check the software's documentation before you delete the first pod."
}

// uploading says how a pod gets rid of what only it has.
func (t *Tip) uploading() string {
	return "If the set is already running, let each pod upload its data before it is replaced: the new volume is empty."
}

// stores reports whether the set's server puts its data into an object store.
func (s *subject) stores() bool {
	return s.Manifests.Uploads(s.Set) || settingOf(s.Manifests, s.Set, fact.SharesStore)
}

// buffers reports whether it has only the newest itself.
func (s *subject) buffers() bool {
	program, kind := s.Recognised(s.Set)
	return kind.Buffers() && program.Data != "" && s.stores()
}

// mustUpload reports whether these go with the pod, unless it uploads them before it ends.
func (s *subject) mustUpload() bool {
	return s.buffers() && (!s.claims() || settingOf(s.Manifests, s.Set, fact.Logless))
}

// uploadsLast is how it ends for such a set if no pod is left that has a copy.
func (m *Manifests) uploadsLast(s *Set, t software.Trouble) software.Outcome {
	sub := &subject{s, m}
	if (t == software.AllStopped || s.Replicas == 1 && (t == software.Stopped || t == software.Emptied)) && sub.mustUpload() {
		return software.Outcome{Ends: software.NotSimulated, Says: fmt.Sprintf("the newest data is lost unless the pods upload it within their grace period of %d s: that is not simulated", sub.grace())}
	}
	return software.Outcome{}
}
