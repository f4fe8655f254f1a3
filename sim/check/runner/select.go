package runner

import (
	"context"
	"fmt"

	"statefulsim/scenarios"
	"statefulsim/sim/check/repo"
	"statefulsim/sim/check/survey"
	"statefulsim/sim/view/inventory"
)

// Target is a chart, an overlay or a directory that has to be rendered.
type Target struct {
	Repository *repo.Repository
	Shape      repo.Shape
	Path       string // as the user gave it
	Workload   string // the name of the one to take; may be ""
	NeedsOne   bool   // a Fix, a Region or saved drills are wanted, which take one workload
}

// Scope is how much of a target is checked.
type Scope int

// The scopes, each with what the caller does next.
const (
	OneWorkload    Scope = iota // Card or Region, with Selection.Source
	OneChange                   // Compare, with Selection.Change
	AllWorkloads                // Survey
	PlainManifests              // read the directory as "kubectl apply -f" does, since the options cannot take all of it
)

// Selection is what is checked of a target.
type Selection struct {
	Scope     Scope
	Source    *repo.Workload      // with OneWorkload and OneChange
	Change    Change              // with OneChange
	Workloads []survey.Workload   // with AllWorkloads
	Warnings  []scenarios.Problem // from rendering; also beside an error

	path      string
	pairs     []repo.Pair // both versions of each of Workloads, if a change is checked
	unchanged int
	leftOut   inventory.List
}

// Select renders a target, and decides which of its workloads are checked.
func (r *Runner) Select(ctx context.Context, t Target) (s Selection, err error) {
	wholeTree := t.Shape == repo.Tree && t.Workload == ""
	if wholeTree && r.Input.againstFiles() && r.directoryAt(t.Path) != nil {
		return selectPlain(ctx)
	}
	only, found, err := r.render(ctx, t)
	warnings := t.Repository.Warnings()
	r.Progress("")
	switch isChange := r.Input.Against != nil; {
	case ctx.Err() != nil:
		err = &Interrupted{"while the manifests were rendered"}
	case err != nil:
	case isChange && only != nil:
		s, err = r.selectChangeOf(ctx, t, only)
	case isChange:
		s, err = r.selectChanged(ctx, t, found)
	case only != nil:
		s, err = r.selectOne(t, only)
	default:
		s, err = r.selectAmong(ctx, t, found)
	}
	s.path, s.Warnings = t.Path, warnings
	return s, err
}

// render returns one workload if that is all there is to a target, and otherwise all that a scan finds.
func (r *Runner) render(ctx context.Context, t Target) (only *repo.Workload, found *repo.Found, err error) {
	if t.Shape == repo.Single {
		only, err = t.Repository.Render(ctx)
	}
	if only != nil {
		// Only a scan tells whether what an overlay leaves out has changed.
		needsScan := r.Input.Against != nil && only.Unknown() != nil && !t.Repository.IsChart()
		if !needsScan {
			r.MarkChecked(only.Files)
			return only, nil, err
		}
	}
	if err == nil {
		found, err = t.Repository.Scan(ctx)
	}
	if found != nil {
		for _, w := range found.Workloads {
			r.MarkChecked(w.Files)
		}
	}
	return nil, found, err
}

func (r *Runner) selectAmong(ctx context.Context, t Target, found *repo.Found) (Selection, error) {
	all := survey.Divide(found.Workloads, r.Options)
	switch {
	case t.Workload != "":
		w, err := survey.Choose(all, t.Workload)
		if err != nil {
			return Selection{}, err
		}
		return r.selectOne(t, w)
	case !t.NeedsOne || len(all) == 0:
		leftOut := survey.LeftOut(found.Skipped, found.Unsimulated)
		return Selection{Scope: AllWorkloads, Workloads: all, leftOut: leftOut}, nil
	case len(all) == 1:
		return r.selectOne(t, all[0].Workload)
	case r.directoryAt(t.Path) != nil:
		return selectPlain(ctx)
	}
	return Selection{}, fmt.Errorf("--save, --fix, --write, --patch and --survive take one workload, and there are %d: "+
		"add --workload %s, for example", len(all), all[0].ID)
}

// selectPlain selects the directory that has just been read. The caller goes on with a new context, so an interruption
// during that read would be lost unless it is reported here.
func selectPlain(ctx context.Context) (Selection, error) {
	if ctx.Err() != nil {
		return Selection{}, &Interrupted{"while the manifests were read"}
	}
	return Selection{Scope: PlainManifests}, nil
}

func (r *Runner) selectOne(t Target, w *repo.Workload) (Selection, error) {
	if err := survey.Usable(w, r.Options); err != nil {
		return Selection{}, err
	}
	return Selection{Scope: OneWorkload, Source: w}, r.LoadAnswers([]string{t.Path, w.Path()})
}
