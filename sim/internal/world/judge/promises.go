package judge

import (
	"slices"

	"statefulsim/controller/store"
	"statefulsim/scenarios/lang"
	"statefulsim/sim/internal/world/client"
	"statefulsim/sim/invariants"
)

// use is a client of a set.
type use struct {
	set    store.Key
	client int
}

// promises returns what each set promises to each of its clients, given the consistency levels of all that write to it.
func (j *dataJudge) promises() map[use]lang.Promise {
	all := map[use]lang.Promise{}
	for _, cl := range j.clients {
		for r := range cl.Registers() {
			if r.Cluster == j.site.ClusterName {
				all[use{r.Set, cl.Number}] = lang.Promise{Fresh: true, Linearizable: true}
			}
		}
	}
	for u, p := range all {
		for _, writer := range j.clients {
			if _, uses := all[use{u.set, writer.Number}]; uses && (writer.Spec.Writes || writer.Number == u.client) {
				reads := j.clients[u.client].Spec.Consistency
				is := j.site.Scenario.Runs.In(u.set.Namespace, u.set.Name).Promises(writer.Spec.Consistency, reads)
				p.Fresh, p.Linearizable = p.Fresh && is.Fresh, p.Linearizable && is.Linearizable
			}
		}
		all[u] = p
	}
	return all
}

// promised omits the reads that are not promised to be linearizable, and the registers of sets that promise this to
// nobody.
func (j *dataJudge) promised(all []invariants.Operation) []invariants.Operation {
	promises, some := j.promises(), map[store.Key]bool{}
	for u, p := range promises {
		some[u.set] = some[u.set] || p.Linearizable
	}
	return slices.DeleteFunc(slices.Clone(all), func(op invariants.Operation) bool {
		set := client.SetOf(op.Key)
		return !some[set] || !op.Write && !promises[use{set, op.Client}].Linearizable
	})
}
