//go:build !js

package explore

import (
	"cmp"
	"context"
	"errors"
	"os"
	"slices"
	"time"

	"statefulsim/sim/engine/fleet"
)

// Campaign is a search over many seeds. It keeps one scenario for each finding: the simplest.
type Campaign struct {
	Search  *Search
	Seeds   Seeds         // those that the journal has are skipped
	Limit   time.Duration // after which no further seed starts; 0 for none
	Journal *Journal

	// Save writes the scenario of a result, and returns its file, or "" if that is impossible. The campaign deletes the
	// file when it has saved a simpler scenario.
	Save func(*Result) (file string)

	began time.Time
	seen  Summary
	kept  []keptFile
}

// JournalError says that a result could not be added to the journal.
type JournalError struct{ Err error }

func (e *JournalError) Error() string { return e.Err.Error() }

// keptFile is a finding with the file of its simplest scenario; "" if it could not be written.
type keptFile struct {
	Result
	file string
}

// Begin starts the clock, and runs the scenario without any fault. If that breaks something, no seed is worth trying,
// and Begin returns the result, even beside a *JournalError.
func (c *Campaign) Begin(ctx context.Context) (breaks *Result, err error) {
	c.Seeds.Done, c.seen, c.began = c.Journal.Done(), Summarize(c.Journal.Results), time.Now()
	breaks, err = c.Search.Rehearse(ctx, c.Seeds.First)
	if err = cmp.Or(err, ctx.Err()); err != nil {
		return nil, err
	}
	if breaks != nil && !c.Seeds.Done[c.Seeds.First] {
		err = c.add(breaks)
	}
	return breaks, err
}

// Took returns the time since Begin.
func (c *Campaign) Took() time.Duration { return time.Since(c.began) }

// Run has workers try the seeds. They call Search.TakeOver, and serve Search.Seed. The death of one is a finding.
func (c *Campaign) Run(ctx context.Context, workers fleet.Fleet, progress func(Summary)) error {
	take := func(_ uint64, r Result) error {
		if err := c.add(&r); err != nil {
			return err
		}
		progress(c.seen)
		return nil
	}
	workers.Failed = func(seed uint64, err error) error {
		if _, ended := errors.AsType[*fleet.WorkerEnded](err); ended {
			return take(seed, BrokenSeed(seed, err))
		}
		return err
	}
	return workers.Handing(c.Search.HandOver()).Run(ctx, c.inTime, fleet.Decoded(take))
}

// inTime yields seeds until the time is up.
func (c *Campaign) inTime(yield func(uint64) bool) {
	for seed := range c.Seeds.All() {
		timeIsUp := c.Limit > 0 && c.Took() > c.Limit
		if timeIsUp || !yield(seed) {
			return
		}
	}
}

// add keeps the result of a seed: first its scenario, since the journal may be unwritable.
func (c *Campaign) add(r *Result) error {
	if r.Scenario != "" {
		c.keep(r)
	}
	c.seen.Add(r)
	if err := c.Journal.Add(*r); err != nil {
		return &JournalError{err}
	}
	return nil
}

// keep saves the scenario of a result, unless the same was found with a simpler one.
func (c *Campaign) keep(r *Result) {
	was := c.keptFor(r)
	if r.Compare(&was.Result) >= 0 {
		return
	}
	if file := c.Save(r); file != "" {
		os.Remove(was.file)
		*was = keptFile{*r, file}
	}
}

// keptFor returns what is kept of a result's finding. If the finding is new to this process, it saves the result.
func (c *Campaign) keptFor(r *Result) *keptFile {
	at := slices.IndexFunc(c.kept, func(k keptFile) bool { return k.Is(r) })
	if at < 0 {
		at = len(c.kept)
		c.kept = append(c.kept, keptFile{*r, c.Save(r)})
	}
	return &c.kept[at]
}

// Replay returns the file and the seed that replay a finding. The file is "" if it could not be written. A finding
// from before the search was resumed is saved now.
func (c *Campaign) Replay(r *Result) (file string, seed uint64) {
	kept := c.keptFor(r)
	return kept.file, kept.Seed
}
