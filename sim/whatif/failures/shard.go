package failures

import (
	"context"
	"slices"

	"statefulsim/sim/engine/defect"
	"statefulsim/sim/engine/fleet"
)

// Shard returns the numbers of every of-th failure, starting with the first-th, counted from 0.
func (p *Plan) Shard(first, of uint64) (numbers []uint64) {
	for i := range uint64(len(p.Failures)) {
		if i%of == first {
			numbers = append(numbers, i)
		}
	}
	return numbers
}

// PlayShard has workers play some failures. They serve Play. A bug ends only its own failure, whose row then has it.
// With an error, the rows are those that were finished.
func (p *Plan) PlayShard(ctx context.Context, workers fleet.Fleet, shard []uint64,
	progress func(done int)) (rows []Row, err error) {
	workers = workers.AtMost(len(shard)).Isolated(func(task uint64, bug defect.Bug) error {
		rows = append(rows, p.Failed(int(task), bug))
		return nil
	})
	progress(0)
	err = workers.Run(ctx, slices.Values(shard), fleet.Decoded(func(_ uint64, row Row) error {
		rows = append(rows, row)
		progress(len(rows))
		return nil
	}))
	return rows, err
}

// BugsOf returns the bugs of all rows.
func BugsOf(rows []Row) (bugs defect.List) {
	for _, row := range rows {
		bugs.Add(row.Bugs...)
	}
	return bugs
}
