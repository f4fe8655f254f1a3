package runner

import (
	"context"
	"errors"

	"statefulsim/scenarios/objects"
	"statefulsim/sim/check"
)

// FixOptions say which changes a fix may have.
type FixOptions struct {
	Only    []string // the ids of the advice to follow; nil for the smallest set that survives most
	AsPatch bool     // the changes become a patch, so they need no place in the user's files
}

// ErrIncomplete is the error of Fix for a card with bugs: a missing result might speak against the changes.
var ErrIncomplete = errors.New("no fix was searched for and nothing was written, because some results are missing")

var errUntried = &Interrupted{"while trying changes: nothing was written"}

// Fix finds the changes for a card, and runs the drills with them.
func (r *Runner) Fix(ctx context.Context, c Checked, o FixOptions) (*check.Fix, error) {
	if len(c.Card.Bugs) > 0 {
		return nil, ErrIncomplete
	}
	search := check.Search{Check: r.checkChanged, Only: o.Only, Anywhere: o.AsPatch, Locate: locate}
	if c.Source != nil {
		search.Editor = c.Source.Editor(ctx)
	}
	fix, err := search.Fix(ctx, c.Files, c.Card)
	r.Progress("")
	if err == nil && ctx.Err() != nil {
		return nil, errUntried
	}
	return fix, err
}

// checkChanged runs some drills, or all for nil, on changed manifests.
func (r *Runner) checkChanged(ctx context.Context, files *objects.Given, drills []string) (*check.Card, error) {
	label := "with the changes made: "
	if drills != nil {
		label = "without one of the changes: "
	}
	var work *check.Schedule
	suite, err := r.Suite(ctx, files)
	if err == nil && ctx.Err() == nil {
		work = suite.Schedule(drills)
		err = r.isolatedCopy(label).drill(ctx, work, files)
	}
	switch {
	case ctx.Err() != nil:
		return nil, errUntried
	case err != nil:
		return nil, enclosed(err)
	}
	card := work.Card()
	if len(card.Bugs) > 0 { // the missing result might speak against the changes
		return nil, enclosed(&card.Bugs[0])
	}
	return card, nil
}
