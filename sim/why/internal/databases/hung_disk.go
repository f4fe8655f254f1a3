package databases

import (
	"fmt"

	appsv1 "k8s.io/api/apps/v1"

	"statefulsim/controller/identity"
	"statefulsim/controller/store"
	"statefulsim/sim/internal/kubecmd"
	"statefulsim/sim/why/internal/membership"
	"statefulsim/sim/why/internal/pods"
	"statefulsim/sim/why/internal/storage"
	"statefulsim/sim/why/internal/stuck"
)

// HungDisk reports sets whose primary cannot write, and whose other members do not notice: it still says that it lives.
func HungDisk(s *Snapshot, earlier Earlier) (found []Finding) {
	for set := range store.All[*appsv1.StatefulSet](s.View) {
		primary := membership.PrimaryOf(s, set)
		if primary == nil || earlier.Of(stuck.ObjectOf(set)) != nil || pods.Crashing(s, primary) != nil && earlier.Of(stuck.ObjectOf(primary)) != nil { // one that exits does not hang
			continue
		}
		bad, claim := storage.DiskFault(s, primary)
		if bad == nil || !s.Impatient(bad.At) || !storage.RefusesWrites(s, bad.At) {
			continue
		}
		f := Finding{
			State: "takes no writes", Since: bad.At, Forever: true, From: []int{bad.Seq},
			Rule: fmt.Sprintf("The primary acknowledges a write once the write is on its disk. The disk of %s (claim %s) %s.", primary.Name, claim,
				map[bool]string{true: "is full", false: "does not answer (" + bad.Detail + ")"}[storage.DiskFull(bad)]),
			Source: "github.com/hashicorp/raft raft.go:dispatchLogs; replication.go:heartbeat",
			Links:  []string{"https://github.com/hashicorp/raft/issues/503"},
		}
		if writers := s.WritersOf(set); s.RunsRaft(set) {
			f.Goal = stuck.QuorumGoal{Clients: writers}
		} else if len(writers) > 0 {
			f.Goal = stuck.ServedGoal{Clients: writers}
		}
		if !s.RunsRaft(set) {
			f.Source = "man7.org/linux/man-pages/man2/fsync.2.html"
			f.Links = nil
		}
		f.Cure = storage.LargerClaims(s, primary)
		if identity.Replicas(set) > 1 && (s.RunsRaft(set) || s.HasFailover(set)) {
			f.Rule += " Its process is alive and its heartbeats need no disk, so no other member takes over."
			pods.CureProcess(&f, primary, s.StillRunning(primary), false)
			f.Cure = append(f.Cure, stuck.Typed(kubecmd.On(primary).Delete(), "another member takes over once the process has exited"))
		}
		mend := stuck.Repair("repair the disk of " + primary.Name + " or its storage backend: the pending writes then complete")
		if storage.DiskFull(bad) {
			mend = stuck.Repair("delete unneeded files from the volume of " + primary.Name)
		}
		f.Cure = append(f.Cure, mend)
		found = append(found, stuck.Complete(s, stuck.ObjectOf(set), f))
	}
	return found
}
