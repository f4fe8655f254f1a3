package failures

import (
	"context"
	"slices"

	"statefulsim/sim/engine/defect"
	"statefulsim/sim/engine/fleet"
)

// Shard divides the failures among count shards, and returns the numbers of those in one shard. index starts at 0.
// For example, Shard(1, 3) returns 1, 4, 7 and so on.
func (p *Plan) Shard(index, count uint64) (numbers []uint64) {
	for i := range uint64(len(p.Failures)) {
		if i%count == index {
			numbers = append(numbers, i)
		}
	}
	return numbers
}

// PlayShard has workers simulate some failures. Each worker must answer task i by calling [Plan.Play] with i.
// A bug ends only its own failure, whose row then has it. With an error, the rows are those that were finished.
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
