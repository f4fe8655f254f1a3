package runner

import (
	"context"

	"statefulsim/scenarios/objects"
	"statefulsim/scenarios/source"
	"statefulsim/sim/check"
	"statefulsim/sim/check/repo"
	"statefulsim/sim/engine/defect"
)

// start reads and starts manifests. If that meets a bug, it starts each workload alone, and goes on without those that
// have one. It returns the manifests of the suite.
func (r *Runner) start(ctx context.Context, files *objects.Given) (b *check.Suite, used *objects.Given, err error) {
	err = defect.Guard("starting all workloads", func() (err error) {
		b, err = r.Suite(ctx, files)
		return err
	})
	if defect.In("", err) == nil {
		return b, files, err
	}
	r.Options.Partial = true // flags may name a workload that is left out
	var bugs defect.List
	var rest []*source.Node
	all := repo.Divisible(files)
	for _, object := range all.Stateful {
		one := all.Only([]*source.Node{object})
		alone := defect.Guard("workload "+one.Name(), func() error {
			_, err := r.Suite(ctx, one.Files)
			return err
		})
		if found := defect.In("", alone); found != nil {
			bugs.Add(*found)
		} else {
			rest = append(rest, object)
		}
	}
	if len(bugs) == 0 || len(rest) == 0 {
		return nil, nil, err
	}
	used = all.Only(rest).Files
	b, unusable := r.Suite(ctx, used)
	if unusable != nil {
		return nil, nil, err
	}
	b.AddBugs(bugs)
	return b, used, nil
}
