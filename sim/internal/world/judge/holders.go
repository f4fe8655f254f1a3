package judge

import (
	"cmp"
	"slices"

	"statefulsim/sim/internal/workload"
	"statefulsim/sim/internal/world/client"
	"statefulsim/sim/internal/world/site"
	"statefulsim/sim/record"
	"statefulsim/sim/trace"
)

// Holders returns who has some of the writes: running members, and volumes that were left behind.
func Holders(sites []*site.Site, writes []record.LostWrite) (all []record.Holder) {
	if len(writes) == 0 {
		return nil
	}
	type register struct{ key, value string }
	sought := make(map[register]record.LostWrite, len(writes))
	for _, write := range writes {
		sought[register{write.Key, write.Value}] = write
	}
	for _, c := range sites {
		for _, p := range c.Keepers() {
			h := record.Holder{
				Cluster: c.ClusterName, Set: trace.Name(p.Sandbox.Set.Namespace, p.Sandbox.Set.Name),
				Pod: p.Sandbox.Name(), Runs: !p.Ended,
			}
			h.Claim, h.Volume = p.Claimed()
			for key, values := range p.Program.(workload.Member).History() {
				for _, value := range values {
					if write, is := sought[register{client.RegisterName(c.DatabaseOf(p.Sandbox.Set), key), value}]; is {
						h.Writes = append(h.Writes, write)
					}
				}
			}
			if h.Writes != nil {
				slices.SortFunc(h.Writes, func(a, b record.LostWrite) int {
					return cmp.Or(cmp.Compare(a.At, b.At), cmp.Compare(a.Key, b.Key), cmp.Compare(a.Value, b.Value))
				})
				all = append(all, h)
			}
		}
	}
	slices.SortFunc(all, func(a, b record.Holder) int {
		return cmp.Or(cmp.Compare(len(b.Writes), len(a.Writes)), cmp.Compare(a.Pod, b.Pod),
			cmp.Compare(a.Volume, b.Volume))
	})
	return all
}
