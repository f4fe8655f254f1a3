package ask

import (
	"slices"
	"strings"
	"time"

	"statefulsim/scenarios"
	"statefulsim/sim/internal/measure"
	"statefulsim/sim/record"
	"statefulsim/sim/whatif"
	"statefulsim/sim/whatif/workloads"
)

// A database's protocol costs more than all of Kubernetes, so a question plays only those that it reaches, and no more than this many. The
// quorum of the others is counted from their Ready pods.
const mostProtocols = 6

// base returns the scenario in which some databases run their protocols.
func (q *Question) base(all, chosen []*workloads.Database) *scenarios.Scenario {
	s := scenarios.From(q.Cluster, time.Minute)
	workloads.Assign(s, all, func(d *workloads.Database) bool { return slices.Contains(chosen, d) })
	return s
}

// needsProtocol reports whether a command may speak of a database's primary or members, which exist only with its protocol.
func (q *Question) needsProtocol(d *workloads.Database) bool {
	names := func(word string) bool {
		word = word[strings.LastIndexByte(word, '/')+1:]
		return slices.ContainsFunc(d.Members, func(m workloads.Member) bool { return word == m.Name || strings.HasPrefix(word, m.Name+"-") })
	}
	return slices.ContainsFunc(q.Lines, func(line string) bool {
		all := strings.Fields(line)
		return slices.ContainsFunc(all, names) || len(all) > 0 && slices.Contains([]string{"primary", "leader"}, all[len(all)-1])
	})
}

// reached returns the databases with a protocol whose pods have changed in a run without it, those that were hurt first.
func reached(all, playing []*workloads.Database, o *whatif.Outcome) []*workloads.Database {
	touched := map[measure.Ref]*measure.Workload{}
	for i := range o.Workloads {
		if w := &o.Workloads[i]; w.Touched {
			touched[w.Ref] = w
		}
	}
	var hurt, others []*workloads.Database
	for _, d := range record.Only(all, func(d *workloads.Database) bool { return d.Model != "" && !slices.Contains(playing, d) }) {
		for _, m := range d.Members {
			w := touched[measure.Ref{Namespace: m.Namespace, Kind: m.Kind, Name: m.Name}]
			if w == nil {
				continue
			}
			if w.NoMajority.Caused() || w.NoPrimary.Caused() {
				hurt = append(hurt, d)
			} else {
				others = append(others, d)
			}
			break
		}
	}
	more := append(hurt, others...)
	return more[:min(len(more), mostProtocols)]
}
