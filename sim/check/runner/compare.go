package runner

import (
	"context"
	"errors"
	"fmt"

	"statefulsim/scenarios/objects"
	"statefulsim/sim/check/against"
	"statefulsim/sim/check/repo"
	"statefulsim/sim/check/survey"
	"statefulsim/sim/engine/defect"
	"statefulsim/sim/engine/fleet"
	"statefulsim/sim/view/termtext"
)

// Change is two versions of some manifests.
type Change struct {
	Before, After *objects.Given

	// strict makes an unusable old version an error. That is only for files: nobody can correct a revision, so it must
	// not stop the change that replaces it.
	strict bool
}

// ChangeOf reads the old version of the plain manifests at some paths. It may wait for standard input.
func (r *Runner) ChangeOf(ctx context.Context, paths []string, after *objects.Given) (Change, error) {
	before, isRevision, err := against.Before(ctx, r.Input.Against, paths, r.Input.Recursive, r.Input.Stdin)
	if err != nil {
		return Change{}, err
	}
	return Change{Before: repo.InNamespace(before, r.Input.Namespace), After: after, strict: !isRevision}, nil
}

// Comparison parses both versions. The error is an against.BeforeError if the old files cannot be used.
func (r *Runner) Comparison(c Change) (*against.Comparison, error) {
	comparison, err := against.New(c.Before, c.After, r.Options)
	if c.strict || !errors.As(err, &against.BeforeError{}) {
		return comparison, err
	}
	r.warnOfOldVersion(err)
	return against.New(&objects.Given{}, c.After, r.Options)
}

func (r *Runner) warnOfOldVersion(err error) {
	r.Warn(fmt.Sprintf("the manifests of %s cannot be used, so everything counts as new:\n%v",
		termtext.Harmless(r.Input.Against[0]), err))
}

// Compare runs the drills on both versions. After a late interruption it returns a report beside the error.
func (r *Runner) Compare(ctx context.Context, comparison *against.Comparison) (*against.Report, error) {
	report, err := r.runComparison(ctx, comparison)
	r.Progress("")
	switch {
	case report == nil && ctx.Err() != nil:
		return nil, &Interrupted{"before the drills of both versions had ended: nothing is compared"}
	case report == nil:
		return nil, enclosed(err)
	case report.Interrupted:
		return report, &Interrupted{"during the search for causes: the report has all findings"}
	}
	return report, err
}

// compareAmong is Compare for one of several workloads.
func (r *Runner) compareAmong(ctx context.Context, before, after *objects.Given) (survey.Result, error) {
	comparison, err := r.Comparison(Change{Before: before, After: after})
	if err != nil {
		return nil, err
	}
	report, err := r.runComparison(ctx, comparison)
	if report == nil {
		return nil, err
	}
	return report, nil
}

func (r *Runner) runComparison(ctx context.Context, comparison *against.Comparison) (*against.Report, error) {
	comparison.Progress = r.Progress
	report, err := comparison.Run(ctx, r.pool)
	if report != nil {
		report.Detailed = r.Detailed
	}
	return report, err
}

// pool is the against.Pool of the worker processes.
func (r *Runner) pool(ctx context.Context, data []byte, next func() []uint64, take func(uint64, []byte) error) error {
	fail := func(task uint64, bug defect.Bug) error { return take(task, against.Failed(bug)) }
	return r.Workers.Handing(fleet.Frame(data)).Isolated(fail).Rounds(ctx, next, take)
}
