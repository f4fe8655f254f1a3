package check

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"statefulsim/sim"
)

// This file keeps luck out of verdicts. One run is one way in which a failure can go. Where the way matters, the run is
// repeated in the orders of races.go and the placements of placement.go, and the worst ending counts.

// Odds says how often a run ended as its result does, if its repetitions did not all end alike.
type Odds struct {
	DecidedBy string `json:"decidedBy"` // "race" or "placement"
	Occurred  int    `json:"occurred"`
	Tried     int    `json:"tried"`
	Order     string `json:"order,omitempty"` // that was forced in the reported run
	Seed      uint64 `json:"seed"`            // of the reported run
}

// The values of Odds.DecidedBy.
const (
	byRace      = "race"
	byPlacement = "placement"
)

func (o *Odds) clause() Clause {
	if o.DecidedBy == byPlacement {
		return Clause{placementDecides, fmt.Sprintf("it happened with %d of %d placements", o.Occurred, o.Tried)}
	}
	often := fmt.Sprintf("it happened in %d of %d runs", o.Occurred, o.Tried)
	return Clause{raceDecides, joined(", such as when ", often, o.Order)}
}

// The beginnings of notes about luck, which sim explain knows as terms.
const (
	raceDecides      = "a race decides this"
	placementDecides = "placement decides this"
)

// played is a run that has come to rest.
type played struct {
	run
	rec    *sim.Recording
	result Result
}

// outcome returns the result of a run's worst case.
func (b *Suite) outcome(ctx context.Context, r run) (Result, error) {
	_, result, err := b.playToRest(ctx, r)
	return result, err
}

// playToRest returns the worst case of a run. Its recording may have other steps and another seed than the run.
func (b *Suite) playToRest(ctx context.Context, r run) (*sim.Recording, Result, error) {
	search := worstCase{world: b}
	err := search.find(ctx, r)
	return search.worst.rec, search.worst.result, err
}

// outcomeWithOdds is outcome, and also tells how often the worst case occurred.
func (b *Suite) outcomeWithOdds(ctx context.Context, r run) (Result, error) {
	search := worstCase{world: b, counts: true}
	if err := search.find(ctx, r); err != nil {
		return Result{}, err
	}
	result := search.worst.result
	if result.Odds = search.odds(); result.Odds != nil {
		result.note(result.Odds.clause())
	}
	return result, nil
}

// worstCase is the search for the worst way in which one run can end. Of the repetitions that fail it keeps the first,
// so a search that stops there reports the same run as one that goes on to count.
type worstCase struct {
	world  *Suite
	counts bool

	worst     played
	endings   []ending // of all repetitions
	decidedBy string
}

// ending is what repetitions have to agree on. Their figures always differ.
type ending struct {
	verdict string
	fails   bool
}

func endingOf(r *Result) ending { return ending{r.Verdict, r.fails()} }

// How many other seeds a search draws.
const (
	seedsToCount = 2 // if the run has failed already
	seedsToFind  = 6
)

func (w *worstCase) find(ctx context.Context, r run) error {
	r.in, w.decidedBy = w.world, byRace
	if err := w.try(ctx, r); err != nil || w.done() {
		return err
	}
	first := w.worst
	if w.world.placementIsOpen(&r) {
		w.decidedBy = byPlacement
		return w.tryPlacements(ctx, &r)
	}
	for _, ordered := range w.world.orders(&first) {
		if err := w.try(ctx, ordered); err != nil || w.done() {
			return err
		}
	}
	if w.odds() != nil || w.world.isCloseCall(&first) {
		return w.trySeeds(ctx, &r)
	}
	return nil
}

// trySeeds is for the races that no order of steps can force, such as those within a protocol.
func (w *worstCase) trySeeds(ctx context.Context, r *run) error {
	for n := 1; n <= seedsToFind; n++ {
		isFound := w.worst.result.Verdict == Lost || w.worst.result.Verdict == No
		if isFound && len(w.endings) > seedsToCount || w.done() {
			break
		}
		runs, err := w.world.withOtherSeed(ctx, r.drill, n)
		if len(runs) > 0 {
			err = w.try(ctx, r.counterpart(runs))
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// tryPlacements lets the scheduler draw again, and repeats the run once for each new way of crowding the members.
func (w *worstCase) tryPlacements(ctx context.Context, r *run) error {
	endingWith := map[crowding]ending{r.crowding(): w.endings[0]}
	for n := 1; n <= seedsToFind && !w.done(); n++ {
		runs, err := w.world.withOtherSeed(ctx, r.drill, n)
		if err != nil {
			return err
		}
		if len(runs) == 0 {
			continue
		}
		crowded := mostCrowded(runs)
		if end, known := endingWith[crowded.crowding()]; known {
			w.endings = append(w.endings, end)
			continue
		}
		if err := w.try(ctx, crowded); err != nil {
			return err
		}
		endingWith[crowded.crowding()] = w.endings[len(w.endings)-1]
	}
	return nil
}

// try makes one repetition, and keeps it if it is the worst so far.
func (w *worstCase) try(ctx context.Context, r run) error {
	rec, result, err := r.in.playOnce(ctx, r)
	if err != nil {
		return err
	}
	differs := endingOf(&result) != endingOf(&w.worst.result)
	isWorse := w.fails(&result) || differs && worse(&result, &w.worst.result)
	if w.endings == nil || isWorse && !w.fails(&w.worst.result) {
		w.worst = played{r, rec, result}
	}
	w.endings = append(w.endings, endingOf(&result))
	return nil
}

// fails does not count what a cache loses, since another repetition may end in a way that is not accepted.
func (w *worstCase) fails(r *Result) bool { return r.fails() && !w.world.forgets(r) }

func (w *worstCase) done() bool { return !w.counts && w.fails(&w.worst.result) }

// odds returns nil if all repetitions have ended alike.
func (w *worstCase) odds() *Odds {
	o := &Odds{DecidedBy: w.decidedBy, Tried: len(w.endings), Order: w.worst.order, Seed: w.worst.in.seed}
	for _, end := range w.endings {
		if end == endingOf(&w.worst.result) {
			o.Occurred++
		}
	}
	if o.Occurred == o.Tried {
		return nil
	}
	return o
}

// withOtherSeed returns the runs of a drill with the n-th other seed; none if the pods do not start with it.
func (b *Suite) withOtherSeed(ctx context.Context, d *Drill, n int) ([]run, error) {
	const stride = 100 // trials and comparisons use the next few seeds, and should not repeat each other's runs
	for len(b.reseeded) < n {
		base := *b.base
		base.assumed = slices.Clone(base.assumed) // a start adds to these
		other := &Suite{base: &base, seed: b.seed + stride*uint64(len(b.reseeded)+1)}
		if err := other.begin(ctx, nil); err != nil {
			return nil, err
		}
		b.reseeded = append(b.reseeded, other)
	}
	if other := b.reseeded[n-1]; other.starts() {
		return d.runs(other), nil
	}
	return nil, nil
}

// counterpart returns the run of another world that hits the same pods, or else its first.
func (r *run) counterpart(runs []run) run {
	hitsSame := func(other run) bool {
		if r.pods != nil {
			return slices.Contains(other.pods, r.pods[0])
		}
		return other.what == r.what && other.set == r.set
	}
	return runs[max(slices.IndexFunc(runs, hitsSame), 0)]
}

// note adds what luck has decided about a result.
func (r *Result) note(notes ...Clause) {
	for _, n := range notes {
		if !slices.Contains(r.Chances, n) {
			r.Chances, r.Luck = append(r.Chances, n), append(r.Luck, n.String())
		}
	}
}

// luck returns what is chance about the runs of a drill.
func (r *row) luck() (all []Clause) {
	for _, run := range r.runs {
		all = append(all, run.Chances...)
		if run.Exposed != "" && !r.loses() && !r.doubtful(lossFigure) {
			all = append(all, Clause{"nothing was lost this time, but writes can be", run.Exposed})
		}
	}
	slices.SortFunc(all, func(a, b Clause) int { return cmp.Compare(a.String(), b.String()) })
	return slices.Compact(all)
}
