package replicated

import (
	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/identity"
	"statefulsim/scenarios"
	"statefulsim/sim/internal/database/release"
	"statefulsim/sim/trace"
)

// alone reports whether nobody looks after the set's primary: the set has no other member, or its start scripts decide who leads. There is no operator then. The
// simulated one does only what such scripts do.
func (v *view) alone() bool {
	return v.options.Failover == scenarios.FailoverNever ||
		identity.Replicas(v.set) == 1 && len(v.pods) <= 1 && v.now.holder == identity.PodName(v.set, identity.Start(v.set))
}

// beginAgain lets a primary that nobody looks after begin an empty database at once if it has lost its data. The scripts of the official images do that, and ask no
// replica (docker-library/postgres: docker-entrypoint.sh, DATABASE_ALREADY_EXISTS; docker-library/mysql has the same).
func (o *Operator) beginAgain(v *view) {
	if holder := v.holder(); holder != nil && v.empty == holder.UID && !v.waits() {
		v.empty, v.founded = "", false
		o.decide(v.key, v.now, holder.Name, "")
	} else if v.now.Follows() && v.promised > v.now.timeline { // its volume is from a snapshot of a set that is in a later timeline
		o.decide(v.key, v.now, v.now.holder, "")
	}
}

// waits reports whether members without data wait for one that has them, even if there is none. With an archive, Patroni restores the data from that (no_leader).
func (v *view) waits() bool {
	return v.options.Recovers == "" && release.Patroni(&v.set.Spec.Template.Spec)
}

// labels returns who sets the role label of a pod.
func (v *view) labels(pod *corev1.Pod) string {
	if v.alone() {
		return trace.ActorAgent + "/" + trace.Name(pod.Namespace, pod.Name)
	}
	return OperatorName
}
