package pods

import (
	"fmt"
	"strconv"

	appsv1 "k8s.io/api/apps/v1"

	"statefulsim/controller/identity"
	"statefulsim/controller/store"
	"statefulsim/sim/why/internal/stuck"
)

// outdated completes a finding about a pod that is refused because of an old template. To change the present one would not help.
func (r *refusal) outdated(f *Finding) {
	if r.old == "" {
		return
	}
	until := "as long as the rollout lasts and updateStrategy.rollingUpdate is not set"
	if identity.Partition(r.set) > 0 {
		until = fmt.Sprintf("as long as it is below the partition, which is %d", identity.Partition(r.set))
	}
	f.Rule += fmt.Sprintf(" %s is created from the old revision %s, %s. Changes to the template of %s do not reach it.", r.pod, revisionNumber(r.Snapshot, r.set, r.old), until, r.set.Name)
	f.Cure = append([]Cure{stuck.Typed(stuck.FromNewest(r.set), r.pod+" is then created from the current template and the rollout continues")}, f.Cure...)
}

// revisionNumber names a revision of a set by the number that kubectl rollout history shows, or by its name if it was pruned.
func revisionNumber(s *Snapshot, set *appsv1.StatefulSet, name string) string {
	if revision, there := store.Get[*appsv1.ControllerRevision](s.View, set.Namespace, name); there {
		return strconv.Itoa(int(revision.Revision))
	}
	return name
}
