package runner

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"

	"statefulsim/scenarios"
	"statefulsim/scenarios/objects"
	"statefulsim/sim/check"
	"statefulsim/sim/engine/defect"
	"statefulsim/sim/engine/fleet"
)

// order is what a worker is told before its drills. It has the other options from its own command line.
type order struct {
	Rules   scenarios.Alerts
	Answers []check.KeptAnswer
	Started bool
	Partial bool
}

// DrillTasks starts the manifests in a worker, and returns its drills and trials.
// data and manifests are the first and the second frame from its parent.
func DrillTasks(ctx context.Context, request check.Request, data, manifests []byte) (fleet.Task, error) {
	var o order
	if err := json.Unmarshal(data, &o); err != nil {
		return nil, err
	}
	files, err := objects.Unpack(manifests)
	if err != nil {
		return nil, err
	}
	request.Watching.Given, request.Options.Worker = o.Rules, true
	request.Options.Kept, request.Options.Started, request.Options.Partial = o.Answers, o.Started, o.Partial
	suite, err := request.Suite(ctx, files)
	if err != nil {
		return nil, err
	}
	return fleet.Indexed(suite.Try), nil
}

// framesFor returns the order and the manifests. The manifests can be huge, so they stay out of the order's JSON.
func (r *Runner) framesFor(work *check.Schedule, files *objects.Given) ([]byte, error) {
	packed, err := files.Pack()
	if err != nil {
		return nil, err
	}
	data, err := json.Marshal(order{
		Rules: r.Watching.Given, Answers: r.Options.Kept,
		Started: work.Started(), Partial: r.Options.Partial,
	})
	if err != nil {
		return nil, err
	}
	return append(fleet.Frame(data), fleet.Frame(packed)...), nil
}

// drill has the workers do all of a schedule.
func (r *Runner) drill(ctx context.Context, work *check.Schedule, files *objects.Given) error {
	if len(work.Open()) == 0 {
		return nil
	}
	frames, err := r.framesFor(work, files)
	if err != nil {
		return err
	}
	next := func() (round []uint64) {
		for _, task := range work.Open() {
			round = append(round, uint64(task))
		}
		return round
	}
	fail := func(task uint64, bug defect.Bug) error {
		work.Fail(int(task), bug)
		return nil
	}
	take := func(task uint64, found []check.Result) error {
		done, known := work.Progress()
		r.Progress(fmt.Sprintf("%d of %d drills and trials", done+1, known))
		return work.Take(int(task), found)
	}
	workers := r.Workers.AtMost(len(work.Open())).Handing(frames).Isolated(fail)
	err = workers.Rounds(ctx, next, fleet.Decoded(take))
	r.Progress("")
	return cmp.Or(ctx.Err(), enclosed(err))
}
