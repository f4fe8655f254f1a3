package whatif

import (
	"slices"
	"time"

	"statefulsim/controller/store"
	"statefulsim/sim"
	"statefulsim/sim/internal/measure"
	"statefulsim/sim/trace"
	"statefulsim/sim/whatif/workloads"
)

// database is software that needs a majority or a primary, while a recording is read.
type database struct {
	first   *tally
	voters  []*tally
	periods []sim.Primary // of its primaries; nil unless it needs one and the run has played its protocol
}

// know tells the workloads what their software needs, and notes what is so before the question.
func (r *reader) know(databases []*workloads.Database) {
	periods := map[string][]sim.Primary{}
	for _, p := range r.rec.Primaries {
		periods[p.Set] = append(periods[p.Set], p)
	}
	for _, known := range databases {
		d := &database{}
		for _, m := range known.Members {
			t := r.tallies[Ref{m.Namespace, m.Kind, m.Name}]
			switch {
			case t == nil:
			case known.Needs == workloads.Majority && m.Votes:
				t.of, d.voters = d, append(d.voters, t)
			case known.Needs == workloads.Primary:
				t.of, d.voters, d.periods = d, append(d.voters, t), append(d.periods, periods[trace.Name(m.Namespace, m.Name)]...)
			}
		}
		if len(d.voters) == 0 {
			continue
		}
		if d.first = d.voters[0]; known.Needs == workloads.Majority {
			d.first.Majority, d.first.Voting = known.Quorum(), known.Voters
		} else if d.periods == nil {
			d.first.Primary = known.Primary.Pod
		}
		r.noteDatabase(d, 0, r.before)
		d.first.NoMajority.Already, d.first.NoPrimary.Already = d.first.NoMajority.Lasts, d.first.NoPrimary.Lasts
	}
}

// noteDatabase takes in the present counts of a database's workloads. One that is scaled to 0 is not meant to serve.
func (r *reader) noteDatabase(d *database, at time.Duration, view *store.View) {
	t, ready, wants := d.first, 0, 0
	for _, voter := range d.voters {
		ready, wants = ready+voter.End.Ready, wants+r.wants(voter, view)
	}
	t.close(at)
	t.Voting = min(t.Voting, ready)
	t.NoMajority.set(at, wants > 0 && ready < t.Majority)
	t.NoPrimary.set(at, wants > 0 && t.Primary != "" && r.pods[store.Key{Kind: store.Pod, Namespace: t.Namespace, Name: t.Primary}].Ready == 0)
	t.Touched = t.Touched || t.NoMajority.Caused() || t.NoPrimary.Caused()
}

// withoutPrimary returns the time between the periods of the primaries.
func (d *database) withoutPrimary(asked, end time.Duration) (s Span) {
	for _, gap := range measure.WithoutPrimary(d.periods, asked, end) {
		if s.For == 0 {
			s.Since = gap.From - asked
		}
		s.For, s.Lasts = s.For+gap.Length(), gap.Open
	}
	s.Already = !slices.ContainsFunc(d.periods, func(p sim.Primary) bool { return p.From <= asked && asked <= p.Until })
	if d.first.Wants == 0 {
		return Span{}
	}
	return s
}
