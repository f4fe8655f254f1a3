package sim

import "slices"

// Of returns the recording of one cluster, for code that knows only one. It keeps what belongs to the whole run: steps, clients and verdicts.
func (r *Recording) Of(cluster string) *Recording {
	if !slices.ContainsFunc(r.Frames, func(f Frame) bool { return f.Cluster != cluster }) {
		return r
	}
	of := *r
	of.Events = only(r.Events, func(e Event) bool { return e.Cluster == cluster })
	of.Frames = only(r.Frames, func(f Frame) bool { return f.Cluster == cluster })
	of.Processes = only(r.Processes, func(p Process) bool { return p.Cluster == cluster })
	of.Doubles = only(r.Doubles, func(d Double) bool { return d.Cluster == cluster })
	of.SplitBrains = only(r.SplitBrains, func(s SplitBrain) bool { return s.Cluster == cluster })
	of.Failovers = only(r.Failovers, func(f Failover) bool { return f.Cluster == cluster })
	of.Primaries = only(r.Primaries, func(p Primary) bool { return p.Cluster == cluster })
	return &of
}

func only[T any](all []T, keep func(T) bool) []T {
	return slices.DeleteFunc(slices.Clone(all), func(one T) bool { return !keep(one) })
}
