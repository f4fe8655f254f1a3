package against

import (
	"context"
	"encoding/json"
	"fmt"

	"statefulsim/scenarios/objects"
	"statefulsim/scenarios/software/profile"
	"statefulsim/sim/check"
	"statefulsim/sim/engine/defect"
)

// Pool has tasks done, each by a Worker that was made from the order. It asks next for the tasks of a round until there are none, and passes each answer
// to take, as JSON and never concurrently.
type Pool func(ctx context.Context, order []byte, next func() []uint64, take func(task uint64, answer []byte) error) error

// order is all that a worker needs to know.
type order struct {
	Versions [2]json.RawMessage // packed
	Options  check.Options
	Groups   [][2]check.Focus
}

// task is work on one version of a group. With the first seed its number is that of a suite's task, and with the others that of a drill.
type task struct{ group, side, seed, number int }

func (t task) encode(groups int) uint64 {
	return uint64(((t.number*seeds+t.seed)*2+t.side)*groups + t.group)
}

func taskOf(code uint64, groups int) task {
	n := int(code)
	return task{group: n % groups, side: n / groups % 2, seed: n / groups / 2 % seeds, number: n / groups / 2 / seeds}
}

// answer is what came of a task.
type answer struct {
	Results []check.Result
	Costs   []check.Cost
	Bug     *defect.Bug
}

// Failed returns the answer that a Pool gives for a task that a bug has ended.
func Failed(bug defect.Bug) []byte { return encode(answer{Bug: &bug}) }

// Worker does the tasks of a comparison, one at a time.
type Worker struct {
	order    order
	versions [2]*objects.Given
	suites   map[task]*check.Suite // by their tasks without a number
}

// NewWorker reads the order that a Pool was given. Profiles have no JSON form, so the caller passes those of the comparison.
func NewWorker(data []byte, software *profile.Catalogue) (*Worker, error) {
	w := &Worker{suites: map[task]*check.Suite{}}
	err := json.Unmarshal(data, &w.order)
	w.order.Options.Software = software
	for i := 0; i < len(w.versions) && err == nil; i++ {
		w.versions[i], err = objects.Unpack(w.order.Versions[i])
	}
	if err != nil {
		return nil, fmt.Errorf("read the manifests: %w", err)
	}
	return w, nil
}

// Do does a task. The errors are those of check.Focused and Suite.Try.
func (w *Worker) Do(ctx context.Context, code uint64) (found any, err error) {
	err = defect.Guard("", func() (err error) { // the comparison names the item
		found, err = w.do(ctx, taskOf(code, len(w.order.Groups)))
		return err
	})
	return found, err
}

func (w *Worker) do(ctx context.Context, t task) (any, error) {
	b, err := w.suite(ctx, task{t.group, t.side, t.seed, 0})
	if err != nil {
		return nil, err
	}
	var a answer
	if t.seed == 0 {
		a.Results, err = b.Try(ctx, t.number)
	} else {
		a.Costs, err = b.Measure(ctx, check.Drills()[t.number].ID)
		err = defect.Unexpected(ctx, err)
	}
	return a, err
}

func (w *Worker) suite(ctx context.Context, t task) (b *check.Suite, err error) {
	if b = w.suites[t]; b != nil {
		return b, nil
	}
	o, focus := w.order.Options, w.order.Groups[t.group][t.side]
	if o.Seed += uint64(t.seed); t.seed > 0 {
		focus.Hints = nil
	}
	w.suites[t], err = check.Focused(ctx, w.versions[t.side], o, focus)
	return w.suites[t], err
}
