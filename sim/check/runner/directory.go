package runner

import (
	"bytes"
	"context"
	"slices"

	"statefulsim/scenarios"
	"statefulsim/scenarios/objects"
	"statefulsim/sim/check"
	"statefulsim/sim/check/repo"
	"statefulsim/sim/check/survey"
)

// directory is a repository's directory as "kubectl apply -f" reads it. Scripts rely on the results for these
// manifests, and keep getting them when the repository has further workloads.
type directory struct {
	files *objects.Given
	rules scenarios.Alerts // the files of alerting rules beside the manifests
}

// directoryAt returns nil unless the directory's own manifests can be used, and have a stateful workload.
func (r *Runner) directoryAt(path string) *directory {
	files, err := r.Input.Root.Manifests([]string{path}, r.Input.Recursive, r.Input.Stdin)
	if err != nil {
		return nil // the scan of the repository reports unreadable files
	}
	d := &directory{rules: check.TakeRules(files)}
	d.files = repo.InNamespace(files, r.Input.Namespace)
	if reading, err := check.Read(d.files, r.Options); err != nil || len(reading.Groups()) == 0 {
		return nil
	}
	return d
}

// is reports whether a workload has exactly the directory's manifests, so that its drills need not run twice.
func (d *directory) is(w survey.Workload) bool {
	return d.rules.Rules == nil && slices.EqualFunc(d.files.Files, w.Files.Files, func(a, b objects.GivenFile) bool {
		return a.Name == b.Name && a.Namespace == b.Namespace && bytes.Equal(a.Data, b.Data)
	})
}

// addDirectory gives a report the result for the directory's own manifests.
func (r *Runner) addDirectory(ctx context.Context, report *survey.Report, s Selection) (err error) {
	d := r.directoryAt(s.path)
	if d == nil {
		return nil
	}
	// Several workloads share their files if these have several databases. Each then has only a part of the objects.
	same := slices.DeleteFunc(slices.Clone(s.Workloads), func(w survey.Workload) bool { return !d.is(w) })
	switch {
	case r.Input.Against != nil:
		report.Directory, err = r.compareDirectory(ctx, d, s.path)
	case len(same) == 1:
		report.Directory = report.ResultOf(same[0])
		return nil
	default:
		if !r.Watching.Must { // or else Survey has added them
			r.Watching.Given = r.Watching.Given.With(d.rules)
		}
		report.Directory, err = r.fullCard(ctx, Workload{Files: d.files}, false)
	}
	if err == nil {
		report.Bugs.AddFrom("directory "+s.path, report.Directory.Brief().Bugs)
	}
	return err
}

func (r *Runner) compareDirectory(ctx context.Context, d *directory, path string) (survey.Result, error) {
	change, err := r.ChangeOf(ctx, []string{path}, d.files)
	if err != nil {
		return nil, err
	}
	change.strict = false // as for the workloads of the repository
	comparison, err := r.Comparison(change)
	if err != nil {
		return nil, err
	}
	report, err := comparison.Run(ctx, r.pool)
	if err != nil {
		return nil, err
	}
	return report, nil
}
