package runner

import (
	"context"
	"errors"
	"fmt"

	"statefulsim/scenarios"
	"statefulsim/scenarios/objects"
	"statefulsim/sim/check"
	"statefulsim/sim/check/repo"
	"statefulsim/sim/check/survey"
	"statefulsim/sim/engine/defect"
	"statefulsim/sim/view/termtext"
)

// SurveyOptions say what the reader of a repository's report needs.
type SurveyOptions struct {
	Edits     bool // as in CardOptions
	Directory bool // also check the directory's own manifests together: see survey.Report.Directory

	Command func(survey.Workload) string // returns the command that shows all of a workload
}

// Survey checks or compares each selected workload. Unusable manifests and bugs end only their own workload. An
// interruption is no error: the report says so.
func (r *Runner) Survey(ctx context.Context, s Selection, o SurveyOptions) (*survey.Report, error) {
	defer r.Progress("")
	// An unknown drill is the user's mistake, and not that of each workload.
	if _, err := check.Read(&objects.Given{}, check.Options{Drills: r.Options.Drills}); err != nil {
		return nil, err
	}
	if r.Watching.Must {
		if d := r.directoryAt(s.path); d != nil {
			r.Watching.Given = r.Watching.Given.With(d.rules)
		}
	}
	r.Options.Partial = true
	report := &survey.Report{
		Change: r.Input.Against != nil, Unchanged: s.unchanged, Inventory: s.leftOut, Detailed: r.Detailed,
	}
	for i := 0; i < len(s.Workloads) && !report.Interrupted; i++ {
		if err := r.addWorkload(ctx, report, s, i, o); err != nil {
			return nil, err
		}
	}
	if o.Directory && !report.Interrupted {
		path := termtext.Harmless(s.path)
		err := report.Bugs.Isolate("directory "+s.path, func() error {
			return r.isolatedCopy(path+": ").addDirectory(ctx, report, s)
		})
		report.Interrupted = ctx.Err() != nil
		if err != nil && !report.Interrupted {
			r.Warn(fmt.Sprintf("the manifests in %s cannot be checked together: %v", path, err))
		}
	}
	report.Judge()
	return report, nil
}

// addWorkload adds the i-th workload to a report. It returns only errors that would stop the others too.
func (r *Runner) addWorkload(ctx context.Context, report *survey.Report, s Selection, i int, o SurveyOptions) error {
	w := s.Workloads[i]
	command := o.Command(w)
	one := r.isolatedCopy(fmt.Sprintf("%s (%d of %d): ", termtext.Harmless(w.ID), i+1, len(s.Workloads)))
	one.Progress("starting")
	err := defect.Guard("workload "+w.ID, func() error {
		result, err := one.resultOf(ctx, s, i, o)
		if err == nil && ctx.Err() == nil {
			report.Add(w, result, command)
		}
		return err
	})
	r.answers = one.answers // they count only for this workload, but StrayAnswers looks at all

	_, unusable := errors.AsType[scenarios.Problems](err)
	_, skipped := errors.AsType[*repo.Skip](err)
	switch bug := defect.In("", err); {
	case ctx.Err() != nil:
		report.Interrupted = true
	case bug != nil:
		bug.Item = "all drills"
		report.Add(w, survey.Unchecked(*bug), command)
	case unusable || skipped:
		report.Inventory.Add(survey.Unusable(w.Workload, err, command).Entry())
	default:
		return err
	}
	return nil
}

func (r *Runner) resultOf(ctx context.Context, s Selection, i int, o SurveyOptions) (survey.Result, error) {
	w := s.Workloads[i].Workload
	if err := r.LoadAnswers([]string{s.path, w.Path()}); err != nil {
		return nil, err
	}
	if err := survey.Usable(w, r.Options); err != nil {
		return nil, err
	}
	if r.Input.Against != nil {
		before, after := s.pairs[i].Files()
		return r.compareAmong(ctx, before, after)
	}
	return r.fullCard(ctx, Workload{Files: w.Files, Source: w}, o.Edits)
}
