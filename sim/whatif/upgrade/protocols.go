package upgrade

import (
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/scenarios"
	"statefulsim/scenarios/lang"
	"statefulsim/sim/whatif/workloads"
)

// A database's protocol costs more than all of Kubernetes, for as long as the upgrade lasts. So the databases that run theirs, times the
// nodes of the pool, are at most so many.
const mostProtocolNodes = 30

// scenario returns the copy of the cluster. The databases beyond that limit are judged only by their Ready pods.
func scenario(d *lang.Dump, pool *Pool) *scenarios.Scenario {
	known, names := workloads.Of(d), namesOf(pool.Nodes)
	all, _ := known.Databases(workloads.Options{}) // only options can be wrong
	inPool := map[*workloads.Workload]bool{}
	for pod := range lang.Dumped[*corev1.Pod](d) {
		if _, there := slices.BinarySearch(names, pod.Spec.NodeName); there {
			inPool[known.OfPod(pod)] = true
		}
	}
	var chosen []*workloads.Database
	for _, db := range all {
		isHit := slices.ContainsFunc(db.Members, func(m workloads.Member) bool { return inPool[m.Workload] })
		if isHit && db.Model != "" && (len(chosen)+1)*len(names) <= mostProtocolNodes {
			chosen = append(chosen, db)
		}
	}
	s := scenarios.From(d, time.Minute)
	workloads.Assign(s, all, func(db *workloads.Database) bool { return slices.Contains(chosen, db) })
	return s
}
