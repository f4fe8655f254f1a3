package runner

import (
	"context"
	"fmt"

	"statefulsim/scenarios"
	"statefulsim/scenarios/objects"
	"statefulsim/sim/check"
	"statefulsim/sim/check/repo"
	"statefulsim/sim/check/survey"
)

// CardOptions say how much of a card its reader needs.
type CardOptions struct {
	Brief bool // leave out the trials that the short card does not show
	Edits bool // find the values or patches that make each change in rendered manifests
}

// Checked is a workload with its card.
type Checked struct {
	Workload // without the parts whose start met a bug
	Card     *check.Card
	Suite    *check.Suite // which can replay the runs of the card
	Warnings []scenarios.Problem
}

// Card runs the drills on a workload. With an error, the result has what is known: the warnings if the manifests have
// started, and after an interruption the card of the runs that have ended, if any have.
func (r *Runner) Card(ctx context.Context, w Workload, o CardOptions) (Checked, error) {
	suite, used, err := r.start(ctx, w.Files)
	switch {
	case ctx.Err() != nil:
		return Checked{}, &Interrupted{"before the first drill"}
	case err != nil:
		return Checked{}, enclosed(err)
	}
	w.Files = used
	result := Checked{Workload: w, Suite: suite, Warnings: suite.Warnings()}
	work := suite.Schedule(nil)
	if o.Brief {
		work.Brief()
	}
	if err = r.drill(ctx, work, w.Files); err != nil {
		switch {
		case ctx.Err() == nil:
			return result, err
		case !work.Begun():
			return result, &Interrupted{"before the first run ended"}
		}
		done, known := work.Progress()
		err = &Interrupted{fmt.Sprintf("after %d of %d drills and trials: the card has what they came to", done, known)}
	}
	result.Card = work.Card()
	r.finish(ctx, result.Card, w.Source, o.Edits && err == nil)
	return result, err
}

// fullCard runs all drills and trials on one of several workloads. It returns no partial card.
func (r *Runner) fullCard(ctx context.Context, w Workload, edits bool) (survey.Result, error) {
	suite, err := r.Suite(ctx, w.Files)
	if err != nil {
		return nil, err
	}
	work := suite.Schedule(nil)
	if err := r.drill(ctx, work, w.Files); err != nil {
		return nil, err
	}
	card := work.Card()
	r.finish(ctx, card, w.Source, edits)
	return card, nil
}

// finish adds what is known of how the manifests of a card were rendered.
func (r *Runner) finish(ctx context.Context, card *check.Card, from *repo.Workload, edits bool) {
	card.Detailed = r.Detailed
	if from == nil {
		return
	}
	survey.Qualify(card, from)
	if edits {
		card.FindEdits(from.Editor(ctx), from.Files)
		r.Progress("")
	}
}

// Region compares the ways to get over the loss of the region, instead of running the drills.
func (r *Runner) Region(ctx context.Context, files *objects.Given) (*check.Region, []scenarios.Problem, error) {
	options := r.Options
	options.Drills = []string{} // nil would mean all
	suite, err := check.New(ctx, files, "", files.Names(), options)
	if err != nil {
		return nil, nil, err
	}
	warnings := suite.Warnings()
	region, err := suite.Region(ctx)
	return region, warnings, err
}
