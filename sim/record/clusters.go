package record

import (
	"cmp"
	"slices"
	"time"

	"statefulsim/scenarios/lang"
)

// Of returns the recording of one cluster, for code that knows only one. "" means the first, unless r is that of one cluster already. Its Scenario is
// that cluster's view. It keeps what belongs to the whole run: steps, clients, links, verdicts, and the events of no cluster. The cause of an event can
// be missing in it.
func (r *Recording) Of(cluster string) *Recording {
	if r.Scenario == nil || len(r.Scenario.Clusters) == 0 || r.All != nil && (cluster == "" || cluster == r.Scenario.Here) {
		return r
	}
	r = cmp.Or(r.All, r)
	cluster = r.Scenario.ClusterOr(cluster)
	of := *r
	of.All, of.Scenario = r, r.Scenario.In(cluster)
	of.Events = Only(r.Events, func(e Event) bool { return e.Cluster == cluster || e.Cluster == "" })
	of.Frames = Only(r.Frames, func(f Frame) bool { return f.Cluster == cluster })
	of.Processes = Only(r.Processes, func(p Process) bool { return p.Cluster == cluster })
	of.Lives = Only(r.Lives, func(l Life) bool { return l.Cluster == cluster })
	of.FailedLookups = Only(r.FailedLookups, func(l FailedLookup) bool { return l.Cluster == cluster })
	of.Ballots = Only(r.Ballots, func(b Ballot) bool { return b.Cluster == cluster })
	of.Doubles = Only(r.Doubles, func(d Double) bool { return d.Cluster == cluster })
	of.SplitBrains = Only(r.SplitBrains, func(s SplitBrain) bool { return s.Cluster == cluster || s.Sides != nil })
	of.Failovers = Only(r.Failovers, func(f Failover) bool { return f.Cluster == cluster })
	of.Primaries = Only(r.Primaries, func(p Primary) bool { return p.Cluster == cluster })
	of.Cuts = Only(r.Cuts, func(c Cut) bool { return c.From.Cluster == cluster || len(c.From.Clusters)+len(c.To.Clusters) > 0 })
	of.Holders = Only(r.Holders, func(h Holder) bool { return h.Cluster == cluster })
	of.Pods = Only(r.Pods, func(p PodState) bool { return p.Cluster == cluster })
	return &of
}

// Blackout is a period in which a whole cluster had no power.
type Blackout struct {
	Cluster     string
	From, Until time.Duration // Until is 0 if it lasted until the end of the run
}

// Powerless reports whether a whole cluster had no power at a time of the run.
func (r *Recording) Powerless(cluster string, at time.Duration) bool {
	return slices.ContainsFunc(r.Blackouts, func(b Blackout) bool { return b.Cluster == cluster && b.From <= at && (b.Until == 0 || at < b.Until) })
}

// InCluster returns a name with its cluster, "mysql-0 in west", or alone if the cluster is "".
func InCluster(name, cluster string) string {
	if cluster == "" {
		return name
	}
	return name + " in " + cluster
}

// Only returns the items that pass a test, or nil.
func Only[T any](all []T, keep func(T) bool) (kept []T) {
	for i := range all {
		if keep(all[i]) {
			kept = append(kept, all[i])
		}
	}
	return slices.Clip(kept)
}

// Link is what a link between two clusters has carried in a run.
type Link struct {
	Between      [2]string
	Bytes        int64         // in both directions
	Cost         float64       // in dollars
	LongestQueue time.Duration // the longest time that a message had to wait for bandwidth
}

// Cutover is the move of a database's writes from one set to another that follows it: from blue to green, to another cluster, or back.
type Cutover struct {
	From, To lang.Side
	How      string        // how the new set was put in charge: one of the constants below
	Back     bool          // the new set has been in charge before
	Began    time.Duration // when the old set was demoted, or else when the new one was promoted
	Ended    time.Duration // when the new set was promoted, or the move was undone; 0: neither happened
	Because  int           // the event of its beginning

	Paused  time.Duration // the longest time that a client had to wait for its first write after the move
	Waiting int           // clients that were still waiting for that at the end
	Refused int           // writes that clients gave up in that time

	Lost     int           // writes that the old set acknowledged, and that are missing at the end
	LostFrom time.Duration // the recovery point: when the first of them was acknowledged
	LostSpan time.Duration // the time from then to the last

	Stayed       int           // connections that went on using the old set after their Service had been switched
	StayedFor    time.Duration // the longest time
	StayedWrites int           // that the old set acknowledged over them
}

// The ways in which a cut-over ends.
const (
	WithToken    = "token"      // the new set had replayed every write of the demoted one
	WithoutToken = "no token"   // the old set was demoted, but nobody waited
	ByForce      = "force"      // the old set was not demoted
	ByChoice     = "choice"     // both took writes, and the other one was made to follow
	Undone       = "undone"     // the old set takes the writes again
	Unfinished   = "unfinished" // the old set was demoted, and none was promoted
)
