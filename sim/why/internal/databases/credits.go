package databases

import (
	"fmt"
	"slices"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/store"
	"statefulsim/sim/internal/snapshot"
	"statefulsim/sim/invariants"
	"statefulsim/sim/record"
	"statefulsim/sim/trace"
	"statefulsim/sim/why/internal/membership"
	"statefulsim/sim/why/internal/stuck"
)

// OutOfCredits reports databases that answer too late because the volume of their primary has used up its I/O credits.
func OutOfCredits(s *Snapshot, earlier Earlier) (found []Finding) {
	for set := range store.All[*appsv1.StatefulSet](s.View) {
		primary := membership.PrimaryOf(s, set)
		if primary == nil || earlier.Of(stuck.ObjectOf(set)) != nil {
			continue
		}
		for _, name := range snapshot.ClaimsOf(primary) {
			slow, clients := spent(s, s.VolumeOf(primary.Namespace, name)), s.WritersOf(set)
			if slow == nil || !s.Impatient(slow.At) || !oftenFail(s, clients, slow.At) {
				continue
			}
			f := Finding{State: "answers too late", Since: slow.At, Forever: true, From: []int{slow.Seq},
				Goal: stuck.ServedGoal{Clients: clients, Every: true}, Related: s.PodsAndServices(set),
				Rule:   fmt.Sprintf("The volume of claim %s is slow, which slows down %s: %s.", name, primary.Name, slow.Detail),
				Source: "docs.aws.amazon.com/ebs/latest/userguide/general-purpose.html"}
			for job := range store.In[*batchv1.Job](s.View, set.Namespace) {
				if job.Status.Active > 0 {
					f.Cure = append(f.Cure, stuck.Manual("if Job "+job.Name+" is what reads the volume, stop the Job and have it copy from a replica instead"))
				}
			}
			f.Cure = append(f.Cure, stuck.Manual("use a volume type whose speed does not depend on burst credits"))
			found = append(found, stuck.Complete(s, stuck.ObjectOf(set), f))
		}
	}
	return found
}

// spent returns the event with which a volume used up its I/O credits; nil if it has some.
func spent(s *Snapshot, disk *corev1.PersistentVolume) *record.Event {
	if disk == nil {
		return nil
	}
	if e := s.LastAbout(trace.KindDisk, disk.Name, trace.VerbThrottle, ""); e != nil && e.Reason == trace.ReasonNoCredits {
		return e
	}
	return nil
}

// oftenFail reports whether one in ten of the clients' requests has failed since an instant, or more.
func oftenFail(s *Snapshot, clients []int, since time.Duration) bool {
	all, failed := 0, 0
	for i := range s.Rec.Requests {
		if r := &s.Rec.Requests[i]; r.Until > since && r.Until <= s.At && slices.Contains(clients, r.Client) {
			all++
			if r.Outcome != invariants.Acknowledged {
				failed++
			}
		}
	}
	return failed > 0 && failed*10 >= all
}
