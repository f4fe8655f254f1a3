package check

import (
	"context"
	"slices"
	"time"

	"statefulsim/sim/check/rules"
	"statefulsim/sim/internal/measure"
)

// Aspect is a way in which a drill costs something.
type Aspect string

// The aspects.
const (
	Loss     Aspect = "loss"     // 1 if writes are lost, and AllData if all data is
	Failure  Aspect = "failure"  // 1 if the verdict is No
	Outage   Aspect = "outage"   // the seconds for which a client has no success, or Forever
	Handwork Aspect = "handwork" // 1 if someone has to step in
	Refusal  Aspect = "refusal"  // the seconds for which a Service takes no new connections, or its outage if that is longer
)

// Figures that stand for more than a number.
const (
	AllData = float64(measure.AllData)
	Forever = 1e9
)

// Cost is one aspect of a drill, in its worst run.
type Cost struct {
	Drill  string
	Aspect Aspect
	Use    // for a time, of the Service; for a loss, whether any client writes
	Worst  float64
	Unsure bool   // in some run the figure is not simulated: it may be worse than Worst
	Reason Clause // of the worst run
}

// Outcome returns the outcome that has only this cost.
func (c Cost) Outcome() measure.Outcome {
	switch {
	case c.Aspect == Loss:
		return measure.Outcome{Loss: measure.Loss{Extent: measure.Extent(c.Worst)}}
	case c.Aspect == Failure:
		return measure.Outcome{Failed: c.Worst > 0}
	case c.Aspect == Handwork:
		return measure.Outcome{NeedsPerson: c.Worst > 0}
	case c.Worst == Forever:
		return measure.Outcome{Down: true}
	}
	return measure.Outcome{Downtime: time.Duration(c.Worst * float64(time.Second))}
}

// Costs are those of the start, and of the drills that have results.
func (b *Suite) Costs(results []Result) (all []Cost) {
	all = []Cost{{Drill: starting.ID, Aspect: Failure}}
	if !b.baseline.Survived() {
		all[0].Worst, all[0].Reason = 1, b.baseline.Cause.Clause
	}
	for i := range results {
		for _, c := range b.costsOf(&results[i]) {
			at := slices.IndexFunc(all, func(o Cost) bool { return o.Drill == c.Drill && o.Aspect == c.Aspect && o.Use == c.Use })
			switch {
			case at < 0:
				all = append(all, c)
			case c.Worst > all[at].Worst:
				c.Unsure = c.Unsure || all[at].Unsure
				all[at] = c
			default:
				all[at].Unsure = c.Unsure || all[at].Unsure
			}
		}
	}
	return all
}

// Measure makes the runs of one drill, and returns their costs and that of the start. The error is that of ctx or of sim.Run.
func (b *Suite) Measure(ctx context.Context, drill string) ([]Cost, error) {
	var results []Result
	for _, i := range b.Runs([]string{drill}) {
		r, err := b.Run(ctx, i)
		if err != nil {
			return nil, err
		}
		results = append(results, r)
	}
	return b.Costs(results), nil
}

// costsOf returns the costs of one run.
func (b *Suite) costsOf(r *Result) (all []Cost) {
	add := func(aspect Aspect, use Use, figure float64, unsure bool) {
		if unsure = unsure || !r.telling(); unsure {
			figure = 0
		}
		all = append(all, Cost{r.Drill, aspect, use, figure, unsure, r.Cause.Clause})
	}
	one := map[bool]float64{true: 1}
	o := r.outcome()
	lost := float64(o.Loss.Extent)
	written := slices.ContainsFunc(b.base.Sets, func(s rules.Set) bool { return s.Written && b.focus.has(&s) })
	add(Loss, Use{Writes: written}, lost, lost == 0 && (r.doubts(lossFigure) || r.unserved())) // nobody can read what is left
	add(Failure, Use{}, one[o.Failed], false)
	if !r.waitsSafely() {
		add(Handwork, Use{}, one[o.NeedsPerson], !r.Survived())
	}
	for _, s := range r.Services {
		use, is := b.useOf(s.Name)
		switch {
		case is && s.Down:
			add(Outage, use, Forever, false)
		case is:
			add(Outage, use, s.Outage, r.doubts(outageFigure))
			add(Refusal, use, max(s.Outage, s.NoEndpoints), r.doubts(outageFigure))
		}
	}
	return all
}

// useOf returns what the clients of a Service do that matters most, if it leads to a set in the focus.
func (b *Suite) useOf(service string) (use Use, found bool) {
	for _, c := range b.base.clients {
		if u := c.use(); u.Service == service && slices.ContainsFunc(b.base.Sets, func(s rules.Set) bool { return b.focus.has(&s) && leadsTo(c.service, &s) }) {
			use, found = Use{service, use.Writes || u.Writes}, true
		}
	}
	return use, found
}
