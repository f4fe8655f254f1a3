package runner

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"slices"

	"statefulsim/scenarios/objects"
	"statefulsim/sim/check/confined"
	"statefulsim/sim/check/repo"
	"statefulsim/sim/check/survey"
	"statefulsim/sim/view/termtext"
)

var errOldUnrendered = &Interrupted{"while the old manifests were rendered"}

// againstFiles reports whether the old version is given as manifests, and not as one revision or directory.
func (in Input) againstFiles() bool {
	if len(in.Against) != 1 {
		return len(in.Against) > 1
	}
	info, err := os.Stat(in.Against[0])
	return in.Against[0] == objects.Stdin || err == nil && !info.IsDir()
}

// selectChanged renders the old version of a repository too, and selects the workloads that differ.
func (r *Runner) selectChanged(ctx context.Context, t Target, found *repo.Found) (Selection, error) {
	old, err := r.oldRepository(ctx, t)
	if err != nil {
		return Selection{}, err
	}
	before, _ := old.Scan(ctx)
	r.Progress("")
	if ctx.Err() != nil {
		return Selection{}, errOldUnrendered
	}
	pairs, unchanged, skipped := repo.Changed(before, found)
	all := survey.Named(pairs)
	if t.Workload == "" {
		leftOut := survey.LeftOut(skipped, nil)
		return Selection{Scope: AllWorkloads, Workloads: all, pairs: pairs, unchanged: unchanged, leftOut: leftOut}, nil
	}
	chosen, err := survey.Choose(all, t.Workload)
	if err != nil {
		return Selection{}, fmt.Errorf("among what has changed: %w", err)
	}
	s := Selection{Scope: OneChange, Source: chosen}
	at := slices.IndexFunc(all, func(w survey.Workload) bool { return w.Workload == chosen })
	s.Change.Before, s.Change.After = pairs[at].Files()
	return s, nil
}

// selectChangeOf selects both versions of a chart or an overlay.
func (r *Runner) selectChangeOf(ctx context.Context, t Target, w *repo.Workload) (Selection, error) {
	before, err := r.oldManifests(ctx, t)
	return Selection{Scope: OneChange, Source: w, Change: Change{Before: before, After: w.Files}}, err
}

// oldManifests reads those of a chart or an overlay from files, or renders them from a revision or a directory.
func (r *Runner) oldManifests(ctx context.Context, t Target) (*objects.Given, error) {
	if in := r.Input; in.againstFiles() {
		files, err := confined.Manifests(in.Against, in.Recursive, in.Stdin)
		if err != nil {
			return nil, err
		}
		return repo.InNamespace(files, in.Namespace), nil
	}
	old, err := r.oldRepository(ctx, t)
	if err != nil {
		return nil, err
	}
	files, err := old.Manifests(ctx)
	r.Progress("")
	if ctx.Err() != nil {
		return nil, errOldUnrendered
	}
	if err != nil {
		r.warnOfOldVersion(err)
	}
	return cmp.Or(files, &objects.Given{}), nil
}

func (r *Runner) oldRepository(ctx context.Context, t Target) (*repo.Repository, error) {
	name := r.Input.Against[0]
	old, err := t.Repository.At(ctx, name)
	if err == nil && len(r.Input.Against) > 1 {
		err = errors.New("a repository is compared with one revision or directory")
	}
	if err != nil {
		return nil, fmt.Errorf("--against %s: %w", termtext.Harmless(name), err)
	}
	return old, nil
}
